// Parses flags like kubectl's library pflag: `--name value`, `--name=value`, `-n value`, `-nvalue`, `-it`. `--` ends the flags.
import { parseDuration } from '../../cluster/api/formats/duration.ts'
import { flagUsageError } from './failure.ts'

export interface FlagSpec {
  readonly name: string
  readonly short?: string
  /**
   * A `list` flag may be repeated. A `slice` flag may be repeated and also accepts comma-separated values.
   */
  readonly type: 'bool' | 'text' | 'list' | 'slice' | 'number' | 'duration'
  /**
   * The value used when the flag is passed without one, like pflag's `NoOptDefVal`. A `bool` flag always uses
   * `true`.
   */
  readonly noOptDefault?: string
}

export interface Flags {
  has(name: string): boolean
  /** Empty if the flag isn't set. */
  text(name: string): string
  bool(name: string, defaultValue?: boolean): boolean
  list(name: string): readonly string[]
  number(name: string): number | undefined
}

export interface ParsedLine {
  readonly args: readonly string[]
  readonly flags: Flags
  /** The arguments after `--`, or null if there is no `--`. */
  readonly rest: readonly string[] | null
  /** The flags in command-line order, normalized to `--name=value`. */
  readonly normalizedFlags: readonly string[]
  /** The names of the flags that only the fallback specs define. */
  readonly fallbackFlags: readonly string[]
}

export const flag = (
  name: string,
  type: FlagSpec['type'] = 'text',
  short = '',
  noOptDefault = '',
): FlagSpec => ({
  name,
  type,
  ...(short === '' ? {} : { short }),
  ...(noOptDefault === '' ? {} : { noOptDefault }),
})

export const GLOBAL_FLAGS: readonly FlagSpec[] = [
  flag('namespace', 'text', 'n'),
  flag('help', 'bool', 'h'),
  flag('v', 'number', 'v'),
  flag('context'),
  flag('kubeconfig'),
  flag('cluster'),
  flag('user'),
  flag('server', 'text', 's'),
  flag('as'),
  flag('as-group', 'list'),
  flag('token'),
  flag('request-timeout'),
]

export const FILENAME_FLAGS: readonly FlagSpec[] = [
  flag('filename', 'slice', 'f'),
  flag('recursive', 'bool', 'R'),
  flag('kustomize', 'text', 'k'),
]
/** True if the flags select objects with `-f` or `-k`. */
export const hasFilenameFlags = (flags: Flags): boolean => flags.has('filename') || flags.has('kustomize')
export const SELECTOR_FLAG = flag('selector', 'text', 'l')
/** As in kubectl, a bare `--dry-run` has the value `unchanged`. */
export const DRY_RUN_FLAG = flag('dry-run', 'text', '', 'unchanged')
export const RECORD_FLAG = flag('record', 'bool')
/** Flags shared by most commands that change objects. */
export const MUTATION_FLAGS: readonly FlagSpec[] = [DRY_RUN_FLAG, flag('field-manager'), RECORD_FLAG]

export const omitFlags = (specs: readonly FlagSpec[], ...names: readonly string[]): readonly FlagSpec[] =>
  specs.filter(({ name }) => !names.includes(name))

/** Supplies further specs. It is called only for a flag that is otherwise unknown, so it may use lazy code. */
type FallbackSpecs = () => readonly FlagSpec[]

const TRUE_VALUES = ['1', 't', 'T', 'TRUE', 'true', 'True']
const FALSE_VALUES = ['0', 'f', 'F', 'FALSE', 'false', 'False']

const splitCommaList = (value: string): string[] => (value === '' ? [] : value.split(','))

/**
 * Parses `argv` against `specs` and `GLOBAL_FLAGS`.
 * @throws CommandFailure if a flag is unknown, or its value is missing or invalid
 */
