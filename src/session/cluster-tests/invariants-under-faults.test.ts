// Kills a component at many points of the pod-creation scenario and runs all invariant checks.
import { describe, expect, test } from 'vitest'
import { loadScenarios } from '../../entrypoints/backend/built-in-scenarios.ts'
import { sampleRows } from '../../simulator/testing/sample.ts'
import { isMessage } from '../../simulator/trace.ts'
import type { FaultSpec } from '../protocol/views.ts'
import { getCachedRun } from '../testing/cached-runs.ts'
import { findViolations, runFor } from '../testing/find-violations.ts'

await loadScenarios()

const SECOND = 1_000_000
describe('the pod-creation scenario keeps all invariants when a component is killed', () => {
  const { session } = getCachedRun('pod-creation')
  const { branch: reference, start } = session
  const messageTimes = reference.recording
    .all()
    .filter((event, index) => isMessage(event) && event.at >= start && reference.isFollowed(index))
    .map(({ at }) => at)
  /** Only every Nth message time is tested. Set `STRIKE_EVERY=1` to test all of them. */
  const sampleInterval = Number(process.env.STRIKE_EVERY ?? 300)

  const faultCases: readonly (readonly [string, readonly FaultSpec[]])[] = [
    ...[
      'etcd-1',
      'etcd-2',
      'etcd-3',
      'kube-apiserver-1',
      'kube-controller-manager-1',
      'kube-scheduler-1',
    ].map((target) => [target, [{ fault: 'process-down', target, for: '40s' }]] as const),
    [
      'two etcd members',
      ['etcd-1', 'etcd-2'].map((target) => ({ fault: 'process-down', target, for: '40s' })),
    ],
    ['node-1', [{ fault: 'host-down', target: 'node-1', for: '6m' }]],
    ['node-2, briefly', [{ fault: 'host-down', target: 'node-2', for: '20s' }]],
  ]

  test.each(sampleRows(faultCases, 9, 3))('target: %s', { timeout: 600_000 }, (_name, faults) => {
    const violations: unknown[] = []
    for (const at of messageTimes.filter((_, index) => index % sampleInterval === 0)) {
      const branch = reference.fork('struck', at, '')
      for (const spec of faults) branch.perform({ do: 'fault', spec, as: null }, false)
      runFor(branch, 400 * SECOND)
      violations.push(...findViolations(branch).map((violation) => ({ injectedAt: at, ...violation })))
    }
    expect(violations).toEqual([])
  })
})
