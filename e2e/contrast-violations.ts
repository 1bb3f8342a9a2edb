// Finds diagram text with too little contrast against its background. axe can't evaluate it, because the
// shapes overlap.

import type { PageArea } from './page-area.ts'

/** The lowest ratio that WCAG accepts for any text. */
const MIN_RATIO = 3

export const findContrastViolations = (diagram: PageArea): Promise<string[]> =>
  diagram.evaluate((root, minRatio) => {
    type Color = readonly [red: number, green: number, blue: number, alpha: number]
    const canvas = new OffscreenCanvas(1, 1).getContext('2d', { willReadFrequently: true })!
    const parse = (color: string): Color => {
      canvas.clearRect(0, 0, 1, 1)
      canvas.fillStyle = 'transparent'
      canvas.fillStyle = color
      canvas.fillRect(0, 0, 1, 1)
      const [red = 0, green = 0, blue = 0, alpha = 0] = canvas.getImageData(0, 0, 1, 1).data
      return [red, green, blue, alpha / 255]
    }
    const blend = (backdrop: Color, [red, green, blue, alpha]: Color): Color => [
      backdrop[0] + (red - backdrop[0]) * alpha,
      backdrop[1] + (green - backdrop[1]) * alpha,
      backdrop[2] + (blue - backdrop[2]) * alpha,
      1,
    ]
    // Converts an sRGB channel (0 to 255) to linear light (0 to 1), as WCAG defines it.
    const toLinear = (value: number): number =>
      value <= 10 ? value / 3294 : ((value / 255 + 0.055) / 1.055) ** 2.4
    // The WCAG relative luminance, plus the 0.05 offset from the contrast ratio formula.
    const luminance = ([red, green, blue]: Color): number =>
      0.2126 * toLinear(red) + 0.7152 * toLinear(green) + 0.0722 * toLinear(blue) + 0.05
    const getEffectiveOpacity = (element: Element | null): number =>
      element === null
        ? 1
        : Number(getComputedStyle(element).opacity) * getEffectiveOpacity(element.parentElement)
    const getEffectiveColor = (element: Element, property: 'color' | 'backgroundColor'): Color => {
      const style = getComputedStyle(element)
      const isFilled = element instanceof (property === 'color' ? SVGElement : SVGGeometryElement)
      const [red, green, blue, alpha] = parse(isFilled ? style.fill : style[property])
      return [
        red,
        green,
        blue,
        alpha * getEffectiveOpacity(element) * (isFilled ? Number(style.fillOpacity) : 1),
      ]
    }

    // `elementsFromPoint` skips elements with `pointer-events: none`, so override that temporarily.
    const sheet = new CSSStyleSheet()
    sheet.replaceSync('*:not(svg *) { pointer-events: auto !important }')
    document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet]
    const violations = new Set<string>()
    const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT)
    for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
      const [owner, text] = [node.parentElement, node.textContent?.trim() ?? '']
      if (owner === null || text === '' || owner.closest('.visually-hidden, :disabled') !== null) continue
      const range = document.createRange()
      range.selectNodeContents(node)
      const [box] = range.getClientRects()
      const stack =
        box === undefined ? [] : document.elementsFromPoint(box.x + box.width / 2, box.y + box.height / 2)
      if (!stack.includes(owner) || getEffectiveOpacity(owner) === 0) continue
      const layers = stack.slice(stack.indexOf(owner)).toReversed()
      const background = layers
        .map((layer) => getEffectiveColor(layer, 'backgroundColor'))
        .reduce(blend, [255, 255, 255, 1])
      const [a, b] = [luminance(background), luminance(blend(background, getEffectiveColor(owner, 'color')))]
      const ratio = Math.max(a, b) / Math.min(a, b)
      if (ratio < minRatio) violations.add(`"${text}" has a contrast of ${ratio.toFixed(1)}`)
    }
    document.adoptedStyleSheets = document.adoptedStyleSheets.filter((other) => other !== sheet)
    return [...violations]
  }, MIN_RATIO)