export function parseFlags(
  command: string,
  argv: readonly string[],
  specs: readonly FlagSpec[],
  getFallbackSpecs: FallbackSpecs = () => [],
): ParsedLine {
  const values: Record<string, string[]> = {}
  const args: string[] = []
  const normalizedFlags: string[] = []
  const allSpecs = [...specs, ...GLOBAL_FLAGS]
  const fallbackFlags: string[] = []
  const findSpec = (matches: (spec: FlagSpec) => boolean): FlagSpec | undefined =>
    allSpecs.find(matches) ?? getFallbackSpecs().find(matches)
  const set = (spec: FlagSpec, value: string): void => {
    const error = validateFlagValue(spec, value)
    if (error !== null) {
      const name = spec.short === undefined ? `--${spec.name}` : `-${spec.short}, --${spec.name}`
      throw flagUsageError(command, `invalid argument ${JSON.stringify(value)} for "${name}" flag: ${error}`)
    }
    if (!allSpecs.includes(spec)) fallbackFlags.push(spec.name)
    normalizedFlags.push(`--${spec.name}=${value}`)
    const existingValues = values[spec.name]
    const newValues = spec.type === 'slice' ? splitCommaList(value) : [value]
    const isRepeatable = spec.type === 'list' || spec.type === 'slice'
    if (isRepeatable && existingValues !== undefined) existingValues.push(...newValues)
    else values[spec.name] = newValues
  }
  let i = 0
  const takeValue = (flagLabel: string, spec: FlagSpec): string => {
    const noOptDefault = spec.type === 'bool' ? 'true' : spec.noOptDefault
    if (noOptDefault !== undefined) return noOptDefault
    const next = argv[++i]
    if (next === undefined) throw flagUsageError(command, `flag needs an argument: ${flagLabel}`)
    return next
  }
  for (; i < argv.length; i++) {
    const arg = argv[i] ?? ''
    if (arg === '--')
      return { args, flags: createFlags(values), rest: argv.slice(i + 1), normalizedFlags, fallbackFlags }
    if (arg.startsWith('--')) {
      const equalsIndex = arg.indexOf('=')
      const name = equalsIndex < 0 ? arg.slice(2) : arg.slice(2, equalsIndex)
      const spec = findSpec((candidate) => candidate.name === name)
      if (spec === undefined) throw flagUsageError(command, `unknown flag: --${name}`)
      set(spec, equalsIndex < 0 ? takeValue(`--${name}`, spec) : arg.slice(equalsIndex + 1))
    } else if (arg.startsWith('-') && arg !== '-') {
      for (let position = 1; position < arg.length; position++) {
        const letter = arg.charAt(position)
        const spec = findSpec((candidate) => candidate.short === letter)
        if (spec === undefined)
          throw flagUsageError(command, `unknown shorthand flag: '${letter}' in -${arg.slice(position)}`)
        const tail = arg.slice(position + 1)
        if (spec.type === 'bool' && !tail.startsWith('=')) set(spec, 'true')
        else {
          set(
            spec,
            tail === '' ? takeValue(`'${letter}' in -${arg.slice(position)}`, spec) : tail.replace(/^=/, ''),
          )
          break
        }
      }
    } else args.push(arg)
  }
  return { args, flags: createFlags(values), rest: null, normalizedFlags, fallbackFlags }
}

/**
 * Returns the index of the first positional argument, or -1 if there is none. Flags may precede the
 * subcommand, as in `kubectl -f web.yaml apply`. Like Cobra's `stripFlags`, this assumes that an unknown flag
 * takes a value.
 */
export function findFirstPositional(
  argv: readonly string[],
  specs: readonly FlagSpec[],
  getFallbackSpecs: FallbackSpecs = () => [],
): number {
  const takesValue = (arg: string): boolean => {
    const isLongFlag = arg.startsWith('--')
    const hasInlineValue = isLongFlag ? arg.includes('=') : arg.length > '-n'.length
    if (hasInlineValue) return false
    const spec = specs.find(({ name, short }) => arg === `--${name}` || arg === `-${short}`)
    if (spec !== undefined) return spec.type !== 'bool' && spec.noOptDefault === undefined
    if (!isLongFlag) return true
    return getFallbackSpecs().find(({ name }) => arg === `--${name}`)?.type !== 'bool'
  }
  for (let i = 0; i < argv.length; i++) {
    const arg = argv[i] ?? ''
    if (arg === '--') return -1
    if (!arg.startsWith('-') || arg === '-') return i
    if (takesValue(arg)) i++
  }
  return -1
}

/** Returns Go's error message for an invalid value, or null if the value is valid. */
function validateFlagValue({ type }: FlagSpec, value: string): string | null {
  const quoted = JSON.stringify(value)
  if (type === 'bool' && parseBool(value) === undefined)
    return `strconv.ParseBool: parsing ${quoted}: invalid syntax`
  if (type === 'number' && !/^[+-]?\d+$/.test(value))
    return `strconv.ParseInt: parsing ${quoted}: invalid syntax`
  if (type === 'number' && Math.abs(Number(value)) > MAX_INT)
    return `strconv.ParseInt: parsing ${quoted}: value out of range`
  return type === 'duration' && parseDuration(value) === undefined ? formatDurationError(value) : null
}

function formatDurationError(value: string): string {
  // Skips the valid components and captures the last one, such as `30` and `x` in `1h30x`.
  const [, number, unit = ''] = /^[+-]?(?:[\d.]+(?:ns|us|µs|ms|s|m|h))*?([\d.]+)([^\d.]*)$/.exec(value) ?? []
  const quoted = JSON.stringify(value)
  if (number === undefined || !/\d/.test(number)) return `time: invalid duration ${quoted}`
  return unit === ''
    ? `time: missing unit in duration ${quoted}`
    : `time: unknown unit ${JSON.stringify(unit)} in duration ${quoted}`
}

/** pflag accepts 64-bit integers, but JavaScript would round values above this limit. */
const MAX_INT = Number.MAX_SAFE_INTEGER

export function parseBool(value: string): boolean | undefined {
  if (TRUE_VALUES.includes(value)) return true
  return FALSE_VALUES.includes(value) ? false : undefined
}

function createFlags(values: Readonly<Record<string, readonly string[]>>): Flags {
  const lastValue = (name: string): string | undefined => values[name]?.at(-1)
  return {
    has: (name) => values[name] !== undefined,
    text: (name) => lastValue(name) ?? '',
    bool: (name, defaultValue = false) => parseBool(lastValue(name) ?? '') ?? defaultValue,
    list: (name) => values[name] ?? [],
    number(name) {
      const value = lastValue(name)
      return value === undefined ? undefined : Number(value)
    },
  }
}
