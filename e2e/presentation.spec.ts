// Tests presentation mode and phones: a presentation remote (PageUp and PageDown) is enough to run a whole
// lesson, and the elements that each step focuses on are legible. `diagrams.spec.ts` checks every lesson.

import { sampleRows } from '../src/session/testing/sample.ts'
import { findBrokenWords } from './broken-words.ts'
import { findUndersizedText, projectorFontSizes } from './undersized-text.ts'
import { expect, findHiddenLabels, languages, test } from './vitrine-page.ts'

// `npm test -- --all` tests one language on a projector and the other on a phone. `npm run test:full` tests
// both languages on a projector.
for (const language of sampleRows(languages, 2))
  test(`at 1024 × 768 a presentation remote runs a whole lesson, with text of at least 20 px, or 16 px in the diagram (${language})`, async ({
    page,
    open,
  }) => {
    await page.setViewportSize({ width: 1024, height: 768 })
    await page.emulateMedia({ reducedMotion: 'reduce' })
    const vitrine = await open({ language, query: { present: '1' } })
    const { column, texts, recap } = vitrine
    const question = column.getByRole('region', { name: texts.lesson.guess })
    const answer = question.getByText(texts.lesson.theAnswer, { exact: true })
    let questionCount = 0
    const violations: string[] = []
    while (!(await recap.isVisible())) {
      const { lesson } = await vitrine.state()
      await vitrine.waitUntilSettled()
      for (const violation of await findUndersizedText(vitrine, projectorFontSizes))
        violations.push(`step ${lesson?.beat}: ${violation}`)
      for (const name of await findHiddenLabels(vitrine)) violations.push(`step ${lesson?.beat}: ${name}`)
      const isQuestionPending = (await question.isVisible()) && !(await answer.isVisible())
      const before = await column.innerText()
      // The page ignores a key press right after a question appears.
      if (isQuestionPending) await page.waitForTimeout(600)
      await page.keyboard.press('PageDown')
      await expect.poll(() => column.innerText()).not.toBe(before)
      if (!isQuestionPending) continue
      // The answer is revealed before the lesson advances.
      questionCount++
      await expect(answer).toBeVisible()
      expect((await vitrine.state()).lesson?.beat).toBe(lesson?.beat)
      if (questionCount > 1) continue
      // PageUp returns to the unanswered question.
      await page.keyboard.press('PageUp')
      await expect(answer).toBeHidden()
      await expect(question).toBeVisible()
    }
    expect(violations).toEqual([])
    expect(questionCount).toBeGreaterThan(2)
    await page.keyboard.press('PageUp')
    await expect(recap).toBeHidden()
  })

test('on a projector, no button of the lab’s dock covers a tab', async ({ page, open }) => {
  await page.setViewportSize({ width: 1024, height: 768 })
  const vitrine = await open({ query: { scenario: 'lab' } })
  const button = await vitrine.button(vitrine.texts.app.userFiles).boundingBox()
  const tabs = await page.getByRole('tablist', { name: vitrine.texts.app.drawer }).boundingBox()
  expect(button!.x + button!.width).toBeLessThanOrEqual(tabs!.x)
})

test('keys pressed on a blank screen are not typed into the terminal', async ({ page, open }) => {
  const vitrine = await open({ query: { scenario: 'lab', present: '1' } })
  const blankScreen = page.getByRole('status', { name: vitrine.texts.app.blank })
  await page.keyboard.type('kubectl get pods\n')
  await expect(page.getByRole('log', { name: vitrine.texts.kubectl.output })).toContainText(
    'No resources found',
  )
  for (const key of ['b', '.', 'k']) {
    await page.keyboard.press('b')
    await expect(blankScreen).toBeVisible()
    await page.keyboard.press(key)
    await expect(blankScreen).toHaveCount(0)
  }
  await expect(page.locator('input:focus')).toHaveValue('')
})

