// The five parts of the course. Each is a run of the lessons in `scenarios/index.ts`.

/** The lesson that each part begins with. */
const FIRST_LESSONS = [
  ['basics', 'why-kubernetes'],
  ['applications', 'rolling-update'],
  ['networking', 'service-requests'],
  ['inside', 'everybody-knows'],
  ['failures', 'broken'],
] as const

export const PART_NAMES = FIRST_LESSONS.map(([part]) => part)

export interface Part<Lesson> {
  readonly name: (typeof PART_NAMES)[number]
  /** The number of its first lesson in the whole course. */
  readonly first: number
  readonly lessons: readonly Lesson[]
}

export function partsOf<Lesson extends { readonly name: string }>(
  all: readonly Lesson[],
): readonly Part<Lesson>[] {
  const starts = FIRST_LESSONS.map(([, lesson]) => all.findIndex(({ name }) => name === lesson))
  return PART_NAMES.map((name, at) => ({
    name,
    first: (starts[at] ?? 0) + 1,
    lessons: all.slice(starts[at], starts[at + 1]),
  }))
}
