// Restricts line breaks to word boundaries. Browsers would otherwise break inside Chinese words and at the
// hyphens in component names.
import type { ReactNode } from 'react'
import { useMemo } from 'react'
import { ENDS_WITH_PUNCTUATION, estimateEmWidth, NO_WRAP_PATTERN, splitPhrases } from './phrases.ts'
import { renderStaticChildren } from './static-children.ts'

const renderNoWrap = (name: string): ReactNode => <span className="no-wrap">{name}</span>

/** Longer names may wrap, because they could be wider than the column. */
const MAX_NO_WRAP_NAME_LENGTH = 26

/** Prevents line breaks inside text such as `kube-apiserver`, `node-1` and `30 s`. */
const renderWithUnbrokenNames = (text: string): ReactNode =>
  renderStaticChildren(
    text
      .split(NO_WRAP_PATTERN)
      .map((part, index) =>
        index % 2 === 1 && part.length <= MAX_NO_WRAP_NAME_LENGTH ? renderNoWrap(part) : part,
      ),
  )

/** The number of Chinese characters that fit into the narrowest column. A longer phrase may break at its spaces. */
const MAX_NO_WRAP_PHRASE_WIDTH = 8

const renderPhrase = (text: string): ReactNode =>
  estimateEmWidth(text) > MAX_NO_WRAP_PHRASE_WIDTH ? renderWithUnbrokenNames(text) : renderNoWrap(text)

const BREAK = <wbr />

/**
 * Renders user-facing text, from buttons to paragraphs, without line breaks inside names or Chinese phrases.
 */
export function WholeWords({ children: text }: { readonly children: string }): ReactNode {
  // Memoized because splitting takes a fraction of a millisecond and the diagram renders 60 times per second.
  const phrases = useMemo(() => splitPhrases(text), [text])
  const pieces = phrases?.flatMap((piece, index): ReactNode[] => {
    if (/^\s/.test(piece)) return [piece]
    // Don't break before the first piece, which may be punctuation that belongs to a preceding element.
    return index === 0 ? [renderPhrase(piece)] : [BREAK, renderPhrase(piece)]
  })
  return (
    <span className="whole-words">
      {pieces === undefined ? renderWithUnbrokenNames(text) : renderStaticChildren(pieces)}
      {ENDS_WITH_PUNCTUATION.test(text) ? BREAK : null}
    </span>
  )
}
