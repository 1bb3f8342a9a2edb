// Tests the cards for Docker's commands, which compare Docker with the cluster beside it.
import { expect, test } from 'vitest'
import { openPage } from '../testing/page.ts'
import { narrate } from './narrate.ts'

test('what Docker starts has no one to replace it, and what is stopped stays so', async () => {
  const page = await openPage('lab')
  page.wait(5)
  page.type('docker run -d --name shop nginx')
  page.wait(6)
  page.type('docker ps')
  page.wait(1)
  page.type('docker stop shop')
  page.wait(3)
  const cards = narrate(page.session).cards.map(({ act, lines }) => [
    act.en,
    lines.map(({ text }) => text.en),
  ])
  expect(cards).toEqual([
    [
      'You started the container shop with Docker',
      [expect.stringMatching(/^This container is on docker-host.*Kubernetes would\.$/)],
    ],
    [
      'You stopped the container shop',
      [expect.stringMatching(/^shop stays stopped.*a controller would replace it/)],
    ],
  ])
})

test.each([
  ['docker restart shop', []],
  ['docker stop shop; docker start shop', []],
  ['docker rm -f shop', [expect.stringMatching(/^shop is gone for good.*a controller would replace it/)]],
])('%s: what is told of the container is so afterwards', async (line, told) => {
  const page = await openPage('lab')
  page.wait(5)
  page.type('docker run -d --name shop nginx')
  page.wait(6)
  page.type(line)
  page.wait(15)
  const lines =
    narrate(page.session)
      .cards.at(-1)
      ?.lines.map(({ text }) => text.en) ?? []
  expect(lines.filter((text) => !text.startsWith('This container is on docker-host'))).toEqual(told)
})

test('a container that is ended with ^C was not refused, and keeps its name', async () => {
  const page = await openPage('lab')
  page.wait(5)
  page.type('docker run --name shop nginx', {}, 10)
  page.session.kubectl('\u0003', {}, true)
  page.wait(5)
  const { cards } = narrate(page.session)
  expect(cards.map(({ act }) => act.en).join()).not.toMatch(/[0-9a-f]{12}/)
  expect(cards.map(({ outcome }) => outcome?.en)).not.toContain('refused')
  expect(cards[0]?.act.en).toBe('You started the container shop with Docker')
})
