// Ingress routes external requests to Services by host name and path. Models
// kubernetes/pkg/registry/networking/ingress and its printer.

import { semanticEqual, shallowMerge } from '../../../../simulator/json.ts'
import { INGRESSES } from '../../../api/groups/networking.ts'
import { withField } from '../../strategy/defaulting.ts'
import { bumpGeneration, defineKind, withMeta } from '../../strategy/kind-definition.ts'
import { AGE_COLUMN, ageOf, NAME_COLUMN, orNone, textColumn } from '../shared/columns.ts'

export const ingressKind = defineKind(INGRESSES, {
  shortNames: ['ing'],
  subresources: ['status'],
  columns: [
    NAME_COLUMN,
    textColumn('Class'),
    textColumn('Hosts'),
    textColumn('Address'),
    textColumn('Ports'),
    AGE_COLUMN,
  ],
  applyDefaults: (ingress) => withField(ingress, 'spec', ingress.spec ?? {}),
  prepareForCreate: (ingress) =>
    shallowMerge(withMeta(ingress, { generation: 1 }), { status: { loadBalancer: {} } }),
  prepareForUpdate: (ingress, old) =>
    shallowMerge(bumpGeneration(ingress, old, !semanticEqual(ingress.spec, old.spec)), {
      status: old.status,
    }),
  prepareForStatusUpdate: (ingress, old) => shallowMerge(ingress, { spec: old.spec }),
  hasLazyValidation: true,
  warnings: ({ metadata, spec }, old) =>
    old === undefined &&
    metadata.annotations?.[CLASS_ANNOTATION] !== undefined &&
    spec.ingressClassName === undefined
      ? [`annotation "${CLASS_ANNOTATION}" is deprecated, please use 'spec.ingressClassName' instead`]
      : [],
  row: (ingress, now) => {
    const { spec, status } = ingress
    const hosts = (spec.rules ?? []).flatMap(({ host }) => (host === undefined || host === '' ? [] : [host]))
    const addresses = (status.loadBalancer?.ingress ?? []).map(({ ip, hostname }) => ip ?? hostname ?? '')
    return [
      ingress.metadata.name,
      orNone(spec.ingressClassName),
      hosts.length === 0 ? '*' : hosts.join(','),
      addresses.join(','),
      (spec.tls ?? []).length === 0 ? '80' : '80, 443',
      ageOf(ingress, now),
    ]
  },
})

export const CLASS_ANNOTATION = 'kubernetes.io/ingress.class'
