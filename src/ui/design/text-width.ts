// Estimates text widths and wraps text, for layouts that are computed before rendering.

const NARROW_CHARS = /[iljtfrI.,:;|!'()[\] ]/
const WIDE_CHARS = /[mwMW→×]/
const WIDTHS_IN_EMS = { cjk: 1, narrow: 0.32, wide: 0.86, uppercase: 0.68, other: 0.57 }

/** Returns the estimated width in pixels, given a font size in pixels. */
export function estimateTextWidth(text: string, fontSize: number): number {
  let ems = 0
  for (const char of text) {
    // Characters above U+2E80 are treated as full-width CJK characters.
    if (char > '\u2e80') ems += WIDTHS_IN_EMS.cjk
    else if (NARROW_CHARS.test(char)) ems += WIDTHS_IN_EMS.narrow
    else if (WIDE_CHARS.test(char)) ems += WIDTHS_IN_EMS.wide
    else ems += char >= 'A' && char <= 'Z' ? WIDTHS_IN_EMS.uppercase : WIDTHS_IN_EMS.other
  }
  return ems * fontSize
}

/** Breaks a text into as few lines as possible, of similar width, so that no single word is left at the end. */
export function wrapTextBalanced(text: string, width: number, fontSize: number): readonly string[] {
  const lines = wrapText(text, width, fontSize)
  for (let candidateWidth = width - fontSize; candidateWidth > 0; candidateWidth -= fontSize) {
    const candidateLines = wrapText(text, candidateWidth, fontSize)
    if (candidateLines.length > lines.length) return wrapText(text, candidateWidth + fontSize, fontSize)
  }
  return lines
}

/** Finds Chinese word boundaries. */
const segmenter = new Intl.Segmenter('zh', { granularity: 'word' })

/**
 * Breaks a text into lines of at most `width` pixels, unless a single word is wider. Breaks a name at its
 * hyphens only if the name itself is too wide.
 */
export function wrapText(text: string, width: number, fontSize: number): readonly string[] {
  const lines: string[] = []
  let line = ''
  for (const word of splitWords(text, width, fontSize)) {
    if (line !== '' && estimateTextWidth((line + word).trimEnd(), fontSize) > width) {
      lines.push(line.trimEnd())
      line = ''
    }
    line += word
  }
  return [...lines, line.trimEnd()].filter((wrappedLine) => wrappedLine !== '')
}

/** Splits text into words, each including its trailing spaces and punctuation. */
function splitWords(text: string, width: number, fontSize: number): readonly string[] {
  const words: string[] = []
  for (const { segment, isWordLike } of segmenter.segment(text)) {
    const previousWord = words.at(-1)
    const continuesHyphenatedName =
      previousWord?.endsWith('-') === true && estimateTextWidth(previousWord + segment, fontSize) <= width
    if (previousWord !== undefined && (isWordLike !== true || continuesHyphenatedName))
      words[words.length - 1] = previousWord + segment
    else words.push(segment)
  }
  return words
}
