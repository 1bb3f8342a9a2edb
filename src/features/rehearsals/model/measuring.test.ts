// Tests how rehearsals (simulated disruptions) measure Services, what is reported as unknown, and that a
// report's numbers match a replay. A `moment` is the point in a rehearsal at which its replay opens.
import { expect, test } from 'vitest'
import type { RequestResult } from '../../../cluster/network/traffic.ts'
import { ALL_MODULES, loadModules } from '../../../entrypoints/backend/load-modules.ts'
import { openScenario } from '../../../entrypoints/backend/open-session.ts'
import { createThreadPool } from '../../../entrypoints/cli/run-threads.ts'
import { isMessage } from '../../../simulator/trace.ts'
import { RehearsalRun } from '../shared/rehearsal-run.ts'
import { budget, RESILIENT_APPLICATION, service, WEAKNESSES, web } from './testing/applications.ts'
import { rehearse } from './testing/rehearse.ts'

const singleReplica = web({ spec: { replicas: 1 } })

async function open(history: string) {
  await loadModules(ALL_MODULES)
  return openScenario({ world: {}, onOpening() {} }, { scenario: 'lab', history }, null)
}

test('each reported number matches a replay of the history in a full session', async () => {
  const run = rehearse([web({ spec: { replicas: 1 }, container: { lifecycle: null } }), service()], {})
  const failing = (await run.finished()).rehearsals.filter(({ outcome }) => outcome !== 'survives')
  expect(failing.map(({ kind }) => kind)).toEqual(['node-loss', 'drain', 'upgrade', 'rollout'])
  for (const { kind, moment, seconds, services } of failing) {
    const { session, replayResult } = await open(run.serializeHistory(moment))
    expect(replayResult.replay).toEqual({ history: 'same', skipped: [] })
    expect(session.cursor).toBe(moment.cursor)
    const start = moment.commands[0]?.at ?? 0
    const end = start + seconds * 1_000_000
    session.goTo(end)
    const { recording } = session.branch
    const results = recording.all().flatMap((event) => {
      if (
        isMessage(event) ||
        event.type !== 'packet' ||
        !event.process.startsWith('prober/') ||
        event.at > end
      )
        return []
      const { firstSeq, kind: resultKind } = event.packet as RequestResult
      const sentAt = recording.find(firstSeq)?.at ?? 0
      return sentAt < start ? [] : [{ sentAt, isServed: resultKind === 'answered' }]
    })
    const failed = results.filter(({ isServed }) => !isServed).map(({ sentAt }) => sentAt)
    expect(services[0]).toMatchObject({ served: results.length - failed.length, failed: failed.length })
    const sortedResults = results.toSorted((a, b) => a.sentAt - b.sentAt)
    const downMicros = sortedResults.reduce(
      (sum, { sentAt, isServed }, index) =>
        sum + (isServed ? 0 : (sortedResults[index + 1]?.sentAt ?? end) - sentAt),
      0,
    )
    if (kind !== 'rollout') expect(services[0]?.downSeconds).toBeCloseTo(downMicros / 1_000_000, 0)
  }
})

test('an outage after a power cut consists of the Kubernetes timeouts and the assumed startup time', async () => {
  const { findings } = await rehearse([singleReplica, service()], { only: ['node-loss'] }).finished()
  const [result] = findings[0]?.consequences[0].rehearsal.services ?? []
  const [detection, toleration, start] = result?.phases.map(({ from, to }) => to - from) ?? []
  expect(result?.phases.map(({ isAssumed }) => isAssumed)).toEqual([false, false, true])
  expect(detection).toBeGreaterThanOrEqual(40)
  expect(detection).toBeLessThan(60)
  expect(Math.abs((toleration ?? 0) - 300)).toBeLessThan(6)
  expect(start).toBeGreaterThan(10)
  // The prober backs off during the outage. At one request per second, it would send about 380.
  expect((result?.served ?? 0) + (result?.failed ?? 0)).toBeLessThan(300)
})

test('probes bypass NetworkPolicies, and a headless Service is evaluated by its Pods', async () => {
  const denyAll = {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: { name: 'closed' },
    spec: { podSelector: {} },
  }
  const objects = [singleReplica, denyAll, service(), service({ clusterIP: 'None' }, 'peers')]
  const { findings, unknown } = await rehearse(objects, { only: ['drain'] }).finished()
  const [peers, probed] = findings[0]?.consequences[0].rehearsal.services ?? []
  expect(unknown.map(({ subject }) => subject)).toEqual(['NetworkPolicy/default/closed'])
  expect(probed?.served).toBeGreaterThan(0)
  expect(peers).toMatchObject({ service: 'default/peers', served: 0, failed: 0, recovered: true })
  expect(peers?.downSeconds).toBeGreaterThan(10)
})

test('a Service for a single StatefulSet member produces no finding', async () => {
  const member = service({ selector: { 'statefulset.kubernetes.io/pod-name': 'web-0' } }, 'web-0')
  const { findings, rehearsals } = await rehearse([web({ kind: 'StatefulSet' }), service(), member], {
    only: ['rollout'],
  }).finished()
  expect([findings, rehearsals.map(({ outcome }) => outcome)]).toEqual([[], ['survives']])
})

