// `etcdctl snapshot`. A snapshot is restored into a data directory, and takes effect once etcd's static Pod
// manifest points to that directory. Options are keyed by letter: `E` is `--endpoints`, `D` is `--data-dir`
// and `w` is `--write-out`.

import type { EtcdSnapshotContents } from '../../cluster/api/etcd-data-file.ts'
import { parseDataFile, serializeDataFile } from '../../cluster/api/etcd-data-file.ts'
import { hashText } from '../../cluster/api/formats/hash-text.ts'
import { ETCD_RELEASE } from '../../cluster/api/release.ts'
import type { KeyValue } from '../../cluster/etcd/messages.ts'
import { formatMicroTime, formatTime } from '../../linux/encodings/time.ts'
import { catchFileError, joinPath, mkdirAll, parentOf } from '../../linux/files/files.ts'
import type { Options } from '../../linux/shell/options.ts'
import { step } from '../../linux/shell/system.ts'
import type { Micros } from '../../simulator/micros.ts'
import type { Task } from '../../simulator/task.ts'
import { formatHumanSize } from '../shared/print/human-units.ts'
import { EtcdctlError, getKeyValues, LOCAL_ENDPOINT, memberIdHex, sendRequest, toJsonLine } from './client.ts'
import { formatGridTable } from './grid-table.ts'

/** A command's output. `log` is written to stderr first, then `text` to stdout. */
export interface EtcdctlOutput {
  readonly log: string
  readonly text: string
  /** Default: 0. */
  readonly exitCode?: number
  /** Fails the command after `text` is printed. */
  readonly error?: string
}

/** Formats a JSON log line as the etcd client does. */
const formatJsonLogLine = (now: Micros, caller: string, msg: string, fields: object = {}): string =>
  `${JSON.stringify({ level: 'info', ts: formatMicroTime(now), caller, msg, ...fields })}\n`

/** etcd puts a space before the unit, as in `37 kB`. */
const formatSize = (bytes: number): string => formatHumanSize(bytes).replace(/(?=[kM]B)/, ' ')

export function* save(options: Options, directory: string): Task<EtcdctlOutput> {
  const [, name = ''] = options.operands
  if (name === '') throw new EtcdctlError('snapshot save expects one argument')
  const response = yield* sendRequest(options, { op: 'range', key: '/', end: '\uffff' })
  const contents = { revision: response.revision, kvs: getKeyValues(response) }
  const problem = yield* step(({ files }) =>
    catchFileError(() =>
      files.write(joinPath(directory, name), serializeDataFile({ id: '', contents }), { mode: 0o600 }),
    ),
  )
  if (problem !== '')
    throw new EtcdctlError(`could not open ${name}.part (open ${name}.part: ${problem.toLowerCase()})`)
  const endpoint = options.get('E') ?? LOCAL_ENDPOINT
  const size = formatSize(JSON.stringify(contents).length)
  const log = yield* step(({ now }) =>
    [
      formatJsonLogLine(now, 'snapshot/v3_snapshot.go:83', 'created temporary db file', {
        path: `${name}.part`,
      }),
      formatJsonLogLine(now, 'v3@v3.6.6/maintenance.go:236', 'opened snapshot stream; downloading'),
      formatJsonLogLine(now, 'snapshot/v3_snapshot.go:96', 'fetching snapshot', { endpoint }),
      formatJsonLogLine(now, 'v3@v3.6.6/maintenance.go:302', 'completed snapshot read; closing'),
      formatJsonLogLine(now, 'snapshot/v3_snapshot.go:111', 'fetched snapshot', {
        endpoint,
        size,
        took: 'now',
      }),
      formatJsonLogLine(now, 'snapshot/v3_snapshot.go:121', 'saved', { path: name }),
    ].join(''),
  )
  return { log, text: `Snapshot saved at ${name}\nServer version ${ETCD_RELEASE}\n` }
}

function* readSnapshot(
  name: string,
  directory: string,
): Task<{ readonly text: string; readonly contents: EtcdSnapshotContents<KeyValue> }> {
  const entry = yield* step(({ files }) => files.find(joinPath(directory, name)))
  if (entry?.kind !== 'file') throw new EtcdctlError(`stat ${name}: no such file or directory`)
  const contents = parseDataFile<KeyValue>(entry.text)?.contents ?? null
  if (contents === null) throw new EtcdctlError('snapshot file integrity check failed')
  return { text: entry.text, contents }
}

