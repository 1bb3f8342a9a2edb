// Writes text from the cluster or a link into Markdown. It stays text: it can't become a link, an image, HTML or a
// heading.

import { revealHiddenCharacters } from './quote-value.ts'

/** GitHub turns a bare address into a link, and `@name` into a mention, even if their punctuation is escaped. */
const SELF_LINKING = /((?:\w+:\/\/|www\.|[\w.+-]*@)[\w.:/@%-]*[\w/])/

const escapeProse = (prose: string): string =>
  prose
    .split(SELF_LINKING)
    .map((part, index) => (index % 2 === 1 ? `\`${part}\`` : part.replace(/[\\`*_[\]<>&~#$|]/g, '\\$&')))
    .join('')

const toLine = (text: string): string => revealHiddenCharacters(text.replace(/\s+/g, ' ').trim())

/** For a text without markup. */
export const formatLabel = (label: string): string => escapeProse(toLine(label))

/** For a text that has code in backticks. */
export const formatSentence = (sentence: string): string =>
  toLine(sentence)
    .split(/(`[^`]+`)/)
    .map((part, index) => (index % 2 === 1 ? part : escapeProse(part)))
    .join('')
    .replace(/^(\d+(?=[.)])|(?=[-+=]))/, '$1\\')
