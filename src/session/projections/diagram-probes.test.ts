import { expect, test } from 'vitest'
import { openPage } from '../testing/page.ts'
import { getProbeState } from './diagram-probes.ts'

const probe = (path: string, failureThreshold: number) => ({
  httpGet: { path, port: 80 },
  periodSeconds: 5,
  failureThreshold,
})

async function openLab() {
  const page = await openPage('lab')
  const runShopPod = (fields: object, podOptions: { annotations?: object; volumes?: object } = {}): void => {
    const containers = [{ name: 'shop', image: 'nginx', ...fields }]
    const pod = {
      metadata: { annotations: podOptions.annotations },
      spec: { containers, volumes: podOptions.volumes },
    }
    page.type(`kubectl run shop --image=nginx --overrides='${JSON.stringify(pod)}'`)
  }
  const getShopPod = () =>
    page.session.branch.diagram
      .at(page.session.length)
      .pods.values()
      .find(({ name }) => name === 'shop')
  return { page, run: runShopPod, shop: getShopPod, probes: () => getShopPod()?.containers[0]?.probes }
}

test('a startup probe counts failures and blocks the other probes until it succeeds', async () => {
  const { page, run: runShopPod, probes } = await openLab()
  runShopPod(
    { livenessProbe: probe('/', 3), startupProbe: probe('/', 20) },
    { annotations: { 'vitrine.sim/start-seconds': '60' } },
  )
  page.wait(40)
  expect(probes()).toMatchObject([
    {
      kind: 'startup',
      step: 'failed',
      state: 'failing',
      question: 'GET /',
      answer: 'refused',
      threshold: 20,
      result: 'unknown',
    },
    { kind: 'liveness', step: 'held', state: 'held', failures: 0 },
  ])
  const before = probes()![0]!.failures
  page.wait(10)
  expect(probes()![0]!.failures).toBe(before + 2)
  page.wait(40)
  expect(probes()).toMatchObject([
    { kind: 'startup', state: 'done', result: 'success', failures: 0 },
    { kind: 'liveness', step: 'passed', state: 'passing' },
  ])
})

test('probing a proxy returns the result of its upstream server', async () => {
  const { page, run: runShopPod, shop: getShopPod, probes } = await openLab()
  page.type('kubectl create deployment db --image=nginx')
  page.type('kubectl expose deployment db --port=80')
  page.type(
    `kubectl create configmap shop --from-literal='default.conf=server { location / { proxy_pass http://db; } }'`,
  )
  runShopPod(
    { readinessProbe: probe('/', 3), volumeMounts: [{ name: 'conf', mountPath: '/etc/nginx/conf.d' }] },
    { volumes: [{ name: 'conf', configMap: { name: 'shop' } }] },
  )
  page.wait(40)
  expect(probes()).toMatchObject([{ step: 'passed', result: 'success' }])
  expect(getShopPod()?.ready).toBe(true)
  page.type('kubectl scale deployment db --replicas=0')
  page.wait(30)
  expect(probes()).toMatchObject([{ step: 'failed', answer: '502', state: 'failed', result: 'failure' }])
  expect(getShopPod()).toMatchObject({ ready: false, containers: [{ restarts: 0 }] })
  // Probes don't count as client requests.
  expect(page.session.branch.projections.serviceRequests.at(page.session.length).latest).toEqual([])
})

test('a probe stays failed until it reaches its success threshold', () => {
  expect(getProbeState({ probe: 'readiness', step: 'passed', result: 'failure' })).toBe('failed')
})
