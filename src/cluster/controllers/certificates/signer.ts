// Issues the certificates that somebody has approved, for the signers that Kubernetes knows. Models pkg/controller/certificates/signer,
// of which upstream runs one for each signer. Leaves out alternative names, and the approver: here no kubelet asks.

import type { Task } from '../../../kernel/task.ts'
import { encodeBase64 } from '../../../linux/encodings/base64.ts'
import { formatTime } from '../../../linux/encodings/time.ts'
import type { Name } from '../../../linux/encodings/x509.ts'
import { attributesOf } from '../../../linux/encodings/x509.ts'
import { issue } from '../../api/cluster-authority.ts'
import { findCondition, isConditionTrue } from '../../api/conditions.ts'
import { objectKey } from '../../api/objects.ts'
import type { CertificateSigningRequest } from '../../apiserver/kinds/certificate-signing-request.ts'
import {
  CERTIFICATE_SIGNING_REQUESTS,
  CLIENT_SIGNER,
  requestIn,
} from '../../apiserver/kinds/certificate-signing-request.ts'
import { api, failedWith } from '../../client/index.ts'
import type { Controller, SyncResult } from '../shared/controller.ts'
import { cache, explain, wallClock } from '../shared/effects.ts'

type Usages = readonly string[]

/** Each signer's objection to a request; the empty string: none. */
const OBJECTIONS: Readonly<Record<string, (subject: Name, usages: Usages) => string>> = {
  [CLIENT_SIGNER]: (_subject, usages) => {
    const strange = usages.find((usage) => !CLIENT_USAGES.includes(usage))
    if (strange !== undefined) return `invalid usage for client certificate: ${strange}`
    return usages.includes('client auth') ? '' : 'missing required usage for client certificate: client auth'
  },
  'kubernetes.io/kube-apiserver-client-kubelet': ofKubelet('client auth'),
  'kubernetes.io/kubelet-serving': ofKubelet('server auth'),
}
const OPTIONAL_USAGE = 'key encipherment'
const CLIENT_USAGES = ['client auth', 'digital signature', OPTIONAL_USAGE]

function ofKubelet(purpose: string) {
  return (subject: Name, usages: Usages): string => {
    const wanted = ['digital signature', OPTIONAL_USAGE, purpose].sort()
    if (attributesOf(subject, 'O').join() !== 'system:nodes')
      return 'subject organization is not system:nodes'
    if (attributesOf(subject, 'CN')[0]?.startsWith('system:node:') !== true)
      return 'subject common name does not begin with system:node: '
    const isComplete = wanted.every((usage) => usage === OPTIONAL_USAGE || usages.includes(usage))
    const fits = isComplete && usages.every((usage) => wanted.includes(usage))
    return fits ? '' : `usages did not match [${wanted.join(' ')}]`
  }
}

const MINUTE = 60_000_000
const YEAR = 365 * 24 * 60 * MINUTE
/** Clocks differ: a certificate is valid from a little before it was made, and a short one not a little shorter for it. */
const BACKDATED = 5 * MINUTE
const SHORT = 8 * 60 * MINUTE

export const certificateSigner: Controller = {
  name: 'certificatesigningrequest-signing-controller',
  serviceAccount: 'certificate-controller',
  component: 'certificate-controller',
  workers: 5,
  informers: [{ ref: CERTIFICATE_SIGNING_REQUESTS }],
  changed({ type, object }, tools) {
    if (type !== 'delete' && waits(object as CertificateSigningRequest)) tools.enqueue(objectKey(object))
  },
  sync,
}

const waits = ({ spec, status }: CertificateSigningRequest): boolean =>
  Object.hasOwn(OBJECTIONS, spec.signerName) &&
  isConditionTrue(status.conditions, 'Approved') &&
  findCondition(status.conditions, 'Failed') === undefined &&
  (status.certificate ?? '') === ''

function* sync(key: string): Task<SyncResult> {
  const found = yield* cache.get(CERTIFICATE_SIGNING_REQUESTS, key)
  if (found === undefined || !waits(found)) return undefined
  const { metadata, spec, status } = found
  const request = requestIn(found)
  if (request === undefined) return { error: `unable to parse csr "${metadata.name}"` }
  const now = yield* wallClock()
  const objection = OBJECTIONS[spec.signerName]?.(request.subject, spec.usages ?? []) ?? ''
  if (objection !== '') {
    yield* explain({ did: 'refuse-certificate', request: key, why: objection })
    const time = formatTime(now)
    const failure = {
      type: 'Failed',
      status: 'True',
      reason: 'SignerValidationFailure',
      message: objection,
      lastUpdateTime: time,
      lastTransitionTime: time,
    }
    return yield* write(found, { ...status, conditions: [...(status.conditions ?? []), failure] })
  }
  const [name = ''] = attributesOf(request.subject, 'CN')
  yield* explain({ did: 'issue-certificate', user: name, request: key })
  const asked = Math.min((spec.expirationSeconds ?? Number.POSITIVE_INFINITY) * 1_000_000, YEAR)
  const notBefore = now - BACKDATED
  const notAfter = asked < SHORT ? now + asked : notBefore + asked
  const serial = metadata.uid.replaceAll('-', '')
  const certificate = encodeBase64(issue(request, { serial, notBefore, notAfter }))
  return yield* write(found, { ...status, certificate })
}

function* write(
  request: CertificateSigningRequest,
  status: CertificateSigningRequest['status'],
): Task<SyncResult> {
  const written = yield* api.updateStatus(CERTIFICATE_SIGNING_REQUESTS, { ...request, status })
  return written.ok || failedWith(written, 'NotFound')
    ? undefined
    : { error: written.status.message ?? 'status update failed' }
}
