import { expect, test } from 'vitest'
import type {
  RehearsalFinding,
  RehearsalReport,
  RehearsalResult,
  ServiceResult,
} from '../../shared/report.ts'
import type { RehearsalKind } from '../../shared/terms.ts'
import { reportTexts } from '../texts.ts'
import { compareDisruptions, findWorstAfter, findWorstBefore, listPlacements } from './comparison.ts'
import { findDownDependencies } from './dependencies.ts'
import { buildAxis, buildSparkline, buildTimeline } from './request-bars.ts'
import type { Component } from './rows.ts'
import { buildOverview, findAvailability, findImpacts } from './rows.ts'
import { buildVerdict } from './verdict.ts'

const moment = { setupId: '', seed: 1, commands: [], cursor: 0, digest: '' }
const emptyText = { en: '', 'zh-CN': '' }
const WEB = 'Deployment/default/web'

const component = (name: string): Component => ({
  key: name,
  name,
  kind: 'Deployment',
  replicas: 1,
  services: [`default/${name}`],
  subjects: [`Deployment/default/${name}`],
})

const web = component('web')
const api = component('api')

const service = (overrides: Partial<ServiceResult> = {}): ServiceResult => ({
  service: 'default/web',
  served: 9,
  failed: 0,
  downSeconds: 0,
  recovered: true,
  isIndirect: false,
  spans: [],
  phases: [],
  moment,
  ...overrides,
})

const result = (
  kind: RehearsalKind,
  target: string,
  overrides: Partial<RehearsalResult> = {},
): RehearsalResult => ({
  kind,
  target,
  seed: 1,
  outcome: 'survives',
  finished: true,
  isUnavoidable: false,
  unreachedNodes: [],
  seconds: 60,
  operationSeconds: 10,
  services: [service()],
  pending: [],
  blocked: [],
  blames: [],
  moment,
  ...overrides,
})

const report = (
  rehearsals: readonly RehearsalResult[],
  overrides: Partial<RehearsalReport> = {},
): RehearsalReport => ({
  state: 'over',
  error: null,
  loaded: null,
  runningReleaseErrors: [],
  application: null,
  nodes: [],
  workloads: [],
  placements: [],
  planned: rehearsals,
  rehearsals,
  findings: [],
  unknown: [],
  notes: [],
  assumptions: [],
  assumedSeconds: { start: 10, restart: 60 },
  mayContainSecrets: false,
  ...overrides,
})

const finding = (rehearsal: RehearsalResult): RehearsalFinding => ({
  id: 'a',
  cause: 'same-node',
  outcome: 'outage',
  subjects: [WEB],
  kinds: [rehearsal.kind],
  title: emptyText,
  frequencyNote: null,
  consequences: [
    { text: emptyText, emphasis: emptyText, rehearsal, outcome: 'outage', service: 'default/web', moment },
  ],
  why: emptyText,
  text: emptyText,
  lesson: '',
  field: null,
  remedy: null,
  noFix: null,
})

const outage = (downSeconds: number, overrides: Partial<RehearsalResult> = {}): Partial<RehearsalResult> => ({
  outcome: 'outage',
  services: [service({ downSeconds })],
  blames: [{ cause: 'same-node', subject: WEB, outcome: 'outage' }],
  ...overrides,
})

test('each disruption has one row with its worst run, and the longest outage comes first', () => {
  const runs = [
    result('node-loss', 'node-1'),
    result('drain', 'node-1', outage(20)),
    result('node-loss', 'node-2'),
    result('node-loss', 'node-2', outage(300, { seed: 2 })),
  ]
  const rows = buildOverview(report(runs), [web])
  expect(rows.map(({ key, status, worstRun }) => [key, status, worstRun?.seed])).toEqual([
    ['node-loss node-2', 'failed', 2],
    ['drain node-1', 'failed', 1],
    ['node-loss node-1', 'passed', 1],
  ])
  expect(buildOverview(report(runs, { state: 'playing' }), [web])[0]?.key).toBe('node-loss node-1')
})

