// The time that an exercise takes, as its author wrote it or as the page says it.
import { useTexts } from '../../../../ui/i18n/use-texts.ts'

/** Authors write `15`, `15 min` or `15 minutes`. Null: something else. */
export function minutesIn(time: string): number | null {
  const [, number] = /^\s*(\d+)\s*(?:m(?:in(?:ute)?s?)?\.?)?\s*$/i.exec(time) ?? []
  return number === undefined ? null : Number(number)
}

/** The time that an exercise takes, in the page's language if it's a number of minutes. */
export function useTimeNeeded(): (time: string) => string {
  const { minutes } = useTexts().course
  return (time) => {
    const number = minutesIn(time)
    return number === null ? time : minutes(number)
  }
}
