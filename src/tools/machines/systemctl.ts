// `systemctl`, `service` and `journalctl` on a machine of the cluster. Models the common commands of systemd and their messages.

import type {
  JournalEntry,
  MachineSnapshot,
  SystemdUnit,
  UnitAction,
} from '../../cluster/node/machine/machine-calls.ts'
import { parseOptions } from '../../linux/shell/options.ts'
import type { LongProgram, Run } from '../../linux/shell/program.ts'
import { formatJournalLine } from '../../linux/shell/programs/dates/journal-line.ts'
import { strftime } from '../../linux/shell/programs/dates/strftime.ts'
import { sleep, step } from '../../linux/shell/system.ts'
import { seconds } from '../../simulator/micros.ts'
import type { Task } from '../../simulator/task.ts'
import { ConnectionLostError, callMachineOrThrow, LOCAL_MACHINE } from '../shared/machine-client.ts'
import { findUnitFile, listCustomUnits, manageCustomUnit, toFullUnitName } from './custom-units.ts'

const EXIT_NO_SUCH_UNIT = 4
const EXIT_NOT_INSTALLED = 5
const EXIT_NOT_RUNNING = 3
/** The number of journal lines that `systemctl status` and `journalctl -f` print by default. */
const RECENT_LINE_COUNT = 10

const stripServiceSuffix = (unitArg: string): string => unitArg.replace(/\.service$/, '')

const UNIT_ACTIONS: ReadonlySet<string> = new Set<UnitAction>([
  'start',
  'stop',
  'restart',
  'enable',
  'disable',
])
const isUnitAction = (verb: string): verb is UnitAction => UNIT_ACTIONS.has(verb)

const inspectMachine = (): Task<MachineSnapshot> =>
  callMachineOrThrow(LOCAL_MACHINE, { method: 'GetSnapshot' })

/**
 * Returns the machine's journal, merged with the errors of custom units that failed to start.
 * @param unit the unit to filter by, or an empty string for all units
 */
function* readJournal(unit: string): Task<readonly JournalEntry[]> {
  const { entries } = yield* callMachineOrThrow(LOCAL_MACHINE, { method: 'Journal', unit })
  const failedUnits = (yield* listCustomUnits([])).filter(
    ({ name, problem }) => problem !== '' && (unit === '' || name === unit),
  )
  const failureEntries = failedUnits.map(({ name, since, pid, problem }) => ({
    at: since,
    source: name,
    pid,
    text: problem,
  }))
  return failureEntries.length === 0 ? entries : [...entries, ...failureEntries].sort((a, b) => a.at - b.at)
}

const systemctl: LongProgram = function* (run) {
  const options = parseOptions(run.args, 'afln:o:p:qt:', {
    now: 'N',
    'no-pager': 'P',
    all: 'a',
    full: 'f',
    lines: 'n',
    type: 't',
    state: 's',
    quiet: 'q',
  })
  const [verb = 'list-units', ...unitArgs] = options.operands
  const { streams } = run
  if (verb === 'daemon-reload' || verb === 'reset-failed') return 0
  if (verb === 'reboot') return yield* reboot()
  if (verb === 'poweroff') return yield* poweroff()
  const { units: builtInUnits, hostname } = yield* inspectMachine()
  const units = [...builtInUnits, ...(yield* listCustomUnits(builtInUnits))]
  if (verb === 'list-units') return yield* listUnits(run, units)
  if (verb === 'list-unit-files') return yield* listUnitFiles(run, units)
  if (unitArgs.length === 0) {
    yield* streams.stderr.write('Too few arguments.\n')
    return 1
  }
  let maxExitCode = 0
  for (const unitArg of unitArgs) {
    const unit = units.find(({ name }) => name === stripServiceSuffix(unitArg))
    maxExitCode = Math.max(
      maxExitCode,
      unit === undefined
        ? yield* reportUnknownUnit(run, verb, stripServiceSuffix(unitArg))
        : yield* runVerb(run, verb, unit, {
            hostname,
            hasNowFlag: options.has('N'),
            isCustomUnit: !builtInUnits.includes(unit),
          }),
    )
  }
  return maxExitCode
}

function* reportUnknownUnit({ streams }: Run, verb: string, name: string): Task<number> {
  if (verb === 'is-active' || verb === 'is-enabled') {
    yield* streams.stdout.write(verb === 'is-active' ? 'inactive\n' : 'not-found\n')
    return EXIT_NO_SUCH_UNIT
  }
  if (verb === 'status') {
    yield* streams.stderr.write(`Unit ${toFullUnitName(name)} could not be found.\n`)
    return EXIT_NO_SUCH_UNIT
  }
  if (verb === 'enable' || verb === 'disable') {
    yield* streams.stderr.write(`Failed to ${verb} unit: Unit ${toFullUnitName(name)} does not exist\n`)
    return 1
  }
  yield* streams.stderr.write(
    `Failed to ${verb} ${toFullUnitName(name)}: Unit ${toFullUnitName(name)} not found.\n`,
  )
  return EXIT_NOT_INSTALLED
}