test('among runs with the same outcome, a row shows the one that a finding quotes', () => {
  const citedRun = result('drain', 'node-1', outage(20, { seed: 2 }))
  const runs = [result('drain', 'node-1', outage(21)), citedRun]
  expect(buildOverview(report(runs, { findings: [finding(citedRun)] }), [web])[0]?.worstRun).toBe(citedRun)
})

test('a disruption passes only when all of its runs have finished and passed', () => {
  const [first, second] = [result('rollout', WEB), result('rollout', WEB, { seed: 2 })]
  const computeStatus = (...runs: readonly RehearsalResult[]) =>
    buildOverview(report(runs, { planned: [first, second] }), [web])[0]?.status
  expect([
    computeStatus(first),
    computeStatus({ ...first, outcome: 'stuck' }),
    computeStatus(first, { ...second, finished: false }),
    computeStatus(first, second),
  ]).toEqual(['open', 'failed', 'unknown', 'passed'])
})

test.each<[readonly string[], Partial<RehearsalResult>]>([
  [[], {}],
  [[], { services: [service({ service: 'default/other', downSeconds: 9 })], blocked: ['other'] }],
  [['errors'], { services: [service({ failed: 2 })] }],
  [['down', 'pending'], { services: [service({ downSeconds: 20 })], pending: [{ subject: WEB, count: 1 }] }],
  [['indirect'], { services: [service({ failed: 2, isIndirect: true })] }],
  [['pending', 'errors'], { services: [service({ failed: 2 })], pending: [{ subject: WEB, count: 1 }] }],
  [['blocked', 'down'], { services: [service({ downSeconds: 20 })], blocked: [WEB] }],
  [['staysDown', 'blocked'], { services: [service({ downSeconds: 20, recovered: false })], blocked: [WEB] }],
])('the impacts on a component are listed with the worst first: %j', (effects, overrides) => {
  expect(findImpacts(web, result('drain', 'node-1', overrides)).map(({ effect }) => effect)).toEqual(effects)
})

test('a component is available only if it was reached and measured, and nothing about it is unknown', () => {
  const run = result('upgrade', 'all', { unreachedNodes: ['node-2'] })
  const onNode = (node: string) => report([run], { placements: [{ seed: 1, pods: { [WEB]: [node] } }] })
  const unknown = report([run], { unknown: [{ subject: 'Service/default/web', why: emptyText }] })
  expect([
    findAvailability(onNode('node-1'), web, run),
    findAvailability(onNode('node-2'), web, run),
    findAvailability(unknown, web, run),
    findAvailability(report([run]), component('worker'), run),
  ]).toEqual(['available', 'unreached', 'unknown', 'unmeasured'])
})

const computeVerdict = (source: RehearsalReport) =>
  buildVerdict(source, buildOverview(source, [web, api]), reportTexts.en)

test('the verdict never counts an unknown result as passed', () => {
  const computeAnswer = (overrides: Partial<RehearsalReport>) =>
    computeVerdict(report([result('drain', 'node-1')], overrides)).answer
  expect([
    computeAnswer({}),
    computeAnswer({ unknown: [{ subject: WEB, why: emptyText }] }),
    computeAnswer({ workloads: [{ subject: WEB, key: '', ready: false }] }),
    computeAnswer({ state: 'cancelled' }),
  ]).toEqual(['yes', 'partly', 'unknown', null])
})

test('the verdict names a Service only if its outages explain every failure', () => {
  const { verdicts } = reportTexts.en
  const textWith = (overrides: Partial<RehearsalResult>) =>
    computeVerdict(report([result('drain', 'node-1', outage(20)), result('node-loss', 'node-2', overrides)]))
      .text
  const apiDown = [service({ service: 'default/api', downSeconds: 5 })]
  expect(textWith({})).toBe(verdicts.goesDown('web', 1, 2))
  expect(textWith({ outcome: 'outage', services: apiDown })).toBe(verdicts.severalGoDown(2, 2))
  expect(textWith({ outcome: 'stuck', blocked: [WEB] })).toBe(verdicts.fails(2, 2))
})

