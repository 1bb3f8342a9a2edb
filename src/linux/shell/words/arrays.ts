// Elements of bash's arrays. Those of an associative array come out in the order of bash's hash table, since scripts print them.
import { utf8 } from '../../encodings/base64.ts'
import type { Elements } from '../variables.ts'

const OFFSET = 2_166_136_261
const PRIME = 16_777_619
const BUCKETS = 1_024

function bucketOf(key: string): number {
  let hash = OFFSET
  for (const byte of utf8(key)) hash = Math.imul(hash, PRIME) ^ byte
  return hash & (BUCKETS - 1)
}

/** The elements in the order in which bash lists them. */
export function ordered(elements: Elements, isAssociative: boolean): Elements {
  if (!isAssociative) return elements
  const placed = elements.map((element, at) => ({ element, at, bucket: bucketOf(element[0]) }))
  // In one bucket the newest comes first.
  return placed.sort((a, b) => a.bucket - b.bucket || b.at - a.at).map(({ element }) => element)
}

export const listOf = (values: readonly string[], first = 0): Elements =>
  values.map((value, i) => [String(first + i), value] as const)

/** The elements with one added or replaced. */
export function withElement(
  elements: Elements,
  key: string,
  value: string,
  isAssociative: boolean,
): Elements {
  const element = [key, value] as const
  const last = elements.at(-1)
  if (last === undefined || (!isAssociative && Number(last[0]) < Number(key))) return [...elements, element]
  const place = elements.findIndex(([one]) => (isAssociative ? one === key : Number(one) >= Number(key)))
  if (place < 0) return [...elements, element]
  return elements.toSpliced(place, elements[place]?.[0] === key ? 1 : 0, element)
}

/** The number after the last one, from which `+=` goes on. */
export const nextIndex = (elements: Elements): number => Number(elements.at(-1)?.[0] ?? -1) + 1

/** Marks the value of an argument as an array for `declare` and its like. No script can write this character. */
export const LIST_MARK = '\0'
