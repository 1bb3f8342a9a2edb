// Tests that a Service without a ready Pod counts as trouble only if no Pod is starting, and if nobody wanted it empty.
import { expect, test } from 'vitest'
import type { Session } from '../session.ts'
import { openPage } from '../testing/page.ts'
import { narrate } from './narrate.ts'

const SHOP = 'create deployment shop --image=nginx:1.29'
const EXPOSE = 'create service clusterip shop --tcp=80'

/** The sentences about the Service's Pods, with their tone. */
const toldOf = (session: Session) =>
  narrate(session)
    .cards.flatMap(({ lines }) => lines)
    .filter(({ text }) => /The Service shop (can’t|stays|has|now)/.test(text.en))
    .map(({ text, tone }) => [text.en, tone])

async function after(...lines: readonly (string | number)[]): Promise<ReturnType<typeof toldOf>> {
  const page = await openPage('lab')
  page.wait(20)
  for (const line of lines) {
    if (typeof line === 'number') page.wait(line)
    else page.type(line)
  }
  return toldOf(page.session)
}

const NOT_YET = ['The Service shop can’t answer yet: its Pods aren’t ready.', 'plain']
const NOW = ['The Service shop now has 1 Pod on its list.', 'plain']

test.each([
  ['after its Deployment', [SHOP, EXPOSE, 10]],
  ['before its Deployment', [EXPOSE, SHOP, 10]],
])('a Service that is made %s waits, and nothing is wrong', async (_, lines) => {
  const told = await after(...lines)
  expect(told).toContainEqual(NOW)
  expect(told.filter(([, tone]) => tone !== 'plain')).toEqual([])
})

test('while its Pods start, it says so', async () => {
  expect(await after(EXPOSE, 1)).toEqual([NOT_YET])
})

test('a Service whose Pods went by wish is not in trouble; one that looks for another label is', async () => {
  const gone = await after(SHOP, EXPOSE, 10, 'scale deployment shop --replicas=0', 5)
  expect(gone.at(-1)).toEqual([expect.stringContaining('no Pods left'), 'plain'])
  const mistyped = `patch service shop -p '{"spec":{"selector":{"app":"shopp"}}}'`
  expect((await after(SHOP, EXPOSE, 10, mistyped, 5)).at(-1)).toEqual([
    expect.stringContaining('so they fail'),
    'trouble',
  ])
})
