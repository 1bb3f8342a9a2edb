// The exercise that a night's number stands for. Each level has nights of its own. After them all come again, in another order.

import { randomFrom } from '../../../../session/protocol/seeded-random.ts'

/** A night as `nights/structure.json` lists it. */
export interface NightItem {
  readonly path: string
  /** From 1. */
  readonly level: number
  /** The error of those who are lost, on a night on which only some are. Such nights can come together. */
  readonly loses?: string
}

/** On the last level, two things break. */
const TWO_AT_ONCE = 4
export const LEVELS = [1, 2, 3, TWO_AT_ONCE] as const

/**
 * The paths of what breaks on this night, in its order.
 * @param nights from easy to hard
 * @param number from 1
 */
export const chooseNight = (nights: readonly NightItem[], level: number, number: number): readonly string[] =>
  inTurn(level === TWO_AT_ONCE ? pairsOf(nights) : soloOf(nights, level), number)

const soloOf = (nights: readonly NightItem[], level: number): readonly (readonly string[])[] =>
  nights.filter((night) => night.level === level).map(({ path }) => [path])

/** With errors that differ, so that one sees what each cure has helped. */
const pairsOf = (nights: readonly NightItem[]): readonly (readonly string[])[] =>
  nights.flatMap(({ path, loses }) =>
    nights
      .filter((other) => loses !== undefined && other.loses !== undefined && other.loses !== loses)
      .map((other) => [path, other.path]),
  )

function inTurn(nights: readonly (readonly string[])[], number: number): readonly string[] {
  const index = Math.max(0, number - 1)
  const round = Math.floor(index / nights.length)
  const order = [...nights]
  const random = randomFrom(round)
  for (let last = order.length - 1; round > 0 && last > 0; last--) {
    const other = Math.floor(random() * (last + 1))
    const moved = order[last] ?? []
    order[last] = order[other] ?? []
    order[other] = moved
  }
  return order[index % nights.length] ?? []
}
