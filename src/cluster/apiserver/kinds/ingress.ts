// Ingress: rules by which requests from outside for host names and paths go on to Services. Models
// kubernetes/pkg/registry/networking/ingress, its validation and its printer.
import type * as networkingV1 from 'kubernetes-types/networking/v1'
import { extended, semanticEqual } from '../../../linux/encodings/json.ts'
import type { Immutable, ObjectMeta, Stored } from '../../api/objects.ts'
import { resourceRef } from '../../api/resources.ts'
import type { FieldError, FieldPath } from '../../api/schema/field-errors.ts'
import { addErrors, invalid, notSupported, required } from '../../api/schema/field-errors.ts'
import { change } from '../pod-spec/fill.ts'
import { AGE_COLUMN, ageOf, NAME_COLUMN, orNone, text } from './shared/columns.ts'
import { bumpGeneration, defineKind, SPEC, withMeta } from './shared/kind-definition.ts'

type IngressSpec = Immutable<networkingV1.IngressSpec>
export type IngressBackend = Immutable<networkingV1.IngressBackend>

export interface Ingress extends Stored<'networking.k8s.io/v1', 'Ingress', ObjectMeta> {
  readonly spec: IngressSpec
  readonly status: Immutable<networkingV1.IngressStatus>
}

export const INGRESSES = resourceRef<Ingress>('networking.k8s.io', 'ingresses', 'Ingress')

export const ingressKind = defineKind(INGRESSES, {
  shortNames: ['ing'],
  subresources: ['status'],
  columns: [NAME_COLUMN, text('Class'), text('Hosts'), text('Address'), text('Ports'), AGE_COLUMN],
  applyDefaults: (ingress) => change(ingress, 'spec', ingress.spec ?? {}),
  prepareForCreate: (ingress) =>
    extended(withMeta(ingress, { generation: 1 }), { status: { loadBalancer: {} } }),
  prepareForUpdate: (ingress, old) =>
    extended(bumpGeneration(ingress, old, !semanticEqual(ingress.spec, old.spec)), { status: old.status }),
  prepareForStatusUpdate: (ingress, old) => extended(ingress, { spec: old.spec }),
  validate: ({ spec }) => validateSpec(spec),
  validateUpdate: ({ spec }) => validateSpec(spec),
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

const PATH_TYPES = ['Exact', 'ImplementationSpecific', 'Prefix']

function validateSpec({ defaultBackend, rules = [] }: IngressSpec): FieldError[] {
  const errors: FieldError[] = []
  if (defaultBackend !== undefined)
    addErrors(errors, validateBackend(defaultBackend, SPEC.child('defaultBackend')))
  else if (rules.length === 0)
    errors.push(invalid(SPEC, rules, 'either `defaultBackend` or `rules` must be specified'))
  for (const [i, { http }] of rules.entries()) {
    const at = SPEC.child('rules').index(i).child('http', 'paths')
    if (http === undefined) continue
    if ((http.paths ?? []).length === 0) errors.push(required(at))
    for (const [j, { path = '', pathType, backend }] of (http.paths ?? []).entries()) {
      const here = at.index(j)
      if (pathType === undefined) errors.push(required(here.child('pathType'), 'pathType must be specified'))
      else if (!PATH_TYPES.includes(pathType))
        errors.push(notSupported(here.child('pathType'), pathType, PATH_TYPES))
      if (!path.startsWith('/') && (path !== '' || pathType !== 'ImplementationSpecific'))
        errors.push(invalid(here.child('path'), path, 'must be an absolute path'))
      addErrors(errors, validateBackend(backend ?? {}, here.child('backend')))
    }
  }
  return errors
}

function validateBackend({ service, resource }: IngressBackend, path: FieldPath): FieldError[] {
  if (resource !== undefined) return []
  if (service === undefined) return [required(path, 'service or resource backend is required')]
  const errors: FieldError[] = []
  if ((service.name ?? '') === '') errors.push(required(path.child('service', 'name')))
  const { name = '', number = 0 } = service.port ?? {}
  if (name === '' && number === 0)
    errors.push(required(path.child('service', 'port'), 'port name or number is required'))
  return errors
}
