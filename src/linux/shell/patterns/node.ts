// The parts of a pattern. `grep`, `sed`, `awk` and the shell share them.
import { ShellError } from '../control-flow.ts'

/** Alternatives, each a sequence. */
export type Ways = readonly (readonly Node[])[]

export type Node =
  | { readonly is: 'one'; readonly fits: (character: string) => boolean }
  /** Anchors. The line anchors also match next to line feeds. */
  | { readonly is: 'start' | 'end' | 'line-start' | 'line-end' }
  | { readonly is: 'word-edge' | 'no-word-edge' | 'word-start' | 'word-end' }
  /** Perl's `\K`: the match begins here. */
  | { readonly is: 'keep' }
  /** Number 0: the group's text is not kept. */
  | { readonly is: 'group'; readonly number: number; readonly ways: Ways }
  | { readonly is: 'again'; readonly number: number; readonly ignoresCase: boolean }
  | {
      readonly is: 'repeat'
      readonly node: Node
      readonly least: number
      readonly most: number
      /** True: as few rounds as possible. */
      readonly isLazy: boolean
    }
  /** A lookahead or lookbehind. */
  | { readonly is: 'look'; readonly isBehind: boolean; readonly isNegated: boolean; readonly ways: Ways }
  /** Any text but these: the shell's `!(a|b)`. */
  | { readonly is: 'other'; readonly ways: Ways }

/** A pattern that cannot be read, or that takes too many steps. */
export class PatternError extends ShellError {}

export const isWordCharacter = (character: string): boolean => /[\wÀ-ÖØ-öø-ɏ]/.test(character)
