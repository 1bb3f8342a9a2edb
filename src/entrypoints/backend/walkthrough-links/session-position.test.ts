import { expect, test } from 'vitest'
import { TestBackend } from '../testing/test-backend.ts'

/** What the slide shows once the worker has found the story's steps in its idle time. */
async function readSlide(page: TestBackend) {
  await page.call('follow', { restMillis: 1_200 })
  for (let view = null; ; ) {
    view = page.backend.frame()!.architecture?.walkthrough ?? view
    const { outline, isComplete } = view!.story!
    const position = outline.findIndex(({ state }) => state === 'current') + 1
    if (isComplete) return { heading: view!.caption.heading.en, position, total: outline.length }
    let checkCount = 0
    page.backend.simulateAhead(() => ++checkCount > 20)
  }
}

test('the slides of a node failure open again as they were, also the two that have the same time', async () => {
  const page = new TestBackend()
  await page.call('openWalkthrough', { actions: [{ type: 'off', value: 'node-2' }], step: '1' })
  for (let position = 1; position <= 5; position++) {
    const slide = await readSlide(page)
    expect(slide).toMatchObject({ position, total: 7 })
    if (position >= 4) {
      expect(slide.heading).toMatch(position === 4 ? /taint/ : /waits/)
      const history = page.backend.snapshot(0)!.textAtStep!
      const restored = await TestBackend.open({ scenario: 'file', history })
      expect(await readSlide(restored)).toEqual(slide)
      await restored.call('stepWalkthrough', 1)
      expect(await readSlide(restored)).toMatchObject({ position: position + 1, total: 7 })
    }
    await page.call('stepWalkthrough', 1)
  }
})
