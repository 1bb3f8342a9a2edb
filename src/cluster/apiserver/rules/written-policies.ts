// Validates policies, bindings and webhooks when they are written. Models kubernetes/pkg/apis/admissionregistration/validation.

import { isDNS1123Subdomain } from '../../api/formats/name-formats.ts'
import type { KubeObject } from '../../api/objects.ts'
import type { FieldError } from '../../api/schema/field-errors.ts'
import {
  addErrors,
  duplicate,
  FieldPath,
  forbidden,
  invalid,
  notSupported,
  required,
} from '../../api/schema/field-errors.ts'
import type { Field } from '../cel/types.ts'
import { plain } from '../cel/types.ts'
import type {
  MatchResources,
  ValidatingAdmissionPolicy,
  ValidatingAdmissionPolicyBinding,
} from '../kinds/admission-policies.ts'
import type { Webhook, WebhookConfiguration } from '../kinds/webhook-configurations.ts'
import { compiled, conditionErrors, expressionErrors } from './expressions.ts'
import type { ResourceRule } from './matching.ts'
import { namesOf, variablesType } from './policy-names.ts'
import { NAMES, POLICY_NAMES, WITH_PARAMS } from './variables.ts'

const SPEC = FieldPath.root('spec')
const FAILURES = ['Fail', 'Ignore']
const REASONS = ['Forbidden', 'Invalid', 'RequestEntityTooLarge']
const OPERATIONS = ['*', 'CONNECT', 'CREATE', 'DELETE', 'UPDATE']

function oneOf(
  value: string | undefined,
  allowed: readonly string[],
  path: FieldPath,
): readonly FieldError[] {
  return value === undefined || allowed.includes(value) ? [] : [notSupported(path, value, allowed)]
}

export function policyErrors(given: KubeObject): readonly FieldError[] {
  const { spec } = given as ValidatingAdmissionPolicy
  const { validations = [], auditAnnotations = [], matchConstraints, paramKind, failurePolicy } = spec
  const errors: FieldError[] = []
  addErrors(errors, oneOf(failurePolicy, FAILURES, SPEC.child('failurePolicy')))
  if (paramKind !== undefined) addErrors(errors, kindErrors(paramKind, SPEC.child('paramKind')))
  const match = SPEC.child('matchConstraints')
  if (matchConstraints === undefined) errors.push(required(match))
  else {
    if ((matchConstraints.resourceRules ?? []).length === 0)
      errors.push(required(match.child('resourceRules')))
    addErrors(errors, matchErrors(matchConstraints, match))
  }
  const { plain: outer, whole } = namesOf(spec)
  addErrors(errors, conditionErrors(spec.matchConditions ?? [], outer, SPEC.child('matchConditions')))
  addErrors(errors, variableErrors(spec))
  if (validations.length + auditAnnotations.length === 0)
    for (const name of ['validations', 'auditAnnotations'])
      errors.push(
        required(SPEC.child(name), 'validations or auditAnnotations must contain at least one item'),
      )
  for (const [i, one] of validations.entries()) {
    const at = SPEC.child('validations').index(i)
    const { expression = '', message = '', messageExpression = '', reason } = one
    addErrors(errors, expressionErrors(expression, whole, at.child('expression'), ['bool']))
    if (message !== '' && message.trim() === '')
      errors.push(invalid(at.child('message'), message, 'must be non-empty if specified'))
    else if (/[\n\r]/.test(message.trim()))
      errors.push(invalid(at.child('message'), message, 'must not contain line breaks'))
    if (messageExpression !== '')
      addErrors(errors, expressionErrors(messageExpression, whole, at.child('messageExpression'), ['string']))
    addErrors(errors, oneOf(reason, REASONS, at.child('reason')))
  }
  for (const [i, { key = '', valueExpression = '' }] of auditAnnotations.entries()) {
    const at = SPEC.child('auditAnnotations').index(i)
    if (key === '') errors.push(required(at.child('key')))
    addErrors(
      errors,
      expressionErrors(valueExpression, whole, at.child('valueExpression'), ['string', 'null']),
    )
  }
  return errors
}

