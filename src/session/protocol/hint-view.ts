// The hint that the page shows for a mistyped command line.

import type { LocalizedText } from '../../simulator/localized-text.ts'

/** Explains the error in a command line and suggests corrections. */
export interface LineHint {
  /** The `seq` of the command. */
  readonly command: number
  /** The name of the hint rule that matched. */
  readonly kind: string
  readonly text: LocalizedText
  /** True if `text` is useful without `lines`. */
  readonly isSelfContained: boolean
  /** An explanation of why the command line is wrong. */
  readonly why: LocalizedText
  /** A line that fixes this error, but isn't suggested because the hands-on step would still reject it. */
  readonly partialCorrection?: string
  /** At most two corrected command lines, each with the label of its button. */
  readonly lines: readonly { readonly line: string; readonly text: LocalizedText }[]
}
