// Exports the current view as a self-contained image, without its controls. The Application view is cropped
// to its visible area, while the Architecture and Sequence views are exported in full.

import type { Options } from 'modern-screenshot'
import { domToBlob, domToForeignObjectSvg } from 'modern-screenshot'
import { useFullSizeFigure } from '../../store/mode.ts'
import { CONTROLS_SELECTOR, figureToSvg } from './architecture-svg.ts'
import { sequenceToSvg, svgToPng } from './sequence-svg.ts'

export type ImageFormat = 'svg' | 'png'

/** PNGs are rendered at twice the screen size, for printing and projection. */
const SCALE = 2

export async function exportViewImage(format: ImageFormat): Promise<Blob> {
  const sequence = document.querySelector('.sequence')
  if (sequence === null && document.querySelector('.figure') === null) return await exportDiagramImage(format)
  const fonts = await inlineLoadedFonts()
  const svg =
    sequence === null
      ? await readFullSizeFigure((figure) => figureToSvg(figure, fonts))
      : sequenceToSvg(sequence, fonts)
  return format === 'png' ? await svgToPng(svg, SCALE) : svgToBlob(svg)
}

async function exportDiagramImage(format: ImageFormat): Promise<Blob> {
  const diagram = document.getElementById('stage')
  if (diagram === null) throw new Error('there is no diagram on this page')
  const style = getComputedStyle(diagram)
  const options: Options = {
    backgroundColor: style.backgroundColor,
    filter: (node) => !(node instanceof Element && node.matches(CONTROLS_SELECTOR)),
    font: { cssText: await inlineLoadedFonts() },
    // Skip custom properties, which are already resolved in the computed styles.
    includeStyleProperties: [...style].filter((name) => !name.startsWith('--')),
  }
  if (format === 'png') return await domToBlob(diagram, { ...options, type: 'image/png', scale: SCALE })
  return svgToBlob(await domToForeignObjectSvg(diagram, options))
}

const svgToBlob = (svg: SVGElement): Blob =>
  new Blob([new XMLSerializer().serializeToString(svg)], { type: 'image/svg+xml' })

/**
 * Returns `@font-face` rules with inlined files. Fonts are split by Unicode range, and only the subsets that
 * the page has loaded are included.
 */
async function inlineLoadedFonts(): Promise<string> {
  const loadedFonts = new Set<string>()
  for (const { family, unicodeRange, status } of document.fonts)
    if (status === 'loaded') loadedFonts.add(`${stripQuotes(family)} ${unicodeRange}`)
  const rules = [...document.styleSheets]
    .flatMap(({ cssRules }) => [...cssRules])
    .filter((rule) => rule instanceof CSSFontFaceRule)
    .filter(({ style }) =>
      loadedFonts.has(
        `${stripQuotes(style.getPropertyValue('font-family'))} ${style.getPropertyValue('unicode-range')}`,
      ),
    )
  return (await Promise.all(rules.map(inlineFontFile))).join('\n')
}

const stripQuotes = (family: string): string => family.replaceAll(/["']/g, '')

async function inlineFontFile({ cssText, parentStyleSheet }: CSSFontFaceRule): Promise<string> {
  const url = /url\("([^"]+)"\)/.exec(cssText)?.[1]
  if (url === undefined) return cssText
  const response = await fetch(new URL(url, parentStyleSheet?.href ?? document.baseURI))
  return cssText.replace(url, await readAsDataUrl(await response.blob()))
}

const readAsDataUrl = (file: Blob): Promise<string> =>
  new Promise((resolve, reject) => {
    const reader = new FileReader()
    reader.onload = () => resolve(String(reader.result))
    reader.onerror = () => reject(reader.error ?? new Error('a font cannot be read'))
    reader.readAsDataURL(file)
  })

/** React Flow renders its nodes, its edges and its portals in successive effects. */
const FRAMES_TO_RENDER = 5

/**
 * Makes the Architecture view render a full-size copy of its figure off screen, and passes it to `read`.
 * The figure on screen may have a compact layout, which omits the arrow labels.
 * @throws if the Architecture view is not shown
 */
async function readFullSizeFigure<Result>(read: (figure: Element) => Result): Promise<Result> {
  useFullSizeFigure.setState({ isRequested: true })
  try {
    for (let frame = 0; frame < FRAMES_TO_RENDER; frame++) await new Promise(requestAnimationFrame)
    const figure = document.querySelector('.architecture-copy .figure')
    if (figure === null) throw new Error('the Architecture view is not shown')
    return read(figure)
  } finally {
    useFullSizeFigure.setState({ isRequested: false })
  }
}
