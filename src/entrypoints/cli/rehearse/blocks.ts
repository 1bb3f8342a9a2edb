// The blocks of a printed report, rendered as plain text for a terminal or as Markdown for a pull request.
// Texts may contain inline code in backticks. Everything else is escaped, because the texts may come from
// untrusted files.

import { escapeControlCharacters } from '../../user-files/control-characters.ts'

export type Block =
  | { readonly type: 'title' | 'heading' | 'paragraph'; readonly text: string }
  | { readonly type: 'list'; readonly items: readonly string[] }
  /** The first row is the header. */
  | { readonly type: 'table'; readonly rows: readonly (readonly string[])[] }
  | { readonly type: 'yaml'; readonly text: string }
  /** A share link that replays a simulation in the page: a full URL, or only its `#` fragment. */
  | { readonly type: 'link'; readonly link: string }
  | { readonly type: 'details'; readonly summary: string; readonly blocks: readonly Block[] }

/** Formats any string as inline code, replacing the backticks in it. */
export const inlineCode = (name: string): string => `\`${name.replaceAll('`', "'")}\``

const toEscapedLines = (text: string): readonly string[] =>
  text.trimEnd().split('\n').map(escapeControlCharacters)
const isRelative = (link: string): boolean => link.startsWith('#')

// ── text ────────────────────────────────────────────────────────────────────────────────────────────────────────────

const WIDTH = 110
const INDENT = '  '

const toPlainText = (text: string): string => escapeControlCharacters(text).replaceAll('`', '')

function wrapText(
  text: string,
  firstPrefix: string,
  continuationPrefix = ' '.repeat(firstPrefix.length),
): readonly string[] {
  const [firstWord = '', ...words] = toPlainText(text).split(' ')
  const lines: string[] = []
  let line = firstPrefix + firstWord
  for (const word of words) {
    const fits = line.length + word.length < WIDTH
    if (!fits) lines.push(line)
    line = fits ? `${line} ${word}` : continuationPrefix + word
  }
  return [...lines, line]
}

function alignColumns(rows: readonly (readonly string[])[]): readonly string[] {
  const cells = rows.map((row) => row.map(toPlainText))
  const widthOf = (column: number): number => Math.max(...cells.map((row) => row[column]?.length ?? 0))
  const widths = cells[0]?.map((_cell, column) => widthOf(column)) ?? []
  return cells.map((row) =>
    row
      .map((cell, column) => cell.padEnd(widths[column] ?? 0))
      .join('  ')
      .trimEnd(),
  )
}

function renderTextLines(block: Block): readonly string[] {
  switch (block.type) {
    case 'title':
      return wrapText(block.text, '')
    case 'heading':
      return ['', ...wrapText(block.text, '')]
    case 'paragraph':
      return wrapText(block.text, INDENT)
    case 'list':
      return block.items.flatMap((item) => wrapText(item, `${INDENT}- `))
    case 'table':
      return ['', ...alignColumns(block.rows).map((line) => INDENT + line)]
    case 'yaml':
      return toEscapedLines(block.text).map((line) => INDENT.repeat(3) + line)
    case 'link':
      // Links are thousands of characters long, so only print absolute ones, which a terminal can open.
      return isRelative(block.link) ? [] : [`${INDENT}Watch it: ${block.link}`]
    case 'details':
      return [...wrapText(block.summary, INDENT), ...block.blocks.flatMap(renderTextLines)]
  }
}

export const renderText = (blocks: readonly Block[]): string => blocks.flatMap(renderTextLines).join('\n')

// ── Markdown ────────────────────────────────────────────────────────────────────────────────────────────────────────

/** GitHub rejects comments longer than 65,536 characters. */
const MAX_COMMENT_LENGTH = 65_000

/** Transforms prose and inline code separately. After the split, the code spans are at the odd indexes. */
const mapProseAndCode = (
  text: string,
  transformProse: (part: string) => string,
  transformCode: (part: string) => string,
): string =>
  escapeControlCharacters(text)
    .split(/`([^`]+)`/)
    .map((part, index) => (index % 2 === 0 ? transformProse(part) : transformCode(part)))
    .join('')

const escapeMarkdown = (text: string): string =>
  mapProseAndCode(text, (part) => part.replace(/[\\`*_[\]<>&~#$@]/g, '\\$&'), inlineCode)

const escapeHtml = (text: string): string =>
  text.replace(/[&<>]/g, (character) => `&#${character.charCodeAt(0)};`)

function renderCodeFence(language: string, text: string): string {
  // A fence needs at least three backticks, and more than any run of backticks inside it.
  const fenceLength = (text.match(/`+/g) ?? []).reduce((max, { length }) => Math.max(max, length + 1), 3)
  const fence = '`'.repeat(fenceLength)
  return [fence + language, ...toEscapedLines(text), fence].join('\n')
}

function renderDetails(summary: string, content: string): string {
  const html = mapProseAndCode(summary, escapeHtml, (part) => `<code>${escapeHtml(part)}</code>`)
  return `<details><summary>${html}</summary>\n\n${content}\n\n</details>`
}

function renderMarkdownBlock(block: Block): string {
  switch (block.type) {
    case 'title':
      return `## ${escapeMarkdown(block.text)}`
    case 'heading':
      return `### ${escapeMarkdown(block.text)}`
    case 'paragraph':
      return escapeMarkdown(block.text)
    case 'list':
      return block.items.map((item) => `- ${escapeMarkdown(item)}`).join('\n')
    case 'table': {
      const [header = [], ...rows] = block.rows.map((row) =>
        row.map((cell) => escapeMarkdown(cell).replaceAll('|', '\\|')),
      )
      return [header, header.map(() => '---'), ...rows].map((row) => `| ${row.join(' | ')} |`).join('\n')
    }
    case 'yaml':
      return renderCodeFence('yaml', block.text)
    case 'link':
      return isRelative(block.link)
        ? renderDetails('Watch it', renderCodeFence('sh', `vitrine open '${block.link}'`))
        : `[Watch it](<${block.link}>)`
    case 'details':
      return renderDetails(block.summary, block.blocks.map(renderMarkdownBlock).join('\n\n'))
  }
}

/**
 * Renders the blocks, dropping links from the end until the text fits in a GitHub comment or no links remain.
 */
export function renderMarkdown(blocks: readonly Block[]): string {
  const text = blocks.map(renderMarkdownBlock).join('\n\n')
  const lastLinkIndex = blocks.findLastIndex(({ type }) => type === 'link')
  return text.length > MAX_COMMENT_LENGTH && lastLinkIndex >= 0
    ? renderMarkdown(blocks.toSpliced(lastLinkIndex, 1))
    : text
}
