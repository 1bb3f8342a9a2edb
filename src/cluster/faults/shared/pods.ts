// Resolves Pod targets, which are written as `namespace/name` or `namespace/name/container`.
import type { ClusterInventory, FaultPlan, FaultRejection, PodOnNode } from './fault.ts'
import { formatNames, rejectFault } from './fault.ts'

type PodLookup =
  | { readonly ok: true; readonly pod: PodOnNode; readonly containers: readonly string[] }
  | FaultRejection

/** Returns the targeted Pod and its selected running containers. */
export function resolvePodTarget(inventory: ClusterInventory, target: string): PodLookup {
  const [namespace = '', name = '', container, ...extraParts] = target.split('/')
  if (name === '' || extraParts.length > 0)
    return rejectFault(
      `"${target}" isn’t a Pod: use namespace/name or namespace/name/container`,
      `"${target}" 不是 Pod，格式应为 namespace/name 或 namespace/name/container`,
    )
  const pod = inventory.findPod?.(`${namespace}/${name}`)
  if (pod === undefined) {
    const names = formatNames(inventory.podNames?.() ?? [])
    return rejectFault(
      `no Pod "${namespace}/${name}" is on any node; there are ${names.en}`,
      `没有节点运行 Pod "${namespace}/${name}"；可选值：${names['zh-CN']}`,
    )
  }
  if (container === undefined) return { ok: true, pod, containers: pod.runningContainers }
  if (pod.runningContainers.includes(container)) return { ok: true, pod, containers: [container] }
  const names = formatNames(pod.runningContainers)
  return rejectFault(
    `no container "${container}" runs in ${namespace}/${name}; there are ${names.en}`,
    `${namespace}/${name} 中没有运行容器 "${container}"；可选值：${names['zh-CN']}`,
  )
}

/** Plans the immediate exit of each container with the given exit code and reason. */
export function planContainerExit(
  { pod, containers }: Extract<PodLookup, { readonly ok: true }>,
  exitCode: number,
  reason: string,
): FaultPlan {
  if (containers.length === 0)
    return rejectFault('none of its containers is running', '该 Pod 没有运行中的容器')
  const primitives = containers.map((container) => ({
    op: 'signal' as const,
    process: pod.runtime,
    message: { type: 'process-ended', podUid: pod.uid, container, exitCode, reason },
  }))
  return { ok: true, primitives, heal: [] }
}
