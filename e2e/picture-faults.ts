// Finds what can't be read in a lesson's picture, whichever view draws it: a text that is too small, cut, outside its mark, or on top
// of another text, and a close-up that needs more room than it has.

import type { Locator } from '@playwright/test'

/** @param minPixels the smallest allowed font size */
export const pictureFaults = (stage: Locator, minPixels: number): Promise<string[]> =>
  stage.evaluate((picture, min) => {
    const MARKS =
      '.pod-mark, .container-mark, .record-mark, .service-mark, .band-mark, .machine, .program, .held, .window, .grid-owner, .grid-child, .grid-wall, .grid-gate, .grid-node'
    const faults: string[] = []
    const texts: { readonly name: string; readonly box: DOMRect; readonly node: Node }[] = []
    const isInside = (inner: DOMRect, outer: DOMRect): boolean =>
      inner.left >= outer.left - 1 &&
      inner.right <= outer.right + 1 &&
      inner.top >= outer.top - 1 &&
      inner.bottom <= outer.bottom + 1
    /** The part that no ancestor hides or scrolls away. */
    const clipped = (box: DOMRect, element: Element | null): DOMRect => {
      if (element === null) return box
      const outer = getComputedStyle(element).overflow === 'visible' ? box : element.getBoundingClientRect()
      const [left, top] = [Math.max(box.left, outer.left), Math.max(box.top, outer.top)]
      const [width, height] = [
        Math.min(box.right, outer.right) - left,
        Math.min(box.bottom, outer.bottom) - top,
      ]
      return clipped(new DOMRect(left, top, Math.max(0, width), Math.max(0, height)), element.parentElement)
    }
    const walker = document.createTreeWalker(picture, NodeFilter.SHOW_TEXT)
    for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
      const [owner, name] = [node.parentElement, node.textContent?.trim() ?? '']
      if (
        owner === null ||
        name === '' ||
        !owner.checkVisibility({ opacityProperty: true, visibilityProperty: true })
      )
        continue
      // Signs and tickets lie on top of marks by design.
      if (
        owner.closest(
          'title, .fault-mark, .pin, .visually-hidden, .figure-ticket, .figure-mark, .figure-loop-mark',
        ) !== null
      )
        continue
      const size = Number.parseFloat(getComputedStyle(owner).fontSize)
      if (size < min - 0.01) faults.push(`"${name}" has ${size} px`)
      const range = document.createRange()
      range.selectNodeContents(node)
      const isUpright = getComputedStyle(owner).writingMode !== 'horizontal-tb'
      for (const { x, y, width, height } of range.getClientRects()) {
        // The letters take less height than their line.
        const box = isUpright
          ? new DOMRect(x + (width - size * 0.8) / 2, y, size * 0.8, height)
          : new DOMRect(x, y + (height - size * 0.8) / 2, width, size * 0.8)
        const holder = owner.closest(MARKS) ?? owner.closest('.close-up, .request-strip')
        if (holder !== null && !isInside(box, holder.getBoundingClientRect()))
          faults.push(`"${name}" leaves its mark`)
        const shown = clipped(box, owner)
        if (shown.width > 2 && shown.height > 2) texts.push({ name, box: shown, node })
        // A text that is partly scrolled out of sight vertically is still reachable.
        if (
          shown.width > 2 &&
          shown.height > 2 &&
          shown.width < box.width - 2 &&
          owner.closest(MARKS) !== null
        )
          faults.push(`"${name}" is clipped`)
      }
      if (
        owner.closest(MARKS) !== null &&
        /^[\w.-]{2,12}$/.test(name) &&
        !name.includes('-') &&
        new Set([...range.getClientRects()].map(({ top }) => top)).size > 1
      )
        faults.push(`"${name}" is broken inside the word`)
    }
    for (const [index, one] of texts.entries())
      for (const other of texts.slice(index + 1)) {
        const across = Math.min(one.box.right, other.box.right) - Math.max(one.box.left, other.box.left)
        const down = Math.min(one.box.bottom, other.box.bottom) - Math.max(one.box.top, other.box.top)
        if (one.node !== other.node && across > 1 && down > 1)
          faults.push(`"${one.name}" overlaps "${other.name}"`)
      }
    const room = picture.querySelector('.close-up-room')
    if (room !== null && room.scrollHeight > room.clientHeight + 2)
      faults.push(`the close-up needs ${room.scrollHeight} px, and has ${room.clientHeight}`)
    return [...new Set(faults)]
  }, minPixels)
