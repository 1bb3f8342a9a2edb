// Rules and subjects, which the four RBAC kinds share, and their validation. Models pkg/apis/rbac/validation.

import { semanticEqual, shallowMerge } from '../../../../simulator/json.ts'
import { isDNS1123Subdomain, isValidPathSegment } from '../../../api/formats/name-formats.ts'
import type { PolicyRule, RoleBindingLike, RoleLike } from '../../../api/groups/rbac.ts'
import { RBAC } from '../../../api/groups/rbac.ts'
import type { FieldError } from '../../../api/schema/field-errors.ts'
import { addErrors, FieldPath, invalid, notSupported, required } from '../../../api/schema/field-errors.ts'
import { fillDefaults, mapCopyOnWrite, withField } from '../../strategy/defaulting.ts'
import {
  validateEnumIfSet,
  validateFormatOrBlank,
  validateRequiredFormat,
} from '../../strategy/field-validators.ts'
import type { NameRule } from '../../strategy/kind-definition.ts'
import { AGE_COLUMN, ageOf, NAME_COLUMN, textColumn, wideColumn } from './columns.ts'

/** RBAC names only need to be valid path segments, so they can contain colons. */
export const validateRbacName: NameRule = (name) => {
  if (name === '.' || name === '..') return [`may not be '${name}'`]
  return ['/', '%'].filter((char) => name.includes(char)).map((char) => `may not contain '${char}'`)
}

export function validateRules({ rules = [] }: RoleLike, isNamespaced: boolean): FieldError[] {
  const errors: FieldError[] = []
  for (const [index, rule] of rules.entries())
    addErrors(errors, validateRule(rule, isNamespaced, FieldPath.root('rules').index(index)))
  return errors
}

function validateRule(rule: PolicyRule, isNamespaced: boolean, path: FieldPath): FieldError[] {
  const { verbs, nonResourceURLs: urls = [], apiGroups = [], resources = [], resourceNames = [] } = rule
  const errors: FieldError[] = []
  if ((verbs ?? []).length === 0)
    errors.push(required(path.child('verbs'), 'verbs must contain at least one value'))
  if (urls.length > 0) {
    const urlsPath = path.child('nonResourceURLs')
    if (isNamespaced)
      errors.push(invalid(urlsPath, urls, 'namespaced rules cannot apply to non-resource URLs'))
    if (apiGroups.length + resources.length + resourceNames.length > 0)
      errors.push(
        invalid(urlsPath, urls, 'rules cannot apply to both regular resources and non-resource URLs'),
      )
    return errors
  }
  if (apiGroups.length === 0)
    errors.push(required(path.child('apiGroups'), 'resource rules must supply at least one api group'))
  if (resources.length === 0)
    errors.push(required(path.child('resources'), 'resource rules must supply at least one resource'))
  return errors
}

export function withBindingDefaults<T extends RoleBindingLike>(binding: T): T {
  const subjects = mapCopyOnWrite(binding.subjects ?? [], (subject) =>
    subject.kind === 'ServiceAccount' ? subject : fillDefaults(subject, { apiGroup: RBAC }),
  )
  const inputRoleRef = binding.roleRef ?? { apiGroup: '', kind: '', name: '' }
  const roleRef = withField(inputRoleRef, 'apiGroup', inputRoleRef.apiGroup || RBAC)
  return shallowMerge(binding, subjects.length === 0 ? { roleRef } : { roleRef, subjects })
}

const ROLE_REF = FieldPath.root('roleRef')

export function validateBinding(
  { roleRef, subjects = [] }: RoleBindingLike,
  isNamespaced: boolean,
): FieldError[] {
  const errors: FieldError[] = []
  if (roleRef.apiGroup !== RBAC)
    errors.push(notSupported(ROLE_REF.child('apiGroup'), roleRef.apiGroup, [RBAC]))
  const kinds = isNamespaced ? ['Role', 'ClusterRole'] : ['ClusterRole']
  if (!kinds.includes(roleRef.kind)) errors.push(notSupported(ROLE_REF.child('kind'), roleRef.kind, kinds))
  addErrors(errors, validateRequiredFormat(roleRef.name, isValidPathSegment, ROLE_REF.child('name')))
  for (const [index, subject] of subjects.entries()) {
    const path = FieldPath.root('subjects').index(index)
    if ((subject.name ?? '') === '') errors.push(required(path.child('name')))
    const { kind = '', apiGroup = '' } = subject
    const supported = ['ServiceAccount', 'User', 'Group']
    if (!supported.includes(kind)) errors.push(notSupported(path.child('kind'), kind, supported))
    else
      addErrors(
        errors,
        validateEnumIfSet(apiGroup, [kind === 'ServiceAccount' ? '' : RBAC], path.child('apiGroup')),
      )
    if (kind === 'ServiceAccount')
      addErrors(errors, validateFormatOrBlank(subject.name, isDNS1123Subdomain, path.child('name')))
    if (subject.kind === 'ServiceAccount' && !isNamespaced && (subject.namespace ?? '') === '')
      errors.push(required(path.child('namespace')))
  }
  return errors
}

export function validateBindingUpdate(
  binding: RoleBindingLike,
  old: RoleBindingLike,
  isNamespaced: boolean,
): FieldError[] {
  const errors = validateBinding(binding, isNamespaced)
  if (!semanticEqual(binding.roleRef, old.roleRef))
    errors.push(invalid(ROLE_REF, binding.roleRef, 'cannot change roleRef'))
  return errors
}

export const BINDING_COLUMNS = [
  NAME_COLUMN,
  textColumn('Role'),
  AGE_COLUMN,
  wideColumn('Users'),
  wideColumn('Groups'),
  wideColumn('ServiceAccounts'),
]

export function bindingRow(binding: RoleBindingLike, now: number): readonly string[] {
  const { metadata, roleRef, subjects = [] } = binding
  const formatSubjects = (kind: string): string =>
    subjects
      .filter((subject) => subject.kind === kind)
      .map(({ name, namespace = '' }) => (kind === 'ServiceAccount' ? `${namespace}/${name}` : name))
      .join(', ')
  const role = `${roleRef.kind}/${roleRef.name}`
  return [
    metadata.name,
    role,
    ageOf(binding, now),
    formatSubjects('User'),
    formatSubjects('Group'),
    formatSubjects('ServiceAccount'),
  ]
}
