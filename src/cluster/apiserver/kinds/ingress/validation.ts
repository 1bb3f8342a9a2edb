// Validates Ingresses. Models kubernetes/pkg/apis/networking/validation.

import type * as networkingV1 from 'kubernetes-types/networking/v1'
import { isIPv4, isIPv6 } from '../../../api/formats/ip-formats.ts'
import { isDNS1035Label, isDNS1123Subdomain, isHostPattern } from '../../../api/formats/name-formats.ts'
import type { Ingress, IngressBackend, IngressSpec } from '../../../api/groups/networking.ts'
import type { Immutable } from '../../../api/objects.ts'
import type { FieldError } from '../../../api/schema/field-errors.ts'
import { addErrors, FieldPath, invalid, required } from '../../../api/schema/field-errors.ts'
import {
  validateEach,
  validateEnumIfSet,
  validateFormat,
  validateFormatIfSet,
  validateFormatOrBlank,
  validatePortReference,
  validateRequiredFields,
  validateRequiredFormat,
  validateTypedReference,
} from '../../strategy/field-validators.ts'
import type { KindValidation } from '../../strategy/kind-definition.ts'
import { SPEC } from '../../strategy/kind-definition.ts'
import { CLASS_ANNOTATION } from './definition.ts'

export const ingressValidation: Partial<KindValidation<Ingress>> = {
  validate: validateCreate,
  validateUpdate: ({ spec }) => validateSpec(spec),
}

const PATH_TYPES = ['Exact', 'ImplementationSpecific', 'Prefix']

function validateCreate({ metadata, spec }: Ingress): FieldError[] {
  const errors = validateSpec(spec)
  const annotatedClass = metadata.annotations?.[CLASS_ANNOTATION]
  const effectiveClass = spec.ingressClassName ?? annotatedClass
  if (annotatedClass !== undefined && annotatedClass !== effectiveClass)
    errors.push(
      invalid(
        FieldPath.root('annotations').child(CLASS_ANNOTATION),
        annotatedClass,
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
    ...validateEach(rules, SPEC.child('rules'), ({ host = '', http }, fieldPath) => [
      ...(isIPv4(host) || isIPv6(host)
        ? [invalid(fieldPath.child('host'), host, 'must be a DNS name, not an IP address')]
        : []),
      ...validateFormatOrBlank(host, isHostPattern, fieldPath.child('host')),
      ...(http === undefined ? [] : validateRequiredFields(http, ['paths'], fieldPath.child('http'))),
      ...validateEach(http?.paths, fieldPath.child('http', 'paths'), validatePath),
    ]),
    ...validateEach(tls, SPEC.child('tls'), ({ hosts, secretName }, fieldPath) => [
      ...validateEach(hosts, fieldPath.child('hosts'), (host, hostPath) =>
        validateFormat(host, isHostPattern, hostPath),
      ),
      ...validateFormatOrBlank(secretName, isDNS1123Subdomain, fieldPath.child('secretName')),
    ]),
    ...validateFormatIfSet(ingressClassName, isDNS1123Subdomain, SPEC.child('ingressClassName')),
  ]
}

function validatePath(
  { path = '', pathType, backend }: Immutable<networkingV1.HTTPIngressPath>,
  fieldPath: FieldPath,
): FieldError[] {
  if (pathType === undefined) return [required(fieldPath.child('pathType'), 'pathType must be specified')]
  const errors = validateEnumIfSet(pathType, PATH_TYPES, fieldPath.child('pathType'))
  const addPathError = (detail: string) => errors.push(invalid(fieldPath.child('path'), path, detail))
  const isImplementationSpecific = pathType === 'ImplementationSpecific'
  const mustBeAbsolute = path !== '' || !isImplementationSpecific
  if (errors.length === 0 && mustBeAbsolute && !path.startsWith('/')) addPathError('must be an absolute path')
  if (!isImplementationSpecific) {
    for (const part of ['//', '/./', '/../', '%2f', '%2F'])
      if (path.includes(part)) addPathError(`must not contain '${part}'`)
    for (const suffix of ['/..', '/.']) if (path.endsWith(suffix)) addPathError(`cannot end with '${suffix}'`)
  }
  return [...errors, ...validateBackend(backend ?? {}, fieldPath.child('backend'))]
}

function validateBackend({ service, resource }: IngressBackend, path: FieldPath): FieldError[] {
  if (resource !== undefined)
    return service === undefined
      ? validateTypedReference(resource, path.child('resource'))
      : [invalid(path, '', 'cannot set both resource and service backends')]
  if (service === undefined) return [invalid(path, '', 'resource or service backend is required')]
  const errors = validateRequiredFormat(service.name, isDNS1035Label, path.child('service', 'name'))
  const { name = '', number = 0 } = service.port ?? {}
  if (name !== '' && number !== 0)
    return [...errors, invalid(path, '', 'cannot set both port name & port number')]
  if (name === '' && number === 0) return [...errors, required(path, 'port name or number is required')]
  return [
    ...errors,
    ...validatePortReference(name || number, path.child('service', 'port', name === '' ? 'number' : 'name')),
  ]
}
