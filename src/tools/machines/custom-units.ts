// Models systemd units that packages or users install. Their programs don't run as processes. Instead, a
// directory of state files records which units are active. A unit starts if its program is executable and,
// for dockerd, its configuration is valid. Dependencies are not modeled, and a reboot doesn't stop these
// units.

import type { SystemdUnit, UnitAction } from '../../cluster/node/machine/machine-calls.ts'
import { readGroups, readUsers } from '../../linux/files/accounts.ts'
import type { Files } from '../../linux/files/files.ts'
import { mkdirAll, parentOf } from '../../linux/files/files.ts'
import { step } from '../../linux/shell/system.ts'
import type { Micros } from '../../simulator/micros.ts'
import type { Task } from '../../simulator/task.ts'
import { DOCKER_SOCKET, DOCKERD, resolveDaemonConfig } from '../docker/on-machine/daemon.ts'

const UNIT_DIRS = ['/etc/systemd/system', '/usr/lib/systemd/system']
/**
 * Holds a state file for each started unit. The file contains the startup error, or is empty if the unit is
 * running.
 */
const STATE_DIR = '/run/systemd/units'
/** Stores the ports that each running service read from its configuration at startup. */
const PORTS_DIR = '/run/systemd/ports'
const UNIT_SUFFIX = /\.(?:service|socket|timer|target|mount)$/
const FIRST_PID = 4_000

/** `kubelet` is short for `kubelet.service`. */
export const toFullUnitName = (name: string): string => (UNIT_SUFFIX.test(name) ? name : `${name}.service`)

const tryReadFile = (files: Files, path: string): string | undefined => {
  const entry = files.find(path)
  return entry?.kind === 'file' ? entry.text : undefined
}

export const findUnitFile = (files: Files, name: string): string | undefined =>
  UNIT_DIRS.map((directory) => `${directory}/${toFullUnitName(name)}`).find(
    (path) => tryReadFile(files, path) !== undefined,
  )

/** Returns the content of the unit file, followed by its drop-in files. */
function readUnitWithDropIns(files: Files, name: string): string {
  const dropInDir = `${UNIT_DIRS[0]}/${toFullUnitName(name)}.d`
  const overrides = files.isDirectory(dropInDir)
    ? files.list(dropInDir).filter((fileName) => fileName.endsWith('.conf'))
    : []
  const paths = [findUnitFile(files, name) ?? '', ...overrides.map((fileName) => `${dropInDir}/${fileName}`)]
  return paths.map((path) => tryReadFile(files, path) ?? '').join('\n')
}

/** Returns the last value of a setting, or an empty string if it isn't set. */
const getUnitSetting = (text: string, key: string): string =>
  [...text.matchAll(new RegExp(`^\\s*${key}\\s*=[ \\t]*(.*)$`, 'gm'))].at(-1)?.[1]?.trim() ?? ''

/**
 * Returns the paths of the symlinks that enable the unit, in directories such as `multi-user.target.wants`.
 */
const getWantsLinks = (text: string, name: string): readonly string[] =>
  getUnitSetting(text, 'WantedBy')
    .split(/\s+/)
    .filter((target) => target !== '')
    .map((target) => `${UNIT_DIRS[0]}/${target}.wants/${toFullUnitName(name)}`)

function loadUnit(files: Files, name: string, index: number): SystemdUnit | undefined {
  if (findUnitFile(files, name) === undefined) return undefined
  const text = readUnitWithDropIns(files, name)
  const ports = (tryReadFile(files, `${PORTS_DIR}/${toFullUnitName(name)}`)?.match(/\S+/g) ?? []).map(Number)
  const stateFile = files.find(`${STATE_DIR}/${toFullUnitName(name)}`)
  const error = stateFile?.kind === 'file' ? stateFile.text : ''
  const startedState = error === '' ? 'running' : 'failing'
  const since = stateFile !== undefined && 'at' in stateFile ? stateFile.at : (0 as Micros)
  return {
    name,
    problem: error,
    since,
    bornAt: since,
    version: '',
    ports,
    changes: [],
    description: getUnitSetting(text, 'Description') || toFullUnitName(name),
    command: getUnitSetting(text, 'ExecStart')
      .replace(/^[-@:+!]+/, '')
      .split(/\s+/),
    isEnabled: getWantsLinks(text, name).some((link) => files.find(link, false) !== undefined),
    state: stateFile === undefined ? 'stopped' : startedState,
    pid: FIRST_PID + index,
  }
}

/** Lists the units defined by unit files on the machine, excluding `builtInUnits`. */
export const listCustomUnits = (builtInUnits: readonly SystemdUnit[]): Task<readonly SystemdUnit[]> =>
  step(({ files }) => {
    const names = UNIT_DIRS.flatMap((directory) =>
      files.isDirectory(directory) ? files.list(directory) : [],
    )
    const unitNames = [...new Set(names)]
      .filter((name) => UNIT_SUFFIX.test(name))
      .map((name) => name.replace('.service', ''))
    return unitNames
      .filter((name) => builtInUnits.every((unit) => unit.name !== name))
      .flatMap((name, index) => loadUnit(files, name, index) ?? [])
  })

