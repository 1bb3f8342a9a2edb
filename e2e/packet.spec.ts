// Tests the Packet view in the lab: the round trip of the user's request, a dropped client request, and the
// projector and phone layouts.

import { expectAccessible } from './accessible.ts'
import type { VitrinePage } from './vitrine-page.ts'
import { expect, test } from './vitrine-page.ts'

const STEP_COUNT = 18

/** A client on node-1 calls a Service whose Pod is on node-3. */
async function sendRequest(vitrine: VitrinePage): Promise<void> {
  const shell = (line: string) => vitrine.page.evaluate((command) => window.vitrine!.shell(command), line)
  const buildNodeFlags = (node: string): string =>
    `--image=nginx --overrides='{"spec":{"nodeName":"${node}"}}'`
  await shell(
    `kubectl run client ${buildNodeFlags('node-1')}; kubectl run web --port=80 --expose ${buildNodeFlags('node-3')}`,
  )
  await vitrine.advanceSeconds(30)
  await shell('kubectl exec client -- curl -s web')
  await expect(vitrine.column.getByRole('navigation').getByRole('button')).toHaveCount(STEP_COUNT)
}

/** Finds diagram text that is too small, clipped or overlapping. */
const findLayoutViolations = ({ packetView }: VitrinePage, minFontSize: number): Promise<string[]> =>
  packetView.locator('.packet-diagram').evaluate((diagram, minSize) => {
    const texts = [...diagram.querySelectorAll('b, code, span, del, figcaption')].filter(
      (element) => element.textContent !== '',
    )
    return texts.flatMap((text) => {
      const box = text.getBoundingClientRect()
      const containerBox = (
        text.closest('.packet-center, .packet-element, .packet-pod') ?? diagram
      ).getBoundingClientRect()
      const overlaps = (other: Element): boolean => {
        const { left, right, top, bottom } = other.getBoundingClientRect()
        const isDisjoint =
          left > box.right - 2 || right < box.left + 2 || top > box.bottom - 4 || bottom < box.top + 4
        return !isDisjoint && !other.contains(text) && !text.contains(other)
      }
      const checks = {
        small: Number.parseFloat(getComputedStyle(text).fontSize) < minSize,
        cut:
          text.scrollWidth > text.clientWidth + 1 ||
          box.right > containerBox.right + 1 ||
          box.bottom > containerBox.bottom + 1,
        covered: texts.some(overlaps),
      }
      return Object.entries(checks).flatMap(([violation, isViolated]) =>
        isViolated ? [`${text.textContent}: ${violation}`] : [],
      )
    })
  }, minFontSize)

test('traces the user’s curl request through DNS to another node and back', async ({ page, open }) => {
  const vitrine = await open({ query: { scenario: 'lab', view: 'packet' } })
  const { packetView, column, texts } = vitrine
  await expect(packetView.getByRole('button', { name: /curl/ })).toBeVisible()
  await sendRequest(vitrine)
  await expect(packetView).toContainText('web.default.svc.cluster.local')
  for (let step = 1; step < 7; step++) await page.keyboard.press('ArrowRight')
  await expect(packetView.getByRole('deletion')).toContainText(':80')
  await expectAccessible(page)
  await packetView.getByRole('button', { name: /iptables-save.*DNAT/ }).click()
  await expect(page.getByRole('textbox', { name: texts.kubectl.input })).toHaveValue(/^ssh node-1 /)
  await page.keyboard.press('Enter')
  await expect(page.getByRole('log', { name: texts.kubectl.output })).toContainText('--to-destination')
  for (let step = 7; step < STEP_COUNT; step++) await vitrine.button('Next hop').click()
  await expect(column.getByRole('rowheader')).toHaveText(['client', 'DNAT', 'web', 'conntrack'])
  await page.keyboard.press('ArrowLeft')
  await expect(vitrine.currentStep).toHaveAccessibleName(/^17/)
})

test('the Now panel links to the hop where a request is dropped', async ({ page, open }) => {
  const vitrine = await open({ query: { scenario: 'lab' } })
  await vitrine.deployWebWithTraffic()
  await page.evaluate(() => window.vitrine!.fault({ fault: 'host-down', target: 'node-3' }))
  await vitrine.advanceSeconds(10)
  await expectAccessible(page, '.timeline')
  await vitrine.nowPanel.getByRole('button', { name: vitrine.texts.column.traceFailedRequest }).click()
  await expect(vitrine.column.getByRole('heading')).toContainText('node-3')
  await expect(vitrine.packetView).toContainText('powered off')
  await expectAccessible(page)
  await vitrine.button('Close the Packet view').click()
  await expect(vitrine.nowPanel).toBeVisible()
})

for (const { name, language, query, minFontSize, ...size } of [
  { name: 'a projector', language: 'en', query: { present: '1' }, minFontSize: 16, width: 1024, height: 768 },
  { name: 'a phone', language: 'zh-CN', query: {}, minFontSize: 11, width: 390, height: 844 },
] as const)
  test(`every step is legible on ${name}`, async ({ page, open }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' })
    const vitrine = await open({ language, query: { scenario: 'lab', view: 'packet', ...query } })
    await sendRequest(vitrine)
    await page.setViewportSize(size)
    await vitrine.waitUntilSettled()
    const violations: string[] = []
    for (let step = 1; step <= STEP_COUNT; step++) {
      await expect(vitrine.column).toContainText(vitrine.texts.lesson.stepOf(step, STEP_COUNT))
      violations.push(
        ...(await findLayoutViolations(vitrine, minFontSize)).map((violation) => `${step}: ${violation}`),
      )
      await page.keyboard.press('PageDown')
    }
    expect(violations).toEqual([])
  })

test('a lesson waits for the Packet view only when the user opens it', async ({ page, open }) => {
  const loadedChunks = new Set<string>()
  const prefetchedChunks = new Set<string>()
  page.on('request', (request) => {
    const [, chunk] = /assets\/packet-(view|column|calls)-/.exec(request.url()) ?? []
    if (chunk === undefined) return
    loadedChunks.add(chunk)
    if (request.headers().purpose === 'prefetch') prefetchedChunks.add(chunk)
  })
  const vitrine = await open({ query: { scenario: 'service-requests' } })
  await vitrine.finishLesson()
  expect([...loadedChunks].filter((chunk) => !prefetchedChunks.has(chunk))).toEqual([])
  await vitrine.showView('packet')
  await expect(vitrine.packetView).toContainText('iptables')
  expect([...loadedChunks].sort()).toEqual(['calls', 'column', 'view'])
})
