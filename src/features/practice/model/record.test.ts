// A student's record contains only acts. The teacher's page replays them and finds the outcome itself.
import { deflateSync, strToU8 } from 'fflate'
import { expect, test } from 'vitest'
import { errorOf } from '../../../hosts/session-host/call-error.ts'
import { SessionHost } from '../../../hosts/session-host/session-host.ts'
import type { OpenOptions } from '../../../session/protocol/calls.ts'
import type { PracticeView } from '../../../session/protocol/views.ts'
import { toBase64 } from '../../../session/share-links/write-link.ts'
import { exerciseFolder } from './format/testing/exercise-folder.ts'

const exercise = Object.fromEntries(exerciseFolder())

async function open(options: Partial<OpenOptions> = {}): Promise<SessionHost> {
  const host = new SessionHost()
  const all: OpenOptions = { scenario: 'exercise', exercise, ...options }
  await host.prepare('open', [all])
  await host.prepare('linesOf', [''])
  host.call('open', [all])
  return host
}

const practiceOf = (host: SessionHost): PracticeView | null | undefined => host.frame()?.practice
const type = (host: SessionHost, line: string) => host.call('kubectl', [{ line, typed: true }])

/** A student checks too early, goes back to before a wrong line, and solves it. */
async function student(): Promise<SessionHost> {
  const host = await open()
  host.call('turnTo', [1])
  host.call('check', [{}])
  const before = host.session.cursor
  type(host, 'k run wrong --image=nginx')
  host.call('seek', [{ at: before }])
  type(host, 'k run web --image=nginx')
  host.call('seek', [{ at: host.session.cursor + 20_000_000 }])
  host.call('check', [{}])
  return host
}

const refusal = (act: () => unknown): string => {
  try {
    act()
  } catch (error) {
    return errorOf(error).code
  }
  return 'none'
}

test('a teacher sees the same history, at its end and at each line', async () => {
  const host = await student()
  const shared = host.call('share', [])
  expect(shared.length).toBeLessThan(600)
  const teacher = await open({ shared })
  expect(teacher.call('linesOf', [shared]).map(({ line }) => line)).toEqual(['k run web --image=nginx'])
  expect(teacher.call('digest', [])).toBe(host.call('digest', []))
  expect(practiceOf(teacher)?.checks[1]).toMatchObject({ exitCode: 0 })
  expect(teacher.playing).toBe(false)
  const [line] = teacher.call('linesOf', [shared])
  const early = await open({ shared, position: { at: line!.at } })
  expect(practiceOf(early)?.checks[1]).toMatchObject({ exitCode: 1 })
  expect(type(early, 'k get pods -o name').stdout).toBe('pod/web\n')
})

test('an exercise that was left goes on at its page', async () => {
  const host = await open()
  host.call('turnTo', [1])
  type(host, 'k run web --image=nginx')
  const again = await open({ shared: host.call('share', []) })
  expect(practiceOf(again)?.page).toBe(1)
  expect(again.call('digest', [])).toBe(host.call('digest', []))
  expect(again.call('check', [{}])).toEqual(host.call('check', [{}]))
})

const forged = (change: object): string =>
  toBase64(
    deflateSync(strToU8(JSON.stringify({ build: 0, scripts: 0, seed: 1, cursor: 9e7, acts: [], ...change }))),
  )

const FORGED: readonly (readonly [string, string])[] = [
  ['', 'BadLink'],
  ['%', 'BadLink'],
  [toBase64(deflateSync(new Uint8Array(50_000_000))), 'BadLink'],
  [
    forged({ acts: [{ at: 1, command: { do: 'script', name: 'a', text: 'k run web', files: [] } }] }),
    'BadLink',
  ],
  [forged({ acts: [{ at: 1e15, check: 1 }] }), 'BadLink'],
  [forged({ isSolved: true }), 'BadLink'],
  [forged({}), 'OtherBuild'],
]

test('a result that is damaged, forged or of another exercise is refused, and changes nothing', async () => {
  const host = await open()
  const digest = host.call('digest', [])
  for (const [shared, code] of FORGED)
    expect([shared, refusal(() => host.call('open', [{ scenario: 'exercise', exercise, shared }]))]).toEqual([
      shared,
      code,
    ])
  const other = Object.fromEntries(exerciseFolder({}, { 'step1/verify.sh': 'true' }))
  const options: OpenOptions = { scenario: 'exercise', exercise: other, shared: host.call('share', []) }
  expect(refusal(() => host.call('open', [options]))).toBe('OtherExercise')
  expect(host.call('digest', [])).toBe(digest)
})
