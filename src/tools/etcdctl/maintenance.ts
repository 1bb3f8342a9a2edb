// The maintenance commands of `etcdctl`: `member list`, `alarm`, `compact` and `defrag`.

import type { EtcdOp, EtcdResponse } from '../../cluster/etcd/messages.ts'
import type { Options } from '../../linux/shell/options.ts'
import { step } from '../../linux/shell/system.ts'
import type { Task } from '../../simulator/task.ts'
import {
  CLIENT_PORT,
  canReachQuorum,
  DEADLINE_EXCEEDED,
  EtcdctlError,
  listMembers,
  memberIdHex,
  memberUrl,
  PEER_PORT,
  requestMember,
  resolveTargets,
  sendRequest,
  toJsonLine,
} from './client.ts'
import { formatGridTable } from './grid-table.ts'

export function* compact(options: Options): Task<string> {
  const revision = Number(options.operands[0] ?? Number.NaN)
  if (!Number.isInteger(revision)) throw new EtcdctlError('compact command needs 1 argument')
  yield* sendRequest(options, { op: 'compact', revision })
  return `compacted revision ${revision}\n`
}

export function* defragment(options: Options): Task<string> {
  let text = ''
  for (const { endpoint, member } of yield* resolveTargets(options)) {
    const startedAt = yield* step(({ now }) => now)
    if ((yield* requestMember(member, { op: 'defragment' })) === null)
      throw new EtcdctlError(`Failed to defragment etcd member[${endpoint}] (${DEADLINE_EXCEEDED})`)
    const elapsedMs = ((yield* step(({ now }) => now)) - startedAt) / 1_000
    text += `Finished defragmenting etcd member[${endpoint}]. took ${elapsedMs}ms\n`
  }
  return text
}

/**
 * Returns the member ID for JSON output, truncated to 13 hex digits so that it fits in a JavaScript number.
 */
export const memberIdNumber = (name: string): number => Number.parseInt(memberIdHex(name).slice(0, 13), 16)

export function* memberList(options: Options): Task<string> {
  if (!(yield* canReachQuorum(options))) throw new EtcdctlError(DEADLINE_EXCEEDED)
  if (options.get('w') === 'json') {
    const entries = (yield* listMembers()).map((member) => ({
      ID: memberIdNumber(member.name),
      name: member.name,
      peerURLs: [memberUrl(member, PEER_PORT)],
      clientURLs: [memberUrl(member, CLIENT_PORT)],
    }))
    return toJsonLine({ header: { member_id: entries[0]?.ID }, members: entries })
  }
  const rows = (yield* listMembers()).map((member) => [
    memberIdHex(member.name),
    'started',
    member.name,
    memberUrl(member, PEER_PORT),
    memberUrl(member, CLIENT_PORT),
    'false',
  ])
  if (options.get('w') !== 'table') return rows.map((cells) => `${cells.join(', ')}\n`).join('')
  return formatGridTable([['ID', 'STATUS', 'NAME', 'PEER ADDRS', 'CLIENT ADDRS', 'IS LEARNER'], ...rows])
}

export const STATUS_REQUEST: EtcdOp = { op: 'status' }

export function* formatAlarms({ result }: EtcdResponse): Task<readonly string[]> {
  const alarms = result?.op === 'status' ? result.alarms : []
  if (alarms.length === 0) return []
  const alarmedMembers = (yield* listMembers()).filter(({ id }) => alarms.includes(id))
  return alarmedMembers.map(({ name }) => `memberID:${BigInt(`0x${memberIdHex(name)}`)} alarm:NOSPACE `)
}

export function* listAlarms(options: Options): Task<string> {
  const alarms = yield* formatAlarms(yield* sendRequest(options, STATUS_REQUEST))
  return alarms.map((alarm) => `${alarm}\n`).join('')
}

/** Clears the alarms and prints them. A member that still exceeds its quota raises its alarm again. */
export function* disarm(options: Options): Task<string> {
  const text = yield* listAlarms(options)
  yield* sendRequest(options, { op: 'disarm' })
  return text
}
