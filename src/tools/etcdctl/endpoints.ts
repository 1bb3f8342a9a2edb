// `etcdctl endpoint status` and `endpoint health`. Each row shows one member's own view of the cluster. In
// the results, `text` goes to stdout and `log` to stderr. Models etcd 3.6's ep_command.go.

import { ETCD_RELEASE } from '../../cluster/api/release.ts'
import type { EtcdResponse } from '../../cluster/etcd/messages.ts'
import type { EtcdMember } from '../../cluster/node/machine/machine-calls.ts'
import type { Options } from '../../linux/shell/options.ts'
import type { Task } from '../../simulator/task.ts'
import {
  COMMAND_TIMEOUT,
  DEADLINE_EXCEEDED,
  listMembers,
  memberIdHex,
  QUORUM_READ,
  requestAll,
  requestMember,
  resolveTargets,
  toJsonLine,
} from './client.ts'
import { formatGridTable } from './grid-table.ts'
import { formatAlarms, memberIdNumber, STATUS_REQUEST } from './maintenance.ts'
import type { EtcdctlOutput } from './snapshots.ts'

const STORAGE_VERSION = '3.6.0'

function* buildStatus({ name }: EtcdMember, response: EtcdResponse) {
  const { result, revision, raftTerm } = response
  if (result?.op !== 'status') return null
  const leader = (yield* listMembers()).find(({ id }) => id === result.leader)
  const errors = [
    ...(leader === undefined ? ['etcdserver: no leader'] : []),
    ...(yield* formatAlarms(response)),
  ]
  return {
    header: { member_id: memberIdNumber(name), revision, raft_term: raftTerm },
    version: ETCD_RELEASE,
    dbSize: result.bytes,
    leader: leader === undefined ? undefined : memberIdNumber(leader.name),
    raftIndex: result.raftIndex,
    raftTerm,
    raftAppliedIndex: result.raftAppliedIndex,
    errors: errors.length === 0 ? undefined : errors,
    dbSizeInUse: result.inUse,
    storageVersion: STORAGE_VERSION,
    dbSizeQuota: result.quota,
  }
}

/** Formats like go-humanize: `37 kB`, `2.1 GB`. */
function formatBytes(bytes: number): string {
  if (bytes < 1_000) return `${bytes} B`
  const exponent = Math.floor(Math.log10(bytes) / 3)
  const value = bytes / 1_000 ** exponent
  return `${value.toFixed(value < 10 ? 1 : 0)} ${'kMGTPE'[exponent - 1]}B`
}

const STATUS_COLUMNS = [
  'ENDPOINT',
  'ID',
  'VERSION',
  'STORAGE VERSION',
  'DB SIZE',
  'IN USE',
  'PERCENTAGE NOT IN USE',
  'QUOTA',
  'IS LEADER',
  'IS LEARNER',
  'RAFT TERM',
  'RAFT INDEX',
  'RAFT APPLIED INDEX',
  'ERRORS',
  'DOWNGRADE TARGET VERSION',
  'DOWNGRADE ENABLED',
]

export function* endpointStatus(options: Options): Task<EtcdctlOutput> {
  const rows: (readonly string[])[] = []
  const statuses: unknown[] = []
  let log = ''
  for (const { endpoint, member } of yield* resolveTargets(options)) {
    const response = yield* requestMember(member, STATUS_REQUEST)
    const status = member === undefined || response === null ? null : yield* buildStatus(member, response)
    if (member === undefined || status === null) {
      log += `Failed to get the status of endpoint ${endpoint} (${DEADLINE_EXCEEDED})\n`
      continue
    }
    statuses.push({ Endpoint: endpoint, Status: status })
    const percentInUse = Math.floor((status.dbSizeInUse * 100) / Math.max(1, status.dbSize))
    rows.push([
      endpoint,
      memberIdHex(member.name),
      status.version,
      status.storageVersion,
      formatBytes(status.dbSize),
      formatBytes(status.dbSizeInUse),
      `${100 - percentInUse}%`,
      formatBytes(status.dbSizeQuota),
      String(status.leader === status.header.member_id),
      'false',
      ...[status.raftTerm, status.raftIndex, status.raftAppliedIndex].map(String),
      status.errors?.join(', ') ?? '',
      '',
      'false',
    ])
  }
  const outcome = { log, exitCode: log === '' ? 0 : 1 }
  if (options.get('w') === 'json') return { ...outcome, text: toJsonLine(statuses) }
  if (options.get('w') === 'table') return { ...outcome, text: formatGridTable([STATUS_COLUMNS, ...rows]) }
  return { ...outcome, text: rows.map((cells) => `${cells.join(', ')}\n`).join('') }
}

interface EndpointHealth {
  readonly endpoint: string
  readonly health: boolean
  readonly took: string
  readonly error: string | undefined
}

function* findHealthError(
  member: EtcdMember | undefined,
  readResponse: EtcdResponse | undefined,
): Task<string | undefined> {
  if (readResponse === undefined) return DEADLINE_EXCEEDED
  if (readResponse.error !== null) return readResponse.error
  const status = yield* requestMember(member, STATUS_REQUEST)
  if (status === null) return 'Unable to fetch the alarm list'
  return (yield* formatAlarms(status)).length > 0 ? 'Active Alarm(s): NOSPACE ' : undefined
}

function formatHealth(healthList: readonly EndpointHealth[], format: string | undefined): EtcdctlOutput {
  if (format === 'json') return { log: '', text: toJsonLine(healthList) }
  if (format === 'table') {
    const rows = healthList.map(({ endpoint, health, took, error = '' }) => [
      endpoint,
      String(health),
      took,
      error,
    ])
    return { log: '', text: formatGridTable([['ENDPOINT', 'HEALTH', 'TOOK', 'ERROR'], ...rows]) }
  }
  const output = { log: '', text: '' }
  for (const { endpoint, health, took, error } of healthList) {
    if (health) output.text += `${endpoint} is healthy: successfully committed proposal: took = ${took}\n`
    else output.log += `${endpoint} is unhealthy: failed to commit proposal: ${error}\n`
  }
  return output
}

export function* endpointHealth(options: Options): Task<EtcdctlOutput> {
  const targets = yield* resolveTargets(options)
  const reads = yield* requestAll(
    targets.map(({ member }) => member),
    QUORUM_READ,
  )
  const healthList: EndpointHealth[] = []
  for (const [index, { endpoint, member }] of targets.entries()) {
    const error = yield* findHealthError(member, reads[index]?.response)
    const micros = reads[index]?.latencyMicros ?? COMMAND_TIMEOUT
    const took = micros < 1_000_000 ? `${micros / 1_000}ms` : `${micros / 1_000_000}s`
    healthList.push({ endpoint, health: error === undefined, took, error })
  }
  const output = formatHealth(healthList, options.get('w'))
  return healthList.every(({ health }) => health) ? output : { ...output, error: 'unhealthy cluster' }
}
