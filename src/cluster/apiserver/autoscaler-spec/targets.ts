// Formats kubectl's TARGETS column, which shows current and target values, such as `cpu: 12%/50%`. Models
// formatHPAMetrics of kubernetes/pkg/printers/internalversion.
import type {
  AutoscalerSpec,
  AutoscalerStatus,
  MetricSpec,
  MetricStatus,
  MetricValue,
} from '../../api/groups/autoscaling.ts'

const UNKNOWN = '<unknown>'
const MAX_VISIBLE_METRICS = 2

export function formatHpaMetrics(
  { metrics = [] }: AutoscalerSpec,
  { currentMetrics = [] }: AutoscalerStatus,
): string {
  if (metrics.length === 0) return '<none>'
  const texts = metrics.map((metric, i) => formatMetric(metric, currentMetrics[i]))
  const hiddenCount = texts.length - MAX_VISIBLE_METRICS
  return `${texts.slice(0, MAX_VISIBLE_METRICS).join(', ')}${hiddenCount > 0 ? ` + ${hiddenCount} more...` : ''}`
}

function formatMetric(metric: MetricSpec, status: MetricStatus | undefined): string {
  const { resource, containerResource, pods, object, external } = metric
  if (resource !== undefined)
    return `${resource.name}: ${formatResourceMetric(resource.target, status?.resource?.current)}`
  if (containerResource !== undefined)
    return `${containerResource.name}: ${formatResourceMetric(containerResource.target, status?.containerResource?.current)}`
  if (pods !== undefined)
    return `${status?.pods?.current.averageValue ?? UNKNOWN}/${pods.target.averageValue ?? ''}`
  const target = (object ?? external)?.target
  const current = (status?.object ?? status?.external)?.current
  if (target === undefined) return '<unknown type>'
  return target.averageValue === undefined
    ? `${current?.value ?? UNKNOWN}/${target.value ?? ''}`
    : `${current?.averageValue ?? UNKNOWN}/${target.averageValue} (avg)`
}

function formatResourceMetric(target: MetricValue, current: MetricValue | undefined): string {
  if (target.averageValue !== undefined) return `${current?.averageValue ?? UNKNOWN}/${target.averageValue}`
  const utilization = current?.averageUtilization
  return `${utilization === undefined ? UNKNOWN : `${utilization}%`}/${target.averageUtilization ?? '<auto>'}%`
}
