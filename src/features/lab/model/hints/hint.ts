// The types shared by command hints. A hint detects a specific error in a command, explains it, and suggests
// a correction.

import type { LocalizedText } from '../../../../simulator/localized-text.ts'
import { text } from '../../../../simulator/localized-text.ts'
import type { ParsedCommand } from '../../../../tools/shared/parse-commands.ts'
import type { ClusterLookup } from './cluster-lookup.ts'
import type { ParsedFlag, ParsedKubectl } from './line-parser.ts'
import { parseKubectlLine } from './line-parser.ts'

/** A command line that probably does what the user intended. */
export interface Suggestion {
  readonly line: string
  /** The label of its button. */
  readonly label: LocalizedText
}

export interface HintResult {
  /** Describes the error and the user's likely intent. */
  readonly message: LocalizedText
  /** Explains the underlying rule. */
  readonly explanation: LocalizedText
  /** At most two suggestions. Empty if no command would help. */
  readonly suggestions: readonly Suggestion[]
}

export interface CommandHint {
  /** A unique ID, which is reported as the `kind` of the resulting `LineHint`. */
  readonly name: string
  /** Matches the output of the incorrect command. */
  readonly outputPattern: RegExp
  /** Set if the command can be wrong even though it exits successfully. */
  readonly appliesOnSuccess?: true
  /**
   * Set if the hint reports that the requested object already exists, which takes precedence over other
   * errors in the command.
   */
  readonly reportsExistingObject?: true
  /**
   * Set if the message states a fact instead of a guess, so that it is useful even without the suggestions.
   */
  readonly isSelfContained?: true
  /**
   * Returns null if this hint does not apply. Implementations must not assume that the command failed,
   * because `find` also checks suggested commands that haven't run. In that case, `output` is empty and
   * `outputPattern` is ignored.
   */
  readonly find: (input: TypedCommand, cluster: ClusterLookup, output: string) => HintResult | null
}

/** The label for a corrected form of the same line. */
export const RUN_CORRECTED_LABEL = text('Run it like this', '改成这样执行')

/** One command within a command line that the user typed. */
export class TypedCommand {
  readonly rawArgv: readonly string[]
  /** The arguments with their quotes removed. */
  readonly argv: readonly string[]
  /** Null if this is not a kubectl command. */
  readonly kubectl: ParsedKubectl | null
  private readonly before: string
  private readonly after: string

  constructor({ before, rawArgs, values, after }: ParsedCommand) {
    this.before = before
    this.rawArgv = rawArgs
    this.argv = values
    this.after = after
    this.kubectl = values[0] === 'kubectl' || values[0] === 'k' ? parseKubectlLine(values) : null
  }

  /** Finds a kubectl flag by its long name, even if it was typed in its short form. */
  findFlag(name: string): ParsedFlag | undefined {
    return this.kubectl?.flags.find(({ spec }) => spec?.name === name)
  }

  /** Returns the full command line with this command replaced by `args`. */
  withArgs(args: readonly string[]): string {
    return `${this.before}${args.join(' ')}${this.after}`
  }

  /** Returns the full command line with the flag and its value replaced by `args`. */
  withReplacedFlag({ index, endIndex }: ParsedFlag, ...args: readonly string[]): string {
    return this.withSplicedArgs(index, endIndex - index + 1, ...args)
  }

  /** Returns the full command line with `count` arguments, beginning at `start`, replaced by `args`. */
  withSplicedArgs(start: number, count: number, ...args: readonly string[]): string {
    return this.withArgs(this.rawArgv.toSpliced(start, count, ...args))
  }
}

export const SHELL = /^(\/bin\/)?(ba|da|z|a)?sh$/

/** Builds a result with a single suggested command. */
export const suggestCorrection = (
  message: LocalizedText,
  explanation: LocalizedText,
  line: string,
  label: LocalizedText = RUN_CORRECTED_LABEL,
): HintResult => ({
  message,
  explanation,
  suggestions: [{ line, label }],
})