/** Returns an error message if the unit's program can't be executed, or an empty string otherwise. */
function checkExecutable(files: Files, { command: [program = ''] }: SystemdUnit): string {
  const entry = program === '' ? undefined : files.find(program)
  const isExecutable = entry?.kind === 'file' && (entry.mode & 0o111) !== 0
  const cause = entry === undefined ? 'No such file or directory' : 'Permission denied'
  return program === '' || isExecutable ? '' : `Failed to execute ${program}: ${cause}`
}

/** Returns the path of a socket unit's Unix socket, or an empty string if it has none. */
const getSocketPath = (text: string): string =>
  getUnitSetting(text, 'ListenStream')
    .replace('%t', '/run')
    .replace(/^[^/].*/, '')

/** @param group the group that owns the socket. Defaults to the unit's `SocketGroup`. */
function makeSocket(files: Files, text: string, group = getUnitSetting(text, 'SocketGroup')): void {
  const socket = getSocketPath(text)
  if (socket === '') return
  mkdirAll(files, parentOf(socket))
  files.write(socket, '')
  const socketFile = files.find(socket)
  const uid = readUsers(files).find(({ name }) => name === getUnitSetting(text, 'SocketUser'))?.uid ?? 0
  const gid = readGroups(files).find(({ name }) => name === group)?.gid ?? 0
  const mode = Number.parseInt(getUnitSetting(text, 'SocketMode') || '666', 8)
  if (socketFile?.kind === 'file') files.replace(socket, { ...socketFile, mode, uid, gid })
}

/** Starts the unit. Returns an error message, or an empty string on success. */
function start(files: Files, unit: SystemdUnit): string {
  const name = toFullUnitName(unit.name)
  const dockerConfig = unit.command[0] === DOCKERD ? resolveDaemonConfig(files, unit.command) : undefined
  const error = checkExecutable(files, unit) || (dockerConfig?.problem ?? '')
  for (const directory of [STATE_DIR, PORTS_DIR]) mkdirAll(files, directory)
  files.write(`${STATE_DIR}/${name}`, error)
  files.write(`${PORTS_DIR}/${name}`, dockerConfig?.ports.join(' ') ?? '')
  makeSocket(files, readUnitWithDropIns(files, name))
  // dockerd depends on `docker.socket`. It recreates an existing socket only if it is configured to listen on
  // that path directly.
  if (
    dockerConfig !== undefined &&
    error === '' &&
    (dockerConfig.group !== undefined || files.find(DOCKER_SOCKET) === undefined)
  )
    makeSocket(files, readUnitWithDropIns(files, 'docker.socket'), dockerConfig.group)
  return error
}

/** Applies a systemctl action to a custom unit, and returns systemctl's output and exit code. */
export const manageCustomUnit = (
  unit: SystemdUnit,
  action: UnitAction,
): Task<{ readonly output: string; readonly exitCode: number }> =>
  step(({ files }) => {
    const name = toFullUnitName(unit.name)
    const path = findUnitFile(files, name)
    const text = readUnitWithDropIns(files, name)
    if (action === 'start' || action === 'restart') {
      if (action === 'start' && unit.state === 'running') return { output: '', exitCode: 0 }
      // systemctl reports the failure only for `Type=notify` services, because it doesn't wait for the others
      // to start.
      const hasFailed = start(files, unit) !== '' && getUnitSetting(text, 'Type') === 'notify'
      const output = `Job for ${name} failed because the control process exited with error code.\nSee "systemctl status ${name}" and "journalctl -xeu ${name}" for details.\n`
      return hasFailed ? { output, exitCode: 1 } : { output: '', exitCode: 0 }
    }
    if (action === 'stop') {
      for (const runtimePath of [`${STATE_DIR}/${name}`, getSocketPath(text)])
        if (runtimePath !== '' && files.find(runtimePath) !== undefined) files.remove(runtimePath)
      return { output: '', exitCode: 0 }
    }
    const output = getWantsLinks(text, name)
      .filter((link) => {
        const exists = files.find(link, false) !== undefined
        return action === 'enable' ? !exists : exists
      })
      .map((link) => {
        if (action === 'disable') {
          files.remove(link)
          return `Removed '${link}'.\n`
        }
        mkdirAll(files, parentOf(link))
        files.link(link, path ?? '')
        return `Created symlink '${link}' → '${path}'.\n`
      })
      .join('')
    return { output, exitCode: 0 }
  })

/**
 * Starts the unit unless it is already running. Returns false if the unit doesn't exist or systemctl would
 * report a failure.
 */
export function* startUnit(name: string): Task<boolean> {
  const unit = (yield* listCustomUnits([])).find((candidate) => candidate.name === name)
  return unit !== undefined && (yield* manageCustomUnit(unit, 'start')).exitCode === 0
}
