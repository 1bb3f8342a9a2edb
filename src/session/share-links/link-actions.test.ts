import { beforeAll, expect, test } from 'vitest'
import { TestBackend } from '../../entrypoints/backend/testing/test-backend.ts'
import { isFullRun } from '../../simulator/testing/sample.ts'
import { LIMITS } from '../input/limits.ts'
import type { LinkAction } from '../protocol/walkthrough-link.ts'
import type { Session } from '../session.ts'
import { runLinkActions } from './link-actions.ts'

const run = (value: string): LinkAction => ({ type: 'run', value })
const off = (value: string): LinkAction => ({ type: 'off', value })
const SCALE = run('kubectl scale deployment shop --replicas=4')

let original: Session
beforeAll(async () => {
  original = (await TestBackend.open({ scenario: 'shop', free: true })).backend.session
})

/** Each of these rows simulates up to a limit, so only the full run includes them. */
const ifFullRun = <Row>(...rows: readonly Row[]): readonly Row[] => (isFullRun ? rows : [])

test.each([
  'kubectl edit deployment shop',
  'read answer',
  'kubectl port-forward service/shop 8080:80',
  ...ifFullRun('sleep 9999; kubectl delete deployment shop', 'kubectl get pods --watch'),
])('interrupts %s, and continues', (line) => {
  const session = original.forkAside()
  const { actions } = runLinkActions(session, [run(line), SCALE])
  expect(actions.map(({ status }) => status)).toEqual(['interrupted', 'done'])
  expect(session.cursor - session.start).toBeLessThan(LIMITS.settleMicros + 2_000_000)
})

type Rejection = readonly [name: string, actions: readonly LinkAction[], reason: string]

test.each<Rejection>([
  ['too many lines', Array.from({ length: 500 }, () => SCALE), '500 run and off'],
  ['a long line', [SCALE, run('x'.repeat(50_000))], 'action 2 has 50000 characters'],
  ['an empty line', [run(' ')], 'is empty'],
  ['a second line', [run('echo\nkubectl delete ns default')], 'U+000A'],
  ['reversed text', [run('echo \u202e')], 'U+202E'],
  ['an unknown machine', [SCALE, off('node-9')], 'control-plane-1'],
  ['a repeated switch', [off('node-1'), off('node-1')], 'twice'],
])('rejects %s, and leaves the cluster untouched', (_name, linkActions, reason) => {
  const session = original.forkAside()
  const { actions, error } = runLinkActions(session, linkActions)
  expect(error?.en).toContain(reason)
  expect(actions.every(({ status }) => status === 'not-run')).toBe(true)
  expect(actions.map(({ value }) => value).join('')).toMatch(/^[ -~…]{1,5000}$/)
  expect(session.actions).toEqual([])
  expect(session.branch.head).toBe(session.start)
})
