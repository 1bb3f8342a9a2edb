// CEL authorization checks, such as
// `authorizer.group('apps').resource('deployments').check('create').allowed()`. Models
// apiserver/pkg/cel/library/authz.go. Field and label selectors are accepted but ignored.
import type { Action, User } from '../../authentication/users.ts'
import { OpaqueValue } from '../values.ts'
import type { Signature } from './signature.ts'
import { defineMethods } from './signature.ts'

interface AccessCheck {
  readonly user: User
  readonly isAuthorized: (user: User, action: Action) => boolean
  readonly action: Action
  readonly subresource: string
}

/** A CEL value whose `parts` property holds the check built so far. */
type AccessCheckValue = OpaqueValue<AccessCheck>

/** Computes the fields that a builder method sets, from the method's arguments. */
type FieldUpdater = (check: AccessCheck, ...args: string[]) => Partial<AccessCheck>

/** Creates a chainable method such as `.group('apps')`, which returns an updated copy of the check. */
function builderMethod(resultType: string, updateFields: FieldUpdater) {
  return ({ parts: check }: AccessCheckValue, ...args: unknown[]): AccessCheckValue => {
    const stringArgs = args.filter((arg) => typeof arg === 'string')
    const updatedCheck = { ...check, ...updateFields(check, ...stringArgs) }
    return new OpaqueValue(`kubernetes.authorization.${resultType}`, '', updatedCheck)
  }
}

const actionFieldSetter = (type: string, field: keyof Action) =>
  builderMethod(type, ({ action }, text = '') => ({ action: { ...action, [field]: text } }))

/** Creates the value of the `authorizer` variable. */
export const createAuthorizer = (user: User, isAuthorized: AccessCheck['isAuthorized']): AccessCheckValue =>
  new OpaqueValue('kubernetes.authorization.Authorizer', '', {
    user,
    isAuthorized,
    subresource: '',
    action: { verb: '', group: '', resource: '', namespace: '', name: '' },
  })

const serviceAccountUser = (namespace = '', name = ''): User => ({
  name: `system:serviceaccount:${namespace}:${name}`,
  groups: ['system:serviceaccounts', `system:serviceaccounts:${namespace}`, 'system:authenticated'],
})

function runCheck({ parts }: AccessCheckValue, verb: string): OpaqueValue<boolean> {
  const { user, isAuthorized, action, subresource } = parts
  const resource = subresource === '' ? action.resource : `${action.resource}/${subresource}`
  const allowed = isAuthorized(user, { ...action, resource, verb })
  return new OpaqueValue('kubernetes.authorization.Decision', String(allowed), allowed)
}

export const AUTHORIZATION_FUNCTIONS: readonly Signature[] = defineMethods({
  'Authorizer.path(string): PathCheck': actionFieldSetter('PathCheck', 'path'),
  'Authorizer.group(string): GroupCheck': actionFieldSetter('GroupCheck', 'group'),
  'Authorizer.serviceAccount(string, string): Authorizer': builderMethod(
    'Authorizer',
    (_check, namespace, name) => ({
      user: serviceAccountUser(namespace, name),
    }),
  ),
  'GroupCheck.resource(string): ResourceCheck': actionFieldSetter('ResourceCheck', 'resource'),
  'ResourceCheck.subresource(string): ResourceCheck': builderMethod('ResourceCheck', (_check, text = '') => ({
    subresource: text,
  })),
  'ResourceCheck.namespace(string): ResourceCheck': actionFieldSetter('ResourceCheck', 'namespace'),
  'ResourceCheck.name(string): ResourceCheck': actionFieldSetter('ResourceCheck', 'name'),
  'ResourceCheck.fieldSelector(string): ResourceCheck': (check: AccessCheckValue) => check,
  'ResourceCheck.labelSelector(string): ResourceCheck': (check: AccessCheckValue) => check,
  'PathCheck.check(string): Decision': runCheck,
  'ResourceCheck.check(string): Decision': runCheck,
  'Decision.allowed(): bool': ({ parts }: OpaqueValue<boolean>) => parts,
  'Decision.errored(): bool': () => false,
  'Decision.error(): string': () => '',
  'Decision.reason(): string': () => '',
})
