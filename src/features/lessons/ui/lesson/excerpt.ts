// Cuts a file down to the lines that the step is about and a few around them, so that they stay in sight.

export interface ExcerptLine {
  readonly text: string
  readonly matters: boolean
}

/** Shorter runs of other lines stay whole. */
const MAX_BETWEEN = 4
/** They say what kind of object it is, and its name. */
const AT_THE_TOP = 3
/** In front of a class the lines are large, and few fit: of the others only this one is left. */
const KIND = /^kind:/

const indentOf = (line: string): number => line.length - line.trimStart().length

/**
 * @param fields the beginnings of the lines that matter; lines nested below a field belong to it
 * @param isBrief true when presenting to a class
 */
export function excerptOf(file: string, fields: readonly string[], isBrief = false): readonly ExcerptLine[] {
  const runs: ExcerptLine[][] = []
  let field = Number.POSITIVE_INFINITY
  for (const text of file.trimEnd().split('\n')) {
    const indent = indentOf(text)
    const isBelow = indent > field || (indent === field && text.trimStart().startsWith('- '))
    if (!isBelow) field = Number.POSITIVE_INFINITY
    const isField = fields.some((one) => text.trim().startsWith(one))
    if (isField && !isBelow) field = indent
    const matters = isField || isBelow
    const run = runs.at(-1)
    if (run?.[0]?.matters === matters) run.push({ text, matters })
    else runs.push([{ text, matters }])
  }
  if (isBrief) return runs.flatMap(briefly)
  return runs.flatMap((run, index) =>
    run[0]?.matters === true || run.length <= MAX_BETWEEN
      ? run
      : [...run.slice(0, index === 0 ? AT_THE_TOP : 0), { text: '…', matters: false }],
  )
}

/** Removes the common indentation. In large letters, deeply indented lines would wrap. */
function briefly(run: readonly ExcerptLine[]): readonly ExcerptLine[] {
  if (run[0]?.matters !== true)
    return [...run.filter(({ text }) => KIND.test(text)), { text: '…', matters: false }]
  const edge = Math.min(...run.map(({ text }) => indentOf(text)))
  return run.map(({ text, matters }) => ({ text: `  ${text.slice(edge)}`, matters }))
}
