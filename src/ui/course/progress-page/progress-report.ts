// Formats progress as a short text report for a teacher, and parses such reports. The text has the essential
// information even without its link.

import type { Language } from '../../../simulator/localized-text.ts'
import { PARTS, STOPS } from '../learning-path/path.ts'
import type { Progress } from '../learning-path/progress.ts'
import { countStops, isPartDone, listReviewItems } from '../learning-path/progress.ts'
import type { ProgressCatalog } from '../learning-path/progress-version-0.ts'
import { decodeProgress, extractProgressCode } from './progress-code.ts'
import { progressTexts } from './texts.ts'

export interface PartCounts {
  readonly solved: number
  readonly watched: number
}

export const countByPart = (progress: Progress): readonly PartCounts[] =>
  PARTS.map(({ stops }) => ({
    solved: countStops(progress, 'solved', stops),
    watched: countStops(progress, 'watched', stops),
  }))

export function formatProgressReport(
  progress: Progress,
  language: Language,
  day: Date,
  link: string,
): string {
  const texts = progressTexts[language].report
  const counts = countByPart(progress)
  const parts = PARTS.flatMap(({ number, title, stops }, index) => {
    const { solved = 0, watched = 0 } = counts[index] ?? {}
    return solved + watched === 0 ? [] : [texts.part(number, title[language], solved, stops.length, watched)]
  })
  const reviewCount = listReviewItems(progress).length
  const paragraphs = [
    [
      texts.heading(day.toLocaleDateString(language, { day: 'numeric', month: 'long' })),
      texts.total(countStops(progress, 'solved'), STOPS.length, countStops(progress, 'watched')),
    ],
    parts,
    PARTS.filter((part) => isPartDone(progress, part)).map(({ learningOutcome }) =>
      texts.skill(learningOutcome[language]),
    ),
    reviewCount === 0 ? [] : [texts.toReview(reviewCount)],
    [link],
  ]
  const paragraphTexts = paragraphs.filter((lines) => lines.length > 0).map((lines) => lines.join('\n'))
  return `${paragraphTexts.join('\n\n')}\n`
}

/** One student's self-reported progress. */
export interface ProgressReport {
  /** The text before the report, where a chat app puts the sender's name. Empty if there is none. */
  readonly author: string
  /** The date, as formatted by the student's browser. */
  readonly day: string
  /** The counts from the link if it is valid, and otherwise from the text. Null if neither has any. */
  readonly total: (PartCounts & { readonly stops: number }) | null
  /** The same counts by part. Empty if they come from a text about another version of the learning path. */
  readonly parts: readonly PartCounts[]
  /** Null if the link is missing or corrupted. */
  readonly code: string | null
  /** Why the link can't be read, or `differs` if the text and the link disagree. */
  readonly problem: 'damaged' | 'newer' | 'differs' | null
}

const HEADING = /(?:Kubernetes with Vitrine, |用 Vitrine 学 Kubernetes，)(.{0,30})/
const PART = /^(?:Part (\d+), [^:]+: |第 (\d+) 部分 [^：]+：)(.*)/
const TOTAL = /^(?:\d+ of (\d+) solved|已通过 \d+ \/ (\d+))/
const TOTAL_WATCHED = /(\d+) more watched|另有 (\d+)/
const SOLVED = /(\d+) of \d+ solved|已通过 (\d+)/
const PART_SIZE = /\d+ of (\d+) solved|已通过 \d+ \/ (\d+)/
const WATCHED = /(\d+) watched|(?:已观看|看过) (\d+)/
const LINK_START = /(?:https?|file):|\?progress=|#progress=/
/**
 * Matches the other lines that `formatProgressReport` writes, so that they aren't mistaken for a sender's
 * name.
 */
const GENERATED_LINE = /^(?:I can |已掌握：|我会：|\d+ things? to try again|有 \d+ 项(?:待巩固|要再试))/
const EMPTY_CATALOG: ProgressCatalog = { practice: [], questions: [] }
const MAX_NAME_LENGTH = 60
const MAX_LINE_LENGTH = 20_000
const MAX_REPORTS = 200

const extractNumber = (text: string, pattern: RegExp): number => {
  const [, english, chinese] = pattern.exec(text) ?? []
  return Number(english ?? chinese ?? 0)
}

