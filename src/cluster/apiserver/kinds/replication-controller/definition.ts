// ReplicationController: the predecessor of the ReplicaSet. Models
// kubernetes/pkg/registry/core/replicationcontroller.

import type { ReplicationController } from '../../../api/groups/apps.ts'
import { REPLICATION_CONTROLLERS } from '../../../api/groups/apps.ts'
import { defaultPodTemplate } from '../../pod-spec/index.ts'
import { workloadWarnings } from '../../pod-spec/warnings.ts'
import { fillDefaults, withField } from '../../strategy/defaulting.ts'
import { defineKind, withMeta } from '../../strategy/kind-definition.ts'
import { REPLICA_SET_LIKE_STRATEGY } from '../shared/replica-set-like.ts'
import { isEmpty, replicationControllerValidation } from './validation.ts'

export const replicationControllerKind = defineKind(REPLICATION_CONTROLLERS, {
  ...REPLICA_SET_LIKE_STRATEGY,
  shortNames: ['rc'],
  orphansByDefault: true,
  applyDefaults,
  ...replicationControllerValidation,
  warnings: workloadWarnings,
})

/** The ReplicationController's selector and labels both default to the labels of the Pod template. */
function applyDefaults(controller: ReplicationController): ReplicationController {
  const baseSpec = fillDefaults(controller.spec ?? {}, { replicas: 1 })
  const labels = baseSpec.template?.metadata?.labels ?? {}
  const spec = isEmpty(baseSpec.selector) && !isEmpty(labels) ? { ...baseSpec, selector: labels } : baseSpec
  const needsLabels = isEmpty(controller.metadata.labels) && !isEmpty(labels)
  const labeledController = needsLabels ? withMeta(controller, { labels }) : controller
  return withField(labeledController, 'spec', withField(spec, 'template', defaultPodTemplate(spec.template)))
}
