// Manages bootstrap tokens, which nodes use to join a cluster. Each token is stored as a Secret.

import { CLUSTER_CERTIFICATE } from '../../cluster/api/cluster-ca.ts'
import { parseDuration } from '../../cluster/api/formats/duration.ts'
import { hashText } from '../../cluster/api/formats/hash-text.ts'
import { SECRETS } from '../../cluster/api/resources.ts'
import { api } from '../../cluster/client/index.ts'
import { decodeBase64, encodeBase64 } from '../../linux/encodings/base64.ts'
import { formatTime, parseTime } from '../../linux/encodings/time.ts'
import { parseOptions } from '../../linux/shell/options.ts'
import { step } from '../../linux/shell/system.ts'
import type { Task } from '../../simulator/task.ts'
import { apiFailure, CommandFailure } from '../shared/failure.ts'
import { asJsonObject, getString } from '../shared/fields.ts'
import { callMachineOrThrow, LOCAL_MACHINE } from '../shared/machine-client.ts'
import { alignTabs } from '../shared/print/tab-writer.ts'

const NAMESPACE = 'kube-system'
const TOKEN_TYPE = 'bootstrap.kubernetes.io/token'
const DEFAULT_GROUPS = 'system:bootstrappers:kubeadm:default-node-token'

/** Formats a duration in its largest unit, rounded down. */
function formatShortDuration(micros: number): string {
  const seconds = Math.max(0, Math.floor(micros / 1_000_000))
  if (seconds < 60) return `${seconds}s`
  if (seconds < 3_600) return `${Math.floor(seconds / 60)}m`
  return seconds < 86_400 ? `${Math.floor(seconds / 3_600)}h` : `${Math.floor(seconds / 86_400)}d`
}

const TOKEN_ALPHABET = 'abcdefghijklmnopqrstuvwxyz0123456789'

const randomString = (length: number): Task<string> =>
  step((system) =>
    Array.from(
      { length },
      () => TOKEN_ALPHABET[Math.floor(system.random() * TOKEN_ALPHABET.length)] ?? '',
    ).join(''),
  )

/** Generates a random token without storing it in the cluster. */
export const generateToken = function* (): Task<string> {
  return `${yield* randomString(6)}.${yield* randomString(16)}`
}

const TOKEN_PATTERN = /^[a-z0-9]{6}\.[a-z0-9]{16}$/
/** Maps each long option to the letter under which `parseOptions` stores it. */
const LONG_OPTIONS = {
  ttl: 't',
  description: 'd',
  groups: 'g',
  usages: 'u',
  'print-join-command': 'p',
}
const USAGES = ['signing', 'authentication']

/**
 * Creates a bootstrap token Secret and returns the token.
 * @param args The arguments after `kubeadm token create`.
 */
export function* createToken(args: readonly string[] = []): Task<string> {
  const options = parseOptions(args, '', LONG_OPTIONS, 't:d:g:u:p')
  const [token = yield* generateToken()] = options.operands
  if (!TOKEN_PATTERN.test(token))
    throw new CommandFailure(
      `the bootstrap token "${token}" was not of the form "\\A([a-z0-9]{6})\\.([a-z0-9]{16})\\z"\n`,
    )
  const [id = '', secret = ''] = token.split('.')
  const ttl = options.get('t') ?? '24h'
  const ttlMicros = ttl === '0' ? 0 : parseDuration(ttl)
  if (ttlMicros === undefined)
    throw new CommandFailure(`invalid argument "${ttl}" for "--ttl" flag: time: invalid duration "${ttl}"\n`)
  const now = yield* step((system) => system.now)
  const usages = (options.get('u') ?? USAGES.join(',')).split(',')
  const description = options.get('d') ?? ''
  const created = yield* api.create(SECRETS, {
    apiVersion: 'v1',
    kind: 'Secret',
    type: TOKEN_TYPE,
    metadata: { name: `bootstrap-token-${id}`, namespace: NAMESPACE },
    data: Object.fromEntries(
      Object.entries({
        'token-id': id,
        'token-secret': secret,
        ...(ttlMicros === 0 ? {} : { expiration: formatTime(now + ttlMicros) }),
        ...(description === '' ? {} : { description }),
        ...Object.fromEntries(usages.map((usage) => [`usage-bootstrap-${usage}`, 'true'])),
        'auth-extra-groups': options.get('g') ?? DEFAULT_GROUPS,
      }).map(([key, value]) => [key, encodeBase64(value)]),
    ),
  })
  if (!created.ok) throw apiFailure(created.status)
  return token
}

export const getCaCertHash = (): string => `sha256:${hashText(CLUSTER_CERTIFICATE, 8)}`

export function* buildJoinCommand(token: string): Task<string> {
  const { address } = yield* callMachineOrThrow(LOCAL_MACHINE, { method: 'GetSnapshot' })
  return `kubeadm join ${address}:6443 --token ${token} --discovery-token-ca-cert-hash ${getCaCertHash()} `
}

export function* listTokens(): Task<string> {
  const result = yield* api.list(SECRETS, NAMESPACE)
  if (!result.ok) throw apiFailure(result.status)
  const now = yield* step((system) => system.now)
  const rows = result.object.items
    .map(asJsonObject)
    .filter((secret) => getString(secret, 'type') === TOKEN_TYPE)
    .map((secret) => {
      const field = (key: string): string => decodeBase64(getString(secret, 'data', key)) ?? ''
      const expires = field('expiration')
      const remainingMicros = (parseTime(expires) ?? now) - now
      const usages = USAGES.filter((usage) => field(`usage-bootstrap-${usage}`) === 'true').toSorted()
      return [
        `${field('token-id')}.${field('token-secret')}`,
        ...(expires === '' ? ['<forever>', '<never>'] : [formatShortDuration(remainingMicros), expires]),
        usages.join(',') || '<none>',
        field('description') || '<none>',
        field('auth-extra-groups') || '<none>',
      ]
    })
  const headers = ['TOKEN', 'TTL', 'EXPIRES', 'USAGES', 'DESCRIPTION', 'EXTRA GROUPS']
  return alignTabs([headers, ...rows].map((cells) => `${cells.join('\t')}\n`).join(''), {
    minWidth: 10,
    padding: 3,
  })
}

/**
 * Deletes bootstrap tokens and returns the command's output.
 * @param names Token IDs or full tokens.
 */
export function* deleteTokens(names: readonly string[]): Task<string> {
  let output = ''
  for (const name of names) {
    const id = name.replace(/\..*/, '')
    const deleted = yield* api.delete(SECRETS, NAMESPACE, `bootstrap-token-${id}`)
    if (!deleted.ok) throw apiFailure(deleted.status)
    output += `bootstrap token "${id}" deleted\n`
  }
  return output
}
