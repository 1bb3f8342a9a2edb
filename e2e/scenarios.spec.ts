// Plays a scenario to its end by the clock of the lab. It must reach the same milestones as without a page.
// src/features/lessons/scenarios/lessons.test.ts plays the other scenarios by the same clock in Node.js.

import { playHeadless } from './headless.ts'
import { expect, test } from './vitrine-page.ts'

test('pod-creation plays to its end', async ({ open }) => {
  test.setTimeout(300_000)
  const expected = await playHeadless('pod-creation')
  expect(expected.failures).toEqual([])
  const vitrine = await open()
  const { page, texts } = vitrine
  const { stopped } = texts.timeline
  await vitrine.toLab()
  const end = page.getByText(stopped.end)
  const quiet = page.getByText(stopped.quiet)
  await page.evaluate(() => window.vitrine!.play(2000))
  for (;;) {
    await expect(end.or(quiet).first()).toBeVisible({ timeout: 90_000 })
    if (await end.isVisible()) break
    // The next chapter's command is ready.
    const { now } = await vitrine.state()
    await vitrine.button(texts.timeline.play).click()
    await expect.poll(async () => (await vitrine.state()).now).toBeGreaterThan(now)
  }
  await expect(vitrine.notices.filter({ hasText: /\S/ })).toHaveCount(0)
  const { milestones } = await vitrine.state()
  // The reader's pauses lie between the commands, so the cluster's own events may come before or after them.
  expect(milestones.map(({ id }) => id).sort()).toEqual(expected.milestones.map(({ id }) => id).sort())
})
