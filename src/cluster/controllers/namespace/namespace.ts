// Deletes the contents of terminating namespaces and then finalizes them. Models pkg/controller/namespace.

import { objectKey } from '../../api/objects.ts'
import type { Controller } from '../shared/controller.ts'
import { namespaceInformer } from '../shared/informers.ts'
import { lazySync } from '../shared/lazy.ts'

/** Gives all apiservers time to observe that the namespace is terminating and reject new objects in it. */
const DELETION_GRACE_MICROS = 5_000_000

export const namespaceController: Controller = {
  name: 'namespace-controller',
  serviceAccount: 'namespace-controller',
  rateLimitFactors: { qps: 20, burst: 100 },
  component: 'namespace-controller',
  workers: 10,
  maxRetryMicros: 60_000_000,
  informers: [namespaceInformer],
  onChange({ type, object }, tools) {
    if (type === 'delete' || object.metadata.deletionTimestamp === undefined) return
    tools.enqueueAfter(objectKey(object), DELETION_GRACE_MICROS)
  },
  sync: lazySync('syncNamespace'),
}
