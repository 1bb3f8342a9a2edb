// Finds texts of a picture that lie on each other, stick out of their mark, or are too small to read.

import type { Locator } from '@playwright/test'

export const textFaults = (picture: Locator, leastPixels: number): Promise<string[]> =>
  picture.evaluate((root, least) => {
    const found: string[] = []
    const texts: { said: string; box: DOMRect }[] = []
    const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT)
    for (let text = walker.nextNode(); text !== null; text = walker.nextNode()) {
      const element = text.parentElement
      const said = text.textContent?.trim() ?? ''
      if (
        element === null ||
        said === '' ||
        element.closest('.visually-hidden') ||
        !element.checkVisibility()
      )
        continue
      const size = Number.parseFloat(getComputedStyle(element).fontSize)
      if (size < least - 0.05) found.push(`${said}: ${size} px`)
      const range = document.createRange()
      range.selectNodeContents(text)
      // A pin stands on the edge of its thing.
      const mark = element.closest('.pins') ? undefined : element.closest('button')?.getBoundingClientRect()
      for (const { x, y, width, height } of range.getClientRects()) {
        if (mark !== undefined && (x < mark.left - 1 || x + width > mark.right + 1))
          found.push(`${said}: sticks out`)
        // A line's box is higher than its letters. The rows scroll under the head, and out of sight.
        const isRow = element.closest('tbody') !== null
        const below = isRow ? 1e5 + (root.querySelector('.application-room')?.scrollTop ?? 0) : 0
        texts.push({ said, box: new DOMRect(x, below + y + (height - 0.8 * size) / 2, width, 0.8 * size) })
      }
    }
    texts.sort((a, b) => a.box.top - b.box.top)
    for (const [index, a] of texts.entries())
      for (const b of texts.slice(index + 1)) {
        if (b.box.top >= a.box.bottom) break
        if (Math.min(a.box.right, b.box.right) - Math.max(a.box.left, b.box.left) > 1)
          found.push(`${a.said} lies on ${b.said}`)
      }
    return found
  }, leastPixels)
