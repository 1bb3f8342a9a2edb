// Random acts that overlap: each line that a card gives as a result of its act would be missing without that act.
import { describe, expect, test } from 'vitest'
import { Lab } from './testing/lab.ts'
import { crowdedPlans, MASTER_FAULTS, miscredited, nameOf } from './testing/what-if.ts'

/** Faults of the narrator that are not mended yet, by the number of the plan. */
const STILL_WRONG: Readonly<Record<number, string>> = {
  11: 'mend 2: The ReplicaSet controller deletes web-*, which has redis:8.',
}

describe.each([
  ['one control plane', 1, crowdedPlans(5, 20)],
  ['three control planes', 3, crowdedPlans(4, 20, MASTER_FAULTS)],
] as const)('%s', (_cluster, controlPlanes, all) => {
  test.each(all.map((plan, index) => [plan.map(nameOf).join(', '), plan, index] as const))(
    '%s',
    (_name, plan, index) => {
      const known = controlPlanes === 1 ? STILL_WRONG[index] : undefined
      expect(miscredited(new Lab(controlPlanes), plan)).toEqual(known === undefined ? [] : [known])
    },
  )
})
