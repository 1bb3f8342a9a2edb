// Random acts, one after the other: whichever the narrator blames or thanks has really changed the number of lost requests.
import { expect, test } from 'vitest'
import { sampled } from '../testing/sweep.ts'
import { Lab } from './testing/lab.ts'
import { misjudged, nameOf, plans } from './testing/what-if.ts'

const PLANS = sampled(plans(1, 200), 70).map((plan) => [plan.map(nameOf).join(', '), plan] as const)

test.each(PLANS)('%s', (_name, plan) => {
  expect(misjudged(new Lab(), plan)).toEqual([])
})
