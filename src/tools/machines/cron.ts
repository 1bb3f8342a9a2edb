// Implements `crontab` and the cron daemon. Models Debian's cron, without mail and `@reboot`.
import { nextScheduleTime, parseSchedule } from '../../cluster/api/cron/schedule.ts'
import type { TimeZone } from '../../cluster/api/cron/time-zone.ts'
import type { Files } from '../../linux/files/files.ts'
import { joinPath, mkdirAll, parentOf } from '../../linux/files/files.ts'
import { parseOptions } from '../../linux/shell/options.ts'
import type { LongProgram, Run } from '../../linux/shell/program.ts'
import { sleep, startProcess, step } from '../../linux/shell/system.ts'
import { micros } from '../../simulator/micros.ts'
import type { Task } from '../../simulator/task.ts'

const SPOOL_DIR = '/var/spool/cron/crontabs'
const MINUTE_MICROS = 60_000_000
const UTC: TimeZone = { standardOffset: 0 }
const ENV_ASSIGNMENT = /^\s*([A-Za-z_]\w*)\s*=\s*(["']?)(.*?)\2\s*$/
const FIELDS = ['minute', 'hour', 'day-of-month', 'month', 'day-of-week']

/** Splits a line into its schedule and the remainder. Returns null for blank lines and comments. */
function splitCrontabLine(line: string): readonly [schedule: string, rest: string] | null {
  const trimmedLine = line.trim()
  if (trimmedLine === '' || trimmedLine.startsWith('#')) return null
  const [, schedule = '', rest = ''] = /^(@\w+|(?:\S+\s+){4}\S+)(?:\s+(.*))?$/.exec(trimmedLine) ?? []
  // Both 0 and 7 mean Sunday, so normalize to 0.
  return [schedule.replace(/(\s)(\S+)$/, (_all, space, day) => space + day.replace(/\b7\b/g, '0')), rest]
}

/** Returns the error message for a line, or an empty string if the line is valid. */
function validateCrontabLine(line: string): string {
  const parts = splitCrontabLine(line)
  if (parts === null || ENV_ASSIGNMENT.test(line)) return ''
  const [schedule, command] = parts
  if (schedule.startsWith('@')) return 'error' in parseSchedule(schedule) ? 'bad time specifier' : ''
  const tokens = line.trim().split(/\s+/)
  // Find the invalid field by parsing each one on its own, with `*` in the other positions.
  const invalidField = FIELDS.find((_name, index) => {
    const isolatedFields = FIELDS.map((_field, position) =>
      position === index ? (schedule.split(/\s+/)[index] ?? tokens[index] ?? '') : '*',
    )
    return 'error' in parseSchedule(isolatedFields.join(' '))
  })
  if (invalidField !== undefined) return `bad ${invalidField}`
  return command === '' ? 'bad command' : ''
}

interface Job {
  readonly command: string
  readonly environment: readonly (readonly [name: string, value: string])[]
}

/** @param hasUserField true for system crontabs, which have a user name before each command */
function findDueJobs(table: string, hasUserField: boolean, now: number): readonly Job[] {
  const environment = new Map([
    ['HOME', '/root'],
    ['LOGNAME', 'root'],
    ['PATH', '/usr/bin:/bin'],
    ['SHELL', '/bin/sh'],
  ])
  return table.split('\n').flatMap((line): Job[] => {
    const [, name, , value = ''] = ENV_ASSIGNMENT.exec(line) ?? []
    if (name !== undefined) {
      environment.set(name, value)
      return []
    }
    const [schedule = '', rest = ''] = splitCrontabLine(line) ?? []
    const parsed = parseSchedule(schedule)
    if ('error' in parsed || nextScheduleTime(parsed, UTC, now - MINUTE_MICROS) !== now) return []
    return [{ command: hasUserField ? rest.replace(/^\S+\s+/, '') : rest, environment: [...environment] }]
  })
}

function readCrontabs(files: Files): readonly (readonly [text: string, hasUserField: boolean])[] {
  const readDirectory = (directory: string, hasUserField: boolean) =>
    (files.isDirectory(directory) ? files.list(directory) : []).map(
      (name) => [files.read(`${directory}/${name}`), hasUserField] as const,
    )
  const systemCrontab = files.find('/etc/crontab')
  return [
    ...readDirectory(SPOOL_DIR, false),
    ...readDirectory('/etc/cron.d', true),
    ...(systemCrontab?.kind === 'file' ? [[systemCrontab.text, true] as const] : []),
  ]
}

/** Waits for the next minute and starts the jobs that are due. Exits with 1 if there are no crontabs. */
const cron: LongProgram = function* () {
  const now = yield* step((system) => system.now)
  const nextMinute = (Math.floor(now / MINUTE_MICROS) + 1) * MINUTE_MICROS
  yield* sleep(micros(nextMinute - now))
  const tables = yield* step(({ files }) => readCrontabs(files))
  const dueJobs = tables.flatMap(([text, hasUserField]) => findDueJobs(text, hasUserField, nextMinute))
  for (const { command, environment } of dueJobs)
    yield* startProcess({
      // The real cron mails a job's output. The simulation discards it.
      command: ['sh', '-c', `{ ${command.replace(/\\%/g, '%')}\n} >/dev/null 2>&1`],
      environment,
      directory: '/root',
      input: null,
      terminal: false,
    })
  return tables.length === 0 ? 1 : 0
}

const PID_FILE = '/run/crond.pid'

/**
 * Starts cron in the background unless it is already running. A separate shell launches cron and exits
 * immediately, so `wait` in the user's shell doesn't block on the daemon.
 */
function* startCron(run: Run): Task<void> {
  const shouldStart = yield* step(({ files }) => {
    if (files.find(PID_FILE) !== undefined) return false
    files.write(PID_FILE, '')
    return true
  })
  if (!shouldStart) return
  const loop = `while cron; do :; done; rm -f ${PID_FILE}`
  yield* startProcess({
    command: ['sh', '-c', `{ ${loop}; } &`],
    environment: [...run.environment],
    directory: '/root',
    input: null,
    terminal: false,
  })
}

/** Replaces a user's crontab if every line is valid. Returns the exit code. */
function* install(run: Run, path: string, sourceName: string, text: string): Task<number> {
  const errors = text.split('\n').flatMap((line, index) => {
    const error = validateCrontabLine(line)
    return error === '' ? [] : [`"${sourceName}":${index + 1}: ${error}\n`]
  })
  if (errors.length > 0) {
    yield* run.streams.stderr.write(`${errors[0]}errors in crontab file, can't install.\n`)
    return 1
  }
  yield* step(({ files }) => {
    mkdirAll(files, parentOf(path))
    files.write(path, text, { mode: 0o600 })
  })
  yield* startCron(run)
  return 0
}

const crontab: LongProgram = function* (run) {
  const options = parseOptions(run.args, 'u:lrei', {})
  const { stdin, stdout, stderr } = run.streams
  const user = options.get('u') ?? 'root'
  const path = `${SPOOL_DIR}/${user}`
  const oldCrontab = yield* step(({ files }) => {
    const entry = files.find(path)
    return entry?.kind === 'file' ? entry.text : null
  })
  if (options.has('l') || options.has('r')) {
    if (oldCrontab === null) {
      yield* stderr.write(`no crontab for ${user}\n`)
      return 1
    }
    if (options.has('l')) yield* stdout.write(oldCrontab)
    else yield* step(({ files }) => files.remove(path))
    return 0
  }
  if (options.has('e')) {
    const tempPath = `/tmp/crontab.${user}`
    if (oldCrontab === null) yield* stderr.write(`no crontab for ${user} - using an empty one\n`)
    yield* step(({ files }) => files.write(tempPath, oldCrontab ?? ''))
    const editor = run.environment.get('VISUAL') ?? run.environment.get('EDITOR') ?? 'vi'
    yield* run.run(['sh', '-c', `${editor} ${tempPath}`])
    const text = yield* step(({ files }) => {
      const editedText = files.read(tempPath)
      files.remove(tempPath)
      return editedText
    })
    if (text === (oldCrontab ?? '')) {
      yield* stderr.write('No modification made\n')
      return 0
    }
    yield* stderr.write('crontab: installing new crontab\n')
    return yield* install(run, path, tempPath, text)
  }
  const [file = '-'] = options.operands
  if (file === '-') return yield* install(run, path, '-', yield* stdin.readAll())
  const text = yield* step(({ files }) => {
    const entry = files.find(joinPath(run.directory, file))
    return entry?.kind === 'file' ? entry.text : null
  })
  if (text === null) {
    yield* stderr.write(`${file}: No such file or directory\n`)
    return 1
  }
  return yield* install(run, path, file, text)
}

export const CRON_PROGRAMS: Readonly<Record<string, LongProgram>> = { cron, crontab }

/** The unit file and state file that make systemd report cron as running. */
export const CRON_FILES: Readonly<Record<string, string>> = {
  '/usr/lib/systemd/system/cron.service':
    '[Unit]\nDescription=Regular background program processing daemon\n[Service]\nExecStart=/usr/bin/cron -f\n[Install]\nWantedBy=multi-user.target\n',
  '/run/systemd/units/cron.service': '',
}
