// Finds words that are split by a line break, such as "kube ctl".

import type { PageArea } from './page-area.ts'

/** Checks only words of up to 12 letters, because a longer word may be wider than its container. */
export const findBrokenWords = (area: PageArea): Promise<string[]> =>
  area.evaluate((root) => {
    const violations: string[] = []
    const range = document.createRange()
    const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT)
    for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
      if (node.parentElement?.checkVisibility({ visibilityProperty: true }) !== true) continue
      for (const { 0: word, index } of (node.textContent ?? '').matchAll(/\b[A-Za-z]{2,12}\b/g)) {
        range.setStart(node, index)
        range.setEnd(node, index + word.length)
        // An ellipsis also gives a word two boxes, but on the same line.
        const tops = [...range.getClientRects()].filter(({ width }) => width > 0).map(({ top }) => top)
        if (Math.max(...tops) - Math.min(...tops) > 4) violations.push(`${word} is broken`)
      }
    }
    return violations
  })
