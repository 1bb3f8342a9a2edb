// Finds the user of a request: from its connection, its certificate, its service account's token, or the impersonation headers. The
// cluster's components and its owner are administrators. Models the authenticators and the impersonation filter of apiserver/pkg.

import { decodeBase64 } from '../../../linux/encodings/base64.ts'
import type { Certificate } from '../../../linux/encodings/x509.ts'
import { attributesOf, parseCertificate } from '../../../linux/encodings/x509.ts'
import type { TokenOwner } from '../../api/account-token.ts'
import { ownerIn } from '../../api/account-token.ts'
import { CLUSTER_SIGNATURE } from '../../api/cluster-authority.ts'
import { CLIENT_CERTIFICATE } from '../../api/http.ts'
import type { RequestMessage } from '../../api/messages.ts'

export interface User {
  readonly name: string
  readonly groups: readonly string[]
  readonly uid?: string
  /** Further claims of the credentials, such as the Pod that a token was made for. */
  readonly extra?: Readonly<Record<string, readonly string[]>>
}

/** An action on a resource, or on a path outside of the API groups. */
export interface Action {
  readonly verb: string
  readonly group: string
  /** With its subresource: `pods/log`. */
  readonly resource: string
  /** Empty: all, or of no namespace. */
  readonly namespace: string
  readonly name: string
  /** Undefined for resources. */
  readonly path?: string
}

export const MASTERS = 'system:masters'
const EVERYBODY = 'system:authenticated'
/** The user of a request without a token or certificate. */
const ANONYMOUS = 'system:anonymous'
const NOBODY_KNOWN = 'system:unauthenticated'
const ACCOUNT = 'system:serviceaccount:'

type Sent = Pick<RequestMessage, 'user' | 'request'>

/** True for an administrator without impersonation, as in nearly all requests. No rules have to be read then. */
export const isAdministrator = ({ user, request: { headers } }: Sent): boolean =>
  !('impersonate-user' in headers || 'authorization' in headers || CLIENT_CERTIFICATE in headers) &&
  isTrusted(user)

const isTrusted = (user: string): boolean =>
  user !== ANONYMOUS && (!user.startsWith(ACCOUNT) || user.startsWith(`${ACCOUNT}kube-system:`))

/** The user that the connection, the certificate or the token stands for; null: the credentials aren't valid. */
export function requesterOf({ user, request: { headers } }: Sent): User | null {
  const { authorization, [CLIENT_CERTIFICATE]: shown } = headers
  if (shown !== undefined) return userOfCertificate(certificateIn(shown))
  if (authorization === undefined) return userNamed(user, isTrusted(user) ? [MASTERS] : [])
  const owner = ownerShown(authorization)
  return owner === undefined ? null : userOfToken(owner)
}

/** The owner of the token in this header; undefined: the header holds no token of the cluster. */
export const ownerShown = (authorization: string): TokenOwner | undefined =>
  authorization === '' ? undefined : ownerIn(/^Bearer\s+(\S+)$/i.exec(authorization)?.[1] ?? '')

export function userOfToken({ user, uid, pod, id }: TokenOwner): User {
  const about = 'authentication.kubernetes.io'
  const extra = {
    ...(id === undefined ? {} : { [`${about}/credential-id`]: [`JTI=${id}`] }),
    ...(pod === undefined ? {} : { [`${about}/pod-name`]: [pod.name], [`${about}/pod-uid`]: [pod.uid] }),
  }
  return {
    ...userNamed(user),
    ...(uid === undefined ? {} : { uid }),
    ...(Object.keys(extra).length === 0 ? {} : { extra }),
  }
}

/** The certificate in a request's header; undefined: the header holds none. */
export const certificateIn = (shown: string): Certificate | undefined =>
  parseCertificate(decodeBase64(shown) ?? '')

function userOfCertificate(certificate: Certificate | undefined): User | null {
  if (certificate?.signedBy !== CLUSTER_SIGNATURE) return null
  const [name = ''] = attributesOf(certificate.subject, 'CN')
  return name === '' ? null : userNamed(name, attributesOf(certificate.subject, 'O'))
}

/** The user that the request impersonates; null: none. */
export function impersonated({ request: { headers } }: Sent): User | null {
  const name = headers['impersonate-user']
  return name === undefined ? null : userNamed(name, headers['impersonate-group']?.split(/, */) ?? [])
}

function userNamed(name: string, groups: readonly string[] = []): User {
  const [namespace] = name.startsWith(ACCOUNT) ? name.slice(ACCOUNT.length).split(':') : []
  const own = namespace === undefined ? [] : ['system:serviceaccounts', `system:serviceaccounts:${namespace}`]
  return { name, groups: [...own, ...groups, name === ANONYMOUS ? NOBODY_KNOWN : EVERYBODY] }
}

/** `namespace/name` of a service account. */
export function accountKey({ name }: User): string | undefined {
  return name.startsWith(ACCOUNT) ? name.slice(ACCOUNT.length).replace(':', '/') : undefined
}
