// Random acts that overlap: each line that a card gives as a result of its act would be missing without that act.
import { describe, expect, test } from 'vitest'
import { Lab } from './testing/lab.ts'
import { crowdedPlans, MASTER_FAULTS, miscredited, nameOf } from './testing/what-if.ts'

describe.each([
  ['one control plane', 1, crowdedPlans(5, 20)],
  ['three control planes', 3, crowdedPlans(4, 20, MASTER_FAULTS)],
] as const)('%s', (_cluster, controlPlanes, all) => {
  test.each(all.map((plan) => [plan.map(nameOf).join(', '), plan] as const))('%s', (_name, plan) => {
    expect(miscredited(new Lab(controlPlanes), plan)).toEqual([])
  })
})