function variableErrors({
  variables = [],
  paramKind,
}: ValidatingAdmissionPolicy['spec']): readonly FieldError[] {
  const errors: FieldError[] = []
  const fields = new Map<string, Field>()
  const outer = paramKind === undefined ? POLICY_NAMES : WITH_PARAMS
  for (const [i, { name = '', expression = '' }] of variables.entries()) {
    const at = SPEC.child('variables').index(i)
    const names = new Map([...outer, ['variables', variablesType(new Map(fields))] as const])
    if (name === '') errors.push(required(at.child('name'), 'name is not specified'))
    else if (!/^[a-zA-Z_][a-zA-Z0-9_]*$/.test(name))
      errors.push(invalid(at.child('name'), name, 'must be a valid CEL identifier'))
    addErrors(errors, expressionErrors(expression, names, at.child('expression')))
    const program = compiled(expression, names)
    fields.set(name, { member: name, type: typeof program === 'string' ? plain('dyn') : program.type })
  }
  return errors
}

function kindErrors(
  { apiVersion = '', kind = '' }: { readonly apiVersion?: string; readonly kind?: string },
  path: FieldPath,
): readonly FieldError[] {
  const errors: FieldError[] = []
  const at = path.child('apiVersion')
  if (apiVersion === '') errors.push(required(at))
  else if (apiVersion.split('/').length > 2)
    errors.push(invalid(at, apiVersion, `unexpected GroupVersion string: ${apiVersion}`))
  if (kind === '') errors.push(required(path.child('kind')))
  return errors
}

function matchErrors(match: MatchResources, path: FieldPath): readonly FieldError[] {
  const errors: FieldError[] = []
  for (const name of ['resourceRules', 'excludeResourceRules'] as const)
    for (const [i, rule] of (match[name] ?? []).entries())
      addErrors(errors, ruleErrors(rule, path.child(name).index(i)))
  return [...errors, ...oneOf(match.matchPolicy, ['Equivalent', 'Exact'], path.child('matchPolicy'))]
}

const WHAT = { apiGroups: 'API groups', apiVersions: 'API versions', operations: 'operations' } as const

function ruleErrors(rule: ResourceRule, path: FieldPath): readonly FieldError[] {
  const errors: FieldError[] = []
  for (const name of ['operations', 'apiGroups', 'apiVersions'] as const) {
    const given = rule[name] ?? []
    if (given.length === 0) errors.push(required(path.child(name)))
    if (name === 'operations')
      for (const [i, one] of given.entries())
        addErrors(errors, oneOf(one, OPERATIONS, path.child(name).index(i)))
    if (given.includes('*') && given.length > 1)
      errors.push(invalid(path.child(name), given, `if '*' is present, must not specify other ${WHAT[name]}`))
  }
  if ((rule.resources ?? []).length === 0) errors.push(required(path.child('resources')))
  return [...errors, ...oneOf(rule.scope, ['*', 'Cluster', 'Namespaced'], path.child('scope'))]
}

const ACTIONS = ['Audit', 'Deny', 'Warn']

export function bindingErrors(given: KubeObject): readonly FieldError[] {
  const {
    policyName = '',
    validationActions = [],
    paramRef,
    matchResources,
  } = (given as ValidatingAdmissionPolicyBinding).spec
  const errors: FieldError[] = []
  if (policyName === '') errors.push(required(SPEC.child('policyName')))
  if (paramRef !== undefined) {
    const at = SPEC.child('paramRef')
    const { name = '', selector, parameterNotFoundAction = '' } = paramRef
    if (name === '' && selector === undefined)
      errors.push(required(at, 'one of name or selector must be specified'))
    if (name !== '' && selector !== undefined)
      for (const part of ['name', 'selector'])
        errors.push(forbidden(at.child(part), 'name and selector are mutually exclusive'))
    const action = at.child('parameterNotFoundAction')
    if (parameterNotFoundAction === '') errors.push(required(action))
    else addErrors(errors, oneOf(parameterNotFoundAction, ['Deny', 'Allow'], action))
  }
  if (matchResources !== undefined)
    addErrors(errors, matchErrors(matchResources, SPEC.child('matchResources')))
  const at = SPEC.child('validationActions')
  if (validationActions.length === 0) errors.push(required(at, 'at least one validation action is required'))
  for (const [i, action] of validationActions.entries())
    if (!ACTIONS.includes(action)) errors.push(notSupported(at.index(i), action, ACTIONS))
    else if (validationActions.indexOf(action) < i) errors.push(duplicate(at.index(i), action))
  if (validationActions.includes('Deny') && validationActions.includes('Warn'))
    errors.push(
      invalid(
        at,
        validationActions,
        'must not contain both Deny and Warn (repeating the same validation failure information in the API response and headers serves no purpose)',
      ),
    )
  return errors
}

