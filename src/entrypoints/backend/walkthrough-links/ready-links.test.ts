// The search's ready walkthroughs must work on the start page's cluster.

import { expect, test } from 'vitest'
import { sampleRows } from '../../../simulator/testing/sample.ts'
import { FLOWS } from '../../../ui/course/topics/flows.ts'
import { TestBackend } from '../testing/test-backend.ts'

const walkthroughs = FLOWS.flatMap(({ walkthrough }) => walkthrough ?? [])

test.each(sampleRows(walkthroughs, 6, 1))('$title.en opens a walkthrough', async ({ actions }) => {
  const report = await new TestBackend().call('openWalkthrough', { actions, step: '2' })
  expect(report).toMatchObject({ hasWalkthrough: true, isAtStep: true, error: null })
  expect(report.actions.filter(({ status }) => status !== 'done')).toEqual([])
})
