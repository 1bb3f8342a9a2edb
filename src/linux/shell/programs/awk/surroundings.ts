// Files and commands of an awk program. The program runs in one step. When it needs the output of a command, it is aborted, the
// command runs, and the program restarts with that output at hand. Its earlier output is not written again.
import { limited } from '../../limits.ts'
import { linesOf } from '../text/lines.ts'

export interface CommandResult {
  readonly output: string
  readonly status: number
}

/** The program waits for a command. */
export class CommandWanted extends Error {
  readonly command: string
  /** The command's input; null: it inherits the program's input. */
  readonly input: string | null
  /** True if its output is read, and not shown. */
  readonly isRead: boolean

  constructor(command: string, input: string | null, isRead: boolean) {
    super()
    this.command = command
    this.input = input
    this.isRead = isRead
  }
}

export class Surroundings {
  out = ''
  err = ''
  /** Files that were written, by their names; each holds its whole text. */
  readonly written = new Map<string, string>()
  private readonly reading = new Map<string, { readonly lines: readonly string[]; at: number }>()
  /** Texts for commands that are still open. */
  private readonly pipes = new Map<string, string>()
  /** The number of commands that have run. */
  private used = 0
  private readonly results: readonly CommandResult[]
  private readonly readFile: (name: string) => string | null

  /** @param results of the commands that have run so far, in their order */
  constructor(results: readonly CommandResult[], readFile: (name: string) => string | null) {
    this.results = results
    this.readFile = readFile
  }

  print(text: string): void {
    this.out = limited(this.out + text)
  }

  private run(command: string, input: string | null, isRead: boolean): CommandResult {
    const result = this.results[this.used]
    if (result === undefined) throw new CommandWanted(command, input, isRead)
    this.used++
    return result
  }

  /** `print > "file"`, `>> "file"` and `| "command"`. */
  send(sign: '>' | '>>' | '|', to: string, text: string): void {
    if (sign === '|') this.pipes.set(to, limited((this.pipes.get(to) ?? '') + text))
    else if (to === '/dev/stdout' || to === '-') this.print(text)
    else if (to === '/dev/stderr') this.err += text
    else {
      const before = this.written.get(to) ?? (sign === '>>' ? (this.readFile(to) ?? '') : '')
      this.written.set(to, limited(before + text))
    }
  }

  /** The next line of a file or a command; undefined: there is none; null: it cannot be read. */
  lineFrom(from: 'file' | 'command', name: string, separator: string): string | undefined | null {
    const key = `${from}\0${name}`
    let source = this.reading.get(key)
    if (source === undefined) {
      const text =
        from === 'command'
          ? this.run(name, null, true).output
          : (this.written.get(name) ?? this.readFile(name))
      if (text === null) return null
      source = { lines: linesOf(text, separator), at: 0 }
      this.reading.set(key, source)
    }
    return source.lines[source.at++]
  }

  system(command: string): number {
    return this.run(command, null, false).status
  }

  /** The exit code of the command that was closed, 0 for a file, or -1. */
  close(name: string): number {
    const text = this.pipes.get(name)
    if (text !== undefined) {
      const { status } = this.run(name, text, false)
      this.pipes.delete(name)
      return status
    }
    const isOpen = this.reading.delete(`file\0${name}`) || this.reading.delete(`command\0${name}`)
    return isOpen || this.written.has(name) ? 0 : -1
  }

  closeAll(): void {
    for (const name of [...this.pipes.keys()]) this.close(name)
  }
}