const extractName = (text: string): string => text.replace(/[\s:：]+$/, '').slice(0, MAX_NAME_LENGTH)

const sumParts = (parts: readonly PartCounts[]) => ({
  solved: parts.reduce((sum, { solved }) => sum + solved, 0),
  watched: parts.reduce((sum, { watched }) => sum + watched, 0),
  stops: STOPS.length,
})

/**
 * A text about an earlier version of the path may count fewer solved stops than its link, because exercises
 * have become stops since then.
 */
const agreesWithLink = ({ parts, total }: ProgressReport, linkParts: readonly PartCounts[]): boolean =>
  parts.length === 0
    ? (total?.solved ?? 0) <= sumParts(linkParts).solved
    : JSON.stringify(parts) === JSON.stringify(linkParts)

/** @param textReport the report parsed from the preceding text, or null if there is only a link */
function withLink(textReport: ProgressReport | null, author: string, code: string): ProgressReport {
  const report = textReport ?? { author, day: '', total: null, parts: [], code: null, problem: null }
  const decoded = decodeProgress(code, EMPTY_CATALOG)
  if (decoded.status !== 'ok') return { ...report, problem: decoded.status }
  const parts = countByPart(decoded.value)
  return {
    ...report,
    total: sumParts(parts),
    parts,
    code,
    problem: agreesWithLink(report, parts) ? null : 'differs',
  }
}

/**
 * Finds progress reports in either language and ignores all other text. Strips the `>` that email clients add
 * to quoted lines.
 */
export function parseProgressReports(text: string): readonly ProgressReport[] {
  const reports: ProgressReport[] = []
  /** The report being parsed, whose link hasn't been reached yet. */
  let pendingReport: ProgressReport | null = null
  let sender = ''
  for (const rawLine of text.split('\n')) {
    if (reports.length >= MAX_REPORTS) break
    const line = rawLine
      .slice(0, MAX_LINE_LENGTH)
      .replace(/^[>\s]+/, '')
      .trimEnd()
    const heading = HEADING.exec(line)
    const part = PART.exec(line)
    const code = extractProgressCode(line)
    if (heading !== null) {
      if (pendingReport !== null) reports.push(pendingReport)
      const author = extractName(line.slice(0, heading.index)) || sender
      pendingReport = {
        author,
        day: heading[1] ?? '',
        total: null,
        parts: PARTS.map(() => ({ solved: 0, watched: 0 })),
        code: null,
        problem: null,
      }
      sender = ''
    } else if (TOTAL.test(line)) {
      pendingReport &&= withTotal(pendingReport, line)
    } else if (part !== null && pendingReport !== null) {
      const [, english, chinese, countsText = ''] = part
      pendingReport = withPart(pendingReport, Number(english ?? chinese), countsText)
    } else if (code !== null) {
      const textBeforeLink = line.slice(0, Math.max(0, line.search(LINK_START)))
      const author = extractName(textBeforeLink) || sender
      // A link preceded by a sender's name doesn't belong to the pending report.
      if (pendingReport !== null && author !== '') reports.push(pendingReport)
      reports.push(withLink(author === '' ? pendingReport : null, author, code))
      pendingReport = null
      sender = ''
    } else if (line !== '' && !GENERATED_LINE.test(line))
      sender = line.length > MAX_NAME_LENGTH ? '' : extractName(line)
  }
  return pendingReport === null ? reports : [...reports, pendingReport]
}

function withTotal(report: ProgressReport, line: string): ProgressReport {
  const stops = extractNumber(line, TOTAL)
  return {
    ...report,
    total: { solved: extractNumber(line, SOLVED), watched: extractNumber(line, TOTAL_WATCHED), stops },
    // On a path of another length, the same part numbers stand for different stops.
    parts: stops === STOPS.length ? report.parts : [],
  }
}

function withPart(report: ProgressReport, number: number, countsText: string): ProgressReport {
  // If the part had another size, a stop has moved between parts since the text was written.
  if (extractNumber(countsText, PART_SIZE) !== PARTS[number - 1]?.stops.length)
    return { ...report, parts: [] }
  const counts = { solved: extractNumber(countsText, SOLVED), watched: extractNumber(countsText, WATCHED) }
  return {
    ...report,
    parts: report.parts.map((existing, index) => (index + 1 === number ? counts : existing)),
  }
}
