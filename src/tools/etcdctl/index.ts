// `etcdctl` and `etcdutl` show etcd's members and keys, and save backups. Models the v3 commands that Kubernetes administrators
// use. A snapshot is restored into a directory, and etcd starts from that directory if its manifest names it.

import type { Contents } from '../../cluster/api/etcd-data-file.ts'
import { dataFileText, readDataFile } from '../../cluster/api/etcd-data-file.ts'
import { hashText } from '../../cluster/api/formats/hash-text.ts'
import { addressOfMachine } from '../../cluster/api/machine-names.ts'
import { ETCD_RELEASE } from '../../cluster/api/release.ts'
import type { EtcdOp, EtcdResponse, KeyValue } from '../../cluster/etcd/messages.ts'
import type { EtcdMember } from '../../cluster/node/machine/machine-calls.ts'
import type { Micros } from '../../kernel/micros.ts'
import type { Task } from '../../kernel/task.ts'
import { atOnce } from '../../kernel/task.ts'
import { encodeBase64 } from '../../linux/encodings/base64.ts'
import { formatMicroTime, formatTime } from '../../linux/encodings/time.ts'
import { joinPath, makePath, parentOf, tryFiles } from '../../linux/files/files.ts'
import type { Options } from '../../linux/shell/options.ts'
import { readOptions } from '../../linux/shell/options.ts'
import type { LongProgram } from '../../linux/shell/program.ts'
import { step } from '../../linux/shell/system.ts'
import { answerOf, HERE } from '../shared/ask-machine.ts'
import { sizeText } from '../shared/print/amounts.ts'
import { encryptedResources, storedText } from './encrypted-values.ts'
import { gridTable } from './grid-table.ts'

const LOCAL = '127.0.0.1:2379'

/** Ends the program with this message. */
class Failure extends Error {}

const members = function* (): Task<readonly EtcdMember[]> {
  return (yield* answerOf(HERE, { method: 'Members' })).members
}

interface Asked {
  readonly endpoint: string
  readonly member: EtcdMember | undefined
}