test('lesson playback pauses while the screen is blank or the inspector is open', async ({ open }) => {
  const vitrine = await open({ query: { step: '6.3', present: '1' } })
  const { page, column, texts } = vitrine
  const isClockPaused = async () => {
    const { now } = await vitrine.state()
    await page.waitForTimeout(400)
    const stateAfterWait = await vitrine.state()
    expect(stateAfterWait.lesson?.waiting).toBe(false)
    return stateAfterWait.now === now
  }
  await vitrine.continueButton.click()
  await page.keyboard.press('b')
  await expect.poll(isClockPaused).toBe(true)
  await page.keyboard.press('b')
  await vitrine.clickDiagramItem('node-1')
  await expect.poll(isClockPaused).toBe(true)
  await column.getByRole('button', { name: texts.app.backToLesson }).click()
  await expect.poll(async () => (await vitrine.state()).lesson?.waiting).toBe(true)
})

test('after a power failure, PageDown skips to the event named on the button, and the root cause stays visible', async ({
  page,
  open,
}) => {
  await page.setViewportSize({ width: 1024, height: 768 })
  const vitrine = await open({ query: { scenario: 'rolling-update', step: 'fourth-runs', present: '1' } })
  await vitrine.waitUntilSettled()
  await page.evaluate(() => window.vitrine!.fault({ fault: 'host-down', target: 'node-1' }))
  const isNotReady = async (): Promise<boolean> =>
    (await vitrine.state()).nodes.some(({ name, ready }) => name === 'node-1' && !ready)
  for (let skipLabel = ''; !skipLabel.includes('NotReady'); ) {
    expect(await isNotReady()).toBe(false)
    await expect(vitrine.skipButton).toHaveAttribute('aria-disabled', 'false')
    skipLabel = await vitrine.skipButton.innerText()
    await page.keyboard.press('PageDown')
    await expect(vitrine.skipButton).toHaveAttribute('aria-disabled', 'true')
  }
  await expect.poll(isNotReady).toBe(true)
  // The diagnosis tree for the failed requests has an identical button, so wait until it has faded out.
  await expect(vitrine.nowPanel).not.toContainText('fails')
  await expect(vitrine.nowPanel.getByRole('button', { name: 'Power on node-1' })).toBeInViewport({
    ratio: 0.9,
  })
  await expect(vitrine.skipButton).toBeInViewport({ ratio: 1 })
  expect((await findUndersizedText(vitrine, { ...projectorFontSizes, diagram: 0 })).join('\n')).toBe('')
})

test('in presentation mode, playback pauses when a problem appears', async ({ page, open }) => {
  await page.setViewportSize({ width: 1024, height: 768 })
  const vitrine = await open({ query: { scenario: 'rolling-update', step: 'fourth-runs', present: '1' } })
  await vitrine.waitUntilSettled()
  const faultTime = (await vitrine.state()).now
  await page.evaluate(async () => {
    await window.vitrine!.fault({ fault: 'host-down', target: 'node-2' })
    await window.vitrine!.play()
  })
  await expect(page.getByRole('status').getByText(vitrine.texts.timeline.pausedUntilClick)).toBeAttached()
  await expect(vitrine.nowPanel.getByRole('heading', { level: 3 }).first()).toBeVisible()
  const { now } = await vitrine.state()
  expect(now - faultTime).toBeLessThan(5_000_000)
  // A click on the details must not advance the clock.
  await vitrine.nowPanel.getByRole('heading', { level: 3 }).first().click()
  await page.waitForTimeout(1_000)
  expect((await vitrine.state()).now).toBe(now)
})

/** The steps with the narrowest elements: the user's box, and a dead container on one of four machines. */
const NARROW_STEPS = [
  { scenario: 'why-this-node', step: 'fits' },
  { scenario: 'why-kubernetes', step: 'dark' },
]

const PHONES = [
  { width: 390, height: 844 },
  { width: 360, height: 640 },
] as const

for (const query of NARROW_STEPS)
  test(`on a phone, no word of ${query.scenario} breaks in the middle`, async ({ page, open }) => {
    await page.setViewportSize(PHONES[0])
    await page.emulateMedia({ reducedMotion: 'reduce' })
    const vitrine = await open({ query })
    for (const size of PHONES) {
      await page.setViewportSize(size)
      await expect(vitrine.diagramItem('node-1')).toBeVisible()
      await vitrine.waitUntilSettled()
      expect(await findBrokenWords(page.locator('body')), `${size.width} pixels wide`).toEqual([])
    }
  })