test('workloads that never start, operator-managed resources and unsupported hooks are reported as unknown', async () => {
  const objects = [
    web({ container: { lifecycle: { preStop: { exec: { command: ['/drain'] } } } } }),
    service(),
    {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'huge' },
      spec: { containers: [{ name: 'a', image: 'a', resources: { requests: { cpu: '9' } } }] },
    },
    {
      apiVersion: 'postgresql.cnpg.io/v1',
      kind: 'Cluster',
      metadata: { name: 'db' },
      spec: { instances: 3 },
    },
    service({ selector: { app: 'db' } }, 'db'),
  ]
  const { findings, unknown, workloads } = await rehearse(
    objects,
    { only: ['rollout'] },
    { nodeCpu: 4 },
  ).finished()
  expect(findings).toEqual([])
  expect(workloads.filter(({ ready }) => !ready).map(({ subject }) => subject)).toEqual(['Pod/default/huge'])
  expect(unknown.map(({ subject }) => subject).sort()).toEqual([
    'Cluster/default/db',
    'Deployment/default/web',
    'Pod/default/huge',
    'Service/default/db',
  ])
})

test('a valid PDB that waits for an unschedulable Pod is not reported as the cause', async () => {
  const large = web({ spec: { replicas: 4 }, container: { resources: { requests: { cpu: '1500m' } } } })
  const { findings } = await rehearse(
    [large, service(), budget({ maxUnavailable: 1 })],
    { only: ['drain'] },
    { nodes: 2, nodeCpu: 4 },
  ).finished()
  expect(findings.map(({ cause, outcome }) => [cause, outcome])).toEqual([['no-room', 'stuck']])
})

test('a slow rollout is reported as unknown, not stuck', async () => {
  const { findings, unknown, rehearsals } = await rehearse(
    [
      web({ container: { readinessProbe: { tcpSocket: { port: 8080 }, initialDelaySeconds: 400 } } }),
      service(),
    ],
    { only: ['rollout'] },
  ).finished()
  expect([findings, unknown.map(({ subject }) => subject)]).toEqual([[], ['Deployment/default/web']])
  expect(rehearsals).toMatchObject([{ finished: false }])
})

test('a volume stays attached to its Pod on a dead node', async () => {
  const { findings } = await rehearse([...WEAKNESSES['volume-attached'].fixed, service()], {
    only: ['node-loss'],
  }).finished()
  expect(findings[0]).toMatchObject({ cause: 'volume-attached', outcome: 'stuck', field: null })
  expect(findings[0]?.consequences[0].emphasis.en).toBe('stays down')
})

test('a replacement blocked by a placement rule produces no finding while the other Pods serve', async () => {
  const { findings, rehearsals, notes } = await rehearse([...WEAKNESSES['placement-rule'].fixed, service()], {
    only: ['drain'],
  }).finished()
  expect(findings).toEqual([])
  expect(rehearsals[0]).toMatchObject({ outcome: 'degraded', pending: [{ count: 1 }] })
  expect(notes[0]?.en).toContain('stays Pending')
})

test('a second replica is not suggested for a database', async () => {
  const database = web({ spec: { replicas: 1 }, container: { image: 'postgres:17' } })
  const [finding] = (await rehearse([database, service()], { only: ['drain'] }).finished()).findings
  expect(finding).toMatchObject({
    cause: 'single-replica',
    field: null,
    noFix: { en: expect.stringContaining('replicate its data') },
  })
})

test('a fix reports that it was verified with only some rehearsal kinds', async () => {
  const run = rehearse([singleReplica, service()], { only: ['drain', 'upgrade'] })
  expect(await run.tryFix('single-replica', 'sample')).toMatchObject({
    text: { en: expect.stringContaining('were rerun: drain.') },
  })
})

test('a change that does not help is not offered', async () => {
  const pinned = web({ spec: { replicas: 1 }, pod: { nodeSelector: { 'kubernetes.io/hostname': 'node-1' } } })
  const run = rehearse([pinned, service()], { only: ['upgrade'] })
  expect((await run.tryFix('single-replica', 'all')).state).toBe('useless')
})

test('a running cluster is rehearsed as it is, and its fix is a patch', async () => {
  const first = rehearse([singleReplica, service()], { only: ['drain'] })
  const moment = (await first.finished()).rehearsals[0]!.moment
  const history = first.serializeHistory({ ...moment, commands: [], cursor: moment.commands[0]!.at })
  const run = new RehearsalRun(createThreadPool(1), { history }, { only: ['drain'] })
  expect((await run.finished()).placements).toEqual(first.report.placements)
  expect(await run.tryFix('single-replica', 'sample')).toMatchObject({
    state: 'helped',
    patch: expect.stringContaining('replicas: 2'),
  })
})

test('results arrive incrementally, and a run can be canceled', async () => {
  const run = rehearse(RESILIENT_APPLICATION, { seeds: 2 })
  run.subscribe(() => run.report.state === 'playing' && run.report.rehearsals.length === 1 && run.cancel())
  const { state, planned, rehearsals } = await run.finished()
  expect([state, planned.length, rehearsals.length]).toEqual(['cancelled', 16, 1])
})

test('a StatefulSet with an explicit strategy but no partition rolls out', async () => {
  const statefulSet = web({ kind: 'StatefulSet', spec: { updateStrategy: { type: 'RollingUpdate' } } })
  const { rehearsals, unknown } = await rehearse([statefulSet, service()], { only: ['rollout'] }).finished()
  expect([rehearsals.map(({ outcome }) => outcome), unknown]).toEqual([['survives'], []])
})
