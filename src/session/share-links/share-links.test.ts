// Tests that a share link restores the user's position: a lesson step (`beat` in the state), a challenge with
// the user's commands, or a custom scenario.
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { loadScenarios } from '../../entrypoints/backend/built-in-scenarios.ts'
import { toCallError } from '../../entrypoints/backend/call-error.ts'
import { SessionBackend } from '../../entrypoints/backend/session-backend.ts'
import { lessonNames } from '../../features/lessons/model/testing/lesson-names.ts'
import { sampleRows } from '../../simulator/testing/sample.ts'
import type { OpenOptions } from '../protocol/calls.ts'

await loadScenarios()

async function open(options: OpenOptions): Promise<SessionBackend> {
  const backend = new SessionBackend()
  await backend.prepare('open', [options])
  await backend.prepare('state', [])
  const { replay } = backend.call('open', [options])
  // A link from the current release must never be reported as diverged.
  if (options.shared !== undefined) expect(replay).toEqual({ history: 'same', skipped: [] })
  return backend
}

const reopenFromLink = (backend: SessionBackend): Promise<SessionBackend> =>
  open({ scenario: 'lab', shared: backend.call('share', []) })

/** Presses Continue and skips the animation. */
function pressContinue(backend: SessionBackend): void {
  backend.call('next', [])
  if (backend.call('state', []).lesson?.waiting === false) backend.call('next', [])
}

const lessonOf = (backend: SessionBackend) => backend.frame()?.lesson

test('a link created in a lesson opens at the same step', async () => {
  const backend = await open({ scenario: 'pod-creation' })
  while ((backend.call('state', []).lesson?.beat ?? 0) < 6) pressContinue(backend)
  const reopened = await reopenFromLink(backend)
  expect(reopened.call('state', [])).toEqual(backend.call('state', []))
  // In the `'words'` phase, the step's animation has ended and its text is shown.
  expect(lessonOf(reopened)).toMatchObject({ step: 6, phase: 'words', isOffScript: false })
  // The lesson continues from the restored position.
  pressContinue(backend)
  pressContinue(reopened)
  expect(reopened.call('state', [])).toEqual(backend.call('state', []))
})

test("a link created during a step's animation opens at that step", async () => {
  const backend = await open({ scenario: 'pod-creation' })
  backend.call('goToStep', [3])
  while (backend.call('state', []).lesson?.waiting) backend.call('next', [])
  backend.tick(700)
  expect((await reopenFromLink(backend)).call('state', []).lesson?.beat).toBe(4)
})

test("a link created after leaving the lesson restores the user's commands and can return to the step", async () => {
  const backend = await open({ scenario: 'pod-creation' })
  while ((backend.call('state', []).lesson?.beat ?? 0) < 4) pressContinue(backend)
  const lessonState = backend.call('state', [])
  backend.call('fault', [{ fault: 'process-down', target: 'etcd-2' }])
  backend.call('kubectl', [{ line: 'create configmap greeting' }])
  backend.call('step', [{ size: 'message', direction: 1 }])
  const reopened = await reopenFromLink(backend)
  expect(reopened.call('state', [])).toEqual(backend.call('state', []))
  expect(lessonOf(reopened)).toMatchObject({ step: 4, isOffScript: true })
  reopened.call('next', [])
  expect(reopened.call('state', [])).toEqual(lessonState)
})

test.each(sampleRows([...new Set(['rolling-update', ...lessonNames()])], 18))(
  '%s continues from an early and a late step when opened from a link created after a fault',
  async (scenario) => {
    const backend = await open({ scenario })
    const stepCount = lessonOf(backend)?.steps ?? 0
    for (const step of new Set([2, stepCount - 1])) {
      backend.call('goToStep', [step])
      backend.call('fault', [{ fault: 'partition', target: 'node-1' }])
      backend.call('seek', [{ at: backend.session.cursor + 8_000_000 }])
      const reopened = await reopenFromLink(backend)
      for (const currentBackend of [backend, reopened]) {
        currentBackend.call('next', [])
        currentBackend.call('goToStep', [Math.min(stepCount, step + 2)])
      }
      expect(reopened.call('state', []), `step ${step}`).toEqual(backend.call('state', []))
    }
  },
)

test('a link created in a challenge restores its commands and outcome', async () => {
  const backend = await open({ scenario: 'pod-creation' })
  const [firstChallenge] = backend.session.scenario.challenges
  backend.call('challenge', [firstChallenge!.id])
  const reopenedAtStart = await reopenFromLink(backend)
  expect(lessonOf(reopenedAtStart)?.challenge).toEqual(lessonOf(backend)?.challenge)

  for (const line of ['cordon node-1', 'delete pod -l app=web']) backend.call('kubectl', [{ line }])
  backend.call('seek', [{ at: backend.session.cursor + 30_000_000 }])
  const { challenge } = lessonOf(backend) ?? {}
  expect(challenge?.outcome).toBe('reached')
  const reopened = await reopenFromLink(backend)
  expect(lessonOf(reopened)).toMatchObject({ isOffScript: true, challenge })
  expect(reopened.call('state', [])).toEqual(backend.call('state', []))
})

test('a link includes a custom scenario and its texts', async () => {
  const file = readFileSync('src/features/lessons/scenarios/who-keeps-it.yaml', 'utf8').replace(
    /^name: .*/m,
    'name: my-own',
  )
  const backend = await open({ scenario: 'file', file })
  pressContinue(backend)
  const reopened = await reopenFromLink(backend)
  expect(reopened.frame()?.scenario).toEqual({
    ...backend.frame()?.scenario,
    isShared: true,
    sharedCommandCount: 2,
  })
  expect(reopened.call('state', [])).toEqual(backend.call('state', []))
})

test('sharing fails with LongLink if the link would be too long', async () => {
  const backend = await open({ scenario: 'lab' })
  const note = Array.from({ length: 60_000 }, (_, i) => ((i * i * 7919) % 65_521).toString(36)).join('')
  backend.call('kubectl', [{ line: 'get pods', files: { 'note.txt': note } }])
  await backend.prepare('share', [])
  let thrownError: unknown
  try {
    backend.call('share', [])
  } catch (error) {
    thrownError = error
  }
  expect(toCallError(thrownError).code).toBe('LongLink')
})

test('a link to a cluster with a custom start time reproduces the same history', async () => {
  const startTime = '2031-05-17T08:30:00Z'
  const images = 'own/web: { log: ready }'
  const backend = await open({ scenario: 'lab', nodes: 2, startTime, images })
  backend.call('kubectl', [{ line: 'kubectl run web --image=own/web' }])
  backend.call('seek', [{ at: backend.session.cursor + 20_000_000 }])
  // External clients send large, repetitive payloads. This one forces the link to be compressed.
  backend.call('kubectl', [{ line: 'kubectl get pods', files: { 'note.txt': 'and so on '.repeat(6_000) } }])
  await backend.prepare('share', [])
  const link = backend.call('share', [])
  const reopened = await open({ scenario: 'lab', shared: link })
  expect(reopened.call('digest', [])).toBe(backend.call('digest', []))
  expect(reopened.call('state', [])).toEqual(backend.call('state', []))
})
