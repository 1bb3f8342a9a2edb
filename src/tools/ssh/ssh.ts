// Implements `ssh`, which opens a shell or runs a command on a cluster machine, along with `scp`, `su` and
// `sudo`. Every machine accepts root logins without a password.

import { findMachineNameByAddress, machineName, NAMING_SCHEMES } from '../../cluster/api/machine-names.ts'
import type { ClusterProfile } from '../../cluster/api/profile.ts'
import type { MachineSnapshot } from '../../cluster/node/machine/machine-calls.ts'
import type { User } from '../../linux/files/accounts.ts'
import { readUsers } from '../../linux/files/accounts.ts'
import type { FileEntry, FileTree } from '../../linux/files/files.ts'
import { baseName, catchFileError, joinPath } from '../../linux/files/files.ts'
import { parseOptions } from '../../linux/shell/options.ts'
import type { LongProgram, Programs, Run } from '../../linux/shell/program.ts'
import { splitSudoArgs, sudo } from '../../linux/shell/programs/wrappers.ts'
import { Shell } from '../../linux/shell/shell.ts'
import { OpenInput } from '../../linux/shell/streams.ts'
import type { ShellSnapshot } from '../../linux/shell/system.ts'
import { runAsUser, step } from '../../linux/shell/system.ts'
import { Variables } from '../../linux/shell/variables.ts'
import type { Task } from '../../simulator/task.ts'
import { logIn, sendMachineRequest } from '../shared/effects.ts'
import { ConnectionLostError, LOCAL_MACHINE } from '../shared/machine-client.ts'
import { newShell, ROOT_SHELL } from '../shared/new-shell.ts'
import { forwardStreams, runRemoteTask } from './on-machine.ts'

/** The exit code for an error of `ssh` itself. */
export const SSH_ERROR_EXIT_CODE = 255

/** The programs and preinstalled files available in a login session. */
export interface MachineSoftware {
  readonly programs: Programs
  readonly getInstalledFiles: (snapshot: MachineSnapshot, profile: ClusterProfile) => FileTree
}

const ROLES: Readonly<Record<string, 'node' | 'control-plane'>> = {
  node: 'node',
  worker: 'node',
  controlplane: 'control-plane',
  'control-plane': 'control-plane',
  master: 'control-plane',
}

/**
 * Returns the machine names that an IP address or a common alias such as `worker-1`, `master` or
 * `kind-worker2` may refer to.
 */
function resolveHostAliases(host: string): readonly string[] {
  const nameByAddress = findMachineNameByAddress(host)
  if (nameByAddress !== null) return [nameByAddress]
  const [, kind = '', digits] = /^(?:kind-)?([a-z-]*?)-?0*(\d*)$/.exec(host) ?? []
  const role = Object.hasOwn(ROLES, kind) ? ROLES[kind] : undefined
  if (role === undefined) return []
  return NAMING_SCHEMES.map((naming) => machineName({ naming, role, number: Number(digits || 1) }))
}

/** Returns the machine's name if it is reachable. Otherwise, prints an error and returns the exit code. */
function* connectToHost({ streams }: Pick<Run, 'streams'>, host: string): Task<string | number> {
  for (const machine of new Set([host, ...resolveHostAliases(host)])) {
    // The snapshot serves here only to check that the machine responds.
    const response = yield* sendMachineRequest(machine, { method: 'GetSnapshot' })
    if (response === 'no-such-machine') continue
    if (response !== null) return machine
    yield* streams.stderr.write(`ssh: connect to host ${host} port 22: No route to host\n`)
    return SSH_ERROR_EXIT_CODE
  }
  yield* streams.stderr.write(`ssh: Could not resolve hostname ${host}: Name or service not known\n`)
  return SSH_ERROR_EXIT_CODE
}

/** Runs a command or a script on the machine. Returns its exit code. */
function* runRemoteCommand(
  run: Run,
  machine: string,
  command: string,
  { programs, getInstalledFiles }: MachineSoftware,
): Task<number> {
  const streams = yield* forwardStreams(run.streams)
  const variables = new Variables(ROOT_SHELL.variables)
  const shell = new Shell({
    name: 'bash',
    dialect: 'bash',
    programs,
    streams,
    variables,
    parameters: [],
    budget: run.budget,
  })
  try {
    return yield* runRemoteTask(
      machine,
      getInstalledFiles,
      run.budget.runNested(() => shell.main(command)),
    )
  } catch (error) {
    if (!(error instanceof ConnectionLostError)) throw error
    yield* run.streams.stderr.write(`Connection to ${machine} closed by remote host.\n`)
    return SSH_ERROR_EXIT_CODE
  }
}