const REVIEWS = ['v1', 'v1beta1']

export function webhookErrors(given: KubeObject): readonly FieldError[] {
  const errors: FieldError[] = []
  const seen = new Set<string>()
  for (const [i, hook] of ((given as WebhookConfiguration).webhooks ?? []).entries()) {
    const at = FieldPath.root('webhooks').index(i)
    const { name = '' } = hook
    const wrong = isDNS1123Subdomain(name)
    if (name === '') errors.push(required(at.child('name')))
    else if (wrong.length > 0) errors.push(invalid(at.child('name'), name, wrong.join()))
    else if (name.split('.').length < 3)
      errors.push(
        invalid(at.child('name'), name, 'should be a domain with at least three segments separated by dots'),
      )
    if (seen.has(name)) errors.push(duplicate(at.child('name'), name))
    seen.add(name)
    addErrors(errors, hookErrors(hook, at))
  }
  return errors
}

function hookErrors(hook: Webhook, at: FieldPath): readonly FieldError[] {
  const errors: FieldError[] = []
  const {
    admissionReviewVersions = [],
    sideEffects,
    timeoutSeconds = 10,
    rules = [],
    matchConditions = [],
  } = hook
  for (const [i, rule] of rules.entries()) addErrors(errors, ruleErrors(rule, at.child('rules').index(i)))
  addErrors(errors, oneOf(hook.failurePolicy, FAILURES, at.child('failurePolicy')))
  addErrors(errors, oneOf(hook.matchPolicy, ['Equivalent', 'Exact'], at.child('matchPolicy')))
  const effects = at.child('sideEffects')
  if (sideEffects === undefined) errors.push(required(effects, 'must specify one of None, NoneOnDryRun'))
  else addErrors(errors, oneOf(sideEffects, ['None', 'NoneOnDryRun'], effects))
  if (timeoutSeconds > 30 || timeoutSeconds < 1)
    errors.push(
      invalid(
        at.child('timeoutSeconds'),
        timeoutSeconds,
        'the timeout value must be between 1 and 30 seconds',
      ),
    )
  const versions = at.child('admissionReviewVersions')
  if (admissionReviewVersions.length === 0)
    errors.push(required(versions, `must specify one of ${REVIEWS.join(', ')}`))
  else if (!admissionReviewVersions.some((one) => REVIEWS.includes(one)))
    errors.push(
      invalid(versions, admissionReviewVersions, `must include at least one of ${REVIEWS.join(', ')}`),
    )
  if ('reinvocationPolicy' in hook)
    addErrors(errors, oneOf(hook.reinvocationPolicy, ['IfNeeded', 'Never'], at.child('reinvocationPolicy')))
  addErrors(errors, clientErrors(hook.clientConfig ?? {}, at.child('clientConfig')))
  return [...errors, ...conditionErrors(matchConditions, NAMES, at.child('matchConditions'))]
}

function clientErrors(
  { url, service }: Partial<Webhook['clientConfig']>,
  at: FieldPath,
): readonly FieldError[] {
  if ((url === undefined) === (service === undefined))
    return [required(at, 'exactly one of url or service is required')]
  const errors: FieldError[] = []
  if (url !== undefined) {
    const [, scheme = ''] = /^([a-z]+):\/\//i.exec(url) ?? []
    const form = '; desired format: https://host[/path]'
    if (scheme !== 'https')
      errors.push(invalid(at.child('url'), scheme, `'https' is the only allowed URL scheme${form}`))
    else if (!/^https:\/\/[^/?#]/.test(url))
      errors.push(invalid(at.child('url'), '', `host must be specified${form}`))
  }
  if (service !== undefined) {
    const { name = '', namespace = '', path, port = 443 } = service
    const here = at.child('service')
    if (name === '') errors.push(required(here.child('name')))
    if (namespace === '') errors.push(required(here.child('namespace')))
    if (port < 1 || port > 65_535)
      errors.push(
        invalid(here.child('port'), port, 'port is not valid: must be between 1 and 65535, inclusive'),
      )
    if (path !== undefined && !path.startsWith('/'))
      for (const why of ["must start with a '/'", 'segment[0] may not be empty'])
        errors.push(invalid(here.child('path'), path, why))
  }
  return errors
}
