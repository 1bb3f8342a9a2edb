// `etcdctl` and `etcdutl` show etcd's members and keys, and save backups. Models the v3 commands that Kubernetes administrators
// use.

import { ETCD_RELEASE } from '../../cluster/api/release.ts'
import { joinPath } from '../../linux/files/files.ts'
import type { Options } from '../../linux/shell/options.ts'
import { parseOptions } from '../../linux/shell/options.ts'
import type { LongProgram } from '../../linux/shell/program.ts'
import { step } from '../../linux/shell/system.ts'
import type { Task } from '../../simulator/task.ts'
import { completedTask } from '../../simulator/task.ts'
import { formatIgnoredFlags, removeIgnoredFlags } from '../shared/ignored-flags.ts'
import { EtcdctlError } from './client.ts'
import { endpointHealth, endpointStatus } from './endpoints.ts'
import { get, put, remove } from './keys.ts'
import { compact, defragment, disarm, listAlarms, memberList } from './maintenance.ts'
import type { EtcdctlOutput } from './snapshots.ts'
import { restore, save, snapshotStatus } from './snapshots.ts'

interface Command {
  readonly run: (options: Options, directory: string) => Task<string | EtcdctlOutput>
  /** The flags that have an effect besides `GLOBAL_FLAGS`, in the notation of `removeIgnoredFlags`. */
  readonly flags?: string
  /** The values of `--write-out` that have an effect. */
  readonly formats?: readonly string[]
  /** Whether the command works without connecting to etcd. */
  readonly isOffline?: boolean
}

const FORMATS = ['json', 'table']

const COMMANDS: Readonly<Record<string, Command>> = {
  get: { run: get, flags: 'prefix keys-only count-only print-value-only limit=', formats: ['json'] },
  put: { run: put },
  del: { run: remove, flags: 'prefix' },
  compact: { run: compact },
  compaction: { run: compact },
  defrag: { run: defragment, flags: 'cluster' },
  'alarm list': { run: listAlarms },
  'alarm disarm': { run: disarm },
  'member list': { run: memberList, formats: FORMATS },
  'endpoint status': { run: endpointStatus, flags: 'cluster', formats: FORMATS },
  'endpoint health': { run: endpointHealth, flags: 'cluster', formats: FORMATS },
  'snapshot save': { run: save },
  'snapshot status': { run: snapshotStatus, formats: FORMATS, isOffline: true },
  'snapshot restore': { run: restore, flags: 'data-dir= bump-revision= mark-compacted', isOffline: true },
  version: {
    run: () => completedTask(`etcdctl version: ${ETCD_RELEASE}\nAPI version: 3.6\n`),
    isOffline: true,
  },
}

const GLOBAL_FLAGS = 'endpoints= cacert= cert= key= w= write-out='

/** The real flags with a value that some command doesn't implement. */
const VALUE_FLAGS = `bump-revision command-timeout consistency d data-dir dial-timeout discovery-srv
  initial-advertise-peer-urls initial-cluster initial-cluster-token keepalive-time keepalive-timeout lease limit
  max-create-rev max-mod-rev min-create-rev min-mod-rev name order password rev sort-by user wal-dir`

/** Maps each long option to the letter under which `parseOptions` stores it. */
const LONG_OPTIONS = {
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
  'bump-revision': 'bump-revision:',
  'mark-compacted': 'mark-compacted',
}

function parseArgs(argv: readonly string[], flags = '') {
  // pflag accepts `-w=table`, which getopt would read as the format `=table`.
  const normalized = argv.map((arg) => arg.replace(/^-w=/, '-w'))
  const { args, ignored } = removeIgnoredFlags(normalized, `${GLOBAL_FLAGS} ${flags}`, VALUE_FLAGS)
  return { options: parseOptions(args, 'E:A:B:K:w:CD:pkcvL:', LONG_OPTIONS), ignored }
}

/**
 * Throws if a certificate or key file is missing. The TLS handshake itself isn't simulated.
 * @returns the flags that are ignored because this machine has no etcd certificates
 */
function* checkTlsFiles(options: Options, directory: string): Task<readonly string[]> {
  const exists = (path: string) => step(({ files }) => files.find(joinPath(directory, path)) !== undefined)
  const names = (['cert', 'key', 'cacert'] as const).filter((name) => options.has(LONG_OPTIONS[name]))
  if (!(yield* exists('/etc/kubernetes/pki/etcd'))) return names.map((name) => `--${name}`)
  for (const path of names.flatMap((name) => options.all(LONG_OPTIONS[name])))
    if (!(yield* exists(path))) throw new EtcdctlError(`open ${path}: no such file or directory`)
  return []
}

const etcdctl: LongProgram = function* ({ args, directory, streams }) {
  // For a two-word command such as `snapshot save`, the second word remains the first operand.
  const [group = '', ...operands] = parseArgs(args).options.operands
  const name = Object.hasOwn(COMMANDS, group) ? group : `${group} ${operands[0] ?? ''}`
  const command = Object.hasOwn(COMMANDS, name) ? COMMANDS[name] : undefined
  try {
    if (command === undefined)
      throw new EtcdctlError(
        `"${name.trim()}" is not available here; supported: ${Object.keys(COMMANDS).join(', ')}`,
      )
    const { options, ignored } = parseArgs(args, command.flags)
    const ignoredFormats = options
      .all('w')
      .filter((format) => format !== 'simple' && !command.formats?.includes(format))
    const warnings = formatIgnoredFlags([
      ...ignored,
      ...(command.isOffline === true ? [] : yield* checkTlsFiles(options, directory)),
      ...ignoredFormats.map((format) => `--write-out=${format}`),
    ])
    if (warnings !== '') yield* streams.stderr.write(warnings)
    const result = yield* command.run({ ...options, operands }, directory)
    const output: EtcdctlOutput = typeof result === 'string' ? { log: '', text: result } : result
    if (output.log !== '') yield* streams.stderr.write(output.log)
    yield* streams.stdout.write(output.text)
    if (output.error !== undefined) throw new EtcdctlError(output.error)
    return output.exitCode ?? 0
  } catch (error) {
    if (!(error instanceof EtcdctlError)) throw error
    yield* streams.stderr.write(`Error: ${error.message}\n`)
    return error.exitCode
  }
}

export const ETCD_PROGRAMS: Readonly<Record<string, LongProgram>> = { etcdctl, etcdutl: etcdctl }
