// Holds the code of the apiserver that few clients need: its metrics, its proxy, versions of custom objects, and the work for the
// kinds in `kinds/further-kinds.ts`. It arrives together with that of `rule-parts.ts`, and stands apart
// because its types depend on served kinds, which depend on that file.

import type { Task } from '../../kernel/task.ts'
import type { HttpResponse } from '../api/http.ts'
import type { KubeObject } from '../api/objects.ts'
import type { EtcdEvent } from '../etcd/messages.ts'
import type { AdmissionRequest, Found, Verdict } from './admission/shared/plugin.ts'
import type { ResourceCall } from './requests/request.ts'
import type { ServedKind } from './served-kinds.ts'
import type { ServerState } from './server-state.ts'

export interface FurtherParts {
  metrics(state: ServerState): HttpResponse
  passOnByProxy(call: ResourceCall): Task<HttpResponse>
  withNewResources(call: ResourceCall, wanted: KubeObject, current: KubeObject): KubeObject
  /** Brings the cluster's own objects of a kind up to date. */
  keepOwnObjects(kind: string): Task<void>
  inAskedVersion(served: ServedKind, serving: Task<HttpResponse | null>): Task<HttpResponse | null>
  convertEvents(kind: string, events: readonly EtcdEvent[]): Task<readonly EtcdEvent[] | string>
  admitByRuntimeClass(request: AdmissionRequest, found: Found): Verdict
}

// cache: code, at most these parts. It is the same whenever it comes.
const arrived: { parts?: FurtherParts } = {}

export const furtherPartsArrive = (parts: FurtherParts): void => {
  arrived.parts = parts
}

export function furtherParts(): FurtherParts {
  const { parts } = arrived
  if (parts === undefined) throw new Error('loadTools has to finish before this request')
  return parts
}
