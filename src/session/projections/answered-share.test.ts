// The share of answered requests when requests begin to fail without a change of the rules.

import { expect, test } from 'vitest'
import type { ClientRequest } from './answered-share.ts'
import { answeredShare } from './answered-share.ts'

/** A letter is a request to that Pod, four in a second. A capital letter is a lost one. */
const requestsOf = (letters: string): readonly ClientRequest[] =>
  [...letters].map((letter, seq) => {
    const address = letter.toLowerCase()
    return { seq, at: seq * 250_000, entrance: 'node-1', address, node: 'node-1', ok: letter === address }
  })

test.each([
  ['all Pods have stopped answering', 'abababababABABABAB', 0],
  ['a few losses may be chance', 'abababababababABAB', 78],
  ['one Pod was not asked since', 'abababababAAAAAAAA', 69],
  ['one of two Pods is dead', 'AbAbAbAbAbAbAbAbAb', 50],
])('%s', (_case, letters, share) => {
  expect(answeredShare(requestsOf(letters), 4, 2).share).toBe(share)
})
