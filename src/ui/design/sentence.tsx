// Renders a sentence of UI text. Text in backticks becomes code, and lines break only between words and
// phrases.
import type { ReactNode } from 'react'
import { Code } from './prose.tsx'
import { renderStaticChildren } from './static-children.ts'
import { WholeWords } from './whole-words.tsx'

/** Splitting at this pattern puts the captured code at the odd indexes. */
const CODE_SPAN_PATTERN = /`([^`]+)`/

const renderCode = (text: string): ReactNode => <Code text={text} />
const renderText = (text: string): ReactNode => <WholeWords>{text}</WholeWords>

const renderParts = (text: string, renderProse: (text: string) => ReactNode): ReactNode =>
  renderStaticChildren(
    text
      .split(CODE_SPAN_PATTERN)
      .map((part, index) => (index % 2 === 1 ? renderCode(part) : part !== '' && renderProse(part))),
  )

export const Sentence = ({ text }: { readonly text: string }): ReactNode => renderParts(text, renderText)

/** Like `Sentence`, but leaves line breaks to the browser. */
export const TextWithCode = ({ text }: { readonly text: string }): ReactNode => renderParts(text, String)

/** Removes the backticks for plain text, such as the name of a button. */
export const stripBackticks = (text: string): string => text.replaceAll('`', '')
