// The parts of a Service's spec that the kind Service needs.
export { updatedService } from './service-update.ts'
export { validateService, validateServiceUpdate } from './validation.ts'