export function* snapshotStatus(options: Options, directory: string): Task<string> {
  const { text, contents } = yield* readSnapshot(options.operands[1] ?? '', directory)
  const { revision, kvs } = contents
  const cells = [hashText(text), String(revision), String(kvs.length), formatSize(text.length)]
  const [hash = ''] = cells
  if (options.get('w') === 'json')
    return toJsonLine({
      hash: Number.parseInt(hash, 16),
      revision,
      totalKey: kvs.length,
      totalSize: text.length,
      version: ETCD_RELEASE.split('.').slice(0, 2).concat('0').join('.'),
    })
  if (options.get('w') !== 'table') return `${cells.join(', ')}\n`
  return formatGridTable([['HASH', 'REVISION', 'TOTAL KEYS', 'TOTAL SIZE'], cells])
}

/** `ExitBadArgs` in etcd's cobrautl. */
const BAD_ARGUMENTS_EXIT_CODE = 128
/** Keeps revisions exact as JavaScript numbers. */
const MAX_REVISION_BUMP = 1e15

/** Returns `--bump-revision`, which etcdutl accepts only together with `--mark-compacted`, or 0 without either. */
function parseRevisionBump(options: Options): number {
  const text = options.get('bump-revision') ?? '0'
  if (!/^\d+$/.test(text))
    throw new EtcdctlError(
      `invalid argument "${text}" for "--bump-revision" flag: strconv.ParseUint: parsing "${text}": invalid syntax`,
    )
  const bump = Number(text)
  if (bump > MAX_REVISION_BUMP)
    throw new EtcdctlError(`a --bump-revision above ${MAX_REVISION_BUMP} is not simulated`)
  const marksCompacted = !/^(?:false|f|0)$/i.test(options.get('mark-compacted') ?? 'false')
  const isBumped = bump > 0
  // The message misnames the flag upstream too.
  if (marksCompacted !== isBumped)
    throw new EtcdctlError('--mark-compacted required if --revision-bump > 0', BAD_ARGUMENTS_EXIT_CODE)
  return bump
}

/** A snapshot has no history here, so the restored store always counts as compacted at its revision. */
export function* restore(options: Options, directory: string): Task<EtcdctlOutput> {
  const name = options.operands[1] ?? ''
  const bump = parseRevisionBump(options)
  const { contents: snapshot } = yield* readSnapshot(name, directory)
  const revision = snapshot.revision + bump
  const contents = { ...snapshot, revision }
  const target = options.get('D') ?? 'default.etcd'
  const dataDir = joinPath(directory, target)
  const exists = yield* step(({ files }) => files.find(`${dataDir}/member`) !== undefined)
  if (exists) throw new EtcdctlError(`data-dir "${target}" not empty or could not be read`)
  const problem = yield* step((system) =>
    catchFileError(() => {
      const { files } = system
      const file = `${dataDir}/member/snap/db`
      mkdirAll(files, parentOf(file))
      mkdirAll(files, `${dataDir}/member/wal`)
      files.write(file, serializeDataFile({ id: String(system.random()), contents }), { mode: 0o600 })
    }),
  )
  if (problem !== '') throw new EtcdctlError(`mkdir ${target}: ${problem.toLowerCase()}`)
  const directories = {
    'wal-dir': `${target}/member/wal`,
    'data-dir': target,
    'snap-dir': `${target}/member/snap`,
  }
  const snapshotFields = formatLogFields({ path: name, ...directories })
  const peer = { 'cluster-id': CLUSTER_ID, 'local-member-id': '0', 'added-peer-id': memberIdHex(target) }
  const time = yield* step(({ now }) => formatTime(now))
  const bumpFields = {
    'latest-revision': snapshot.revision,
    'bump-amount': bump,
    'new-latest-revision': revision,
  }
  const bumpLines = [
    ['snapshot/v3_snapshot.go:396', 'bumping latest revision', formatLogFields(bumpFields)],
    ['snapshot/v3_snapshot.go:413', 'marking revision compacted', formatLogFields({ revision })],
  ]
  const lines = [
    ['snapshot/v3_snapshot.go:305', 'restoring snapshot', snapshotFields],
    ['membership/store.go:141', 'Trimming membership information from the backend...'],
    ...(bump > 0 ? bumpLines : []),
    [
      'membership/cluster.go:424',
      'added member',
      formatLogFields({ ...peer, 'added-peer-peer-urls': ['http://localhost:2380'] }),
    ],
    ['snapshot/v3_snapshot.go:333', 'restored snapshot', snapshotFields],
  ]
  return { log: lines.map((cells) => `${[time, 'info', ...cells].join('\t')}\n`).join(''), text: '' }
}

const CLUSTER_ID = 'cdf818194e3a8c32'

/** The console log format has a space after each colon and comma of its JSON fields. */
const formatLogFields = (fields: object): string =>
  JSON.stringify(fields).replace(/":/g, '": ').replace(/,"/g, ', "')