test('the comparison includes a disruption that fails only after the fix', () => {
  const failing = result('drain', 'node-1', outage(20))
  const before = report([failing, result('drain', 'node-2'), result('drain', 'node-3')])
  const after = report([
    result('drain', 'node-1'),
    result('drain', 'node-2', outage(20, { blames: [] })),
    result('drain', 'node-3'),
  ])
  const rows = compareDisruptions(finding(failing), [web], before, after)
  expect(rows.map((row) => row.before.target)).toEqual(['node-1', 'node-2'])
})

test('Pods on two nodes of one zone are co-located only for a finding about zones', () => {
  const nodes = ['node-1', 'node-2'].map((name) => ({ name, zone: 'zone-a' }))
  const reportWithPlacements = report([], {
    nodes,
    placements: [{ seed: 1, pods: { [WEB]: ['node-1', 'node-2'] } }],
  })
  expect(
    [false, true].map((isByZone) => listPlacements(reportWithPlacements, WEB, isByZone)[0]?.isColocated),
  ).toEqual([false, true])
})

test('a fix that only moves the outage to another node shows that outage', () => {
  const down = { services: [service({ downSeconds: 300 })] }
  const before = findWorstBefore(report([]), finding(result('node-loss', 'node-1', down)), [web])
  const after = report([
    result('node-loss', 'node-1'),
    result('node-loss', 'node-2', { ...down, seed: 2 }),
    result('drain', 'node-1'),
  ])
  expect(findWorstAfter(after, before, [WEB])?.rehearsal.target).toBe('node-2')
})

test('the worst case is chosen among the workloads that the fix changes', () => {
  const subject = 'Deployment/default/api'
  const drain = result('drain', 'node-2', {
    services: [service({ service: 'default/api', downSeconds: 12 })],
    blames: [{ cause: 'same-node', subject, outcome: 'outage' }],
  })
  const fixedFinding = { ...finding(result('node-loss', 'node-1')), subjects: [subject] }
  expect(findWorstBefore(report([drain]), fixedFinding, [api]).service?.downSeconds).toBe(12)
})

test('the bars of a Service turn green again only if it has recovered', () => {
  const spans = [
    { from: 0, to: 50, state: 'losing', failureRatio: 0.5 },
    { from: 50, to: 400, state: 'down', failureRatio: 1 },
  ] as const
  const distinctShares = (recovered: boolean) => {
    const serviceResult = service({ spans, recovered })
    return [buildTimeline(serviceResult, buildAxis([serviceResult])), buildSparkline(serviceResult)].map(
      (shares) => shares.filter((share, index) => share !== shares[index - 1]).join(' '),
    )
  }
  expect(distinctShares(true)).toEqual(['0 0.5 1 0', '0 0.5 1 0'])
  expect(distinctShares(false)).toEqual(['0 0.5 1', '0 0.5 1'])
})

test('a failure that follows a Pod from node to node is one row, and counts once', () => {
  const drains = [1, 2, 3].map((seed) => result('drain', `node-${seed}`, outage(20 + seed, { seed })))
  const source = report([...drains, result('rollout', WEB)])
  expect(buildOverview(source, [web])).toMatchObject([
    { mergedTargets: ['node-1', 'node-2', 'node-3'], worstRun: { seed: 3 } },
    { kind: 'rollout' },
  ])
  expect(computeVerdict(source).text).toBe('web goes down in 1 of 2 kinds of disruption.')
})

test('a component is at risk while a direct or indirect dependency is down', () => {
  const names = ['web', 'api', 'db', 'blog']
  const graph = {
    workloads: names.map((name) => ({ key: name, services: [`default/${name}`] })),
    services: names.map((name) => ({ key: `services/${name}`, id: `default/${name}`, name })),
    calls: [
      { from: 'web', to: 'services/api' },
      { from: 'api', to: 'services/web' },
      { from: 'api', to: 'services/db' },
    ],
  }
  const run = result('drain', 'node-1', {
    services: [service(), service({ service: 'default/db', downSeconds: 9 })],
  })
  expect(names.map((name) => findDownDependencies(graph, component(name), run))).toEqual([
    ['db'],
    ['db'],
    [],
    [],
  ])
})
