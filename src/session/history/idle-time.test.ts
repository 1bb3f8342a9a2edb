// Tests that a page that stays open keeps no more as time passes, and still knows everything that has happened.

import { beforeAll, expect, test } from 'vitest'
import { TestBackend } from '../../entrypoints/backend/testing/test-backend.ts'
import { seconds } from '../../simulator/micros.ts'
import { checksAt } from '../readers/frames/checks-at.ts'
import { listWrites } from '../readers/inspector/inspect.ts'
import type { Session } from '../session.ts'

let backend: TestBackend
let session: Session
const retained: Record<number, { events: number; checkpoints: number }> = {}
const digests: Record<number, string> = {}
const seekMinute = (minute: number) => backend.call('seek', { at: session.start + seconds(60 * minute) })

beforeAll(async () => {
  backend = await TestBackend.open({ scenario: 'lab', nodes: 1, etcd: 1 })
  session = backend.backend.session
  await backend.call('kubectl', { line: 'kubectl run early --image=nginx:1.29' })
  for (let minute = 1; minute <= 120; minute++) {
    await seekMinute(minute)
    const { segments } = session.branch.recording
    retained[minute] = {
      events: segments.reduce((sum, { body, length }) => sum + (body === null ? 0 : length), 0),
      checkpoints: segments.filter(({ checkpoint }) => checkpoint !== null).length,
    }
    digests[minute] = await backend.call('digest')
  }
})

test('the events and checkpoints in memory stop growing', () => {
  expect(retained[120]!.events).toBeLessThan(1.5 * Math.max(retained[20]!.events, retained[25]!.events))
  expect(retained[120]!.checkpoints).toBeLessThan(retained[20]!.checkpoints + 14)
})

test('what happened before the idle time is still in the log and in a walkthrough', async () => {
  const { seq } = session.branch.diagram.at(session.length).terminal.values()[0]!
  expect(JSON.stringify(await backend.call('log'))).toContain('Pod/default/early')
  expect((await backend.call('walkthrough', seq)).outcome).toBe('done')
})

test('the inspector shows an object’s latest version', async () => {
  const { stdout } = await backend.call('kubectl', {
    line: 'kubectl get node node-1 -o jsonpath={.metadata.resourceVersion}',
  })
  expect(listWrites(session, '/registry/minions/node-1').at(-1)?.revision).toBe(Number(stdout))
})

test('the list of events and the export count the idle time that they omit', async () => {
  const { dropped, total } = await backend.call('events', { level: 'noise', limit: 1 })
  expect(dropped).toBeGreaterThan(total)
  expect(dropped + total).toBe(session.length)
  expect(JSON.parse(await backend.call('export', 'chrome-trace')).otherData.droppedEvents).toBe(dropped)
})

test('the checks still run', async () => {
  await backend.call('checks')
  expect(checksAt(session.branch, session.length)?.violated).toEqual([])
})

test('a rewind into the idle time finds the same history, and can branch off there', async () => {
  await seekMinute(50)
  expect(await backend.call('digest')).toBe(digests[50])
  const replayed = session.branch.recording.segments.filter(({ isIdle, body }) => isIdle && body !== null)
  expect(replayed.length).toBeLessThan(20)
  const { stdout } = await backend.call('kubectl', { line: 'kubectl get pod early' })
  expect(stdout).toMatch(/Running +0 +(49|50)m/)
})
