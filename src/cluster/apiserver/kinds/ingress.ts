// Ingress: rules by which requests from outside for host names and paths go on to Services. Models
// kubernetes/pkg/registry/networking/ingress, its validation and its printer.

import type * as networkingV1 from 'kubernetes-types/networking/v1'
import { extended, semanticEqual } from '../../../kernel/json.ts'
import { isIPv4, isIPv6 } from '../../api/formats/ip-formats.ts'
import { isDNS1035Label, isDNS1123Subdomain, isHostPattern } from '../../api/formats/name-formats.ts'
import type { Immutable, ObjectMeta, Stored } from '../../api/objects.ts'
import { resourceRef } from '../../api/resources.ts'
import type { FieldError } from '../../api/schema/field-errors.ts'
import { addErrors, FieldPath, invalid, required } from '../../api/schema/field-errors.ts'
import {
  eachOf,
  inFormat,
  inFormatIfSet,
  inFormatOrBlank,
  oneOfIfSet,
  requiredFields,
  requiredInFormat,
  validatePortReference,
  validateTypedReference,
} from '../strategy/choices.ts'
import { change } from '../strategy/fill.ts'
import { bumpGeneration, defineKind, SPEC, withMeta } from '../strategy/kind-definition.ts'
import { AGE_COLUMN, ageOf, NAME_COLUMN, orNone, text } from './shared/columns.ts'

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
  validate: validateNew,
  warnings: ({ metadata, spec }, old) =>
    old === undefined &&
    metadata.annotations?.[CLASS_ANNOTATION] !== undefined &&
    spec.ingressClassName === undefined
      ? [`annotation "${CLASS_ANNOTATION}" is deprecated, please use 'spec.ingressClassName' instead`]
      : [],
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

const CLASS_ANNOTATION = 'kubernetes.io/ingress.class'

function validateNew({ metadata, spec }: Ingress): FieldError[] {
  const errors = validateSpec(spec)
  const annotated = metadata.annotations?.[CLASS_ANNOTATION]
  if (annotated !== undefined && annotated !== (spec.ingressClassName ?? annotated))
    errors.push(
      invalid(
        FieldPath.root('annotations').child(CLASS_ANNOTATION),
        annotated,
        'must match `ingressClassName` when both are specified',
      ),
    )
  return errors
}

function validateSpec({ defaultBackend, rules = [], tls, ingressClassName }: IngressSpec): FieldError[] {
  const errors: FieldError[] = []
  if (defaultBackend !== undefined)
    addErrors(errors, validateBackend(defaultBackend, SPEC.child('defaultBackend')))
  else if (rules.length === 0)
    errors.push(invalid(SPEC, rules, 'either `defaultBackend` or `rules` must be specified'))
  return [
    ...errors,
    ...eachOf(rules, SPEC.child('rules'), ({ host = '', http }, at) => [
      ...(isIPv4(host) || isIPv6(host)
        ? [invalid(at.child('host'), host, 'must be a DNS name, not an IP address')]
        : []),
      ...inFormatOrBlank(host, isHostPattern, at.child('host')),
      ...(http === undefined ? [] : requiredFields(http, ['paths'], at.child('http'))),
      ...eachOf(http?.paths, at.child('http', 'paths'), validatePath),
    ]),
    ...eachOf(tls, SPEC.child('tls'), ({ hosts, secretName }, at) => [
      ...eachOf(hosts, at.child('hosts'), (host, place) => inFormat(host, isHostPattern, place)),
      ...inFormatOrBlank(secretName, isDNS1123Subdomain, at.child('secretName')),
    ]),
    ...inFormatIfSet(ingressClassName, isDNS1123Subdomain, SPEC.child('ingressClassName')),
  ]
}

function validatePath(
  { path = '', pathType, backend }: Immutable<networkingV1.HTTPIngressPath>,
  at: FieldPath,
): FieldError[] {
  if (pathType === undefined) return [required(at.child('pathType'), 'pathType must be specified')]
  const errors = oneOfIfSet(pathType, PATH_TYPES, at.child('pathType'))
  const refuse = (detail: string) => errors.push(invalid(at.child('path'), path, detail))
  const isFree = pathType === 'ImplementationSpecific'
  if (errors.length === 0 && !path.startsWith('/') && (path !== '' || !isFree))
    refuse('must be an absolute path')
  for (const part of isFree ? [] : ['//', '/./', '/../', '%2f', '%2F'])
    if (path.includes(part)) refuse(`must not contain '${part}'`)
  for (const end of isFree ? [] : ['/..', '/.']) if (path.endsWith(end)) refuse(`cannot end with '${end}'`)
  return [...errors, ...validateBackend(backend ?? {}, at.child('backend'))]
}

function validateBackend({ service, resource }: IngressBackend, path: FieldPath): FieldError[] {
  if (resource !== undefined)
    return service === undefined
      ? validateTypedReference(resource, path.child('resource'))
      : [invalid(path, '', 'cannot set both resource and service backends')]
  if (service === undefined) return [invalid(path, '', 'resource or service backend is required')]
  const errors = requiredInFormat(service.name, isDNS1035Label, path.child('service', 'name'))
  const { name = '', number = 0 } = service.port ?? {}
  if (name !== '' && number !== 0)
    return [...errors, invalid(path, '', 'cannot set both port name & port number')]
  if (name === '' && number === 0) return [...errors, required(path, 'port name or number is required')]
  return [
    ...errors,
    ...validatePortReference(name || number, path.child('service', 'port', name === '' ? 'number' : 'name')),
  ]
}
