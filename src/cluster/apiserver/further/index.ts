// The code that arrives later; see `further-parts.ts`.
import { convertEvents, inAskedVersion } from '../custom/stored-versions.ts'
import type { FurtherParts } from '../lazy-handlers.ts'
import { metricsOf } from './metrics.ts'
import { keepOwnObjects } from './own-objects.ts'
import { withNewResources } from './pod-resize.ts'
import { passOnByProxy } from './proxy.ts'
import { admitByRuntimeClass } from './runtime-class.ts'

export const FURTHER_PARTS: FurtherParts = {
  metrics: metricsOf,
  passOnByProxy,
  withNewResources,
  keepOwnObjects,
  inAskedVersion,
  convertEvents,
  admitByRuntimeClass,
}
