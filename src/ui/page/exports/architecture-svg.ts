// Converts the Architecture view's figure to an SVG of basic shapes and text, which can be edited in a
// drawing program or used on a slide.

const SVG_NAMESPACE = 'http://www.w3.org/2000/svg'
const PAINT_PROPERTIES = ['fill', 'stroke', 'stroke-width', 'stroke-dasharray', 'stroke-linecap', 'opacity']

/** Matches the controls, which are left out of exported images. `data-unsaved` excludes any other element. */
export const CONTROLS_SELECTOR = '[role="switch"], .zoom-buttons, [data-unsaved]'

function createSvgElement(name: string, attributes: Readonly<Record<string, string | number>>): SVGElement {
  const element = document.createElementNS(SVG_NAMESPACE, name)
  for (const [key, value] of Object.entries(attributes)) element.setAttribute(key, String(value))
  return element
}

/**
 * Returns a function that converts a CSS color to `rgb()` or `rgba()` by painting it on a canvas, or to
 * `none` if it is transparent. Drawing programs don't support the computed values of `color-mix()`.
 */
function createColorNormalizer(): (color: string) => string {
  const context = document.createElement('canvas').getContext('2d', { willReadFrequently: true })
  return (color) => {
    if (context === null || !/^(color|rgb|okl)/.test(color)) return color
    context.clearRect(0, 0, 1, 1)
    context.fillStyle = color
    context.fillRect(0, 0, 1, 1)
    const [red, green, blue, alpha = 0] = context.getImageData(0, 0, 1, 1).data
    if (alpha === 0) return 'none'
    return alpha === 255
      ? `rgb(${red},${green},${blue})`
      : `rgba(${red},${green},${blue},${(alpha / 255).toFixed(2)})`
  }
}

/** Returns the z-index of the closest React Flow node, edge or overlay that contains the element. */
function getZIndex(element: Element): number {
  const container = element.closest(
    '.react-flow__node, .react-flow__edges > svg, .react-flow__viewport-portal',
  )
  return container === null ? 0 : Number(getComputedStyle(container).zIndex) || 0
}

/** @param fonts `@font-face` rules with the font files inlined */
export function figureToSvg(figure: Element, fonts: string): SVGSVGElement {
  const normalizeColor = createColorNormalizer()
  const { width, height } = figure.getBoundingClientRect()
  const shapes = convertToShapes(figure, normalizeColor)
  const svg = document.createElementNS(SVG_NAMESPACE, 'svg')
  for (const [name, value] of Object.entries({ width, height, viewBox: `0 0 ${width} ${height}` }))
    svg.setAttribute(name, String(value))
  const fontStyle = createSvgElement('style', {})
  fontStyle.textContent = fonts
  const background = normalizeColor(getComputedStyle(figure.closest('#stage') ?? figure).backgroundColor)
  svg.append(fontStyle, createSvgElement('rect', { width, height, fill: background }), ...shapes)
  return svg
}

/** Converts an element's visible descendants to SVG shapes, positioned relative to its top left corner. */
function convertToShapes(root: Element, normalizeColor: (color: string) => string): readonly SVGElement[] {
  const { left, top } = root.getBoundingClientRect()

  function convertBox(element: Element, style: CSSStyleDeclaration): readonly SVGElement[] {
    const box = element.getBoundingClientRect()
    const border = Number.parseFloat(style.borderTopWidth)
    const [fill, stroke] = [
      normalizeColor(style.backgroundColor),
      border > 0 ? normalizeColor(style.borderTopColor) : 'none',
    ]
    if (fill === 'none' && stroke === 'none') return []
    const radius = style.borderBottomRightRadius
    const rx = Math.min(box.height / 2, radius.endsWith('%') ? box.height : Number.parseFloat(radius))
    const dashes = style.borderTopStyle === 'dashed' ? { 'stroke-dasharray': '4 3' } : {}
    const bounds = { x: box.left - left, y: box.top - top, width: box.width, height: box.height, rx }
    return [createSvgElement('rect', { ...bounds, fill, stroke, 'stroke-width': border, ...dashes })]
  }

  function convertTextNodes(element: Element, style: CSSStyleDeclaration): readonly SVGElement[] {
    const range = document.createRange()
    const font = {
      'font-family': style.fontFamily,
      'font-size': style.fontSize,
      'font-weight': style.fontWeight,
    }
    return [...element.childNodes].flatMap((node) => {
      if (!(node instanceof Text) || node.data.trim() === '') return []
      range.setStart(node, node.data.length - node.data.trimStart().length)
      range.setEnd(node, node.data.trimEnd().length)
      const box = range.getBoundingClientRect()
      // The Inter font's baseline is at 80% of the line's height.
      const text = createSvgElement('text', {
        x: box.left - left,
        y: box.top - top + box.height * 0.8,
        fill: normalizeColor(style.color),
        ...font,
      })
      text.textContent = node.data.trim()
      if (style.textDecorationStyle !== 'wavy') return [text]
      // SVG has no wavy underline, which marks a stale value.
      const halfWaveWidth = 3
      const firstHalfWave = `q${halfWaveWidth / 2}-2.4 ${halfWaveWidth} 0`
      const otherHalfWaves = `t${halfWaveWidth} 0`.repeat(Math.floor(box.width / halfWaveWidth))
      const d = `M${box.left - left} ${box.bottom - top}${firstHalfWave}${otherHalfWaves}`
      return [
        text,
        createSvgElement('path', { d, fill: 'none', stroke: normalizeColor(style.textDecorationColor) }),
      ]
    })
  }

  function convertGeometry(element: SVGGeometryElement, style: CSSStyleDeclaration): readonly SVGElement[] {
    const { a, b, c, d, e, f } = element.getScreenCTM() ?? new DOMMatrix()
    const geometry = ['d', 'cx', 'cy', 'r', 'pathLength'].flatMap((name) => {
      const value = element.getAttribute(name)
      return value === null ? [] : [[name, value]]
    })
    const paintAttributes = PAINT_PROPERTIES.map((name) => [
      name,
      normalizeColor(style.getPropertyValue(name)),
    ])
    const transform = `matrix(${[a, b, c, d, e - left, f - top].join(' ')})`
    return [
      createSvgElement(element.localName, {
        ...Object.fromEntries([...geometry, ...paintAttributes]),
        transform,
      }),
    ]
  }

  return [...root.querySelectorAll('*')]
    .filter((element) => element.closest(`${CONTROLS_SELECTOR}, .visually-hidden, title`) === null)
    .filter(isVisible)
    .map((element) => ({ element, layer: getZIndex(element) }))
    .sort((first, second) => first.layer - second.layer)
    .flatMap(({ element }) => {
      const style = getComputedStyle(element)
      if (element instanceof SVGGeometryElement) return convertGeometry(element, style)
      return [...convertBox(element, style), ...convertTextNodes(element, style)]
    })
}

/** Replaces `Element.checkVisibility`, which Safari has only since 17.4. */
function isVisible(element: Element): boolean {
  const { visibility, display } = getComputedStyle(element)
  if (visibility !== 'visible' || display === 'contents') return false
  for (let ancestor: Element | null = element; ancestor !== null; ancestor = ancestor.parentElement) {
    const style = getComputedStyle(ancestor)
    if (style.display === 'none' || style.opacity === '0') return false
  }
  return true
}