/** The members that `--endpoints` names; by itself the one on this machine. */
function* askedMembers(options: Options): Task<readonly Asked[]> {
  const all = yield* members()
  if (options.has('C')) return all.map((member) => ({ endpoint: urlOf(member, 2379), member }))
  const endpoints = (options.get('E') ?? LOCAL).split(',')
  return endpoints.map((endpoint) => {
    const host = endpoint.replace(/^https?:\/\//, '').replace(/:\d+$/, '')
    const isLocal = host === '127.0.0.1' || host === 'localhost'
    const isAsked = ({ name, isHere }: EtcdMember): boolean =>
      isLocal ? isHere : name === host || addressOfMachine(name) === host
    return { endpoint, member: all.find(isAsked) }
  })
}

/** kubeadm gives members the addresses of their machines. */
const urlOf = ({ id, name }: EtcdMember, port: number): string =>
  `https://${id === name ? name : addressOfMachine(name)}:${port}`

/** Null if no member has the address, or if the member doesn't answer in time. */
function* answerFrom(member: EtcdMember | undefined, request: EtcdOp): Task<EtcdResponse | null> {
  if (member === undefined) return null
  return (yield* answerOf(HERE, { method: 'Etcd', member: member.id, request })).response
}

function* ask(options: Options, request: EtcdOp): Task<EtcdResponse> {
  const [first] = yield* askedMembers(options)
  const response = yield* answerFrom(first?.member, request)
  if (response === null) throw new Failure('context deadline exceeded')
  if (response.error !== null) throw new Failure(response.error)
  return response
}

const keysOf = ({ result }: EtcdResponse): readonly KeyValue[] => (result?.op === 'range' ? result.kvs : [])

/** The first key that does not begin so. */
const endOf = (prefix: string): string =>
  prefix === ''
    ? '\uffff'
    : prefix.slice(0, -1) + String.fromCharCode(prefix.charCodeAt(prefix.length - 1) + 1)

function* get(options: Options): Task<string> {
  const [key = '', end] = options.rest
  if (key === '' && !options.has('p'))
    throw new Failure('get command needs one argument as key and an optional argument as range_end')
  const limit = Number(options.get('L') ?? 0)
  const range = options.has('p') ? endOf(key) : end
  const asked = { op: 'range', key: key === '' ? '/' : key, limit } as const
  const response = yield* ask(options, range === undefined ? asked : { ...asked, end: range })
  const found = keysOf(response)
  if (options.has('c')) return `${found.length}\n`
  const isQuiet = options.has('v')
  const prefixes = yield* encryptedResources()
  const since = prefixes.size === 0 ? 0 : yield* lastStartOfApiserver(options)
  if (options.get('w') === 'json')
    return written({
      header: { revision: response.revision },
      kvs: found.map((one) => ({
        key: encodeBase64(one.key),
        create_revision: one.createRevision,
        mod_revision: one.modRevision,
        version: one.version,
        ...(options.has('k') ? {} : { value: encodeBase64(storedText(one, prefixes, since)) }),
      })),
      count: found.length,
    })
  return found
    .map((one) => {
      const value = storedText(one, prefixes, since)
      // Between keys alone there is an empty line, too.
      return options.has('k') ? `${one.key}\n\n` : `${isQuiet ? '' : `${one.key}\n`}${value}\n`
    })
    .join('')
}

/** The kubelet writes a Pod for the apiserver as soon as that has started with new flags. */
function* lastStartOfApiserver(options: Options): Task<number> {
  const hostname = yield* step((system) => system.hostname)
  const key = `/registry/pods/kube-system/kube-apiserver-${hostname}`
  return keysOf(yield* ask(options, { op: 'range', key, limit: 1 }))[0]?.createRevision ?? 0
}

/** The store has objects where etcd has bytes, so a text can't take the place of one. */
function* put(options: Options): Task<string> {
  const [key, value] = options.rest
  if (key === undefined || value === undefined)
    throw new Failure('put command needs 1 argument and input from stdin or 2 arguments')
  if (key.startsWith('/registry/'))
    throw new Failure('objects of Kubernetes are written by the apiserver here')
  yield* ask(options, { op: 'txn', compare: [], success: [{ op: 'put', key, value }], failure: [] })
  return 'OK\n'
}

function* remove(options: Options): Task<string> {
  const [key = '', end] = options.rest
  if (key === '')
    throw new Failure('del command needs one argument as key and an optional argument as range_end')
  const range = options.has('p') ? endOf(key) : end
  const removal = { op: 'delete', key, ...(range === undefined ? {} : { end: range }) } as const
  const { result } = yield* ask(options, { op: 'txn', compare: [], success: [removal], failure: [] })
  const [removed] = result?.op === 'txn' ? result.responses : []
  return `${removed?.op === 'delete' ? removed.deleted : 0}\n`
}

function* compact(options: Options): Task<string> {
  const revision = Number(options.rest[0] ?? Number.NaN)
  if (!Number.isInteger(revision)) throw new Failure('compact command needs 1 argument')
  yield* ask(options, { op: 'compact', revision })
  return `compacted revision ${revision}\n`
}

function* defragment(options: Options): Task<string> {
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

/** A line of a log in JSON, as the client of etcd writes it. */
const logged = (now: Micros, caller: string, msg: string, more: object = {}): string =>
  `${JSON.stringify({ level: 'info', ts: formatMicroTime(now), caller, msg, ...more })}\n`

function* save(options: Options, directory: string): Task<Said> {
  const [, name = ''] = options.rest
  if (name === '') throw new Failure('snapshot save expects one argument')
  const response = yield* ask(options, { op: 'range', key: '/', end: '\uffff' })
  const contents = { revision: response.revision, kvs: keysOf(response) }
  const problem = yield* step(({ files }) =>
    tryFiles(() =>
      files.write(joinPath(directory, name), dataFileText({ id: '', contents }), { mode: 0o600 }),
    ),
  )
  if (problem !== '')
    throw new Failure(`could not open ${name}.part (open ${name}.part: ${problem.toLowerCase()})`)
  const endpoint = options.get('E') ?? LOCAL
  const size = sizeText(JSON.stringify(contents).length).replace(/(?=[kM]B)/, ' ')
  const log = yield* step(({ now }) =>
    [
      logged(now, 'snapshot/v3_snapshot.go:83', 'created temporary db file', { path: `${name}.part` }),
      logged(now, 'v3@v3.6.6/maintenance.go:236', 'opened snapshot stream; downloading'),
      logged(now, 'snapshot/v3_snapshot.go:96', 'fetching snapshot', { endpoint }),
      logged(now, 'v3@v3.6.6/maintenance.go:302', 'completed snapshot read; closing'),
      logged(now, 'snapshot/v3_snapshot.go:111', 'fetched snapshot', { endpoint, size, took: 'now' }),
      logged(now, 'snapshot/v3_snapshot.go:121', 'saved', { path: name }),
    ].join(''),
  )
  return { log, text: `Snapshot saved at ${name}\nServer version ${ETCD_RELEASE}\n` }
}

function* readBackup(
  name: string,
  directory: string,
): Task<{ readonly text: string; readonly contents: Contents<KeyValue> }> {
  const entry = yield* step(({ files }) => files.find(joinPath(directory, name)))
  if (entry?.kind !== 'file') throw new Failure(`stat ${name}: no such file or directory`)
  const contents = readDataFile<KeyValue>(entry.text)?.contents ?? null
  if (contents === null) throw new Failure('snapshot file integrity check failed')
  return { text: entry.text, contents }
}

function* snapshotStatus(options: Options, directory: string): Task<string> {
  const { text, contents } = yield* readBackup(options.rest[1] ?? '', directory)
  const { revision, kvs } = contents
  const cells = [
    hashText(text),
    String(revision),
    String(kvs.length),
    sizeText(text.length).replace(/(?=[kM]B)/, ' '),
  ]
  const [hash = ''] = cells
  if (options.get('w') === 'json')
    return written({
      hash: Number.parseInt(hash, 16),
      revision,
      totalKey: kvs.length,
      totalSize: text.length,
      version: ETCD_RELEASE.split('.').slice(0, 2).concat('0').join('.'),
    })
  if (options.get('w') !== 'table') return `${cells.join(', ')}\n`
  return gridTable([['HASH', 'REVISION', 'TOTAL KEYS', 'TOTAL SIZE'], cells])
}

function* restore(options: Options, directory: string): Task<Said> {
  const name = options.rest[1] ?? ''
  const { contents } = yield* readBackup(name, directory)
  const target = options.get('D') ?? 'default.etcd'
  const place = joinPath(directory, target)
  const isThere = yield* step(({ files }) => files.find(`${place}/member`) !== undefined)
  if (isThere) throw new Failure(`data-dir "${target}" not empty or could not be read`)
  const problem = yield* step((system) =>
    tryFiles(() => {
      const { files } = system
      const file = `${place}/member/snap/db`
      makePath(files, parentOf(file))
      makePath(files, `${place}/member/wal`)
      files.write(file, dataFileText({ id: String(system.random()), contents }), { mode: 0o600 })
    }),
  )
  if (problem !== '') throw new Failure(`mkdir ${target}: ${problem.toLowerCase()}`)
  const places = {
    'wal-dir': `${target}/member/wal`,
    'data-dir': target,
    'snap-dir': `${target}/member/snap`,
  }
  const snapshot = inLog({ path: name, ...places })
  const peer = { 'cluster-id': CLUSTER, 'local-member-id': '0', 'added-peer-id': idOf(target) }
  const time = yield* step(({ now }) => formatTime(now))
  const lines = [
    ['snapshot/v3_snapshot.go:305', 'restoring snapshot', snapshot],
    ['membership/store.go:141', 'Trimming membership information from the backend...'],
    [
      'membership/cluster.go:424',
      'added member',
      inLog({ ...peer, 'added-peer-peer-urls': ['http://localhost:2380'] }),
    ],
    ['snapshot/v3_snapshot.go:333', 'restored snapshot', snapshot],
  ]
  return { log: lines.map((cells) => `${[time, 'info', ...cells].join('\t')}\n`).join(''), text: '' }
}

const CLUSTER = 'cdf818194e3a8c32'

/** In logs for people, JSON has a space after its signs. */
const inLog = (fields: object): string => JSON.stringify(fields).replace(/":/g, '": ').replace(/,"/g, ', "')

const idOf = (name: string): string => hashText(name, 2)
/** The id as JSON has it, cut to the digits that a number keeps. */
const numberOf = (name: string): number => Number.parseInt(idOf(name).slice(0, 13), 16)

const written = (value: unknown): string => `${JSON.stringify(value)}\n`

function* memberList(options: Options): Task<string> {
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

function* endpointStatus(options: Options): Task<string> {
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

function* listAlarms(options: Options): Task<string> {
  const alarms = yield* alarmsIn(yield* ask(options, STATUS))
  return alarms.map((alarm) => `${alarm}\n`).join('')
}

/** Prints the alarms that it has taken back. A member that is still too large raises its alarm again. */
function* disarm(options: Options): Task<string> {
  const text = yield* listAlarms(options)
  yield* ask(options, { op: 'disarm' })
  return text
}

function* endpointHealth(options: Options): Task<string> {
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

/** An answer, after the lines of a log on standard error. */
interface Said {
  readonly log: string
  readonly text: string
}

const COMMANDS: Readonly<Record<string, (options: Options, directory: string) => Task<string | Said>>> = {
  get,
  put,
  del: remove,
  compact,
  compaction: compact,
  defrag: defragment,
  'alarm list': listAlarms,
  'alarm disarm': disarm,
  'member list': memberList,
  'endpoint status': endpointStatus,
  'endpoint health': endpointHealth,
  'snapshot save': save,
  'snapshot status': snapshotStatus,
  'snapshot restore': restore,
  version: () => atOnce(`etcdctl version: ${ETCD_RELEASE}\nAPI version: 3.6\n`),
}

const LONG = {
  endpoints: 'E',
  cacert: 'A',
  cert: 'B',
  key: 'K',
  'write-out': 'w',
  cluster: 'C',
  'data-dir': 'D',
  prefix: 'p',
  'keys-only': 'k',
  'count-only': 'c',
  'print-value-only': 'v',
  limit: 'L',
  name: 'N',
}

const etcdctl: LongProgram = function* ({ args, directory, streams }) {
  const options = readOptions(args, 'E:A:B:K:w:CD:pkcvL:N:', LONG)
  const [group = '', ...words] = options.rest
  const isSingle = Object.hasOwn(COMMANDS, group)
  const name = isSingle ? group : `${group} ${words[0] ?? ''}`
  const rest = isSingle ? words : options.rest.slice(1)
  const command = Object.hasOwn(COMMANDS, name) ? COMMANDS[name] : undefined
  try {
    if (command === undefined)
      throw new Failure(
        `"${name.trim()}" is not available here; there are ${Object.keys(COMMANDS).join(', ')}`,
      )
    const said = yield* command({ ...options, rest }, directory)
    if (typeof said !== 'string') yield* streams.stderr.write(said.log)
    yield* streams.stdout.write(typeof said === 'string' ? said : said.text)
    return 0
  } catch (error) {
    if (!(error instanceof Failure)) throw error
    yield* streams.stderr.write(`Error: ${error.message}\n`)
    return 1
  }
}

export const ETCD_PROGRAMS: Readonly<Record<string, LongProgram>> = { etcdctl, etcdutl: etcdctl }
