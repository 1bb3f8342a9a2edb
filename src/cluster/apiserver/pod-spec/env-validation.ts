// Validation of a container's environment. Models ValidateEnv and ValidateEnvFrom of
// kubernetes/pkg/apis/core/validation.

import {
  isConfigMapKey,
  isDNS1123Subdomain,
  isEnvVarName,
  isQualifiedName,
} from '../../api/formats/name-formats.ts'
import { canonicalizeQuantity } from '../../api/formats/quantity.ts'
import type { Container } from '../../api/objects.ts'
import type { FieldError, FieldPath } from '../../api/schema/field-errors.ts'
import { addErrors, invalid, notSupported, required } from '../../api/schema/field-errors.ts'
import { validateEnumIfSet, validateFormat } from '../strategy/field-validators.ts'
import { maskTrailingHyphen } from '../strategy/kind-definition.ts'
import { isBlank } from '../strategy/object-meta.ts'

type EnvVar = NonNullable<Container['env']>[number]
type EnvFromSource = NonNullable<Container['envFrom']>[number]
type EnvSource = NonNullable<EnvVar['valueFrom']>

const ENV_FIELDS: readonly string[] = [
  'metadata.name',
  'metadata.namespace',
  'metadata.uid',
  'spec.nodeName',
  'spec.serviceAccountName',
  'status.hostIP',
  'status.hostIPs',
  'status.podIP',
  'status.podIPs',
]
/** Fields that the downward API recognizes but does not allow in an environment variable. */
const NON_ENV_FIELDS: readonly string[] = [
  'metadata.annotations',
  'metadata.labels',
  'spec.restartPolicy',
  'spec.schedulerName',
  'status.phase',
]

const RESOURCE_FIELDS: readonly string[] = [
  'limits.cpu',
  'limits.ephemeral-storage',
  'limits.memory',
  'requests.cpu',
  'requests.ephemeral-storage',
  'requests.memory',
]
const BYTE_DIVISORS = '1, 1k, 1M, 1G, 1T, 1P, 1E, 1Ki, 1Mi, 1Gi, 1Ti, 1Pi, 1Ei'

export function validateEnv(variables: readonly EnvVar[], path: FieldPath): FieldError[] {
  const errors: FieldError[] = []
  variables.forEach((variable, index) => {
    const variablePath = path.index(index)
    if (isBlank(variable.name)) errors.push(required(variablePath.child('name')))
    else
      for (const message of isEnvVarName(variable.name))
        errors.push(invalid(variablePath.child('name'), variable.name, message))
    if (variable.valueFrom === undefined) return
    addErrors(errors, validateSources(variable.valueFrom, variable.value, variablePath.child('valueFrom')))
  })
  return errors
}

function validateSources(source: EnvSource, value: string | undefined, path: FieldPath): FieldError[] {
  const errors: FieldError[] = []
  if (source.fieldRef !== undefined)
    addErrors(errors, validateFieldRef(source.fieldRef, path.child('fieldRef')))
  if (source.resourceFieldRef !== undefined)
    addErrors(errors, validateResourceFieldRef(source.resourceFieldRef, path.child('resourceFieldRef')))
  for (const name of ['configMapKeyRef', 'secretKeyRef'] as const) {
    const reference = source[name]
    if (reference !== undefined) addErrors(errors, validateKeyReference(reference, path.child(name)))
  }
  const sourceCount = Object.keys(source).length
  if (sourceCount === 0) {
    const detail =
      'must specify one of: `fieldRef`, `resourceFieldRef`, `configMapKeyRef`, `secretKeyRef` or `fileKeyRef`'
    errors.push(invalid(path, '', detail))
  } else if (!isBlank(value)) {
    errors.push(invalid(path, '', 'may not be specified when `value` is not empty'))
  } else if (sourceCount > 1) {
    errors.push(invalid(path, '', 'may not have more than one field specified at a time'))
  }
  return errors
}

