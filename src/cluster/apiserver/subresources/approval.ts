// GET, PUT and PATCH of certificatesigningrequests/<name>/approval. Only approvers can write to it, and a
// write changes only the conditions. Models the strategy of this subresource in
// registry/certificates/certificates.

import type { Task } from '../../../simulator/task.ts'
import type { CertificateSigningRequest } from '../../api/groups/certificates.ts'
import type { HttpResponse } from '../../api/http.ts'
import type { KubeObject } from '../../api/objects.ts'
import type { Status } from '../../api/status.ts'
import { forbiddenRequest, methodNotAllowed } from '../../api/status.ts'
import { isAdministrator } from '../authentication/users.ts'
import { resolveUser } from '../authorization/authorize.ts'
import { getDenialReason } from '../authorization/rbac.ts'
import { step } from '../effects.ts'
import { buildWriteResponse, decodeObject } from '../requests/body.ts'
import type { ResourceCall } from '../requests/request.ts'
import { reject, requestTimestamp } from '../requests/request.ts'
import type { ServerState } from '../server-state.ts'
import { cacheOf } from '../server-state.ts'
import { get } from '../verbs/list.ts'
import { createPatcher } from '../verbs/patch.ts'
import type { UpdateFunction } from '../verbs/update.ts'
import { updateObject } from '../verbs/update.ts'
import { getCachedObject } from '../watch-cache/watch-cache.ts'

export function* handleApproval(call: ResourceCall): Task<HttpResponse> {
  const { verb } = call.route
  if (verb === 'get') return yield* get(call)
  if (verb !== 'update' && verb !== 'patch') return reject(methodNotAllowed())
  const rejection = yield* step((state) => authorizeSigner(state, call))
  if (rejection !== null) return reject(rejection)
  const getSubmittedObject: UpdateFunction =
    verb === 'patch'
      ? createPatcher(call)
      : () => decodeObject(call, call.definition, call.request.body).object
  return buildWriteResponse(
    call,
    yield* updateObject(call, (current) => applyApproval(call, getSubmittedObject(current), current)),
  )
}

/**
 * Checks that the user can approve requests for this signer, because permission to update the subresource is
 * not enough. Returns the error status, or null if allowed.
 */
function authorizeSigner(state: ServerState, call: ResourceCall): Status | null {
  const { definition, route, served } = call
  const csr = getCachedObject(cacheOf(state, served.id), route.etcdKey) as CertificateSigningRequest | null
  if (csr === null || isAdministrator(call)) return null
  const identity = resolveUser(state, call)
  if ('rejection' in identity) return identity.rejection
  const { signerName } = csr.spec
  const [domain = ''] = signerName.split('/')
  const attributes = { verb: 'approve', group: definition.group, resource: 'signers', namespace: '' }
  const isAllowed = [signerName, `${domain}/*`].some(
    (name) => getDenialReason(state, identity.user, { ...attributes, name }) === null,
  )
  const cause = `user not permitted to approve requests with signerName ${JSON.stringify(signerName)}`
  return isAllowed ? null : forbiddenRequest(definition, route.name, cause)
}

function applyApproval(call: ResourceCall, submitted: KubeObject, current: KubeObject): KubeObject {
  const old = current as CertificateSigningRequest
  const { metadata, status } = submitted as CertificateSigningRequest
  const now = requestTimestamp(call)
  const conditions = (status?.conditions ?? []).map((condition) => ({
    lastTransitionTime: now,
    lastUpdateTime: now,
    ...condition,
  }))
  const { resourceVersion } = metadata
  const updated: CertificateSigningRequest = {
    ...old,
    metadata: { ...old.metadata, resourceVersion },
    status: { ...old.status, conditions },
  }
  return updated
}
