// A student's record of an exercise contains only actions. The teacher's browser replays them to compute the
// outcome.

import { readFileSync } from 'node:fs'
import { deflateSync, strToU8 } from 'fflate'
import { expect, test } from 'vitest'
import { toCallError } from '../../../entrypoints/backend/call-error.ts'
import { SessionBackend } from '../../../entrypoints/backend/session-backend.ts'
import type { OpenOptions } from '../../../session/protocol/calls.ts'
import type { PracticeView } from '../../../session/protocol/views.ts'
import { toBase64Url } from '../../../session/shared/records/base64url.ts'
import { exerciseFolder } from './format/testing/exercise-folder.ts'
import { decodeRecord, encodeRecord } from './record.ts'

const exercise = Object.fromEntries(exerciseFolder())

async function open(options: Partial<OpenOptions> = {}): Promise<SessionBackend> {
  const backend = new SessionBackend()
  const openOptions: OpenOptions = { scenario: 'exercise', exercise, ...options }
  await backend.prepare('open', [openOptions])
  await backend.prepare('decodeCommandLines', [''])
  backend.call('open', [openOptions])
  return backend
}

const practiceOf = (backend: SessionBackend): PracticeView | null | undefined => backend.frame()?.practice
const typeLine = (backend: SessionBackend, line: string) => backend.call('kubectl', [{ line, typed: true }])

/** Simulates a student who checks too early, rewinds a wrong command, and then solves the exercise. */
async function solveAsStudent(): Promise<SessionBackend> {
  const backend = await open()
  backend.call('openExercisePage', [1])
  backend.call('check', [{}])
  const before = backend.session.cursor
  typeLine(backend, 'k run wrong --image=nginx')
  backend.call('seek', [{ at: before }])
  typeLine(backend, 'k run web --image=nginx')
  backend.call('seek', [{ at: backend.session.cursor + 20_000_000 }])
  backend.call('check', [{}])
  return backend
}

const catchErrorCode = (action: () => unknown): string => {
  try {
    action()
  } catch (error) {
    return toCallError(error).code
  }
  return 'none'
}

test('a teacher sees the same history, at the end and at each command', async () => {
  const backend = await solveAsStudent()
  const shared = backend.call('share', [])
  expect(shared.length).toBeLessThan(600)
  const teacher = await open({ shared })
  expect(teacher.call('decodeCommandLines', [shared]).map(({ line }) => line)).toEqual([
    'k run web --image=nginx',
  ])
  expect(teacher.call('digest', [])).toBe(backend.call('digest', []))
  expect(practiceOf(teacher)?.checks[1]).toMatchObject({ exitCode: 0 })
  expect(teacher.playing).toBe(false)
  const [line] = teacher.call('decodeCommandLines', [shared])
  const early = await open({ shared, position: { at: line!.at } })
  expect(practiceOf(early)?.checks[1]).toMatchObject({ exitCode: 1 })
  expect(typeLine(early, 'k get pods -o name').stdout).toBe('pod/web\n')
})

test('a resumed exercise continues on the same page', async () => {
  const backend = await open()
  backend.call('openExercisePage', [1])
  typeLine(backend, 'k run web --image=nginx')
  const resumed = await open({ shared: backend.call('share', []) })
  expect(practiceOf(resumed)?.page).toBe(1)
  expect(resumed.call('digest', [])).toBe(backend.call('digest', []))
  expect(resumed.call('check', [{}])).toEqual(backend.call('check', [{}]))
})

test('a record that was taken before the first step opened resumes at that step, and can be graded', async () => {
  const early = await open()
  typeLine(early, 'k run web --image=nginx')
  early.call('seek', [{ at: early.session.cursor + 20_000_000 }])
  const shared = early.call('share', [])
  expect(decodeRecord(shared).page).toBe(0)
  const resumed = await open({ shared })
  expect(practiceOf(resumed)?.page).toBe(1)
  expect(resumed.call('check', [{}]).exitCode).toBe(0)
})

test('an exercise with an introduction resumes there', async () => {
  const details = { intro: { text: 'intro.md' }, steps: [{ title: 'Create it', text: 'step1/text.md' }] }
  const files = Object.fromEntries(exerciseFolder({ details }, { 'intro.md': 'Welcome.' }))
  const shared = (await open({ exercise: files })).call('share', [])
  expect(practiceOf(await open({ exercise: files, shared }))?.page).toBe(0)
})

const forgeRecord = (overrides: object): string =>
  toBase64Url(deflateSync(strToU8(JSON.stringify({ seed: 1, cursor: 9e7, acts: [], ...overrides }))))

const INVALID_RECORDS: readonly (readonly [string, string])[] = [
  ['', 'BadLink'],
  ['%', 'BadLink'],
  [toBase64Url(deflateSync(new Uint8Array(50_000_000))), 'BadLink'],
  [
    forgeRecord({ acts: [{ at: 1, command: { do: 'script', name: 'a', text: 'k run web', files: [] } }] }),
    'BadLink',
  ],
  [forgeRecord({ acts: [{ at: 1e15, check: 1 }] }), 'BadLink'],
  [forgeRecord({ isSolved: true }), 'BadLink'],
]

