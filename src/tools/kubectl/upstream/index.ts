// Looks up the commands and flags of the real kubectl, so that those which aren't simulated can be told apart
// from typos. Loaded lazily, because only a command line that our own tables can't parse needs it.

import type { FlagSpec } from '../../shared/flags.ts'
import { flag } from '../../shared/flags.ts'
import type { UpstreamCommand, UpstreamFlag } from '../command.ts'
import { UPSTREAM_COMMANDS } from './commands.generated.ts'

/** These flags tune the transport or the presentation, so a command changes the same objects without them. */
const IGNORABLE_FLAGS: ReadonlySet<string> = new Set(
  [
    'allow-missing-template-keys cache-dir cached certificate-authority chunk-size concurrency disable-compression',
    'ignore-errors insecure-skip-tls-verify insecure-skip-tls-verify-backend keepalive log-flush-frequency',
    'match-server-version no-preserve openapi-patch output-patch pod-running-timeout retries server-print',
    'accept-hosts address timeout tls-server-name use-protocol-buffers vmodule wait windows-line-endings',
  ].flatMap((names) => names.split(' ')),
)

function parseFlag(entry: string): UpstreamFlag {
  const [name = '', type, short] = entry.split(':')
  const isIgnorable = IGNORABLE_FLAGS.has(name)
  // The upstream help doesn't show whether a value is optional, as it is for `--cascade`. A flag that will be
  // rejected is parsed as if it were, so that the error is "not simulated" rather than "needs an argument".
  const noOptDefault = type === 'text' && !isIgnorable ? 'true' : ''
  return { ...flag(name, type as FlagSpec['type'], short, noOptDefault), isIgnorable }
}

const splitList = (text = ''): readonly string[] => (text === '' ? [] : text.split(' '))

/**
 * Returns a command of the real kubectl. Its flags include the global ones.
 * @param path The command without aliases, such as `kubectl create deployment`.
 */
export function findUpstreamCommand(path: string): UpstreamCommand | undefined {
  const rows = UPSTREAM_COMMANDS.split('\n').map((line) => line.split('|'))
  const [, aliases, flags] = rows.find(([name]) => name === path) ?? []
  if (flags === undefined) return undefined
  const [, , globalFlags] = rows[0] ?? []
  return { aliases: splitList(aliases), flags: [flags, globalFlags].flatMap(splitList).map(parseFlag) }
}
