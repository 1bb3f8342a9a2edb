// A result that a student hands in. It's an address: the student's actions follow the `#`, which browsers send to no server.

/** The part of an address that says what was done. */
export interface HandedIn {
  /** The part that names the exercise, the incident or the exam. */
  readonly search: string
  /** The name that the student gave. */
  readonly by: string
  /** The time at which the student began, by the student's clock, in milliseconds since 1970. */
  readonly begun: number
  /** The number of hints that the student opened. */
  readonly help: number
  readonly sawSolution: boolean
  /** The seconds spent on an exam, by the student's clock. 0 for everything else. */
  readonly seconds: number
  /**
   * The student's actions, as the host writes them. An exam has one text for each task, which is empty if the task was not
   * opened.
   */
  readonly records: readonly string[]
}

const DID = 'did'
/** Some programs show the letters of an address as they are, and not as `%E5`. Each part ends before what begins the next one. */
const ADDRESS = /\?([^\s#?]{1,600})#([^\s#?<>"]{1,400000})/g
/** A class, and some who handed in twice. */
const MAX_RESULTS = 100
const MAX_NAME = 60

export const addressOfResult = ({
  search,
  by,
  begun,
  help,
  sawSolution,
  seconds,
  records,
}: HandedIn): string => {
  const fragment = new URLSearchParams({
    by: by.slice(0, MAX_NAME),
    begun: String(begun),
    help: String(help),
    ...(sawSolution ? { solution: '1' } : {}),
    ...(seconds > 0 ? { seconds: String(seconds) } : {}),
    [DID]: records.join('.'),
  })
  return `./?${search}#${fragment}`
}

/** Finds the results in a text, and ignores the rest. A result that was pasted twice counts once. */
export const readHandedIn = (text: string): readonly HandedIn[] =>
  [...new Map([...text.matchAll(ADDRESS)].map((found) => [found[0], found])).values()]
    .slice(0, MAX_RESULTS)
    .flatMap(([, search = '', fragment = '']) => {
      const given = new URLSearchParams(fragment)
      const did = given.get(DID)
      const number = (name: string): number => {
        const value = Number(given.get(name))
        return Number.isFinite(value) ? value : 0
      }
      if (did === null || did === '') return []
      return [
        {
          search,
          by: (given.get('by') ?? '').slice(0, MAX_NAME),
          begun: number('begun'),
          help: number('help'),
          sawSolution: number('solution') === 1,
          seconds: number('seconds'),
          // A sign behind an address belongs to the sentence around it.
          records: (/^[\w.-]*/.exec(did)?.[0] ?? '').replace(/\.$/, '').split('.'),
        },
      ]
    })

/** True if the page shows what somebody else did. */
export const isReplay = new URLSearchParams(globalThis.location?.hash.slice(1)).has(DID)

/** Parameters that name what was done. The others say how it is shown. */
const PLACE = ['exercises', 'exercise', 'night', 'level', 'exam', 'seed', 'tasks']

/** The exercise, exam or incident that the page's own address names. */
export function searchOfPage(): string {
  const given = new URLSearchParams(window.location.search)
  return String(new URLSearchParams([...given].filter(([name]) => PLACE.includes(name))))
}
