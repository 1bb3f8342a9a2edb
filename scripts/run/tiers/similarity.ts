// Scores texts by the rare words that they share with a query. A test of some code names the same fields, flags and messages as
// that code, wherever the test stands.

import MiniSearch from 'minisearch'

/** The words of a text in lower case and without a plural's s. `gracePeriod` and `grace-period` both yield three: the parts and the whole. */
function wordsOf(text: string): string[] {
  return (text.match(/[A-Za-z]+(?:[-_][A-Za-z]+)*/g) ?? []).flatMap((name) => {
    const parts = name.match(/[A-Z]+(?![a-z])|[A-Z]?[a-z]+/g) ?? []
    const words = parts.length > 1 ? [...parts, parts.join('')] : parts
    return words.map((word) => word.toLowerCase().replace(/s$/, ''))
  })
}

/** A score for the name of each text that has one of the query's words. */
export type Search = (query: string) => ReadonlyMap<string, number>

/** @param texts by their names */
export function indexTexts(texts: ReadonlyMap<string, string>): Search {
  const index = new MiniSearch({ fields: ['text'], tokenize: wordsOf })
  index.addAll([...texts].map(([id, text]) => ({ id, text })))
  return (query) => {
    const words = wordsOf(query)
    // A word that the query repeats counts more, but not in proportion.
    const boostTerm = (term: string): number => Math.sqrt(words.filter((word) => word === term).length)
    const found = index.search(query, { tokenize: () => [...new Set(words)], boostTerm })
    // MiniSearch multiplies a score by the number of matching words, which would prefer long texts.
    return new Map(found.map(({ id, score, queryTerms }) => [id, score / queryTerms.length]))
  }
}
