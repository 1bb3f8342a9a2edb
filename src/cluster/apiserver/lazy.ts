// Declares two lazy modules. `validation` validates the less common kinds. `apiserver` has user-defined
// rules, metrics, OpenAPI, the proxy, server-side apply and custom resource versions.

import { assert } from '../../simulator/assert.ts'
import type { LazyCode } from '../../simulator/lazy-code.ts'
import { createLazyModuleKey } from '../../simulator/lazy-code.ts'
import type { Task } from '../../simulator/task.ts'
import { getLazyCode } from '../../simulator/task.ts'
import type { HttpResponse } from '../api/http.ts'
import type { KubeObject } from '../api/objects.ts'
import type { EtcdEvent } from '../etcd/messages.ts'
import type { GroupVersion } from './kinds/api-service/definition.ts'
import type { ResourceCall } from './requests/request.ts'
import type { RuleEngine } from './rule-engine.ts'
import type { ServedKind } from './served-kinds/served-kinds.ts'
import type { ServerState } from './server-state.ts'
import type { KindDefinition, KindValidation } from './strategy/kind-definition.ts'
import { NO_VALIDATION } from './strategy/kind-definition.ts'

export type ValidationByKind = Readonly<Record<string, Partial<KindValidation>>>

export interface ApiserverModule {
  readonly rules: RuleEngine
  metrics(state: ServerState): HttpResponse
  /** Returns undefined if there is no document at `path`. */
  openapiDocument(
    path: string,
    kinds: readonly KindDefinition[],
    describe: (type: string, field?: string) => string | undefined,
  ): Readonly<Record<string, unknown>> | undefined
  serverSideApply(call: ResourceCall): Task<HttpResponse>
  serveProxy(call: ResourceCall): Task<HttpResponse>
  /** Handles a Pod resize: returns the current Pod with the container resources of `desired`. */
  withNewResources(call: ResourceCall, desired: KubeObject, current: KubeObject): KubeObject
  /** Reconciles the system-managed objects of a kind. */
  syncSystemObjects(kind: string): Task<void>
  unavailableApis(state: ServerState): readonly GroupVersion[]
  serveInRequestedVersion(served: ServedKind, handler: Task<HttpResponse | null>): Task<HttpResponse | null>
  convertEvents(kind: string, events: readonly EtcdEvent[]): Task<readonly EtcdEvent[] | string>
}

export const LAZY_APISERVER = createLazyModuleKey<ApiserverModule>('apiserver')
/** Separate, so that a cluster with a DaemonSet or a Job doesn't have to download CEL and OpenAPI. */
export const LAZY_VALIDATION = createLazyModuleKey<ValidationByKind>('validation')

export function* getApiserverModule(): Task<ApiserverModule> {
  return (yield* getLazyCode()).get(LAZY_APISERVER)
}

export function getValidation(definition: KindDefinition, code: LazyCode): KindValidation {
  if (definition.hasLazyValidation !== true) return definition
  const validation = code.get(LAZY_VALIDATION)[definition.kind]
  assert(validation !== undefined, 'a kind with lazy validation must be listed in VALIDATION_BY_KIND')
  return { ...NO_VALIDATION, ...validation }
}
