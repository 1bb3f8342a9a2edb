// Serves access reviews, SelfSubjectRulesReview, SelfSubjectReview and TokenReview. They are evaluated and
// never stored. Models kubernetes/pkg/registry/authorization and authentication.

import type { JsonObject } from '../../../simulator/json.ts'
import { getOwn, isJsonArray, isJsonObject } from '../../../simulator/json.ts'
import type { HttpRequest, HttpResponse } from '../../api/http.ts'
import type { RequestMessage } from '../../api/messages.ts'
import { decode, formatDecodeError, strictDecodingError } from '../../api/schema/decode.ts'
import type { FieldError } from '../../api/schema/field-errors.ts'
import { invalid } from '../../api/schema/field-errors.ts'
import { API_AUDIENCE, parseServiceAccountToken } from '../../api/service-account-token.ts'
import type { Status } from '../../api/status.ts'
import { badRequest, invalidObject } from '../../api/status.ts'
import type { Action, User } from '../authentication/users.ts'
import { userFromToken } from '../authentication/users.ts'
import { respond, respondStatus } from '../http/responses.ts'
import type { ServerState } from '../server-state.ts'
import { SPEC } from '../strategy/kind-definition.ts'
import { authorizeAction, resolveUser, userExists } from './authorize.ts'
import { getDenialReason, resolveGrants } from './rbac.ts'
import type { ReviewKind } from './review-kinds.ts'
import { REVIEW_KINDS } from './review-kinds.ts'

/** Computes the status of a review. `namespace` is set only for a LocalSubjectAccessReview. */
type ReviewHandler = (input: {
  readonly state: ServerState
  readonly user: User
  readonly spec: JsonObject
  readonly namespace: string
  readonly now: number
}) => object

const userFromSpec = (spec: JsonObject): User => ({
  name: getString(spec, 'user'),
  groups: getStrings(spec, 'groups'),
})

const REVIEW_HANDLERS: Readonly<Record<string, ReviewHandler>> = {
  SelfSubjectAccessReview: ({ state, user, spec }) => reviewAccess(state, user, actionFromSpec(spec)),
  SubjectAccessReview: ({ state, spec }) => reviewAccess(state, userFromSpec(spec), actionFromSpec(spec)),
  LocalSubjectAccessReview: ({ state, spec, namespace }) =>
    reviewAccess(state, userFromSpec(spec), { ...actionFromSpec(spec), namespace }),
  SelfSubjectRulesReview: ({ state, user, spec }) => reviewRules(state, user, spec),
  SelfSubjectReview: ({ user }) => ({ userInfo: toUserInfo(user) }),
  TokenReview: ({ state, spec, now }) => reviewToken(state, spec, now),
}

const PATH = /^\/apis\/([^/]+)\/v1(?:\/namespaces\/([^/]+))?\/([^/]+)$/

/** Returns undefined if the request doesn't create a review. */
export function routeReview({
  method,
  path,
}: HttpRequest): { readonly reviewKind: ReviewKind; readonly action: Action } | undefined {
  if (method !== 'POST') return undefined
  const [, group = '', namespace = '', resource = ''] = PATH.exec(path) ?? []
  const reviewKind = REVIEW_KINDS.find(
    (candidate) => candidate.group === group && candidate.resource === resource,
  )
  if (reviewKind === undefined || reviewKind.namespaced !== (namespace !== '')) return undefined
  return { reviewKind, action: { verb: 'create', group, resource, namespace, name: '' } }
}

/** Returns undefined if the request doesn't create a review. */
export function serveReview(
  state: ServerState,
  message: RequestMessage,
  now: number,
): HttpResponse | undefined {
  const route = routeReview(message.request)
  if (route === undefined) return undefined
  const { reviewKind, action } = route
  const { group, namespace } = action
  const { query, body } = message.request
  const resolution = resolveUser(state, message)
  if ('rejection' in resolution) return respondStatus(resolution.rejection)
  const { user } = resolution
  const rejection = authorizeAction(state, user, action)
  if (rejection !== null) return respondStatus(rejection)
  const decoded = decode(reviewKind.kind, isJsonObject(body) ? body : {})
  const decodeError = (cause: string) =>
    respondStatus(badRequest(formatDecodeError(reviewKind.kind, 'v1', cause)))
  if ('error' in decoded) return decodeError(decoded.error)
  if (query.fieldValidation === 'Strict' && decoded.strictErrors.length > 0)
    return decodeError(strictDecodingError(decoded.strictErrors))
  const spec = getObject(decoded.object, 'spec')
  const validationError = validateReview(reviewKind, spec, namespace)
  if (validationError !== null) return respondStatus(validationError)
  const status = getOwn(REVIEW_HANDLERS, reviewKind.kind)?.({ state, user, spec, namespace, now })
  const request = reviewKind.kind === 'SelfSubjectReview' ? {} : { spec }
  return respond({ kind: reviewKind.kind, apiVersion: `${group}/v1`, metadata: {}, ...request, status }, 201)
}

