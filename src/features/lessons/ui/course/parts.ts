// The parts of the course. Each lesson's file names its part.

export const PART_NAMES = ['basics', 'applications', 'networking', 'inside', 'failures'] as const

export type PartName = (typeof PART_NAMES)[number]

export interface Part<Lesson> {
  readonly name: PartName
  /** The number of its first lesson in the whole course. */
  readonly first: number
  readonly lessons: readonly Lesson[]
}

/** @param all in the order of the course */
export const partsOf = <Lesson extends { readonly part: PartName | null }>(
  all: readonly Lesson[],
): readonly Part<Lesson>[] =>
  PART_NAMES.map((name) => ({
    name,
    first: all.findIndex(({ part }) => part === name) + 1,
    lessons: all.filter(({ part }) => part === name),
  }))
