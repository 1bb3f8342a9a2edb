// Pure functions that turn a container's resource usage into gauges. A gauge is a bar that shows the usage,
// marks the request, and ends at the limit.

import type { ContainerView, PodView, ResourceUsage } from '../../../session/protocol/views.ts'

export interface Gauge {
  readonly resource: 'cpu' | 'memory'
  /**
   * Quantities in kubectl's format. Null if the container isn't running (`used`) or the value is unset
   * (`request`, `limit`).
   */
  readonly used: string | null
  readonly request: string | null
  readonly limit: string | null
  /** Positions on the bar, from 0 to 1. A limit is always at 1. */
  readonly usedFraction: number
  readonly requestFraction: number
  /** The value at the end of the bar, in millicores or bytes. */
  readonly scaleMax: number
  /** How the limit was enforced, if at all. */
  readonly outcome: 'throttled' | 'killed' | null
}

const MEBIBYTE = 2 ** 20

export function formatMemory(bytes: number): string {
  const mebibytes = Math.round(bytes / MEBIBYTE)
  return mebibytes < 1024 ? `${mebibytes}Mi` : `${Number((mebibytes / 1024).toFixed(2))}Gi`
}

const formatCpu = (millicores: number): string => `${millicores}m`

/** Without a limit, the bar spans at least this multiple of the request. */
const UNLIMITED_SCALE_FACTOR = 3

/**
 * Returns a gauge for each resource that has a request (a limit implies a request), or a memory gauge if
 * neither has one. Returns no gauges if the container has no usage data.
 * @param nodeBytes the node's memory, which is the only bound for a container without requests
 */
export function buildContainerGauges(
  { usage, state, endReason, oomKillBytes }: ContainerView,
  nodeBytes: number,
): readonly Gauge[] {
  if (usage === undefined) return []
  const isKilled = state === 'exited' && endReason === 'OOMKilled'
  const buildGauge = (
    resource: Gauge['resource'],
    resourceUsage: ResourceUsage,
    outcome: Gauge['outcome'],
  ): Gauge => {
    const { request, limit } = resourceUsage
    const format = (amount: number): string => (resource === 'cpu' ? formatCpu(amount) : formatMemory(amount))
    const currentUsage = state === 'running' ? resourceUsage.used : null
    const used = outcome === 'killed' ? (oomKillBytes ?? null) : currentUsage
    const unlimitedScale = request > 0 ? request * UNLIMITED_SCALE_FACTOR : nodeBytes
    const scaleMax = limit > 0 ? limit : Math.max(used ?? 0, unlimitedScale, 1)
    return {
      resource,
      used: used === null ? null : format(used),
      request: request === 0 ? null : format(request),
      limit: limit === 0 ? null : format(limit),
      usedFraction: (used ?? 0) / scaleMax,
      requestFraction: request / scaleMax,
      scaleMax,
      outcome,
    }
  }
  const { cpu, memory, throttled } = usage
  const isThrottled = throttled && state === 'running'
  const gauges: Gauge[] = []
  if (cpu.request > 0) gauges.push(buildGauge('cpu', cpu, isThrottled ? 'throttled' : null))
  if (memory.request > 0 || gauges.length === 0)
    gauges.push(buildGauge('memory', memory, isKilled ? 'killed' : null))
  return gauges
}

const NO_CPU_REQUEST: Gauge = {
  resource: 'cpu',
  used: null,
  request: null,
  limit: null,
  usedFraction: 0,
  requestFraction: 0,
  scaleMax: 1,
  outcome: null,
}

/**
 * Returns the gauges for each container of a Pod. Once the containers that request CPU have usage data, each
 * other container gets an empty gauge that points out its missing request.
 */
export function buildPodGauges(
  { containers }: Pick<PodView, 'containers'>,
  nodeBytes: number,
): readonly { readonly container: ContainerView; readonly gauges: readonly Gauge[] }[] {
  const isMeasured = containers.every(({ usage, lacksCpuRequest }) => usage !== undefined || lacksCpuRequest)
  return containers.map((container) => ({
    container,
    gauges:
      container.usage === undefined && isMeasured
        ? [NO_CPU_REQUEST]
        : buildContainerGauges(container, nodeBytes),
  }))
}
