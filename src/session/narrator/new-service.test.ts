// The first steps in the lab: looking around keeps the suggestions, and visitors for a new Service wait for its rules.
import { expect, test } from 'vitest'
import { openPage } from '../testing/page.ts'
import { narrate } from './narrate.ts'
import { Lab, textOf } from './testing/lab.ts'

test('a command that only looks leaves the first suggestions in place', async () => {
  const page = await openPage('lab')
  page.type('get pods')
  page.wait(2)
  expect(narrate(page.session).suggestions.map(({ id }) => id)).toContain('run')
})

const lab = new Lab()

/** Creates a Service, and stops while its list is stored and its rules are not written yet. */
function expose(): void {
  lab.try()
  lab.session.kubectl('expose deployment web --name=front --port=80', {})
  lab.wait(0.2)
}

function visit(): void {
  lab.session.act({ do: 'send-requests', service: 'default/front', perSecond: 10 })
  lab.wait(10)
}

test('the suggested visitors begin when the rules are there, and none is lost', () => {
  expose()
  const does = lab.narration().suggestions.find(({ id }) => id === 'visits')?.does
  const from = does !== undefined && 'visits' in does ? (does.from ?? 0) : 0
  expect(from).toBeGreaterThan(lab.session.cursor)
  lab.session.seek({ at: from })
  visit()
  expect(lab.cardsThatSay(/refused|no answer/)).toEqual([])
})

test('visitors who come sooner are told so, and the command that made the Service gets no blame', () => {
  expose()
  visit()
  const [created, sent] = lab.cards()
  expect(created?.losses).toBeNull()
  expect(textOf(sent!)).toMatch(/no Pod for it yet.*gets an answer now/s)
  expect(sent?.losses).toBeNull()
})
