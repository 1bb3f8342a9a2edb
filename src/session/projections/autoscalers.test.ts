// Tests that the autoscaler view shows the controller's numbers and the rule that overrides the HPA formula.
import { expect, test } from 'vitest'
import { openPage } from '../testing/page.ts'

const deployment = (cpu: string, resources: string): string => `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}, annotations: {vitrine.sim/cpu: '${cpu}'}}
    spec: {containers: [{name: web, image: nginx, resources: {${resources}}}]}
`

/** @param cpu the CPU usage of each Pod, which requests 100m by default */
async function setUpAutoscaler(cpu: string, flags: string, resources = 'requests: {cpu: 100m}') {
  const page = await openPage('lab')
  page.wait(20)
  page.type('apply -f web.yaml', { 'web.yaml': deployment(cpu, resources) })
  page.wait(30)
  page.type(`autoscale deployment web ${flags}`)
  const { session } = page
  const getView = () => session.branch.projections.autoscalers.at(session.length)['default/web']
  expect(getView()?.decision).toBe('new')
  page.wait(16)
  return { page, getView }
}

test.each([
  ['70m', '--cpu=50% --max=9', { usage: 70, result: 3, desired: 3, rule: 'none' }],
  ['54m', '--cpu=50% --max=9', { usage: 54, result: 3, desired: 2, rule: 'tolerance' }],
  ['150m', '--cpu=50% --max=9', { usage: 150, result: 6, desired: 4, rule: 'rate' }],
  ['150m', '--cpu=50% --max=3', { usage: 150, result: 6, desired: 3, rule: 'max' }],
  ['10m', '--cpu=50% --min=2 --max=3', { usage: 10, result: 1, desired: 2, rule: 'min', waitSeconds: 0 }],
  ['60m', '--cpu=40m --max=9', { unit: 'milli', usage: 60, targetUsage: 40, result: 3, desired: 3 }],
])('computes the decision for two Pods that use %s each, with %s', async (cpu, flags, decision) => {
  const { page, getView } = await setUpAutoscaler(cpu, flags)
  expect(getView()?.decision).toMatchObject({ resource: 'cpu', pods: 2, current: 2, ...decision })
  expect(page.type("get deployment web -o jsonpath='{.spec.replicas}'")).toBe(String(decision.desired))
})

test('new Pods without metrics count as idle', async () => {
  const { page, getView } = await setUpAutoscaler('100m', '--cpu=50% --max=9')
  page.wait(15)
  expect(getView()?.decision).toMatchObject({ pods: 4, estimatedPods: 2, usage: 50, result: 4 })
})

test('the stabilization window counts down to the scale-down', async () => {
  const { page, getView } = await setUpAutoscaler('10m', '--cpu=50% --max=9')
  expect(getView()?.decision).toMatchObject({
    result: 1,
    desired: 2,
    rule: 'stabilization',
    waitSeconds: 300,
  })
  page.wait(285)
  expect(getView()?.decision).toMatchObject({ desired: 2, windowSeconds: 300, waitSeconds: 15 })
  page.wait(15)
  expect(getView()?.decision).toMatchObject({ desired: 1, rule: 'none', waitSeconds: 0 })
})

test('reports why an autoscaler has no decision, and removes it on deletion', async () => {
  const { page, getView } = await setUpAutoscaler('10m', '--cpu=50% --max=9', '')
  expect(getView()).toEqual({
    min: 1,
    max: 9,
    metricTarget: '50%',
    decision: 'no-request',
    target: { namespace: 'default', owner: 'Deployment/web' },
    history: [],
  })
  page.type('set resources deployment web --requests=cpu=20m')
  page.wait(60)
  expect(getView()?.decision).toMatchObject({ usage: 50 })
  page.type('delete deployment web')
  page.wait(16)
  expect(getView()?.decision).toBe('no-target')
  page.type('delete hpa web')
  expect(getView()).toBeUndefined()
})
