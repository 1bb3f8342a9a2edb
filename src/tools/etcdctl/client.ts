// The client shared by all `etcdctl` commands. It resolves endpoints to etcd members and sends requests to
// them. Options are keyed by letter: `E` is `--endpoints` and `C` is `--cluster`.

import { hashText } from '../../cluster/api/formats/hash-text.ts'
import { getMachineAddress } from '../../cluster/api/machine-names.ts'
import type { EtcdOp, EtcdResponse, KeyValue } from '../../cluster/etcd/messages.ts'
import type { EtcdMember, TimedEtcdResponse } from '../../cluster/node/machine/machine-calls.ts'
import type { Options } from '../../linux/shell/options.ts'
import { seconds } from '../../simulator/micros.ts'
import type { Task } from '../../simulator/task.ts'
import { callMachineOrThrow, LOCAL_MACHINE } from '../shared/machine-client.ts'

export const CLIENT_PORT = 2379
export const PEER_PORT = 2380
export const LOCAL_ENDPOINT = '127.0.0.1:2379'
/** The default of `--command-timeout`. */
export const COMMAND_TIMEOUT = seconds(5)
export const DEADLINE_EXCEEDED = 'context deadline exceeded'
/** A linearizable read, which succeeds only on a member that is part of a quorum. */
export const QUORUM_READ: EtcdOp = { op: 'range', key: 'health' }

/** An error that terminates `etcdctl` with its message. */
export class EtcdctlError extends Error {
  readonly exitCode: number

  constructor(message: string, exitCode = 1) {
    super(message)
    this.exitCode = exitCode
  }
}

export const listMembers = function* (): Task<readonly EtcdMember[]> {
  return (yield* callMachineOrThrow(LOCAL_MACHINE, { method: 'Members' })).members
}

interface ResolvedEndpoint {
  readonly endpoint: string
  readonly member: EtcdMember | undefined
}

/** Resolves `--endpoints` to members. The default is the member on this machine. */
function* resolveEndpoints(options: Options): Task<readonly ResolvedEndpoint[]> {
  const allMembers = yield* listMembers()
  const endpoints = (options.get('E') ?? LOCAL_ENDPOINT).split(',')
  return endpoints.map((endpoint) => {
    const host = endpoint.replace(/^https?:\/\//, '').replace(/:\d+$/, '')
    const isLocal = host === '127.0.0.1' || host === 'localhost'
    const matchesEndpoint = ({ name, isHere }: EtcdMember): boolean =>
      isLocal ? isHere : name === host || getMachineAddress(name) === host
    return { endpoint, member: allMembers.find(matchesEndpoint) }
  })
}

/**
 * Returns true if any endpoint can serve a linearizable read. Since etcd 3.5, listing the members requires
 * such a read.
 */
export function* canReachQuorum(options: Options): Task<boolean> {
  for (const { member } of yield* resolveEndpoints(options))
    if ((yield* requestMember(member, QUORUM_READ))?.error === null) return true
  return false
}

/**
 * Returns the endpoints that a command targets: all members with `--cluster`, and otherwise those in
 * `--endpoints`.
 */
export function* resolveTargets(options: Options): Task<readonly ResolvedEndpoint[]> {
  if (!options.has('C')) return yield* resolveEndpoints(options)
  if (!(yield* canReachQuorum(options)))
    throw new EtcdctlError(`failed to fetch endpoints from etcd cluster member list: ${DEADLINE_EXCEEDED}`)
  return (yield* listMembers()).map((member) => ({ endpoint: memberUrl(member, CLIENT_PORT), member }))
}

/**
 * Returns a member's URL. If its name differs from its ID, as in a kubeadm cluster, the member is named after
 * its machine and the URL uses that machine's IP address.
 */
export const memberUrl = ({ id, name }: EtcdMember, port: number): string =>
  `https://${id === name ? name : getMachineAddress(name)}:${port}`

/**
 * Sends the request to all targets at once. An undefined target stands for an address at which no member
 * listens. The result is null for each target that doesn't respond.
 */
export function* requestAll(
  targets: readonly (EtcdMember | undefined)[],
  request: EtcdOp,
): Task<readonly (TimedEtcdResponse | null)[]> {
  const call = { members: targets.map((member) => member?.id ?? ''), request, timeoutMicros: COMMAND_TIMEOUT }
  return (yield* callMachineOrThrow(LOCAL_MACHINE, { method: 'Etcd', ...call })).responses
}

/** Returns null if no member listens at the address or the request times out. */
export function* requestMember(member: EtcdMember | undefined, request: EtcdOp): Task<EtcdResponse | null> {
  const [result] = yield* requestAll([member], request)
  return result?.response ?? null
}

/** Sends a request to the first endpoint. Throws `EtcdctlError` on a timeout or an error response. */
export function* sendRequest(options: Options, request: EtcdOp): Task<EtcdResponse> {
  const [first] = yield* resolveTargets(options)
  const response = yield* requestMember(first?.member, request)
  if (response === null) throw new EtcdctlError(DEADLINE_EXCEEDED)
  if (response.error !== null) throw new EtcdctlError(response.error)
  return response
}

export const getKeyValues = ({ result }: EtcdResponse): readonly KeyValue[] =>
  result?.op === 'range' ? result.kvs : []

export const memberIdHex = (name: string): string => hashText(name, 2)

export const toJsonLine = (value: unknown): string => `${JSON.stringify(value)}\n`
