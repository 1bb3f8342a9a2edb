// The first stage of request handling. Discovery, reviews (such as SubjectAccessReview) and requests that
// `prechecks.ts` rejects get an immediate response, without passing through flow control or starting a
// task.

import type { Context } from '../../../simulator/process.ts'
import type { HttpResponse } from '../../api/http.ts'
import type { RequestMessage } from '../../api/messages.ts'
import { pathNotFound, serviceUnavailable } from '../../api/status.ts'
import { isAdministrator } from '../authentication/users.ts'
import { authorizePath, resolveUser } from '../authorization/authorize.ts'
import { serveReview } from '../authorization/reviews.ts'
import { listCustomKinds, resolveRoute } from '../custom-objects/custom-routes.ts'
import { respondStatus } from '../http/responses.ts'
import type { Route } from '../http/router.ts'
import type { GroupVersion } from '../kinds/api-service/definition.ts'
import { podMetricsKind } from '../kinds/metrics/definition.ts'
import { LAZY_APISERVER } from '../lazy.ts'
import { recoverFromPanic } from '../requests/panic.ts'
import { getServedKind, toEtcdKey } from '../served-kinds/served-kinds.ts'
import type { ServerState } from '../server-state.ts'
import { cacheOf } from '../server-state.ts'
import { getCachedObject } from '../watch-cache/watch-cache.ts'
import { respondToExpectation } from './check-access.ts'
import { serveNonResourcePath } from './discovery.ts'
import { isHealthPath } from './health.ts'
import { checkCredentialExpiry, checkOverload } from './prechecks.ts'

/**
 * Returns the request's route, an immediate response, or `health` for an authorized request to a health
 * endpoint.
 * @param seq the request's position in the trace
 */
export function routeOrRespond(
  state: ServerState,
  message: RequestMessage,
  seq: number,
  context: Context,
): Route | HttpResponse | 'health' {
  try {
    const unavailable = message.request.path.startsWith('/apis') ? unavailableApis(state, context) : NONE
    const isRequested = ({ group, version }: GroupVersion): boolean =>
      `${message.request.path}/`.startsWith(`/apis/${group}/${version}/`)
    if (unavailable.some(isRequested))
      return respondStatus(serviceUnavailable('the server is currently unable to handle the request'))
    if (message.request.path.startsWith(`/apis/${podMetricsKind.group}`) && !servesMetrics(state))
      return respondStatus(pathNotFound())
    if (message.request.headers.expect === '100-continue' && message.request.body === undefined)
      return respondToExpectation(state, message, seq, context)
    const route = resolveRoute(state, message.request)
    const expiryRejection = checkCredentialExpiry(message, seq, context)
    if (expiryRejection !== null) return respondStatus(expiryRejection)
    if (route.type === 'plain') return serveNonResourceRequest(state, message, unavailable, context)
    const overloadRejection = checkOverload(message, context)
    if (overloadRejection !== null) return respondStatus(overloadRejection)
    if (route.type !== 'not-found') return route
    // Reviews aren't stored kinds, so the router doesn't find them.
    return serveReview(state, message, context.clock) ?? route
  } catch (error) {
    return recoverFromPanic(error, message.request, context)
  }
}

/** A cluster without built-in metrics has their API once metrics-server has registered its APIService. */
function servesMetrics(state: ServerState): boolean {
  if (!state.profile.needsMetricsServer) return true
  const apiServices = getServedKind('apiservices.apiregistration.k8s.io')
  const key = toEtcdKey(apiServices, `${podMetricsKind.version}.${podMetricsKind.group}`)
  return getCachedObject(cacheOf(state, apiServices.id), key) !== null
}

const NONE: readonly GroupVersion[] = Object.freeze([])

/**
 * Lists the unavailable aggregated APIs. Skips `LAZY_APISERVER` if there is no APIService, because that code
 * may not be loaded.
 */
const unavailableApis = (state: ServerState, { lazyCode }: Context): readonly GroupVersion[] =>
  cacheOf(state, 'apiservices.apiregistration.k8s.io').objects.size === 0
    ? NONE
    : lazyCode.get(LAZY_APISERVER).unavailableApis(state)

function serveNonResourceRequest(
  state: ServerState,
  message: RequestMessage,
  unavailable: readonly GroupVersion[],
  context: Context,
): HttpResponse | 'health' {
  const { request } = message
  const authResult = isAdministrator(message) ? null : resolveUser(state, message)
  if (authResult !== null) {
    const rejection =
      'rejection' in authResult
        ? authResult.rejection
        : authorizePath(state, authResult.user, request.method, request.path)
    if (rejection !== null) return respondStatus(rejection)
  }
  if (request.path === '/metrics') return context.lazyCode.get(LAZY_APISERVER).metrics(state)
  if (isHealthPath(request.path)) return 'health'
  return serveNonResourcePath(
    request,
    { release: state.release, unavailable, servesMetrics: servesMetrics(state) },
    () => listCustomKinds(state),
    context.lazyCode,
  )
}
