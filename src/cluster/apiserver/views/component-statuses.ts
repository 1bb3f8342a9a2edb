// Serves ComponentStatuses. The apiserver checks the scheduler and the controller manager on its own host,
// and reads a key from etcd. Models registry/core/componentstatus.

import type { Task } from '../../../simulator/task.ts'
import type { HttpResponse } from '../../api/http.ts'
import { callEtcdStore, step } from '../effects.ts'
import type { ComponentStatus } from '../kinds/component-status/definition.ts'
import type { ResourceCall } from '../requests/request.ts'
import { EMPTY_SYSTEM_METADATA } from '../services/kubernetes-service.ts'
import { respondWithVirtualObjects } from './respond-virtual.ts'

/** The name and health port of each component, by process kind. */
const COMPONENTS = {
  'kube-controller-manager': ['controller-manager', 10_257],
  'kube-scheduler': ['scheduler', 10_259],
} as const

/** @param error the health check error, or null if the component is healthy */
const buildComponentStatus = (name: string, error: string | null): ComponentStatus => ({
  apiVersion: 'v1',
  kind: 'ComponentStatus',
  metadata: { ...EMPTY_SYSTEM_METADATA, name },
  conditions: [
    error === null
      ? { type: 'Healthy', status: 'True', message: 'ok' }
      : { type: 'Healthy', status: 'False', message: error, error },
  ],
})

export function* readComponentStatuses(call: ResourceCall): Task<HttpResponse> {
  const runningKinds = yield* step((_state, context) =>
    context.listHostProcesses().flatMap(({ kind, up }) => (up ? [kind] : [])),
  )
  const components = Object.entries(COMPONENTS).map(([kind, [name, port]]) => {
    const dialError = `Get "https://127.0.0.1:${port}/healthz": dial tcp 127.0.0.1:${port}: connect: connection refused`
    return buildComponentStatus(name, runningKinds.includes(kind) ? null : dialError)
  })
  const etcdResponse = yield* callEtcdStore({ op: 'range', key: 'health' })
  const statuses = [
    ...components,
    buildComponentStatus('etcd-0', etcdResponse.ok ? null : etcdResponse.error),
  ]
  return yield* respondWithVirtualObjects(call, statuses)
}
