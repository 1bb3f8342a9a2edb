// The Chinese words for the lines that a check prints. Scripts exist once, in English, so their authors can put a file beside them:
// `check.zh-CN.json` for `check.sh`. Its keys are printed lines with `{}` for parts that change. A translation has the same parts in
// the same order, or by their numbers: `{2}`.

export type Answers = Readonly<Record<string, string>>

/**
 * For each line that a check may print, the percentage of the step that is missing. The values are stored beside the script, in
 * `check.missing.json` for `check.sh`, with keys as in `Answers`.
 */
export type Missing = Readonly<Record<string, number>>

/** The partial credit for a step whose check failed, from 0 to 1. It is 0 if a printed line has no entry in `missing`. */
export function shareDone(output: string, missing: Missing): number {
  const known = Object.entries(missing)
  const parts = output
    .split('\n')
    .filter((line) => line.trim() !== '')
    .map((line) => known.find(([english]) => partsOf(line, english.split('{}')) !== null)?.[1] ?? 100)
  const left = parts.reduce((rest, part) => rest - part, 100)
  return parts.length === 0 ? 0 : Math.max(0, left) / 100
}

/** Each line in Chinese, where there is a translation. */
export function translateLines(output: string, answers: Answers): string {
  const known = Object.entries(answers)
  return output
    .split('\n')
    .map((line) => {
      for (const [english, chinese] of known) {
        const parts = partsOf(line, english.split('{}'))
        if (parts !== null) return fill(chinese, parts)
      }
      return line
    })
    .join('\n')
}

/** The parts of a line between these texts. Null: the line is another one. */
function partsOf(line: string, texts: readonly string[]): readonly string[] | null {
  const [first = '', ...others] = texts
  if (!line.startsWith(first)) return null
  const parts: string[] = []
  let end = first.length
  for (const [index, text] of others.entries()) {
    const isLast = index === others.length - 1
    const at = isLast ? Math.max(line.length - text.length, end) : line.indexOf(text, end)
    if (at < 0 || !line.startsWith(text, at)) return null
    parts.push(line.slice(end, at))
    end = at + text.length
  }
  return end === line.length ? parts : null
}

function fill(text: string, parts: readonly string[]): string {
  let next = 0
  return text.replace(/\{(\d?)\}/g, (_written, number: string) => {
    next += 1
    return parts[number === '' ? next - 1 : Number(number) - 1] ?? ''
  })
}
