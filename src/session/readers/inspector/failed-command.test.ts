// Tests the inspector of a failed command: its output, and the explanation.

import { expect, test } from 'vitest'
import { findCommandHint } from '../../../features/lab/model/hints/line-hint.ts'
import { Lab } from '../../testing/lab.ts'
import { inspect } from './inspect.ts'

const lab = new Lab()

/** Inspects the last event of the command. */
function inspectExit(line: string) {
  lab.runFromStart(line)
  const { recording } = lab.session.branch
  let index = recording.length - 1
  for (; index > 0; index--) {
    const event = recording.event(index)
    if (event?.type === 'output' && 'exitCode' in event && event.exitCode !== undefined) break
  }
  const inspection = inspect(
    lab.session,
    { kind: 'event', seq: recording.event(index)?.seq ?? 0 },
    findCommandHint,
  )
  return inspection.kind === 'event' ? inspection.failedCommand : undefined
}

test('shows the hint and the original error for a mistyped command', () => {
  const failure = inspectExit('kubectl gte pods')
  expect(failure?.errorOutput).toMatch(/^error: unknown command "gte" for "kubectl"/)
  expect(failure?.reason.en).toBe('kubectl has no `gte`, but it has `get`.')
  expect(failure?.line).toBe('kubectl gte pods')
})

test('derives the reason from the error if there is no hint', () => {
  const failure = inspectExit('kubectl delete deployment elephant')
  expect(failure?.errorOutput).toBe('Error from server (NotFound): deployments.apps "elephant" not found')
  expect(failure?.reason['zh-CN']).toBe('集群中没有名为“elephant”的 Deployment。')
})

test('does not attribute a kubectl wait timeout to etcd', () => {
  const failure = inspectExit('kubectl wait deployment/web --for=condition=Absent --timeout=500ms')
  expect(failure?.errorOutput).toMatch(/timed out/)
  expect(failure?.reason.en).not.toMatch(/etcd/)
})

test('reports no failure for a successful command', () => {
  expect(inspectExit('kubectl get pods')).toBeNull()
})
