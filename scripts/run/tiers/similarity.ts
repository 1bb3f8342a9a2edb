// Scores texts by the rare words that they share with a query (Okapi BM25). A test of some code names the same fields, flags and
// messages as that code, wherever the test stands.

/** BM25's usual constants: how soon a repeated word stops counting, and how much a long text is marked down. */
const SATURATION = 1.2
const LENGTH_WEIGHT = 0.75

/** The words of a text in lower case and without a plural's s. `gracePeriod` and `grace-period` both yield three: the parts and the whole. */
function wordsOf(text: string): readonly string[] {
  return (text.match(/[A-Za-z]+(?:[-_][A-Za-z]+)*/g) ?? []).flatMap((name) => {
    const parts = name.match(/[A-Z]+(?![a-z])|[A-Z]?[a-z]+/g) ?? []
    const words = parts.length > 1 ? [...parts, parts.join('')] : parts
    return words.map((word) => word.toLowerCase().replace(/s$/, ''))
  })
}

function countWords(text: string) {
  const words = wordsOf(text)
  const counts = new Map<string, number>()
  for (const word of words) counts.set(word, (counts.get(word) ?? 0) + 1)
  return { counts, length: words.length }
}

/** A score for each text's name. It is 0 if the text has none of the query's words. */
export type Search = (query: string) => ReadonlyMap<string, number>

/** @param texts by their names */
export function indexTexts(texts: ReadonlyMap<string, string>): Search {
  const documents = [...texts].map(([name, text]) => ({ name, ...countWords(text) }))
  const meanLength = documents.reduce((sum, { length }) => sum + length, 0) / documents.length
  const rarityOf = (word: string): number => {
    const having = documents.filter(({ counts }) => counts.has(word)).length
    return Math.log(1 + (documents.length - having + 0.5) / (having + 0.5))
  }
  return (query) => {
    const terms = [...countWords(query).counts].map(([word, count]) => ({
      word,
      weight: rarityOf(word) * Math.sqrt(count),
    }))
    return new Map(
      documents.map(({ name, counts, length }) => {
        const damping = SATURATION * (1 - LENGTH_WEIGHT + (LENGTH_WEIGHT * length) / meanLength)
        const score = terms.reduce((sum, { word, weight }) => {
          const count = counts.get(word) ?? 0
          return sum + (weight * count) / (count + damping)
        }, 0)
        return [name, score]
      }),
    )
  }
}