/** Opens a shell on the machine until the user types `exit`. */
function* runInteractiveSession({ streams }: Pick<Run, 'streams'>, machine: string): Task<number> {
  const exitCode = yield* logIn(machine, ROOT_SHELL)
  if (exitCode === SSH_ERROR_EXIT_CODE)
    yield* streams.stderr.write('client_loop: send disconnect: Broken pipe\n')
  else yield* streams.stdout.write(`logout\nConnection to ${machine} closed.\n`)
  return exitCode
}

/**
 * Opens another shell on the same machine, for root or for another user. `exit` returns to the outer shell.
 */
function* runNestedShell({ streams }: Run, user: User | undefined): Task<number> {
  const isRoot = user === undefined || user.uid === 0
  const shell = isRoot ? ROOT_SHELL : createUserShell(user)
  const exitCode = yield* logIn(LOCAL_MACHINE, shell, isRoot ? undefined : user.name)
  yield* streams.stdout.write('logout\n')
  return exitCode
}

const getUserEnvironment = ({ name, home }: User): Readonly<Record<string, string>> => ({
  HOME: home,
  USER: name,
  LOGNAME: name,
  SHELL: '/bin/bash',
})

const createUserShell = (user: User): ShellSnapshot => {
  const path = '/usr/local/bin:/usr/bin:/bin:/usr/local/games:/usr/games'
  return newShell({ PATH: path, PWD: user.home, LANG: 'C.UTF-8', ...getUserEnvironment(user) })
}

const findUser = (name: string): Task<User | undefined> =>
  step(({ files }) => readUsers(files).find((user) => user.name === name))

const resolveUserName = (user: User | undefined): string =>
  user === undefined || user.uid === 0 ? 'root' : user.name

/** Runs a command as another user. */
const runAs = (run: Run, user: User, command: readonly string[]): Task<number> => {
  const environment = new Map([...run.environment, ...Object.entries(getUserEnvironment(user))])
  return runAsUser(resolveUserName(user), run.run(command, { environment }))
}

/** Implements `su - ann` and `su ann -c "ls"`, without prompting for a password. */
const su: LongProgram = function* (run) {
  const options = parseOptions(run.args, 'lc:s:mp', { login: 'l', command: 'c', shell: 's' })
  const [name = 'root'] = options.operands.filter((arg) => arg !== '-')
  const user = yield* findUser(name)
  if (user === undefined) {
    const cause = 'does not exist or the user entry does not contain all the required fields'
    yield* run.streams.stderr.write(`su: user ${name} ${cause}\n`)
    return 1
  }
  const command = options.get('c')
  if (command === undefined) return yield* runNestedShell(run, user)
  const isLogin = options.has('l') || run.args.includes('-')
  return yield* runAs(run, user, ['bash', '-c', isLogin ? `cd; ${command}` : command])
}

/** Implements `sudo` on a machine, including `sudo -u ann ls` and interactive shells with `sudo -i`. */
const sudoOnMachine: LongProgram = function* (run) {
  const [sudoArgs, command] = splitSudoArgs(run.args)
  const options = parseOptions(sudoArgs, 'u:g:p:C:h:T:isEHknSb', { user: 'u', login: 'i', shell: 's' })
  const name = options.get('u')
  const user = name === undefined ? undefined : yield* findUser(name)
  if (name !== undefined && user === undefined) {
    yield* run.streams.stderr.write(
      `sudo: unknown user ${name}\nsudo: error initializing audit plugin sudoers_audit\n`,
    )
    return 1
  }
  const isShell =
    command.length === 0
      ? options.has('i') || options.has('s')
      : /^(?:su|bash)(?: -[a-z]*)?(?: root)?$/.test(command.join(' '))
  if (isShell) return yield* runNestedShell(run, user)
  return yield* runAsUser(resolveUserName(user), sudo(run))
}

export const ROOT_PROGRAMS: Readonly<Record<string, LongProgram>> = { su, sudo: sudoOnMachine }

/**
 * Implements `docker exec` and `minikube ssh` for a node of a local cluster.
 * @param command a line for the node's shell to parse
 */
export function* enterNode(run: Run, host: string, command: string, software: MachineSoftware): Task<number> {
  const machine = yield* connectToHost(run, host)
  if (typeof machine === 'number') return machine
  const isShell = command === '' || /^(?:\/bin\/)?(?:ba)?sh(?: -l)?$/.test(command)
  if (isShell && run.streams.stdin instanceof OpenInput) return yield* runInteractiveSession(run, machine)
  return yield* runRemoteCommand(run, machine, command, software)
}

