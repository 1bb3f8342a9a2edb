// One run of git, with its directory, its author and its settings.
import { FileFailure, joinPath } from '../../linux/files/files.ts'
import type { Options } from '../../linux/shell/options.ts'
import { readOptions } from '../../linux/shell/options.ts'
import { globPattern } from '../../linux/shell/pattern.ts'
import type { Call } from '../../linux/shell/program.ts'
import type { Tree } from './repository.ts'
import { Fatal, Repository } from './repository.ts'

type Setting = readonly [name: string, value: string]

const settingsIn = (text: string): readonly Setting[] => {
  let section = ''
  return text.split('\n').flatMap((line): readonly Setting[] => {
    const [, name, part] = /^\[([\w.-]+)(?:\s+"(.*)")?\]$/.exec(line.trim()) ?? []
    if (name !== undefined)
      section = part === undefined ? name.toLowerCase() : `${name.toLowerCase()}.${part}`
    const [, key, value = 'true'] = /^([\w-]+)(?:\s*=\s*(.*))?$/.exec(line.trim()) ?? []
    return key === undefined || name !== undefined
      ? []
      : [[`${section}.${key.toLowerCase()}`, value.replace(/^"(.*)"$/, '$1')]]
  })
}

function textOfSettings(settings: readonly Setting[]): string {
  const sectionOf = ([name]: Setting): string => name.slice(0, name.lastIndexOf('.'))
  return [...new Set(settings.map(sectionOf))]
    .map((section) => {
      const all = settings.filter((one) => sectionOf(one) === section)
      const [, first = '', part] = /^([^.]+)(?:\.(.+))?$/.exec(section) ?? []
      const lines = all.map(([name, value]) => `\t${name.slice(name.lastIndexOf('.') + 1)} = ${value}\n`)
      return `[${first}${part === undefined ? '' : ` "${part}"`}]\n${lines.join('')}`
    })
    .join('')
}

const UNKNOWN = `Author identity unknown

*** Please tell me who you are.

Run

  git config --global user.email "you@example.com"
  git config --global user.name "Your Name"

to set your account's default identity.
Omit --global to set the identity only in this repository.

`

export class Session {
  readonly call: Call
  readonly directory: string
  private readonly given: readonly Setting[]
  private known: Repository | undefined

  constructor(call: Call, directory: string, given: readonly Setting[]) {
    this.call = call
    this.directory = directory
    this.given = given
  }

  get repository(): Repository {
    this.known ??= Repository.around(this.call.system.files, this.directory)
    return this.known
  }

  private get userFile(): string {
    return joinPath(this.call.environment.get('HOME') ?? '/root', '.gitconfig')
  }

  private textOf(path: string): string {
    try {
      return this.call.system.files.read(path)
    } catch (error) {
      if (error instanceof FileFailure) return ''
      throw error
    }
  }

  get settings(): readonly Setting[] {
    let own = ''
    try {
      own = this.repository.read('config') ?? ''
    } catch (error) {
      if (!(error instanceof Fatal)) throw error
    }
    return [...settingsIn(this.textOf(this.userFile)), ...settingsIn(own), ...this.given]
  }

  setting(name: string): string | undefined {
    return this.settings.findLast(([key]) => key === name.toLowerCase())?.[1]
  }

  /** @param value undefined: removes the setting */
  set(name: string, value: string | undefined, isOfUser: boolean): void {
    const path = isOfUser ? this.userFile : joinPath(this.repository.place, 'config')
    const others = settingsIn(this.textOf(path)).filter(([key]) => key !== name.toLowerCase())
    const all = value === undefined ? others : [...others, [name.toLowerCase(), value] as const]
    this.call.system.files.write(path, textOfSettings(all))
  }

  get author(): string {
    const from = (variable: string, key: string): string | undefined =>
      this.call.environment.get(variable) ?? this.setting(key)
    const [name, email] = [from('GIT_AUTHOR_NAME', 'user.name'), from('GIT_AUTHOR_EMAIL', 'user.email')]
    if (email !== undefined) return `${name ?? 'root'} <${email}>`
    this.call.err += UNKNOWN
    throw new Fatal(`unable to auto-detect email address (got 'root@${this.call.system.hostname}.(none)')`)
  }

  /** A path from the top of the repository; empty: all of it. */
  path(written: string): string {
    const { top } = this.repository
    const full = joinPath(this.directory, written)
    if (full === top) return ''
    if (full.startsWith(top === '/' ? '/' : `${top}/`)) return full.slice(top === '/' ? 1 : top.length + 1)
    throw new Fatal(`${written}: '${written}' is outside repository at '${top}'`)
  }

  /** The files of a tree that the words of a command name: each word is a file, a directory or a pattern. */
  chosen(written: readonly string[], tree: Tree, isStrict = true): readonly string[] {
    return written.flatMap((one) => {
      const path = this.path(one)
      const pattern = path.includes('*') ? globPattern(path) : null
      const found = [...tree.keys()].filter(
        (name) =>
          path === '' ||
          name === path ||
          name.startsWith(`${path.replace(/\/$/, '')}/`) ||
          pattern?.fitsWhole(name) === true,
      )
      if (found.length === 0 && path !== '' && isStrict)
        throw new Fatal(`pathspec '${one}' did not match any files`)
      return found
    })
  }
}

export type Command = (session: Session, args: readonly string[]) => number

/** Options may stand after the words, and everything after `--` is a path. */
export function read(
  args: readonly string[],
  known: string,
  long: Readonly<Record<string, string>> = {},
): Options {
  const options = readOptions(args, known, long)
  if (options.unknown !== '') throw new Fatal(`unknown option \`${options.unknown.replace(/^-+/, '')}'`, 129)
  return options
}
