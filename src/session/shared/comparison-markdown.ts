// Writes a comparison as Markdown, for a wiki and for the catalog's golden transcripts.

import type { Language, LocalizedText } from '../../simulator/localized-text.ts'
import { text } from '../../simulator/localized-text.ts'
import type { ComparisonCell, ComparisonView } from '../protocol/comparison.ts'
import { quoteValue } from './quote-value.ts'

interface ComparisonDocument {
  readonly title: LocalizedText
  readonly summary?: LocalizedText | undefined
  readonly conclusion?: LocalizedText | undefined
  /** The URL that opens the comparison. */
  readonly link?: string | undefined
  readonly view: ComparisonView
}

const LABELS = {
  change: text('Change', '改动'),
  answer: text('Answer', '结论'),
  same: text('Same in all: ', '相同之处：'),
}

/** A run's label may come from a link, so it must not be read as Markdown or HTML. */
const escapeText = (plain: string): string => plain.replace(/[\\`*_[\]<>&~#!]/g, '\\$&')

const formatRow = (cells: readonly string[]): string =>
  `| ${cells.map((cell) => cell.replaceAll('|', '\\|').replaceAll('\n', '<br>')).join(' | ')} |`

export function formatComparison(
  { title, summary, conclusion, link, view }: ComparisonDocument,
  language: Language,
): string {
  const { runs, rows, same, hasDifference } = view
  const formatCell = ({ title: name, line, text: result }: ComparisonCell, hasLine: boolean): string =>
    [name?.[language], hasLine && line && quoteValue(line, line.length), result[language]]
      .filter(Boolean)
      .join('\n')
  const table = [
    ['', ...runs.map(({ label }) => escapeText(label[language]))],
    ['---', ...runs.map(() => '---')],
    ...(runs.some(({ change }) => change !== null)
      ? [[LABELS.change[language], ...runs.map(({ change }) => change?.[language] ?? '')]]
      : []),
    ...rows.map(({ kind, label, cells }) => [
      label[language],
      ...cells.map((cell) => formatCell(cell, kind !== 'check')),
    ]),
    ...(hasDifference
      ? []
      : [[LABELS.answer[language], ...runs.map(({ heading }) => heading?.[language] ?? '')]]),
  ]
  const paragraphs = [
    `## ${title[language]}`,
    summary?.[language],
    table.map(formatRow).join('\n'),
    same && `${hasDifference ? LABELS.same[language] : ''}${same[language]}`,
    conclusion && `**${conclusion[language]}**`,
    link && `<${link}>`,
  ]
  return `${paragraphs.filter(Boolean).join('\n\n')}\n`
}
