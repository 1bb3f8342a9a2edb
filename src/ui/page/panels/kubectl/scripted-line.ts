// Distinguishes the commands that a lesson ran from those that the learner typed.

interface LessonInput {
  readonly typedLines: readonly string[]
  readonly handsOn: { readonly attempts: number } | null
}

/** @param lesson null unless the learner is following a lesson's script */
export function isScriptedLine(line: string, lesson: LessonInput | null): boolean {
  if (lesson === null) return false
  // Until a hands-on step ends, the terminal includes the learner's attempts, which `typedLines` omits.
  const hasAttempts = (lesson.handsOn?.attempts ?? 0) > 0
  return !hasAttempts && !lesson.typedLines.includes(line)
}
