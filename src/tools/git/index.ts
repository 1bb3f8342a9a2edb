// `git` with repositories on the same computer. Leaves out rebasing, submodules and pagers.
import { FileFailure, joinPath } from '../../linux/files/files.ts'
import { PatternError } from '../../linux/shell/pattern.ts'
import type { Program } from '../../linux/shell/program.ts'
import { cherryPick, clone, fetch, merge, pull, push, remote, revert } from './joining.ts'
import {
  branch,
  catFile,
  checkIgnore,
  config,
  diff,
  listFiles,
  log,
  reflog,
  revParse,
  show,
  status,
  symbolicRef,
  tag,
} from './looking.ts'
import { Fatal } from './repository.ts'
import { add, checkout, clean, commit, init, move, remove, reset, restore, stash } from './saving.ts'
import type { Command } from './session.ts'
import { Session } from './session.ts'

const COMMANDS: Readonly<Record<string, Command>> = {
  ...{ init, add, rm: remove, mv: move, commit, reset, restore, checkout, switch: checkout, stash, clean },
  ...{
    status,
    log,
    show,
    diff,
    branch,
    tag,
    config,
    reflog,
    merge,
    clone,
    fetch,
    pull,
    push,
    remote,
    revert,
  },
  ...{
    'rev-parse': revParse,
    'ls-files': listFiles,
    'check-ignore': checkIgnore,
    'symbolic-ref': symbolicRef,
  },
  ...{ 'cat-file': catFile, 'cherry-pick': cherryPick },
}

const USAGE = `usage: git [-v | --version] [-h | --help] [-C <path>] [-c <name>=<value>]
           <command> [<args>]
`

export const git: Program = (call) => {
  let { directory } = call
  const given: [string, string][] = []
  let at = 0
  for (; call.args[at]?.startsWith('-') === true; at++) {
    const word = call.args[at] ?? ''
    if (word === '--version' || word === '-v') {
      call.out += 'git version 2.43.0\n'
      return 0
    }
    if (word === '-C') directory = joinPath(directory, call.args[++at] ?? '')
    if (word === '-c') {
      const [name = '', ...value] = (call.args[++at] ?? '').split('=')
      given.push([name.toLowerCase(), value.join('=')])
    }
  }
  const [name = '', ...args] = call.args.slice(at)
  const command = Object.hasOwn(COMMANDS, name) ? COMMANDS[name] : undefined
  if (command === undefined) {
    if (name === '' || name === 'help') {
      call.out += USAGE
      return 1
    }
    call.err += `git: '${name}' is not a git command. See 'git --help'.\n`
    return 1
  }
  try {
    if (!call.system.files.isDirectory(directory))
      throw new Fatal(`cannot change to '${directory}': No such file or directory`)
    return command(new Session(call, directory, given), args)
  } catch (error) {
    if (error instanceof Fatal) {
      if (error.message !== '') call.err += `${error.code === 1 ? 'error' : 'fatal'}: ${error.message}\n`
      return error.code
    }
    if (!(error instanceof FileFailure || error instanceof PatternError)) throw error
    call.err += `fatal: ${error.message}\n`
    return 128
  }
}