interface VerbContext {
  readonly hostname: string
  /** With `--now`, `enable` also starts the unit and `disable` also stops it. */
  readonly hasNowFlag: boolean
  /** True if the unit is defined only by a unit file and isn't built into the machine. */
  readonly isCustomUnit: boolean
}

function* runVerb(
  run: Run,
  verb: string,
  unit: SystemdUnit,
  { hostname, hasNowFlag, isCustomUnit }: VerbContext,
): Task<number> {
  const { streams } = run
  const { name, state, isEnabled } = unit
  const isRunning = state === 'running'
  if (verb === 'status') {
    yield* streams.stdout.write(yield* formatUnitStatus(unit, hostname))
    return isRunning ? 0 : EXIT_NOT_RUNNING
  }
  if (verb === 'is-active') {
    yield* streams.stdout.write(`${ACTIVE_STATE_LABELS[state].split(' ')[0]}\n`)
    return isRunning ? 0 : EXIT_NOT_RUNNING
  }
  if (verb === 'is-enabled') {
    yield* streams.stdout.write(isEnabled ? 'enabled\n' : 'disabled\n')
    return isEnabled ? 0 : 1
  }
  if (verb === 'cat') {
    const path =
      (yield* step(({ files }) => findUnitFile(files, name))) ??
      `/usr/lib/systemd/system/${toFullUnitName(name)}`
    return yield* run.run(['sh', '-c', `for f in ${path} ${path}.d/*.conf; do echo "# $f"; cat "$f"; done`])
  }
  if (!isUnitAction(verb)) {
    yield* streams.stderr.write(`Unknown command verb '${verb}'.\n`)
    return 1
  }
  if (isCustomUnit) {
    const { output, exitCode } = yield* manageCustomUnit(unit, verb)
    yield* streams.stderr.write(output)
    if (!hasNowFlag || (verb !== 'enable' && verb !== 'disable')) return exitCode
    return yield* runVerb(run, verb === 'enable' ? 'start' : 'stop', unit, {
      hostname,
      hasNowFlag,
      isCustomUnit,
    })
  }
  yield* manageBuiltInUnit(run, name, verb)
  if (verb !== 'enable' && verb !== 'disable') return 0
  const link = `/etc/systemd/system/multi-user.target.wants/${name}.service`
  if (isEnabled !== (verb === 'enable'))
    yield* streams.stderr.write(
      verb === 'enable'
        ? `Created symlink '${link}' → '/usr/lib/systemd/system/${name}.service'.\n`
        : `Removed '${link}'.\n`,
    )
  if (hasNowFlag) yield* manageBuiltInUnit(run, name, verb === 'enable' ? 'start' : 'stop')
  return 0
}

/**
 * Unlike the real systemctl, this prints the service's warnings, because users rarely check the journal of a
 * service that appears healthy.
 */
function* manageBuiltInUnit({ streams }: Run, unit: string, action: UnitAction): Task<void> {
  const { warnings } = yield* callMachineOrThrow(LOCAL_MACHINE, { method: 'Manage', unit, order: action })
  for (const warning of warnings) yield* streams.stderr.write(`Warning: ${warning}\n`)
}

const ACTIVE_STATE_LABELS: Readonly<Record<SystemdUnit['state'], string>> = {
  running: 'active (running)',
  stopped: 'inactive (dead)',
  failing: 'activating (auto-restart) (Result: exit-code)',
}

function* formatUnitStatus(unit: SystemdUnit, hostname: string): Task<string> {
  const { name, description, state, since, pid, isEnabled, command } = unit
  const now = yield* step((system) => system.now)
  const stateIcon = state === 'stopped' ? '○' : '●'
  const enabled = isEnabled ? 'enabled' : 'disabled'
  const program = command[0] ?? name
  const processLines =
    state === 'running'
      ? [
          `   Main PID: ${pid} (${program.slice(program.lastIndexOf('/') + 1)})`,
          `     CGroup: /system.slice/${toFullUnitName(name)}`,
          `             └─${pid} ${command.join(' ')}`,
        ]
      : [`   Main PID: ${pid} (code=exited, status=${state === 'failing' ? '1/FAILURE' : '0/SUCCESS'})`]
  const entries = yield* readJournal(name)
  return [
    `${stateIcon} ${toFullUnitName(name)} - ${description}`,
    `     Loaded: loaded (/usr/lib/systemd/system/${toFullUnitName(name)}; ${enabled}; preset: enabled)`,
    `     Active: ${ACTIVE_STATE_LABELS[state]} since ${strftime('%a %Y-%m-%d %H:%M:%S UTC', since)}; ${formatTimespan(now - since)} ago`,
    ...processLines,
    '',
    ...entries.slice(-RECENT_LINE_COUNT).map((entry) => formatJournalLine(entry, hostname)),
    '',
  ].join('\n')
}

