// Finds the terms in lesson text that have a corresponding topic.

import type { Paragraph, Span } from '../../design/light-markdown.ts'
import type { Topic } from './course-index.ts'

export interface TermSpan extends Span {
  /** Undefined if the span is not a term. */
  readonly topic?: Topic
}

/** A final "s" after two letters other than "s". It matches in "pods" but not in "ingress". */
const PLURAL_SUFFIX = /(?<=[a-rt-z]{2})s$/

const normalizeTerm = (name: string): string => name.toLowerCase().replace(PLURAL_SUFFIX, '')

/** Finds a topic by its name or a synonym in either language, ignoring case and English plurals. */
export const findTopicByName = (topics: readonly Topic[], term: string): Topic | undefined =>
  topics.find(({ name, otherName, also: synonyms, otherAlso: otherLanguageSynonyms }) =>
    [name, otherName, ...synonyms, ...otherLanguageSynonyms].some(
      (alias) => normalizeTerm(alias) === normalizeTerm(term),
    ),
  )

/** Matches a whole word in Latin letters that is not part of a name such as `etcd-1` or `kubelet.conf`. */
const LATIN_WORD = /((?<![\w./-])[A-Za-z]+(?:-[A-Za-z]+)*(?![\w/-]|\.\w))/

/**
 * Returns true if `word` appears in the topic's name in both languages, such as PVC in "PV and PVC", and is
 * itself a name or synonym of the topic.
 */
const isProperName = (topic: Topic, word: string): boolean =>
  [topic.name, topic.otherName].every((name) =>
    name.split(' ').some((nameWord) => nameWord === word || `${nameWord}s` === word),
  ) && findTopicByName([topic], word) === topic

/**
 * Attaches topics to bold terms and, for topics that never appear in bold, to the first mention of a kind or
 * component such as Pod or kubelet. Other names, such as "request" or "limit", are also ordinary words, so
 * they match only in bold.
 */
export function findTerms(
  paragraphs: readonly Paragraph[],
  topics: readonly Topic[],
): readonly (readonly TermSpan[])[] {
  const findBoldTopic = (span: Span) =>
    span.kind === 'bold' ? findTopicByName(topics, span.text) : undefined
  const markedTopics = new Set(paragraphs.flat().map(findBoldTopic))
  const splitAtTerms = (text: string): readonly TermSpan[] => {
    const spans: TermSpan[] = []
    let plainText = ''
    for (const part of text.split(LATIN_WORD)) {
      const topic = topics.find((candidate) => isProperName(candidate, part))
      if (topic === undefined || markedTopics.has(topic)) plainText += part
      else {
        markedTopics.add(topic)
        spans.push({ kind: 'text', text: plainText }, { kind: 'text', text: part, topic })
        plainText = ''
      }
    }
    return [...spans, { kind: 'text' as const, text: plainText }].filter((span) => span.text !== '')
  }
  return paragraphs.map((spans) =>
    spans.flatMap((span) => {
      const topic = findBoldTopic(span)
      if (topic !== undefined) return [{ ...span, topic }]
      return span.kind === 'text' ? splitAtTerms(span.text) : [span]
    }),
  )
}
