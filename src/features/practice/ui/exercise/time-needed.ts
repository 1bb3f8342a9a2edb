// The time that an exercise takes, as its author wrote it or as the page says it.
import { useCourseTexts } from '../../../../ui/i18n/course-texts.ts'

/** Authors write `15`, `15 min` or `15 minutes`. Null: something else. */
export function minutesIn(time: string): number | null {
  const [, number] = /^\s*(\d+)\s*(?:m(?:in(?:ute)?s?)?\.?)?\s*$/i.exec(time) ?? []
  return number === undefined ? null : Number(number)
}

/** The time that an exercise takes, in the page's language if it's a number of minutes. */
export function useTimeNeeded(): (time: string) => string {
  const { minutes } = useCourseTexts()
  return (time) => {
    const number = minutesIn(time)
    return number === null ? time : minutes(number)
  }
}
