// Types, defaults, version conversion and target formatting for the HorizontalPodAutoscaler spec.
export { defaultAutoscaler } from './defaults.ts'
export { formatHpaMetrics } from './targets.ts'
export { AUTOSCALING_V1_CONVERSION } from './v1-conversion.ts'
