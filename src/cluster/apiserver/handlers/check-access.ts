// Decides from a request's method, path and headers whether its body may be read. Upstream needs no such step,
// because its handlers read the body from the connection after the filters have run. A simulated request
// arrives in one message.
import type { Context } from '../../../simulator/process.ts'
import type { HttpResponse } from '../../api/http.ts'
import type { Status } from '../../api/status.ts'
import { methodNotAllowed, pathNotFound, unauthorized } from '../../api/status.ts'
import type { IncomingRequest } from '../authentication/users.ts'
import { actionOf, authorizeAction, authorizePath, resolveUser } from '../authorization/authorize.ts'
import { routeReview } from '../authorization/reviews.ts'
import { resolveRoute } from '../custom-objects/custom-routes.ts'
import { respondStatus } from '../http/responses.ts'
import type { ServerState } from '../server-state.ts'
import { hasExpiredCertificate, hasExpiredToken } from './prechecks.ts'

/** Returns null if the request is authenticated, authorized and has a handler. Doesn't change `serverState`. */
export function checkAccess(serverState: ServerState, message: IncomingRequest, now: number): Status | null {
  if (hasExpiredCertificate(message, now) || hasExpiredToken(message, now)) return unauthorized()
  // Copy the table of caches, because `cacheOf` adds missing ones to it.
  const state = { ...serverState, caches: { ...serverState.caches } }
  const resolution = resolveUser(state, message)
  if ('rejection' in resolution) return resolution.rejection
  const { user } = resolution
  const { request } = message
  const routed = resolveRoute(state, request)
  switch (routed.type) {
    case 'plain':
      return authorizePath(state, user, request.method, request.path)
    case 'resource':
      return authorizeAction(
        state,
        user,
        actionOf({ route: routed.route, definition: routed.served.definition, request }),
      )
    case 'method-not-allowed':
      return methodNotAllowed()
    case 'not-found': {
      const review = routeReview(request)
      return review === undefined ? pathNotFound() : authorizeAction(state, user, review.action)
    }
  }
}

/**
 * Responds to `Expect: 100-continue` without executing the request. After a 100 response, the client repeats
 * the request with its body.
 */
export function respondToExpectation(
  state: ServerState,
  message: IncomingRequest,
  seq: number,
  context: Context,
): HttpResponse {
  const rejection = checkAccess(state, message, context.clock)
  if (rejection === null) return { status: 100, headers: {}, body: '' }
  if (rejection.code === 401 || rejection.code === 403) {
    const phase = rejection.code === 401 ? 'authentication' : 'authorization'
    context.trace({ type: 'phase', request: seq, phase, ok: false, notes: [rejection.message ?? ''] })
  }
  return respondStatus(rejection)
}