const SSH_OPTION_WITH_VALUE = /^-[a-zA-Z]*[bcDEeFIiJLlmOopQRSWw]$/

function skipOptions(args: readonly string[]): readonly string[] {
  const index = args.findIndex(
    (arg, i) => !arg.startsWith('-') && !SSH_OPTION_WITH_VALUE.test(args[i - 1] ?? ''),
  )
  return index < 0 ? [] : args.slice(index)
}

/**
 * Creates the `ssh` program. `getSoftware` is a getter because the machine's programs include `ssh` itself.
 */
export const createSsh = (getSoftware: () => MachineSoftware): LongProgram =>
  function* (run) {
    const [target, ...rest] = skipOptions(run.args)
    const args = skipOptions(rest)
    if (target === undefined) {
      yield* run.streams.stderr.write('usage: ssh [-options] destination [command [argument ...]]\n')
      return SSH_ERROR_EXIT_CODE
    }
    const machine = yield* connectToHost(run, target.slice(target.lastIndexOf('@') + 1))
    if (typeof machine === 'number') return machine
    if (args.length > 0) return yield* runRemoteCommand(run, machine, args.join(' '), getSoftware())
    if (run.streams.stdin instanceof OpenInput) return yield* runInteractiveSession(run, machine)
    return yield* runRemoteCommand(run, machine, yield* run.streams.stdin.readAll(), getSoftware())
  }

/** The files and directories that `scp` copies. */
type CopyEntries = readonly (readonly [path: string, entry: FileEntry])[]

/**
 * Reads a file, or a directory tree if `isRecursive` is set. Paths are relative to `path`, so the root's path
 * is empty. Returns an error message on failure.
 */
const readCopySource = (path: string, isRecursive: boolean): Task<CopyEntries | string> =>
  step(({ files }) => {
    const visit = (relativePath: string): CopyEntries => {
      const entry = files.find(path + relativePath)
      if (entry === undefined) return []
      if (entry.kind !== 'directory') return [[relativePath, entry]]
      return [
        [relativePath, entry],
        ...files.list(path + relativePath).flatMap((name) => visit(`${relativePath}/${name}`)),
      ]
    }
    const rootEntry = files.find(path)
    if (rootEntry === undefined) return 'No such file or directory'
    return rootEntry.kind === 'directory' && !isRecursive ? 'not a regular file' : visit('')
  })

const writeCopyTarget = (path: string, name: string, entries: CopyEntries): Task<string> =>
  step(({ files }) =>
    catchFileError(() => {
      const target = files.isDirectory(path) ? `${path.replace(/\/$/, '')}/${name}` : path
      for (const [relativePath, entry] of entries)
        if (entry.kind !== 'directory') files.replace(target + relativePath, entry)
        else if (!files.isDirectory(target + relativePath)) files.makeDirectory(target + relativePath)
    }),
  )

/** Creates the `scp` program. A remote path has the form `node-1:/path`. */
export const createScp = (getInstalledFiles: MachineSoftware['getInstalledFiles']): LongProgram =>
  function* (run) {
    const options = parseOptions(run.args, '346ABCpqrTvc:F:i:J:l:o:P:S:')
    const to = options.operands.at(-1) ?? ''
    /** Runs `action` on the host of `[user@]host:path`, or locally. A number is the exit code of `ssh`. */
    const runAtLocation = function* <R>(
      location: string,
      action: (path: string) => Task<R>,
    ): Task<R | number> {
      const [, host, path = location] = /^(?:[^@/:]*@)?([^/:]+):(.*)$/.exec(location) ?? []
      if (host === undefined) return yield* action(joinPath(run.directory, path))
      const machine = yield* connectToHost(run, host)
      if (typeof machine === 'number') return machine
      return yield* runRemoteTask(machine, getInstalledFiles, action(joinPath('/root', path)))
    }
    for (const from of options.operands.slice(0, -1)) {
      const readResult = yield* runAtLocation(from, (path) => readCopySource(path, options.has('r')))
      if (typeof readResult === 'number') return readResult
      const problem =
        typeof readResult === 'string'
          ? readResult
          : yield* runAtLocation(to, (path) => writeCopyTarget(path, baseName(from), readResult))
      if (typeof problem === 'number') return problem
      if (problem === '') continue
      yield* run.streams.stderr.write(`scp: ${typeof readResult === 'string' ? from : to}: ${problem}\n`)
      return 1
    }
    return 0
  }
