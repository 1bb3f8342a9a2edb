// The syntax tree of a pattern, shared by `grep`, `sed`, `awk` and the shell.
import { ShellError } from '../control-flow.ts'

/** The branches of an alternation. Each branch is a sequence of nodes. */
export type Alternatives = readonly (readonly PatternNode[])[]

export type PatternNode =
  /** A single character. */
  | { readonly kind: 'character'; readonly matches: (character: string) => boolean }
  /** Anchors. The line anchors also match next to line feeds. */
  | { readonly kind: 'start' | 'end' | 'line-start' | 'line-end' }
  /** Word boundaries: `\b`, `\B`, `\<` and `\>`. */
  | { readonly kind: 'word-edge' | 'no-word-edge' | 'word-start' | 'word-end' }
  /** Perl's `\K`, which resets the start of the reported match. */
  | { readonly kind: 'keep' }
  /** A group. It is non-capturing if `number` is 0. */
  | { readonly kind: 'group'; readonly number: number; readonly alternatives: Alternatives }
  /** A backreference such as `\1`. */
  | { readonly kind: 'backreference'; readonly number: number; readonly ignoresCase: boolean }
  | {
      readonly kind: 'repeat'
      readonly node: PatternNode
      readonly min: number
      readonly max: number
      /** If true, matches as few repetitions as possible. */
      readonly isLazy: boolean
    }
  /** A lookahead or lookbehind. */
  | {
      readonly kind: 'lookaround'
      readonly isBehind: boolean
      readonly isNegated: boolean
      readonly alternatives: Alternatives
    }
  /** The extglob `!(a|b)`, which matches any text except the alternatives. */
  | { readonly kind: 'other'; readonly alternatives: Alternatives }

/** Thrown if a pattern is invalid or exceeds the step limit. */
export class PatternError extends ShellError {}

export const isWordCharacter = (character: string): boolean => /[\wÀ-ÖØ-öø-ɏ]/.test(character)
