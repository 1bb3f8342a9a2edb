// Random acts, one after the other: whichever the narrator blames or thanks has really changed the number of lost requests.
import { expect, test } from 'vitest'
import { sampled } from '../testing/sweep.ts'
import { Lab } from './testing/lab.ts'
import { misjudged, nameOf, plans } from './testing/what-if.ts'

const TOO_CLOSE: Readonly<Record<number, readonly string[]>> = {
  // The repair did end these losses. But the cluster would have left the machine out two seconds later, so the counts can't show it.
  147: ['mend 1: ended'],
  // A request went to the Pod that the taint had evicted. It is one loss among many, so the counts can't show it.
  148: ['taint node node-1 a=b:NoExecute: caused'],
}

const ALL = plans(1, 150).map((plan, index) => [plan.map(nameOf).join(', '), plan, index] as const)

test.each(sampled(ALL, 50))('%s', (_name, plan, index) => {
  expect(misjudged(new Lab(), plan)).toEqual(TOO_CLOSE[index] ?? [])
})
