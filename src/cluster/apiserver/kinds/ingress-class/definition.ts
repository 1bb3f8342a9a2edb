// IngressClass names the controller that serves an Ingress. Models
// kubernetes/pkg/registry/networking/ingressclass and its printer. The simulated cluster serves all
// Ingresses, regardless of their class.

import { semanticEqual } from '../../../../simulator/json.ts'
import { INGRESS_CLASSES } from '../../../api/groups/networking.ts'
import { fillDefaults, withField } from '../../strategy/defaulting.ts'
import { bumpGeneration, defineKind, withMeta } from '../../strategy/kind-definition.ts'
import { AGE_COLUMN, ageOf, NAME_COLUMN, orNone, textColumn } from '../shared/columns.ts'
import { ingressClassValidation } from './validation.ts'

export const ingressClassKind = defineKind(INGRESS_CLASSES, {
  columns: [NAME_COLUMN, textColumn('Controller'), textColumn('Parameters'), AGE_COLUMN],
  applyDefaults: (ingressClass) => {
    const { spec = {} } = ingressClass
    return withField(
      ingressClass,
      'spec',
      withField(spec, 'parameters', spec.parameters && fillDefaults(spec.parameters, { scope: 'Cluster' })),
    )
  },
  prepareForCreate: (ingressClass) => withMeta(ingressClass, { generation: 1 }),
  prepareForUpdate: (ingressClass, old) =>
    bumpGeneration(ingressClass, old, !semanticEqual(ingressClass.spec, old.spec)),
  ...ingressClassValidation,
  row: (ingressClass, now) => {
    const { controller = '', parameters } = ingressClass.spec
    const parametersRef = parameters === undefined ? undefined : `${parameters.kind}/${parameters.name}`
    return [ingressClass.metadata.name, controller, orNone(parametersRef), ageOf(ingressClass, now)]
  },
})
