// `find` walks directory trees and evaluates an expression of tests and actions for each entry.
import type { Micros } from '../../../simulator/micros.ts'
import type { Task } from '../../../simulator/task.ts'
import type { FileEntry } from '../../files/files.ts'
import { baseName, FileError, joinPath } from '../../files/files.ts'
import { EXECUTE, hasPermission, READ, WRITE } from '../../files/identity.ts'
import type { Pattern } from '../pattern.ts'
import { compileGlob, compileRegex } from '../pattern.ts'
import type { LongProgram, Run } from '../program.ts'
import type { System } from '../system.ts'
import { step } from '../system.ts'
import { parseDateString } from './dates/parse-date.ts'
import { strftime } from './dates/strftime.ts'
import { interpretEscapes } from './escapes.ts'
import { diskUsageOf, formatMode, idsOf, inodeOf, modeOf, mtimeOf, sizeOf } from './files/entries.ts'
import { applyModeChange } from './files/modes.ts'

interface VisitedFile {
  /** The path as it is printed, beginning with the search's starting point. */
  readonly name: string
  readonly path: string
  readonly entry: FileEntry
  readonly depth: number
  /** The starting point under which the file was found. */
  readonly start: string
}

type FindExpression =
  | { readonly kind: 'test'; readonly matches: (file: VisitedFile, system: System) => boolean }
  | { readonly kind: 'not'; readonly test: FindExpression }
  | { readonly kind: 'and' | 'or' | 'comma'; readonly tests: readonly FindExpression[] }
  | { readonly kind: 'print'; readonly format: (file: VisitedFile) => string }
  /** An `-exec` action. `isBatched` is true for the `{} +` form. */
  | { readonly kind: 'run'; readonly args: readonly string[]; readonly isBatched: boolean }
  | { readonly kind: 'delete' | 'prune' | 'quit' }

class FindError extends Error {}

const KINDS: Readonly<Record<string, FileEntry['kind']>> = { f: 'file', d: 'directory', l: 'link' }
const SIZE_UNITS: Readonly<Record<string, number>> = {
  c: 1,
  w: 2,
  b: 512,
  '': 512,
  k: 1024,
  M: 1_048_576,
  G: 1_073_741_824,
}
const DAY_MICROS = 86_400_000_000
const MINUTE_MICROS = 60_000_000

/** Parses `+5` (more than), `-5` (less than) or `5` (exactly) into a predicate. */
function parseNumericTest(text: string, name: string): (value: number) => boolean {
  const [, sign = '', digits] = /^([-+]?)(\d+)$/.exec(text) ?? []
  if (digits === undefined) throw new FindError(`invalid argument \`${text}' to \`${name}'`)
  const expected = Number(digits)
  if (sign === '+') return (value) => value > expected
  if (sign === '-') return (value) => value < expected
  return (value) => value === expected
}