/** Returns an error status, or null if the review is valid. */
function validateReview(reviewKind: ReviewKind, spec: JsonObject, namespace: string): Status | null {
  const { kind } = reviewKind
  if (kind === 'TokenReview')
    return 'token' in spec ? null : badRequest('token is required for TokenReview in authentication')
  if (kind === 'SelfSubjectRulesReview')
    return 'namespace' in spec ? null : badRequest('no namespace on request')
  if (!kind.endsWith('AccessReview')) return null
  const errors: FieldError[] = []
  const addError = (field: string, detail: string) =>
    errors.push(invalid(SPEC.child(field), spec[field], detail))
  const hasResourceAttributes = 'resourceAttributes' in spec
  const hasNonResourceAttributes = 'nonResourceAttributes' in spec
  if (hasResourceAttributes === hasNonResourceAttributes)
    addError(
      'resourceAttributes',
      'exactly one of nonResourceAttributes or resourceAttributes must be specified',
    )
  if (kind !== 'SelfSubjectAccessReview' && !('user' in spec || 'groups' in spec))
    addError('user', 'at least one of user or group must be specified')
  if (reviewKind.namespaced && getString(getObject(spec, 'resourceAttributes'), 'namespace') !== namespace)
    addError('resourceAttributes.namespace', 'must match metadata.namespace')
  return errors.length === 0 ? null : invalidObject(reviewKind, '', errors)
}

const getObject = (object: JsonObject, name: string): JsonObject => {
  const member = Object.hasOwn(object, name) ? object[name] : undefined
  return isJsonObject(member) ? member : {}
}
const getString = (object: JsonObject, name: string): string => {
  const member = Object.hasOwn(object, name) ? object[name] : undefined
  return typeof member === 'string' ? member : ''
}
const getStrings = (object: JsonObject, name: string): readonly string[] => {
  const member = Object.hasOwn(object, name) ? object[name] : undefined
  return isJsonArray(member) ? member.filter((item) => typeof item === 'string') : []
}

const toUserInfo = ({ name, uid, groups, extra }: User): object => ({
  username: name,
  ...(uid === undefined ? {} : { uid }),
  groups,
  ...(extra === undefined ? {} : { extra }),
})

/** Returns the TokenReview status: the token's user, or the reason why it is invalid. */
function reviewToken(state: ServerState, spec: JsonObject, now: number): object {
  const identity = parseServiceAccountToken(getString(spec, 'token'))
  const invalidToken = (error: string): object => ({ user: {}, error: `[invalid bearer token, ${error}]` })
  if (identity === undefined) return { user: {}, error: 'invalid bearer token' }
  if (identity.expiresAt !== undefined && identity.expiresAt < now)
    return invalidToken('service account token has expired')
  const user = userFromToken(identity)
  if (!userExists(state, user)) return invalidToken('service account token has been invalidated')
  const requestedAudiences = getStrings(spec, 'audiences')
  const audiences = (requestedAudiences.length === 0 ? [API_AUDIENCE] : requestedAudiences).filter(
    (audience) => identity.audiences.includes(audience),
  )
  if (audiences.length === 0)
    return invalidToken(
      `token audiences ${JSON.stringify(identity.audiences)} is invalid for the target audiences ${JSON.stringify(requestedAudiences)}`,
    )
  return { authenticated: true, user: toUserInfo(user), audiences }
}

function reviewAccess(state: ServerState, user: User, action: Action): object {
  const denialReason = getDenialReason(state, user, action)
  if (denialReason === null) return { allowed: true }
  return denialReason === '' ? { allowed: false } : { allowed: false, reason: denialReason }
}

function actionFromSpec(spec: JsonObject): Action {
  const [resourceAttributes, nonResourceAttributes] = [
    getObject(spec, 'resourceAttributes'),
    getObject(spec, 'nonResourceAttributes'),
  ]
  const [group, resource, subresource] = ['group', 'resource', 'subresource'].map((name) =>
    getString(resourceAttributes, name),
  )
  const target = {
    namespace: getString(resourceAttributes, 'namespace'),
    name: getString(resourceAttributes, 'name'),
  }
  const path = getString(nonResourceAttributes, 'path')
  if (path !== '')
    return { verb: getString(nonResourceAttributes, 'verb'), group: '', resource: '', ...target, path }
  const fullResource = subresource === '' ? (resource ?? '') : `${resource}/${subresource}`
  return {
    verb: getString(resourceAttributes, 'verb'),
    group: group ?? '',
    resource: fullResource,
    ...target,
  }
}

function reviewRules(state: ServerState, user: User, spec: JsonObject): object {
  const { rules } = resolveGrants(state, user, getString(spec, 'namespace'))
  return {
    resourceRules: rules.filter(({ resources = [] }) => resources.length > 0),
    nonResourceRules: rules.filter(({ nonResourceURLs: urls = [] }) => urls.length > 0),
    incomplete: false,
  }
}