export function validateFieldRef(
  reference: NonNullable<EnvSource['fieldRef']>,
  path: FieldPath,
  supported = ENV_FIELDS,
): FieldError[] {
  const { apiVersion = '', fieldPath = '' } = reference
  if (apiVersion === '') return [required(path.child('apiVersion'))]
  const errorPath = path.child('fieldPath')
  if (fieldPath === '') return [required(errorPath)]
  // Splits `metadata.labels['app']` into `metadata.labels` and `app`.
  const [, field = fieldPath, subscript] = /^(.*)\['([^']*)'\]$/.exec(fieldPath) ?? []
  const isKnownField = ENV_FIELDS.includes(fieldPath) || NON_ENV_FIELDS.includes(field)
  if (apiVersion !== 'v1' || !isKnownField) {
    const cause =
      apiVersion === 'v1'
        ? `field label not supported: ${fieldPath}`
        : `unsupported pod version: ${apiVersion}`
    return [invalid(errorPath, fieldPath, `error converting fieldPath: ${cause}`)]
  }
  if (subscript === undefined) {
    return validateEnumIfSet(fieldPath, supported, errorPath)
  }
  const key = field === 'metadata.annotations' ? subscript.toLowerCase() : subscript
  return isQualifiedName(key).map((message) => invalid(path, key, message))
}

export function validateResourceFieldRef(
  { resource = '', divisor = '0' }: NonNullable<EnvSource['resourceFieldRef']>,
  path: FieldPath,
): FieldError[] {
  if (resource === '') return [required(path.child('resource'))]
  const isHugePages = /^(limits|requests)\.hugepages-/.test(resource)
  if (!isHugePages && !RESOURCE_FIELDS.includes(resource))
    return [notSupported(path.child('resource'), resource, RESOURCE_FIELDS)]
  const canonicalDivisor = canonicalizeQuantity(String(divisor)) ?? '0'
  const resourceName = isHugePages ? 'hugepages' : resource.replace(/^\w+\./, '')
  const supported = resourceName === 'cpu' ? '1m and 1' : BYTE_DIVISORS
  const isUnset = canonicalDivisor === '0'
  const supportedDivisors = supported.split(/, | and /)
  if (isUnset || supportedDivisors.includes(canonicalDivisor)) return []
  const name = resourceName === 'ephemeral-storage' ? 'local ephemeral storage' : resourceName
  const detail = `only divisor's values ${supported} are supported with the ${name} resource`
  return [invalid(path.child('divisor'), resource, detail)]
}

function validateKeyReference(
  { name = '', key }: { readonly name?: string; readonly key: string },
  path: FieldPath,
): FieldError[] {
  const errors = isDNS1123Subdomain(name).map((message) => invalid(path.child('name'), name, message))
  if (isBlank(key)) errors.push(required(path.child('key')))
  else for (const message of isConfigMapKey(key)) errors.push(invalid(path.child('key'), key, message))
  return errors
}

export function validateEnvFrom(sources: readonly EnvFromSource[], path: FieldPath): FieldError[] {
  const errors: FieldError[] = []
  sources.forEach((source, index) => {
    const sourcePath = path.index(index)
    const { prefix } = source
    if (!isBlank(prefix))
      for (const message of isEnvVarName(prefix))
        errors.push(invalid(sourcePath.child('prefix'), prefix, message))
    let count = 0
    for (const refField of ['configMapRef', 'secretRef'] as const) {
      const reference = source[refField]
      if (reference === undefined) continue
      count++
      const namePath = sourcePath.child(refField, 'name')
      const { name } = reference
      if (isBlank(name)) errors.push(required(namePath))
      // Upstream checks the name as a prefix, so it may end in a hyphen.
      else
        addErrors(
          errors,
          validateFormat(name, (text) => isDNS1123Subdomain(maskTrailingHyphen(text, true)), namePath),
        )
    }
    if (count === 0) errors.push(invalid(path, '', 'must specify one of: `configMapRef` or `secretRef`'))
    else if (count > 1) errors.push(invalid(path, '', 'may not have more than one field specified at a time'))
  })
  return errors
}
