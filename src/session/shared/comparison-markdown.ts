// Writes a comparison as Markdown, for a wiki and for the catalog's golden transcripts.

import type { Language, LocalizedText } from '../../simulator/localized-text.ts'
import { text } from '../../simulator/localized-text.ts'
import type { ComparisonCell, ComparisonView } from '../protocol/comparison.ts'
import { formatLabel, formatSentence } from './markdown-text.ts'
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

const formatRow = (cells: readonly string[]): string =>
  `| ${cells.map((cell) => cell.replace(/\\?\|/g, '\\|').replaceAll('\n', '<br>')).join(' | ')} |`

export function formatComparison(
  { title, summary, conclusion, link, view }: ComparisonDocument,
  language: Language,
): string {
  const { runs, rows, same, hasDifference } = view
  // Labels come from the link, and sentences may quote them or the cluster.
  const format = (sentence: LocalizedText | null | undefined): string =>
    sentence?.[language].split('\n').map(formatSentence).join('\n') ?? ''
  const formatCell = ({ title: name, line, text: result }: ComparisonCell, hasLine: boolean): string =>
    [format(name), hasLine && line && quoteValue(line, line.length), format(result)]
      .filter(Boolean)
      .join('\n')
  const table = [
    ['', ...runs.map(({ label }) => formatLabel(label[language]))],
    ['---', ...runs.map(() => '---')],
    ...(runs.some(({ change }) => change !== null)
      ? [[LABELS.change[language], ...runs.map(({ change }) => format(change))]]
      : []),
    ...rows.map(({ kind, label, cells }) => [
      format(label),
      ...cells.map((cell) => formatCell(cell, kind !== 'check')),
    ]),
    ...(hasDifference ? [] : [[LABELS.answer[language], ...runs.map(({ heading }) => format(heading))]]),
  ]
  const paragraphs = [
    `## ${title[language]}`,
    summary?.[language],
    table.map(formatRow).join('\n'),
    same && `${hasDifference ? LABELS.same[language] : ''}${format(same)}`,
    conclusion && `**${conclusion[language]}**`,
    link && `<${link}>`,
  ]
  return `${paragraphs.filter(Boolean).join('\n\n')}\n`
}
