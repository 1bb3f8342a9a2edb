// Makes the exercise that a number stands for. The same number gives the same night to a whole class.

import type { FolderFiles } from '../../../../session/protocol/calls.ts'
import { randomFrom } from '../../../../session/protocol/seeded-random.ts'
import type { NightItem } from './choose-night.ts'
import { chooseNight } from './choose-night.ts'
import { twoAtOnce } from './two-at-once.ts'
import type { Varies } from './vary.ts'
import { textOf, vary } from './vary.ts'

/** The file `nights/structure.json`. */
export interface Order {
  readonly items: readonly NightItem[]
  /** For all nights. */
  readonly varies: Varies
}

/** @param read the files of a night, by its path */
export async function makeNight(
  { items, varies }: Order,
  read: (path: string) => Promise<FolderFiles>,
  { level, number }: { readonly level: number; readonly number: number },
): Promise<FolderFiles> {
  const random = randomFrom(number)
  const quantity = random()
  const draws = [random(), random()]
  const [first = {}, second] = await Promise.all(
    chooseNight(items, level, number).map(async (path, index) => {
      const files = await read(path)
      const own: Varies = JSON.parse(textOf(files['index.json'])).night.varies ?? {}
      return vary(vary(files, own, draws[index] ?? 0), varies, quantity)
    }),
  )
  return second === undefined ? first : twoAtOnce(first, second)
}
