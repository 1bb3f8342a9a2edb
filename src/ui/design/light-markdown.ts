// Parses the light Markdown of lesson texts: paragraphs, `code`, fenced code blocks, **bold** and *emphasis*. The
// result is data and never HTML. Everything else stays plain text.

export interface Span {
  readonly kind: 'text' | 'code' | 'bold' | 'emphasis'
  readonly text: string
}

export type Paragraph = readonly Span[]

export const parseLightMarkdown = (source: string): readonly Paragraph[] =>
  source
    .split(/\n\s*\n/)
    .map((block) => block.trim())
    .filter((block) => block !== '')
    .map(parseBlock)

/** A fenced block becomes one `code` span that keeps its line breaks. It can't contain an empty line. */
function parseBlock(block: string): Paragraph {
  const code = /^```\w*\n([^`]+)\n```$/.exec(block)?.[1]
  return code === undefined ? parseSpans(joinLines(block)) : [{ kind: 'code', text: code }]
}

/** Replaces each line break in a paragraph with a space, or removes it between two Chinese characters. */
const joinLines = (block: string): string =>
  trimLines(block).replace(/(.)\n(.)/gu, (_match, before: string, after: string) => {
    return isWide(before) && isWide(after) ? before + after : `${before} ${after}`
  })

/**
 * Trims each line separately, because a regex for whitespace around a line break is very slow on a long run
 * of spaces.
 */
const trimLines = (block: string): string =>
  block
    .split('\n')
    .map((line) => line.trim())
    .join('\n')

const isWide = (character: string): boolean => /[\p{Script=Han}，。；：！？、“”（）《》…]/u.test(character)

/** Captures code, bold text or emphasized text, in that order. */
const SPAN_PATTERN = /`([^`]+)`|\*\*([^*]+)\*\*|\*([^*\s](?:[^*]*[^*\s])?)\*/g

function parseSpans(text: string): Paragraph {
  const spans: Span[] = []
  let end = 0
  for (const match of text.matchAll(SPAN_PATTERN)) {
    if (match.index > end) spans.push({ kind: 'text', text: text.slice(end, match.index) })
    const [fullMatch, code, bold, emphasis = ''] = match
    if (code !== undefined) spans.push({ kind: 'code', text: code })
    else spans.push(bold === undefined ? { kind: 'emphasis', text: emphasis } : { kind: 'bold', text: bold })
    end = match.index + fullMatch.length
  }
  if (end < text.length) spans.push({ kind: 'text', text: text.slice(end) })
  return spans
}
