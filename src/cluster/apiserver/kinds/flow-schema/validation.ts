// Validates FlowSchemas. Models kubernetes/pkg/apis/flowcontrol/validation.

import { getOwn } from '../../../../simulator/json.ts'
import { isDNS1123Label, isDNS1123Subdomain } from '../../../api/formats/name-formats.ts'
import type { FieldError, FieldPath } from '../../../api/schema/field-errors.ts'
import { addErrors, forbidden, invalid, notSupported, required } from '../../../api/schema/field-errors.ts'
import {
  validateEach,
  validateEnum,
  validateEnumIfSet,
  validateFormat,
  validateRequiredFields,
  validateRequiredFormat,
} from '../../strategy/field-validators.ts'
import type { KindValidation } from '../../strategy/kind-definition.ts'
import { SPEC } from '../../strategy/kind-definition.ts'
import { isBlank } from '../../strategy/object-meta.ts'
import type { FlowSchema } from './definition.ts'

type PolicyRules = NonNullable<FlowSchema['spec']['rules']>[number]
const VERBS = ['create', 'delete', 'deletecollection', 'get', 'list', 'patch', 'proxy', 'update', 'watch']
const SUBJECT_FIELDS = { Group: 'group', ServiceAccount: 'serviceAccount', User: 'user' } as const

function validateFlowSchema({ metadata, spec }: FlowSchema): readonly FieldError[] {
  const {
    matchingPrecedence: precedence = 0,
    priorityLevelConfiguration: level,
    distinguisherMethod: method,
  } = spec
  const errors: FieldError[] = []
  const precedencePath = SPEC.child('matchingPrecedence')
  if (precedence <= 0) errors.push(invalid(precedencePath, precedence, 'must be a positive value'))
  if (precedence > 10_000) errors.push(invalid(precedencePath, precedence, 'must not be greater than 10000'))
  if (precedence === 1 && metadata.name !== 'exempt')
    errors.push(
      invalid(precedencePath, precedence, "only the schema named 'exempt' may have matchingPrecedence 1"),
    )
  if (method !== undefined)
    addErrors(
      errors,
      validateEnum(method.type, ['ByNamespace', 'ByUser'], SPEC.child('distinguisherMethod', 'type')),
    )
  const namePath = SPEC.child('priorityLevelConfiguration', 'name')
  addErrors(
    errors,
    isBlank(level?.name)
      ? [required(namePath, 'must reference a priority level')]
      : validateFormat(level.name, isDNS1123Subdomain, namePath),
  )
  return [...errors, ...validateEach(spec.rules, SPEC.child('rules'), validatePolicyRules)]
}

function validatePolicyRules(rules: PolicyRules, path: FieldPath): readonly FieldError[] {
  const { subjects, resourceRules, nonResourceRules } = rules
  const validateVerbs = (verbs: readonly string[] | undefined, fieldPath: FieldPath) =>
    validateWildcardList(verbs, fieldPath.child('verbs'), (verb) =>
      validateEnumIfSet(verb, VERBS, fieldPath.child('verbs')),
    )
  return [
    ...validateRequiredFields(rules, ['subjects'], path),
    ...validateEach(subjects, path.child('subjects'), validateSubject),
    ...((resourceRules ?? nonResourceRules) === undefined
      ? [required(path, 'at least one of resourceRules and nonResourceRules has to be non-empty')]
      : []),
    ...validateEach(
      resourceRules,
      path.child('resourceRules'),
      ({ verbs, apiGroups, resources, namespaces, clusterScope }, fieldPath) => [
        ...validateVerbs(verbs, fieldPath),
        ...validateWildcardList(apiGroups, fieldPath.child('apiGroups')),
        ...validateWildcardList(resources, fieldPath.child('resources')),
        ...(clusterScope === true && namespaces === undefined
          ? []
          : validateWildcardList(namespaces, fieldPath.child('namespaces'), (name, itemPath) =>
              validateFormat(name, isDNS1123Label, itemPath),
            )),
      ],
    ),
    ...validateEach(
      nonResourceRules,
      path.child('nonResourceRules'),
      ({ verbs, nonResourceURLs }, fieldPath) => [
        ...validateVerbs(verbs, fieldPath),
        ...validateWildcardList(nonResourceURLs, fieldPath.child('nonResourceURLs'), (url, itemPath) =>
          validateFormat(url, validateNonResourceUrl, itemPath),
        ),
      ],
    ),
  ]
}

/** The list must contain either only `*`, or one or more valid values. */
function validateWildcardList(
  values: readonly string[] | undefined,
  path: FieldPath,
  validate: (value: string, path: FieldPath) => readonly FieldError[] = () => [],
): readonly FieldError[] {
  if (values === undefined || values.length === 0) return [required(path)]
  if (!values.includes('*')) return validateEach(values, path, validate)
  return values.length > 1 ? [invalid(path, values, "if '*' is present, must not specify other values")] : []
}

function validateNonResourceUrl(url: string): readonly string[] {
  if (!url.startsWith('/')) return ['must start with slash']
  if (url.includes(' ')) return ['must not contain white-space']
  if (url.includes('//')) return ['must not contain double slash']
  return url.replace(/\/\*$/, '').includes('*') ? ['wildcard can only do suffix matching'] : []
}

function validateSubject(subject: PolicyRules['subjects'][number], path: FieldPath): readonly FieldError[] {
  const { kind = '', serviceAccount: account } = subject
  const subjectField = getOwn(SUBJECT_FIELDS, kind)
  if (subjectField === undefined) return [notSupported(path.child('kind'), kind, Object.keys(SUBJECT_FIELDS))]
  const fieldPath = path.child(subjectField)
  const errors = Object.entries(SUBJECT_FIELDS)
    .filter(([otherKind, field]) => otherKind !== kind && subject[field] !== undefined)
    .map(([otherKind, field]) =>
      forbidden(path.child(field), `${field} is forbidden when subject kind is not '${otherKind}'`),
    )
  const details = subject[subjectField]
  if (details === undefined)
    return [...errors, required(fieldPath, `${subjectField} is required when subject kind is '${kind}'`)]
  if (account === undefined) return [...errors, ...validateRequiredFields(details, ['name'], fieldPath)]
  return [
    ...errors,
    ...(account.name === '*'
      ? []
      : validateRequiredFormat(account.name, isDNS1123Subdomain, fieldPath.child('name'))),
    ...validateRequiredFormat(account.namespace, isDNS1123Label, fieldPath.child('namespace')),
  ]
}

export const flowSchemaValidation: Partial<KindValidation<FlowSchema>> = {
  validate: validateFlowSchema,
  validateUpdate: validateFlowSchema,
}
