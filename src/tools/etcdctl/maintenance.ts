// The commands of `etcdctl` that inspect and maintain members: their list, status, health and alarms, compaction and defragmentation.

import { ETCD_RELEASE } from '../../cluster/api/release.ts'
import type { EtcdOp, EtcdResponse } from '../../cluster/etcd/messages.ts'
import type { Task } from '../../kernel/task.ts'
import type { Options } from '../../linux/shell/options.ts'
import { step } from '../../linux/shell/system.ts'
import { sizeText } from '../shared/print/amounts.ts'
import { answerFrom, ask, askedMembers, Failure, idOf, members, urlOf, written } from './client.ts'
import { gridTable } from './grid-table.ts'

export function* compact(options: Options): Task<string> {
  const revision = Number(options.rest[0] ?? Number.NaN)
  if (!Number.isInteger(revision)) throw new Failure('compact command needs 1 argument')
  yield* ask(options, { op: 'compact', revision })
  return `compacted revision ${revision}\n`
}

export function* defragment(options: Options): Task<string> {
  let text = ''
  for (const { endpoint, member } of yield* askedMembers(options)) {
    const before = yield* step(({ now }) => now)
    if ((yield* answerFrom(member, { op: 'defragment' })) === null)
      throw new Failure(`Failed to defragment etcd member[${endpoint}] (context deadline exceeded)`)
    const took = ((yield* step(({ now }) => now)) - before) / 1_000
    text += `Finished defragmenting etcd member[${endpoint}]. took ${took}ms\n`
  }
  return text
}

/** The id as JSON has it, cut to the digits that a number keeps. */
const numberOf = (name: string): number => Number.parseInt(idOf(name).slice(0, 13), 16)

export function* memberList(options: Options): Task<string> {
  if (options.get('w') === 'json') {
    const known = (yield* members()).map((member) => ({
      ID: numberOf(member.name),
      name: member.name,
      peerURLs: [urlOf(member, 2380)],
      clientURLs: [urlOf(member, 2379)],
    }))
    return written({ header: { member_id: known[0]?.ID }, members: known })
  }
  const rows = (yield* members()).map((member) => [
    idOf(member.name),
    'started',
    member.name,
    urlOf(member, 2380),
    urlOf(member, 2379),
    'false',
  ])
  if (options.get('w') !== 'table') return rows.map((cells) => `${cells.join(', ')}\n`).join('')
  return gridTable([['ID', 'STATUS', 'NAME', 'PEER ADDRS', 'CLIENT ADDRS', 'IS LEARNER'], ...rows])
}

export function* endpointStatus(options: Options): Task<string> {
  const rows: (readonly string[])[] = []
  const statuses: unknown[] = []
  const leader = (yield* members()).find(({ isLeader }) => isLeader)?.name ?? ''
  for (const { endpoint, member } of yield* askedMembers(options)) {
    const response = yield* answerFrom(member, STATUS)
    if (member === undefined || response?.result?.op !== 'status')
      throw new Failure(`failed to get the status of endpoint ${endpoint} (context deadline exceeded)`)
    const { name, isLeader, term, index } = member
    const { bytes: dbSize, inUse: dbSizeInUse, quota: dbSizeQuota } = response.result
    const errors = yield* alarmsIn(response)
    const size = sizeText(dbSize).replace(/(?=[kM]B)/, ' ')
    const numbers = [String(term), String(index), String(index)]
    rows.push([
      endpoint,
      idOf(name),
      ETCD_RELEASE,
      size,
      String(isLeader),
      'false',
      ...numbers,
      errors.join(', '),
    ])
    const header = { member_id: numberOf(name), revision: response.revision, raft_term: term }
    const raft = { leader: numberOf(leader), raftIndex: index, raftTerm: term, raftAppliedIndex: index }
    const sizes = { ...(errors.length > 0 ? { errors } : {}), dbSizeInUse, dbSizeQuota }
    const Status = { header, version: ETCD_RELEASE, dbSize, ...raft, ...sizes }
    statuses.push({ Endpoint: endpoint, Status })
  }
  if (options.get('w') === 'json') return written(statuses)
  if (options.get('w') !== 'table') return rows.map((cells) => `${cells.join(', ')}\n`).join('')
  const head = ['ENDPOINT', 'ID', 'VERSION', 'DB SIZE', 'IS LEADER', 'IS LEARNER']
  return gridTable([[...head, 'RAFT TERM', 'RAFT INDEX', 'RAFT APPLIED INDEX', 'ERRORS'], ...rows])
}

const STATUS: EtcdOp = { op: 'status' }

function* alarmsIn({ result }: EtcdResponse): Task<readonly string[]> {
  const alarms = result?.op === 'status' ? result.alarms : []
  if (alarms.length === 0) return []
  const raised = (yield* members()).filter(({ id }) => alarms.includes(id))
  return raised.map(({ name }) => `memberID:${BigInt(`0x${idOf(name)}`)} alarm:NOSPACE `)
}

export function* listAlarms(options: Options): Task<string> {
  const alarms = yield* alarmsIn(yield* ask(options, STATUS))
  return alarms.map((alarm) => `${alarm}\n`).join('')
}

/** Prints the alarms that it has taken back. A member that is still too large raises its alarm again. */
export function* disarm(options: Options): Task<string> {
  const text = yield* listAlarms(options)
  yield* ask(options, { op: 'disarm' })
  return text
}

export function* endpointHealth(options: Options): Task<string> {
  let text = ''
  const healths: unknown[] = []
  for (const { endpoint, member } of yield* askedMembers(options)) {
    const before = yield* step(({ now }) => now)
    const response = yield* answerFrom(member, { op: 'range', key: 'health' })
    if (response === null || response.error !== null)
      throw new Failure(`${endpoint} is unhealthy: failed to commit proposal: context deadline exceeded`)
    const took = ((yield* step(({ now }) => now)) - before) / 1_000
    const status = yield* answerFrom(member, STATUS)
    if (status !== null && (yield* alarmsIn(status)).length > 0)
      throw new Failure(`${endpoint} is unhealthy: failed to commit proposal: Active Alarm(s): NOSPACE `)
    text += `${endpoint} is healthy: successfully committed proposal: took = ${took}ms\n`
    healths.push({ endpoint, health: true, took: `${took}ms` })
  }
  return options.get('w') === 'json' ? written(healths) : text
}
