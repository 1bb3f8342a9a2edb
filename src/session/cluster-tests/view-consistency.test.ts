// Tests that the page, kubectl and the inspector report the same state at the same time.
import { expect, test } from 'vitest'
import { inspect } from '../readers/inspector/inspect.ts'
import { openPage } from '../testing/page.ts'

const podManifest = (name: string, script: string, extraSpec = ''): string => `apiVersion: v1
kind: Pod
metadata: {name: ${name}}
spec:
  restartPolicy: Never
  terminationGracePeriodSeconds: 5
  containers: [{name: app, image: busybox, command: [sh, -c, "${script}"]}]
${extraSpec}---
`

const PODS = [
  podManifest('done', 'sleep 2'),
  podManifest('fails', 'sleep 3; exit 3'),
  podManifest('stays', 'sleep 3600'),
  podManifest('nowhere', 'sleep 1', '  nodeSelector: {disk: none}\n'),
  podManifest('crashes', 'exit 1').replace('Never', 'Always'),
  podManifest(
    'prepares',
    'sleep 1',
    '  initContainers: [{name: first, image: busybox, command: [sleep, "4"]}]\n',
  ),
  podManifest('refused', 'sleep 1', '  nodeName: node-1\n  nodeSelector: {disk: none}\n'),
].join('')

test('the status of a Pod in the diagram matches kubectl', async () => {
  const page = await openPage()
  const observedStatuses = new Set<string>()
  const statuses = (): ReadonlyMap<string, string> =>
    new Map(
      page.diagram.pods
        .values()
        .flatMap((podState) => (podState.existsInApi ? [[podState.name, podState.status]] : [])),
    )
  const expectMatchesKubectl = (): void => {
    const before = statuses()
    const rows = page.type('get pods --no-headers').trim().split('\n')
    const after = statuses()
    for (const row of rows) {
      const [name = '', , status = ''] = row.split(/\s+/)
      expect([before.get(name), after.get(name)], row).toContain(status)
      observedStatuses.add(status)
    }
  }
  page.type('create -f pods.yaml', { 'pods.yaml': PODS })
  for (let i = 0; i < 70; i++) {
    expectMatchesKubectl()
    page.wait(0.5)
  }
  page.type('delete pod stays --wait=false')
  expectMatchesKubectl()
  for (const status of [
    'ContainerCreating',
    'Running',
    'Completed',
    'Error',
    'Terminating',
    'Pending',
    'NodeAffinity',
  ])
    expect(observedStatuses).toContain(status)
  expect([...observedStatuses].join(' ')).toMatch(/Init:0\/1.*CrashLoopBackOff|CrashLoopBackOff.*Init:0\/1/)
})

test('only Pods that ran and terminated are marked as ended', async () => {
  const page = await openPage()
  page.type('create -f pods.yaml', { 'pods.yaml': PODS })
  page.wait(100)
  const endedPodNames = page.diagram.pods
    .values()
    .flatMap((podState) => (podState.ended ? [podState.name] : []))
  expect(endedPodNames.sort()).toEqual(['done', 'fails', 'prepares'])
})

test('the ready count of a Deployment matches kubectl, and its ReplicaSets show their images', async () => {
  const page = await openPage()
  const expectMatchesKubectl = (): string => {
    const readyColumn = page.type('get deployment web --no-headers').split(/\s+/)[1] ?? ''
    const progress = page.diagram.workloads.get('deployments/default/web')?.progress
    expect(`${progress?.ready}/${progress?.desired}`).toBe(readyColumn)
    return readyColumn
  }
  page.type('create deployment web --image=nginx:1.27 --replicas=3')
  page.wait(0.5)
  expect(expectMatchesKubectl()).toBe('0/3')
  page.wait(20)
  expect(expectMatchesKubectl()).toBe('3/3')
  page.type('set image deployment/web nginx=nginx:1.29')
  for (let i = 0; i < 10; i++) {
    page.wait(0.7)
    expectMatchesKubectl()
  }
  const replicaSets = page.diagram.workloads.values().filter(({ kind }) => kind === 'ReplicaSet')
  expect(replicaSets.map(({ image }) => image).sort()).toEqual(['nginx:1.27', 'nginx:1.29'])
  expect(page.diagram.workloads.get('deployments/default/web')?.image).toBe('nginx:1.29')
})

test('the schedulability of a node reflects its taints and cordon state', async () => {
  const page = await openPage()
  const getSchedulability = () => page.diagram.nodes.get('node-1')?.acceptedPods
  expect(getSchedulability()).toBe('any')
  page.type('taint node node-1 gpu=yes:PreferNoSchedule')
  expect(getSchedulability()).toBe('any')
  page.type('taint node node-1 gpu=yes:NoSchedule')
  expect(getSchedulability()).toBe('tolerant')
  expect(page.diagram.nodes.get('node-1')?.taints).toContainEqual({ label: 'gpu=yes', effect: 'NoSchedule' })
  page.type('cordon node-1')
  expect(getSchedulability()).toBe('none')
})

test.each(['etcd-1', 'etcd-2', 'etcd-3'])(
  'the inspected log of %s agrees with its commit index',
  async (id) => {
    const page = await openPage()
    page.type('create configmap greeting --from-literal=hello=world')
    page.wait(1)
    const inspectMember = () => {
      const inspection = inspect(page.session, { kind: 'member', id })
      if (inspection.kind !== 'member') throw new Error(`${id} is ${inspection.kind}`)
      return inspection
    }
    const { member, log } = inspectMember()
    expect(log.length).toBeGreaterThan(10)
    expect(log.filter(({ committed }) => !committed).every(({ index }) => index > member.commit)).toBe(true)
    expect(log.some(({ committed }) => committed)).toBe(true)
    page.session.fault({ fault: 'process-down', target: id })
    page.type('create configmap another --from-literal=hello=world')
    const stopped = inspectMember()
    expect(stopped.member).toMatchObject({ up: false, leader: '', lastIndex: member.lastIndex })
    expect(stopped.log.at(-1)).toMatchObject({ index: member.lastIndex, committed: true })
  },
)

test('a node’s requested CPU includes sidecars, follows a resize and excludes finished Pods', async () => {
  const page = await openPage()
  const getRequestedMillicores = (): number => page.diagram.nodes.get('node-1')!.cpu.requested
  const baseline = getRequestedMillicores()
  const container = (name: string, cpu: string) => ({
    name,
    image: 'busybox',
    command: ['sleep', '30'],
    resources: { requests: { cpu } },
  })
  const spec = {
    nodeName: 'node-1',
    restartPolicy: 'Never',
    terminationGracePeriodSeconds: 1,
    initContainers: [{ ...container('sidecar', '100m'), restartPolicy: 'Always' }],
    containers: [container('app', '200m')],
  }
  const pod = JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'job' }, spec })
  const resize = JSON.stringify({ spec: { containers: [container('app', '400m')] } })
  for (const [line, seconds, millicores] of [
    [`echo '${pod}' | kubectl create -f -`, 10, 300],
    [`kubectl patch pod job --subresource resize -p '${resize}'`, 2, 500],
    ['kubectl get pod job', 60, 0],
    ['kubectl delete pod job', 2, 0],
  ] as const) {
    page.type(line)
    page.wait(seconds)
    expect(getRequestedMillicores() - baseline, line).toBe(millicores)
  }
})
