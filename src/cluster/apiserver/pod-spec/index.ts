// The parts of a Pod's spec that kinds with Pods or Pod templates need.
export { defaultPod, defaultPodTemplate } from './defaults.ts'
export { withOwnLabels } from './label-keys.ts'
export { qosClassOf, validatePodSpecUpdate, validatePodStatusUpdate } from './pod-update.ts'
export {
  validatePodAnnotations,
  validatePodTemplate,
  validateSpecOfPod,
  validateTemplateForReplicas,
} from './validation.ts'
