// The extension points between the choice of a node and the binding: Reserve, Permit, PreBind. Models the Run…Plugins
// functions of pkg/scheduler/framework/runtime. Left out: waiting in Permit, which counts as a failure here.
import type { PreBindWork, Snapshot } from './plugin.ts'
import type { PodInfo } from './pod-info.ts'
import type { Framework } from './registry.ts'
import type { Status } from './status.ts'

/** A plugin's no, and the point at which it came. */
export interface Refusal {
  readonly point: 'Reserve' | 'Permit' | 'PreBind' | 'Bind'
  readonly plugin: string
  readonly status: Status
}

export function runReserve(framework: Framework, pod: PodInfo, node: string): Refusal | null {
  for (const { name: plugin, reserve } of framework.reserve) {
    const status = reserve(pod, node)
    if (status !== null) return { point: 'Reserve', plugin, status }
  }
  return null
}

/** All Reserve plugins, the last one first, also those whose Reserve did not run: they must bear that. */
export function unreserve(framework: Framework, pod: PodInfo, node: string): void {
  for (const plugin of [...framework.reserve].reverse()) plugin.unreserve?.(pod, node)
}

export function runPermit(framework: Framework, pod: PodInfo, node: string): Refusal | null {
  for (const { name: plugin, permit } of framework.permit) {
    const status = permit(pod, node)
    if (status === null) continue
    if (status.code !== 'Wait') return { point: 'Permit', plugin, status }
    const reasons = ['waiting on permit is not modelled']
    return { point: 'Permit', plugin, status: { code: 'Error', reasons } }
  }
  return null
}

export interface Preparation {
  readonly plugin: string
  readonly work: PreBindWork
}

export function runPreBind(
  framework: Framework,
  pod: PodInfo,
  node: string,
  snapshot: Snapshot,
): Refusal | Preparation | null {
  let preparation: Preparation | null = null
  for (const { name: plugin, preBind } of framework.preBind) {
    const answer = preBind(pod, node, snapshot)
    if (answer === null) continue
    if ('code' in answer) return { point: 'PreBind', plugin, status: answer }
    preparation = { plugin, work: answer }
  }
  return preparation
}
