// Parses and formats the estimated duration of an exercise.

import { courseTexts } from '../../../../ui/i18n/course-texts.ts'
import { useTexts } from '../../../../ui/i18n/use-texts.ts'

/** Accepts forms such as `15`, `15 min` and `15 minutes`. Returns null for anything else. */
export function parseMinutes(time: string): number | null {
  const [, digits] = /^\s*(\d+)\s*(?:m(?:in(?:ute)?s?)?\.?)?\s*$/i.exec(time) ?? []
  return digits === undefined ? null : Number(digits)
}

/** Returns a formatter that localizes a number of minutes and leaves other text unchanged. */
export function useFormatEstimatedTime(): (time: string) => string {
  const { minutes } = useTexts(courseTexts)
  return (time) => {
    const count = parseMinutes(time)
    return count === null ? time : minutes(count)
  }
}