/** Formats a duration in systemd's style, such as `2h 5min`. */
function formatTimespan(micros: number): string {
  const totalSeconds = Math.floor(micros / 1_000_000)
  if (totalSeconds < 60) return `${totalSeconds}s`
  const [days, hours, minutes] = [
    Math.floor(totalSeconds / 86_400),
    Math.floor(totalSeconds / 3_600) % 24,
    Math.floor(totalSeconds / 60) % 60,
  ]
  if (days > 0) return `${days} day${days === 1 ? '' : 's'}`
  return hours > 0
    ? `${hours}h ${minutes}min`
    : `${minutes}min${totalSeconds % 60 === 0 ? '' : ` ${totalSeconds % 60}s`}`
}

function* listUnits({ streams }: Run, units: readonly SystemdUnit[]): Task<number> {
  const rows = units.map(({ name, state, description }) => {
    const [active = '', detail = ''] = ACTIVE_STATE_LABELS[state].replace(/[()]/g, '').split(' ')
    return `  ${toFullUnitName(name).padEnd(32)} loaded ${active.padEnd(10)} ${detail.padEnd(12)} ${description}\n`
  })
  const header = `  ${'UNIT'.padEnd(32)} LOAD   ${'ACTIVE'.padEnd(10)} ${'SUB'.padEnd(12)} DESCRIPTION\n`
  yield* streams.stdout.write(`${header}${rows.join('')}\n${units.length} loaded units listed.\n`)
  return 0
}

function* listUnitFiles({ streams }: Run, units: readonly SystemdUnit[]): Task<number> {
  const formatRow = (...cells: readonly string[]): string =>
    `${cells
      .map((cell) => cell.padEnd(24))
      .join('')
      .trimEnd()}\n`
  const rows = units.map(({ name, isEnabled }) =>
    formatRow(toFullUnitName(name), isEnabled ? 'enabled' : 'disabled', 'enabled'),
  )
  yield* streams.stdout.write(formatRow('UNIT FILE', 'STATE', 'PRESET') + rows.join(''))
  return 0
}

/** Rebooting closes the user's connection. */
function* reboot(): Task<never> {
  yield* callMachineOrThrow(LOCAL_MACHINE, { method: 'Reboot' })
  throw new ConnectionLostError()
}

/** Powers off the machine. It can't be powered on again from the terminal. */
function* poweroff(): Task<never> {
  yield* callMachineOrThrow(LOCAL_MACHINE, { method: 'PowerOff' })
  throw new ConnectionLostError()
}

/** `service kubelet restart` is `systemctl` with the arguments swapped. */
const service: LongProgram = function* (run) {
  const [name = '', verb = ''] = run.args
  return yield* run.run(['systemctl', verb, name])
}

const FOLLOW_POLL_MICROS = seconds(1)

const journalctl: LongProgram = function* (run) {
  const options = parseOptions(run.args, 'u:n:fexrb:S:U:o:p:kt:', {
    unit: 'u',
    lines: 'n',
    follow: 'f',
    'no-pager': 'P',
    reverse: 'r',
    since: 'S',
    until: 'U',
    dmesg: 'k',
    identifier: 't',
  })
  const unit = stripServiceSuffix(options.get('u') ?? '')
  const { hostname } = yield* inspectMachine()
  const read = function* (): Task<readonly JournalEntry[]> {
    const entries = yield* readJournal(unit)
    const sourceFilter = options.has('k') ? 'kernel' : options.get('t')
    return entries.filter(({ source }) => sourceFilter === undefined || source === sourceFilter)
  }
  const print = (entries: readonly JournalEntry[]): Task<void> =>
    run.streams.stdout.write(entries.map((entry) => `${formatJournalLine(entry, hostname)}\n`).join(''))
  const initialEntries = yield* read()
  const shouldFollow = options.has('f')
  const defaultMaxLines = shouldFollow ? RECENT_LINE_COUNT : initialEntries.length
  const maxLines = options.has('n') ? Number(options.get('n')) : defaultMaxLines
  const visibleEntries = maxLines === 0 ? [] : initialEntries.slice(-maxLines)
  if (visibleEntries.length === 0 && !shouldFollow) yield* run.streams.stdout.write('-- No entries --\n')
  yield* print(options.has('r') ? visibleEntries.toReversed() : visibleEntries)
  if (!shouldFollow) return 0
  let lastEntryAt = initialEntries.at(-1)?.at ?? 0
  for (;;) {
    yield* sleep(FOLLOW_POLL_MICROS)
    const newEntries = (yield* read()).filter(({ at }) => at > lastEntryAt)
    lastEntryAt = newEntries.at(-1)?.at ?? lastEntryAt
    yield* print(newEntries)
  }
}

export const SYSTEMD_PROGRAMS: Readonly<Record<string, LongProgram>> = {
  systemctl,
  service,
  journalctl,
  reboot,
  poweroff,
}
