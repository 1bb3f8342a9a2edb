// A lesson that ends in the report: there, back to the lesson's end, and on to the screen for one's own files.

import { reportTexts } from '../src/features/rehearsals/ui/texts.ts'
import { expect, test } from './vitrine-page.ts'

const PLAYED = { timeout: 90_000 }

test('the last lesson ends in the report of its cluster, and invites one’s own files', async ({
  page,
  open,
}) => {
  test.setTimeout(180_000)
  await page.emulateMedia({ reducedMotion: 'reduce' })
  const vitrine = await open({ query: { scenario: 'drain', step: 'cart' } })
  const texts = reportTexts.en
  await vitrine.goOn.click()
  await vitrine.column.getByRole('button', { name: vitrine.texts.lesson.willItSurvive }).click()
  await expect(page.getByRole('table').getByText(texts.rehearsals.rollout('cart'))).toBeVisible(PLAYED)
  await vitrine.button(texts.toCluster).click()
  await expect(vitrine.recap).toBeVisible(PLAYED)
  await page.getByRole('link', { name: vitrine.texts.lesson.ownYaml }).click()
  await expect(page.getByRole('heading', { name: vitrine.texts.ownFiles.dropHere })).toBeVisible()
})
