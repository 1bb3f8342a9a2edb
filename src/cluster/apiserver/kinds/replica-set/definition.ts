// ReplicaSet. Models kubernetes/pkg/registry/apps/replicaset.

import { REPLICA_SETS } from '../../../api/resources.ts'
import { defaultPodTemplate } from '../../pod-spec/index.ts'
import { templateWarnings } from '../../pod-spec/warnings.ts'
import { fillDefaults, withField } from '../../strategy/defaulting.ts'
import { defineKind, SPEC } from '../../strategy/kind-definition.ts'
import { REPLICA_SET_LIKE_STRATEGY } from '../shared/replica-set-like.ts'
import { replicaSetValidation } from './validation.ts'

export const replicaSetKind = defineKind(REPLICA_SETS, {
  ...REPLICA_SET_LIKE_STRATEGY,
  shortNames: ['rs'],
  applyDefaults: (set) => {
    const spec = fillDefaults(set.spec ?? {}, { replicas: 1 })
    return withField(set, 'spec', withField(spec, 'template', defaultPodTemplate(spec.template)))
  },
  ...replicaSetValidation,
  warnings: (set, old) => templateWarnings(set, old, set.spec.template, SPEC.child('template')),
})
