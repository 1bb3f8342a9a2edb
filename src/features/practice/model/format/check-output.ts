// Translates and scores the lines that an exercise's check script prints. Scripts are written only in
// English, so authors can add a translation file: `check.zh-CN.json` for `check.sh`. Its keys are output
// lines with `{}` placeholders. A translation uses the placeholders in the same order, or refers to them by
// number, as in `{2}`.

export type CheckTranslations = Readonly<Record<string, string>>

/**
 * The percentage of a step's credit that is deducted for each line that a check may print. It is stored in
 * `check.missing.json` for `check.sh`, with the same kind of keys as `CheckTranslations`.
 */
export type CheckDeductions = Readonly<Record<string, number>>

/**
 * Returns the partial credit for a step whose check failed, from 0 to 1. It is 0 if the output is empty or a
 * line has no entry in `deductions`.
 */
export function computePartialCredit(output: string, deductions: CheckDeductions): number {
  const templates = Object.entries(deductions)
  const percentages = output
    .split('\n')
    .filter((line) => line.trim() !== '')
    .map(
      (line) => templates.find(([english]) => matchTemplate(line, english.split('{}')) !== null)?.[1] ?? 100,
    )
  const remaining = percentages.reduce((total, percentage) => total - percentage, 100)
  return percentages.length === 0 ? 0 : Math.max(0, remaining) / 100
}

/** Translates each line into Chinese. Lines without a translation are unchanged. */
export function translateLines(output: string, translations: CheckTranslations): string {
  const templates = Object.entries(translations)
  return output
    .split('\n')
    .map((line) => {
      for (const [english, chinese] of templates) {
        const values = matchTemplate(line, english.split('{}'))
        if (values !== null) return fillTemplate(chinese, values)
      }
      return line
    })
    .join('\n')
}

/** Returns the placeholder values between a template's literals, or null if the line doesn't match. */
function matchTemplate(line: string, literals: readonly string[]): readonly string[] | null {
  const [first = '', ...others] = literals
  if (!line.startsWith(first)) return null
  const values: string[] = []
  let end = first.length
  for (const [index, literal] of others.entries()) {
    const isLast = index === others.length - 1
    const position = isLast ? Math.max(line.length - literal.length, end) : line.indexOf(literal, end)
    if (position < 0 || !line.startsWith(literal, position)) return null
    values.push(line.slice(end, position))
    end = position + literal.length
  }
  return end === line.length ? values : null
}

function fillTemplate(template: string, values: readonly string[]): string {
  let placeholderCount = 0
  return template.replace(/\{(\d?)\}/g, (_match, number: string) => {
    placeholderCount += 1
    const position = number === '' ? placeholderCount : Number(number)
    return values[position - 1] ?? ''
  })
}