/** Returns a function that expands a `-printf` format for a file. */
const createFormatter =
  (format: string) =>
  ({ name, path, entry, depth, start }: VisitedFile): string => {
    const at = mtimeOf(entry) as Micros
    const [uid, gid] = idsOf(entry)
    const directives: Readonly<Record<string, () => string>> = {
      f: () => baseName(name) || name,
      p: () => name,
      P: () => name.slice(start.length).replace(/^\//, ''),
      h: () => name.slice(0, Math.max(0, name.lastIndexOf('/'))) || '.',
      H: () => start,
      s: () => String(sizeOf(entry)),
      k: () => String(diskUsageOf(entry) / 1024),
      b: () => String(diskUsageOf(entry) / 512),
      d: () => String(depth),
      m: () => modeOf(entry).toString(8),
      M: () => formatMode(entry),
      i: () => String(inodeOf(path)),
      l: () => (entry.kind === 'link' ? entry.target : ''),
      y: () => ({ file: 'f', directory: 'd', link: 'l', gone: '' })[entry.kind],
      u: () => (uid === 0 ? 'root' : String(uid)),
      g: () => (gid === 0 ? 'root' : String(gid)),
      U: () => String(uid),
      G: () => String(gid),
      t: () => strftime('%a %b %e %H:%M:%S.%N0 %Y', at),
      '%': () => '%',
    }
    return interpretEscapes(format, 'format').replace(
      /%([TAC])(.)|%([a-zA-Z%])/g,
      (text: string, _time?: string, form?: string, letter?: string) => {
        if (form !== undefined)
          return form === '@' ? strftime('%s.%N0', at) : strftime(form === '+' ? '%F+%T.%N0' : `%${form}`, at)
        return Object.hasOwn(directives, letter ?? '') ? (directives[letter ?? '']?.() ?? '') : text
      },
    )
  }

class ExpressionParser {
  private position = 0
  hasAction = false
  maxDepth = Infinity
  minDepth = 0
  isDepthFirst = false
  private readonly args: readonly string[]
  private readonly directory: string

  constructor(expressionArgs: readonly string[], directory: string) {
    this.args = expressionArgs
    this.directory = directory
  }

  parse(): FindExpression {
    const tests = this.args.length === 0 ? [] : [this.parseOr()]
    while (this.accept(',')) tests.push(this.parseOr())
    const extra = this.args[this.position]
    if (extra !== undefined) throw new FindError(`paths must precede expression: \`${extra}'`)
    const test: FindExpression = { kind: 'comma', tests }
    if (this.hasAction) return test
    return {
      kind: 'and',
      tests: [...(tests.length === 0 ? [] : [test]), { kind: 'print', format: ({ name }) => `${name}\n` }],
    }
  }

  private accept(...tokens: readonly string[]): boolean {
    if (!tokens.includes(this.args[this.position] ?? '\0')) return false
    this.position++
    return true
  }

  private parseOr(): FindExpression {
    const tests = [this.parseAnd()]
    while (this.accept('-o', '-or')) tests.push(this.parseAnd())
    return { kind: 'or', tests }
  }

  private parseAnd(): FindExpression {
    const tests = [this.parsePrimary()]
    for (;;) {
      const hasExplicitAnd = this.accept('-a', '-and')
      const next = this.args[this.position]
      if (next === undefined || ['-o', '-or', ')', ','].includes(next)) {
        if (hasExplicitAnd) throw new FindError("expected an expression after `-a'")
        return { kind: 'and', tests }
      }
      tests.push(this.parsePrimary())
    }
  }

  private parseArgument(name: string): string {
    const value = this.args[this.position++]
    if (value === undefined) throw new FindError(`missing argument to \`${name}'`)
    return value
  }

  private parsePrimary(): FindExpression {
    const token = this.args[this.position++] ?? ''
    if (token === '!' || token === '-not') return { kind: 'not', test: this.parsePrimary() }
    if (token === '(') {
      const test = this.parseOr()
      if (!this.accept(')'))
        throw new FindError(
          "invalid expression; I was expecting to find a ')' somewhere but did not see one.",
        )
      return test
    }
    return (
      this.parseAction(token) ??
      this.parseGlobalOption(token) ?? { kind: 'test', matches: this.parsePredicate(token) }
    )
  }

  private parseAction(token: string): FindExpression | null {
    const createPrintAction = (format: (file: VisitedFile) => string): FindExpression => {
      this.hasAction = true
      return { kind: 'print', format }
    }
    if (token === '-print') return createPrintAction(({ name }) => `${name}\n`)
    if (token === '-print0') return createPrintAction(({ name }) => `${name}\0`)
    if (token === '-printf') return createPrintAction(createFormatter(this.parseArgument(token)))
    if (token === '-ls')
      return createPrintAction(createFormatter('%9i %6k %M 1 %u %g %8s %Tb %Te %TH:%TM %p\n'))
    if (token === '-prune') return { kind: 'prune' }
    if (token === '-delete' || token === '-quit') {
      this.hasAction ||= token === '-delete'
      this.isDepthFirst ||= token === '-delete'
      return { kind: token === '-delete' ? 'delete' : 'quit' }
    }
    if (!/^-(?:exec|ok)(?:dir)?$/.test(token)) return null
    const end = this.args.findIndex(
      (arg, i) => i >= this.position && (arg === ';' || (arg === '+' && this.args[i - 1] === '{}')),
    )
    if (end < 0) throw new FindError(`missing argument to \`${token}'`)
    const command = this.args.slice(this.position, end)
    this.position = end + 1
    this.hasAction = true
    return { kind: 'run', args: command, isBatched: this.args[end] === '+' }
  }

  /**
   * Parses a global option such as `-maxdepth`, which appears among the tests and always evaluates to true.
   */
  private parseGlobalOption(token: string): FindExpression | null {
    if (token === '-maxdepth') this.maxDepth = Number(this.parseArgument(token))
    else if (token === '-mindepth') this.minDepth = Number(this.parseArgument(token))
    else if (token === '-depth' || token === '-d') this.isDepthFirst = true
    else if (token === '-regextype') this.parseArgument(token)
    else if (
      !['-follow', '-xdev', '-mount', '-noleaf', '-true', '-daystart', '-warn', '-nowarn'].includes(token)
    )
      return null
    return { kind: 'test', matches: () => true }
  }

  private parsePredicate(token: string): (file: VisitedFile, system: System) => boolean {
    const ignoresCase = token.startsWith('-i')
    switch (token) {
      case '-name':
      case '-iname': {
        const pattern = compileGlob(this.parseArgument(token), { ignoresCase })
        return ({ name }) => pattern.matchesFully(baseName(name.replace(/(?<=.)\/+$/, '')) || name)
      }
      case '-path':
      case '-ipath':
      case '-wholename':
        return this.matchPath(compileGlob(this.parseArgument(token), { ignoresCase }))
      case '-regex':
      case '-iregex':
        return this.matchPath(compileRegex(this.parseArgument(token), { ignoresCase }))
      case '-type':
      case '-xtype': {
        const kinds = this.parseArgument(token)
          .split(',')
          .map((letter) => KINDS[letter])
        return ({ entry }) => kinds.includes(entry.kind)
      }
      case '-size': {
        const [, amount = '', unit = ''] = /^([-+]?\d+)([cwbkMG]?)$/.exec(this.parseArgument(token)) ?? []
        const matches = parseNumericTest(amount, token)
        return ({ entry }) => matches(Math.ceil(sizeOf(entry) / (SIZE_UNITS[unit] ?? 512)))
      }
      case '-empty':
        return ({ entry, path }, { files }) =>
          entry.kind === 'directory'
            ? files.list(path).length === 0
            : entry.kind === 'file' && sizeOf(entry) === 0
      case '-mtime':
      case '-atime':
      case '-ctime':
      case '-mmin':
      case '-amin':
      case '-cmin': {
        const matches = parseNumericTest(this.parseArgument(token), token)
        const unit = token.endsWith('min') ? MINUTE_MICROS : DAY_MICROS
        // Minutes are rounded up, while days are rounded down.
        const round = token.endsWith('min') ? Math.ceil : Math.floor
        return ({ entry }, { now }) => matches(round((now - mtimeOf(entry)) / unit))
      }
      case '-newer': {
        const path = joinPath(this.directory, this.parseArgument(token))
        return ({ entry }, { files }) => {
          const other = files.find(path)
          return other !== undefined && mtimeOf(entry) > mtimeOf(other)
        }
      }
      case '-newermt': {
        const text = this.parseArgument(token)
        return ({ entry }, { now }) => mtimeOf(entry) > (parseDateString(text, now) ?? Infinity)
      }
      case '-perm':
        return parsePermTest(this.parseArgument(token))
      case '-user':
      case '-uid':
      case '-group':
      case '-gid': {
        const name = this.parseArgument(token)
        return ({ entry }, { user }) => {
          const id = name === 'root' ? 0 : name === user.name ? user.uid : Number(name)
          const [uid, gid] = idsOf(entry)
          return id === (/user|uid/.test(token) ? uid : gid)
        }
      }
      case '-readable':
      case '-writable':
      case '-executable': {
        const permission = token === '-readable' ? READ : token === '-writable' ? WRITE : EXECUTE
        return ({ entry }, { user }) => !('mode' in entry) || hasPermission(user, entry, permission)
      }
      case '-false':
        return () => false
      default:
        throw new FindError(
          token.startsWith('-')
            ? `unknown predicate \`${token}'`
            : `paths must precede expression: \`${token}'`,
        )
    }
  }

  private matchPath(pattern: Pattern): (file: VisitedFile) => boolean {
    return ({ name }) => pattern.matchesFully(name)
  }
}

/**
 * Parses the argument of `-perm`: `644` matches the exact mode, `-u+w` all of the given bits, and `/222` any
 * of them.
 */
function parsePermTest(text: string): (file: VisitedFile) => boolean {
  const [, sign = '', mode = ''] = /^([-/]?)(.*)$/.exec(text) ?? []
  const expected = applyModeChange(0, mode)
  if (expected === null) throw new FindError(`invalid mode ‘${text}’`)
  return ({ entry }) => {
    const actual = modeOf(entry)
    if (sign === '-') return (actual & expected) === expected
    if (sign === '/') return expected === 0 || (actual & expected) !== 0
    return actual === expected
  }
}

class TreeWalker {
  exitCode = 0
  private hasQuit = false
  private isPruned = false
  /** The paths collected for each `-exec … {} +` action. */
  private readonly batchedPaths = new Map<FindExpression, string[]>()
  private readonly run: Run
  private readonly test: FindExpression
  private readonly parser: ExpressionParser

  constructor(run: Run, expression: FindExpression, parser: ExpressionParser) {
    this.run = run
    this.test = expression
    this.parser = parser
  }

  *walk(start: string): Task<void> {
    const path = joinPath(this.run.directory, start)
    const [entry, isBusybox] = yield* step(
      ({ files, installed }) => [files.find(path, false), installed.flavor === 'busybox'] as const,
    )
    if (entry === undefined) {
      yield* this.run.streams.stderr.write(
        `${this.run.name}: ${isBusybox ? start : `‘${start}’`}: No such file or directory\n`,
      )
      this.exitCode = 1
    } else yield* this.visit({ name: start, path, entry, depth: 0, start })
  }

  private *visit(file: VisitedFile): Task<void> {
    const { maxDepth, minDepth, isDepthFirst } = this.parser
    const isTested = file.depth >= minDepth
    this.isPruned = false
    if (!isDepthFirst && isTested) yield* this.evaluate(this.test, file)
    if (file.entry.kind === 'directory' && file.depth < maxDepth && !this.isPruned && !this.hasQuit) {
      const children = yield* step(({ files }) => {
        // An earlier action may have removed the directory.
        if (!files.isDirectory(file.path)) return []
        return files.list(file.path).flatMap((name): readonly VisitedFile[] => {
          const path = joinPath(file.path, name)
          const entry = files.find(path, false)
          const displayPath = file.name.endsWith('/') ? file.name + name : `${file.name}/${name}`
          return entry === undefined
            ? []
            : [{ name: displayPath, path, entry, depth: file.depth + 1, start: file.start }]
        })
      })
      for (const child of children) if (!this.hasQuit) yield* this.visit(child)
    }
    if (isDepthFirst && isTested && !this.hasQuit) yield* this.evaluate(this.test, file)
  }

  private *evaluate(expression: FindExpression, file: VisitedFile): Task<boolean> {
    switch (expression.kind) {
      case 'test':
        return yield* step((system) => expression.matches(file, system))
      case 'not':
        return !(yield* this.evaluate(expression.test, file))
      case 'and':
      case 'or': {
        for (const part of expression.tests) {
          const result = yield* this.evaluate(part, file)
          const shortCircuits = expression.kind === 'or' ? result : !result
          if (shortCircuits || this.hasQuit) return result
        }
        return expression.kind === 'and'
      }
      case 'comma': {
        let result = true
        for (const part of expression.tests) result = yield* this.evaluate(part, file)
        return result
      }
      case 'print':
        yield* this.run.streams.stdout.write(expression.format(file))
        return true
      case 'run': {
        if (expression.isBatched) {
          this.batchedPaths.set(expression, [...(this.batchedPaths.get(expression) ?? []), file.name])
          return true
        }
        return (yield* this.run.run(expression.args.map((token) => token.replaceAll('{}', file.name)))) === 0
      }
      case 'delete':
        return yield* this.remove(file)
      case 'prune':
        this.isPruned = true
        return true
      case 'quit':
        this.hasQuit = true
        return true
    }
  }

  private *remove({ path, name, entry }: VisitedFile): Task<boolean> {
    const errorMessage = yield* step(({ files }) => {
      try {
        if (entry.kind === 'directory' && files.list(path).length > 0) return 'Directory not empty'
        files.remove(path)
        return ''
      } catch (error) {
        if (error instanceof FileError) return error.message
        throw error
      }
    })
    if (errorMessage === '') return true
    yield* this.run.streams.stderr.write(`${this.run.name}: cannot delete ‘${name}’: ${errorMessage}\n`)
    this.exitCode = 1
    return false
  }

  /** Runs each `-exec … {} +` command once with all of its collected paths. */
  *runBatches(expression: FindExpression = this.test): Task<void> {
    if (expression.kind === 'not') yield* this.runBatches(expression.test)
    else if ('tests' in expression) for (const part of expression.tests) yield* this.runBatches(part)
    else if (expression.kind === 'run' && this.batchedPaths.has(expression)) {
      const command = expression.args.flatMap((token) =>
        token === '{}' ? (this.batchedPaths.get(expression) ?? []) : [token],
      )
      if ((yield* this.run.run(command)) !== 0) this.exitCode = 1
    }
  }
}

export const find: LongProgram = function* (run) {
  // The leading options that control symlink handling are accepted but ignored.
  const args = run.args.filter((token, i) => !(/^-[LPH]$/.test(token) && i < 2))
  const expressionStart = args.findIndex((token) => /^(?:-.|[!(),]$)/.test(token))
  const startingPoints = expressionStart < 0 ? args : args.slice(0, expressionStart)
  const expressionArgs = expressionStart < 0 ? [] : args.slice(expressionStart)
  const parser = new ExpressionParser(expressionArgs, run.directory)
  let expression: FindExpression
  try {
    expression = parser.parse()
  } catch (error) {
    if (!(error instanceof FindError)) throw error
    yield* run.streams.stderr.write(`${run.name}: ${error.message}\n`)
    return 1
  }
  const walker = new TreeWalker(run, expression, parser)
  for (const startingPoint of startingPoints.length === 0 ? ['.'] : startingPoints)
    yield* walker.walk(startingPoint)
  yield* walker.runBatches()
  return walker.exitCode
}
