// The reducer of what containers and nodes use, as their kubelets have measured it.
import type { RecordedEvent } from '../../kernel/trace.ts'
import type { StageState } from './stage-state.ts'
import { change } from './stage-state.ts'
import type { ContainerView } from './stage-view.ts'

/** Changes one container. The cluster's own Pods aren't drawn, so they stay as they are. */
export function changeContainer(
  stage: StageState,
  { uid, container }: { readonly uid: string; readonly container: string },
  fieldsOf: (known: ContainerView) => Partial<ContainerView>,
): StageState {
  const pod = stage.pods.get(uid)
  if (pod === undefined || pod.namespace.startsWith('kube-')) return stage
  const containers = pod.containers.map((one) =>
    one.name === container ? { ...one, ...fieldsOf(one) } : one,
  )
  return change(stage, 'pods', stage.pods.put(uid, { ...pod, containers }))
}

export function reduceUsage(
  stage: StageState,
  event: RecordedEvent & { readonly type: 'usage' },
): StageState {
  const { throttled, answerMillis, qosClass } = event
  const cpu = { used: event.cpu, request: event.cpuRequest, limit: event.cpuLimit }
  const memory = { used: event.memory, request: event.memoryRequest, limit: event.memoryLimit }
  return changeContainer(stage, event, () => ({ usage: { cpu, memory, throttled, answerMillis, qosClass } }))
}

export function reduceNodeMemory(
  stage: StageState,
  { node, used, capacity }: RecordedEvent & { readonly type: 'node-memory' },
): StageState {
  const known = stage.hosts.get(node)
  if (known === undefined) return stage
  const { memory: _before, ...host } = known
  return change(
    stage,
    'hosts',
    stage.hosts.put(node, used === 0 ? host : { ...host, memory: { used, capacity } }),
  )
}
