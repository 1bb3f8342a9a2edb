// Tests an operator that runs in a Pod and reconciles a custom resource of kind Shop, and how the projections
// display the operator. The manifests come from the operators lesson. In a list of steps, a number is a wait
// in seconds.
import { expect, test } from 'vitest'
import { findScenario, loadScenarios } from '../../entrypoints/backend/built-in-scenarios.ts'
import { toRegistryKey } from '../projections/facts.ts'
import { readOperatorStatuses } from '../readers/frames/operator-statuses.ts'
import { listAllClients } from '../readers/frames/watch-states.ts'
import { findViolations } from '../testing/find-violations.ts'
import type { Step } from '../testing/lab.ts'
import { Lab } from '../testing/lab.ts'

await loadScenarios()

const FILES = Object.fromEntries(
  findScenario('operators').chapters.flatMap((chapter) =>
    chapter.do.flatMap((operation) => ('files' in operation ? Object.entries(operation.files) : [])),
  ),
)

const lab = new Lab()
const { session } = lab

const apply =
  (name: string): Step =>
  () => {
    session.kubectl(`apply -f ${name}`, FILES)
    lab.wait(1)
  }
const CREATE_SHOP_STEPS = [apply('crd.yaml'), apply('bakery.yaml')]
const START_OPERATOR_STEPS = [...CREATE_SHOP_STEPS, apply('operator.yaml'), 15]
const resize = (size: string): string => `patch shop bakery --type=merge -p '{"spec":{"size":"${size}"}}'`
const patchOperatorPod = (spec: object): string =>
  `patch deployment shop-operator -p '${JSON.stringify({ spec: { template: { spec } } })}'`

const diagram = () => session.branch.diagram.at(session.length)
const customResources = () => session.branch.projections.customResources.at(session.length)
const getStoredObject = (key: string) =>
  session.branch.projections.objects.at(session.length).get(toRegistryKey(key))?.object
const shop = () => getStoredObject('shops.example.com/default/bakery')
const replicas = () => diagram().workloads.get('deployments/default/bakery')?.progress?.desired
const operators = () =>
  diagram()
    .processes.values()
    .filter(({ pod }) => pod !== undefined)
const container = () =>
  diagram()
    .pods.values()
    .find(({ name }) => name.startsWith('shop-operator-'))?.containers[0]
const runningOperators = () =>
  session.branch.simulator.slots().filter(({ kind, up }) => kind === 'operator' && up)

function readOperatorLog(): string {
  lab.do('logs deployment/shop-operator')
  return (diagram().terminal.values().at(-1)?.output ?? []).map(({ text }) => text).join('')
}

test('without an operator, a Shop is stored but not reconciled', () => {
  lab.runFromStart(...CREATE_SHOP_STEPS, 60)
  expect(replicas()).toBeUndefined()
  expect(customResources().kinds).toEqual([{ resource: 'shops.example.com', kind: 'Shop' }])
  expect(customResources().resources).toMatchObject([
    {
      name: 'bakery',
      spec: 'size: small',
      phase: null,
      write: { client: 'kubectl', method: 'POST' },
      notification: null,
    },
  ])
})

test('the operator lists an existing Shop, creates owned objects and updates the status', () => {
  lab.runFromStart(...START_OPERATOR_STEPS)
  for (const key of ['deployments', 'services'])
    expect(diagram().workloads.get(`${key}/default/bakery`)?.owner).toBe('Shop/bakery')
  expect(shop()).toMatchObject({ status: { phase: 'Open', readyReplicas: 1, observedGeneration: 1 } })
  expect(customResources().resources).toMatchObject([
    { phase: 'Open', notification: { isList: true }, operatorWriteMethod: 'POST' },
  ])
  const watches = diagram()
    .watches.values()
    .filter(({ client }) => client === operators()[0]?.id)
  expect(watches.map(({ resource }) => resource).sort()).toEqual(['deployments', 'services', 'shops'])
  const { id } = operators()[0]!
  expect(readOperatorStatuses(listAllClients(diagram()), { [id]: 'open' }, customResources)).toEqual({
    [id]: { watchState: 'open', primaryKind: 'Shop', customResources: ['shops.example.com'] },
  })
  expect(readOperatorLog()).toContain('created Deployment default/bakery')
  expect(findViolations(session.branch.fork('checked', session.branch.head, ''))).toEqual([])
})

test('the operator watches changes to the Shop and reverts changes to its Deployment', () => {
  lab.runFromStart(...START_OPERATOR_STEPS, resize('large'), 'scale deployment bakery --replicas=9')
  expect(replicas()).toBe(3)
  expect(customResources().resources).toMatchObject([
    {
      generation: 2,
      notification: { isList: false },
      reconcileSummary: { en: 'replicas: 1 → 3' },
      operatorWriteMethod: 'PATCH',
    },
  ])
})

test('the operator does not modify a Deployment that it does not own, and replaces it only after it is deleted', () => {
  lab.runFromStart('create deployment bakery --image=httpd:2.4 --replicas=2', ...START_OPERATOR_STEPS)
  expect([replicas(), shop()]).toMatchObject([2, { status: { phase: 'Failed' } }])
  lab.do('delete deployment bakery')
  expect(replicas()).toBe(1)
})

test('the operator stops when its Pod is deleted', () => {
  lab.runFromStart(
    ...START_OPERATOR_STEPS,
    'scale deployment shop-operator --replicas=0',
    2,
    resize('large'),
    30,
  )
  expect([operators(), runningOperators(), replicas()]).toEqual([[], [], 1])
})

test('the operator stops with its node and resumes only after its container restarts', () => {
  lab.runFromStart(...START_OPERATOR_STEPS)
  lab.do({ fault: 'host-down', target: 'node-2' })
  lab.do(resize('large'))
  expect([operators(), replicas()]).toEqual([[], 1])
  session.perform({ do: 'heal', id: 'fault-1' })
  lab.wait(0.1)
  expect(runningOperators()).toEqual([])
  lab.wait(40)
  expect([operators().length, replicas()]).toEqual([1, 3])
})

test('the kubelet restarts the container after the operator process is killed', () => {
  lab.runFromStart(...START_OPERATOR_STEPS)
  for (const step of [{ fault: 'process-crash', target: operators()[0]?.id ?? '' }, resize('medium'), 20])
    lab.do(step)
  expect([container()?.restarts, replicas()]).toEqual([1, 2])
})

test('without RBAC permissions, the operator cannot list Shops and exits after two minutes', () => {
  lab.runFromStart(
    ...START_OPERATOR_STEPS,
    patchOperatorPod({ serviceAccountName: 'default' }),
    10,
    resize('large'),
  )
  expect(readOperatorLog()).toContain(
    'User "system:serviceaccount:default:default" cannot list resource "shops"',
  )
  expect([container()?.restarts, replicas()]).toEqual([0, 1])
  lab.wait(125)
  expect(container()?.restarts).toBe(1)
})

test('the operator does not start without a service account token', () => {
  lab.runFromStart(...START_OPERATOR_STEPS, patchOperatorPod({ automountServiceAccountToken: false }), 8)
  const pods = diagram()
    .pods.values()
    .filter(({ name }) => name.startsWith('shop-operator-'))
  expect(pods.map(({ containers }) => containers[0]?.exitCode)).toContain(1)
})