test('a corrupt or forged record is rejected without changing the session', async () => {
  const backend = await open()
  const digest = backend.call('digest', [])
  for (const [shared, code] of INVALID_RECORDS)
    expect([
      shared,
      catchErrorCode(() => backend.call('open', [{ scenario: 'exercise', exercise, shared }])),
    ]).toEqual([shared, code])
  expect(backend.call('digest', [])).toBe(digest)
})

/** Replays an encoded record, as the teacher's browser would. */
async function replayRecord(shared: string, files = exercise) {
  const backend = await open()
  const { replay } = backend.call('open', [{ scenario: 'exercise', exercise: files, shared }])
  return { replay, practice: practiceOf(backend) }
}

test('the digest only detects divergence, and the outcome comes from the replay', async () => {
  const shared = (await solveAsStudent()).call('share', [])
  const solved = { checks: { 1: { exitCode: 0 } } }
  expect(await replayRecord(shared)).toMatchObject({ replay: { history: 'same' }, practice: solved })
  const record = decodeRecord(shared)
  const tampered = encodeRecord({ ...record, digest: '00000000' })
  expect(await replayRecord(tampered)).toMatchObject({ replay: { history: 'different' }, practice: solved })
  const onlyChecks = encodeRecord({ ...record, acts: record.acts.filter((action) => 'check' in action) })
  expect(await replayRecord(onlyChecks)).toMatchObject({
    replay: { history: 'different' },
    practice: { checks: { 1: { exitCode: 1 } } },
  })
})

test('a record from an old build is replayed and graded', async () => {
  const { build18 } = JSON.parse(readFileSync('src/session/share-links/testing/old-links.json', 'utf8'))
  const { replay, practice } = await replayRecord(build18.result)
  expect(replay).toEqual({ history: expect.stringMatching(/different|unknown/), skipped: [] })
  expect(practice?.checks[1]).toMatchObject({ exitCode: 0 })
})

test('a record is graded against the current version of the exercise', async () => {
  const shared = (await solveAsStudent()).call('share', [])
  const step = { title: 'Create it', text: 'step1/text.md' }
  const replayWithChanges = (details: object, files: Record<string, string> = {}) =>
    replayRecord(shared, Object.fromEntries(exerciseFolder({ details }, files)))
  const steps = [{ ...step, verify: 'step1/verify.sh' }]

  const stricter = await replayWithChanges({ steps }, { 'step1/verify.sh': 'kubectl get pod other' })
  expect(stricter).toMatchObject({
    replay: { history: 'different' },
    practice: { checks: { 1: { exitCode: 1 } } },
  })

  const slower = await replayWithChanges(
    { steps, intro: { background: 'set-up.sh' } },
    { 'set-up.sh': 'sleep 100' },
  )
  expect(slower).toMatchObject({
    replay: { history: 'different', skipped: [] },
    practice: { checks: { 1: { exitCode: 0 } } },
  })

  const unchecked = await replayWithChanges({ steps: [step] })
  expect(unchecked.replay?.skipped.map(({ en }) => en)).toEqual(['checked step 1', 'checked step 1'])
})

test('an incident stays solved if its replay is a few seconds behind', async () => {
  const incident = {
    service: 'default/web',
    was: 'No Pods',
    because: 'Scaled to 0',
    look: 'k get deploy',
    shows: '0/0',
    clue: 'None',
  }
  const steps = [{ title: 'Down', text: 'step1/text.md', background: 'break.sh', verify: 'step1/verify.sh' }]
  const files = Object.fromEntries(
    exerciseFolder(
      { incident, details: { intro: { background: 'set-up.sh' }, steps } },
      {
        'set-up.sh':
          'kubectl create deploy web --image=nginx; kubectl expose deploy web --port=80 --type=NodePort; kubectl rollout status deploy web',
        'break.sh': 'kubectl scale deploy web --replicas=0',
      },
    ),
  )
  const backend = await open({ exercise: files })
  while (practiceOf(backend)?.setup !== null && backend.session.cursor < 9e8) backend.tick(16)
  typeLine(backend, 'k scale deploy web --replicas=1')
  for (let waits = 0; waits < 5 && !practiceOf(backend)?.incident?.resolution; waits++)
    backend.call('skipWait', [])
  const shared = backend.call('share', [])
  const solved = { incident: { resolution: { impact: [] } } }
  expect(await replayRecord(shared, files)).toMatchObject({ replay: { history: 'same' }, practice: solved })

  const record = decodeRecord(shared)
  const replayTruncated = (seconds: number) =>
    replayRecord(encodeRecord({ ...record, cursor: record.cursor - seconds * 1e6 }), files)
  expect((await replayTruncated(5)).practice).toMatchObject(solved)
  expect((await replayTruncated(30)).practice?.incident?.resolution).toBeNull()
})
