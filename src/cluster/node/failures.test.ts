import { expect, test } from 'vitest'
import { micros, seconds } from '../../simulator/micros.ts'
import { hostName } from '../../simulator/process.ts'
import { Simulator } from '../../simulator/simulator.ts'
import { isMessage } from '../../simulator/trace.ts'
import { APISERVER, CNI, CONTAINERD, KUBE_PROXY, KUBELET, NodeWorld } from './testing/node-world.ts'

const IMAGES = ['nginx', 'busybox:1.36', 'registry.k8s.io/pause:3.10']
const nginx = { name: 'app', image: 'nginx', imagePullPolicy: 'IfNotPresent' }
const busybox = (script: string) => ({ name: 'app', image: 'busybox:1.36', command: ['sh', '-c', script] })

function createRunningWorld(): NodeWorld {
  const world = new NodeWorld({ images: IMAGES })
  world.createPod('web', { containers: [nginx] })
  world.createPod('once', { containers: [busybox('sleep 20')], restartPolicy: 'Never' })
  world.runFor(4)
  expect(world.pod('web')?.status.phase).toBe('Running')
  return world
}

const crash = (world: NodeWorld, process: typeof KUBELET): string =>
  world.simulator.inject(
    'crash',
    process,
    [{ op: 'crash', process, reason: 'test' }],
    [{ op: 'start', process }],
    null,
  )

test('a restarted kubelet adopts its running containers unchanged', () => {
  const world = createRunningWorld()
  const before = world.pod('web')
  const fault = crash(world, KUBELET)
  world.runFor(5)
  world.simulator.heal(fault)
  world.runFor(5)
  expect(world.pod('web')).toEqual(before)
  expect(world.runtimeSteps('web').filter(({ step }) => step === 'container-started')).toHaveLength(1)
  expect(world.kubelet.workers.get(before?.metadata.uid ?? '')?.runtime.containers).toHaveLength(1)
})

test('the kubelet reports changes that happened while it was down', () => {
  const world = createRunningWorld()
  const fault = crash(world, KUBELET)
  world.deletePod('web')
  world.runFor(25)
  expect(world.pod('web')?.metadata.deletionTimestamp).toBeDefined()
  expect(world.pod('once')?.status.phase).toBe('Running')
  world.simulator.heal(fault)
  world.runFor(5)
  expect(world.pod('web')).toBeUndefined()
  expect(world.pod('once')?.status.phase).toBe('Succeeded')
})

test('a container with a ConfigMap volume is restarted while the apiserver is unresponsive', () => {
  const world = new NodeWorld({ images: IMAGES })
  world.call('POST', '/api/v1/namespaces/default/configmaps', { metadata: { name: 'settings' } })
  const spec = {
    containers: [{ ...nginx, volumeMounts: [{ name: 'settings', mountPath: '/settings' }] }],
    volumes: [{ name: 'settings', configMap: { name: 'settings' } }],
  }
  world.createPod('web', spec, { 'vitrine.sim/run-seconds': '5' })
  world.runFor(4)
  world.simulator.inject('freeze', APISERVER, [{ op: 'freeze', process: APISERVER }], [], null)
  world.runFor(6)
  expect(world.runtimeSteps('web').filter(({ step }) => step === 'container-started')).toHaveLength(2)
})

/**
 * Creates a world in which the container of Pod `web` exits after five seconds and is restarted immediately.
 */
function createWorldBeforeRestart(): NodeWorld {
  const world = new NodeWorld({ images: IMAGES })
  createService(world, 'db', '10.96.0.7')
  world.createPod('web', {
    containers: [busybox('sleep 5')],
    imagePullSecrets: [{ name: 'registry' }],
  })
  world.runFor(4)
  return world
}

function createService(world: NodeWorld, name: string, clusterIP: string): void {
  const service = { metadata: { name }, spec: { clusterIP, ports: [{ port: 80 }] } }
  world.call('POST', '/api/v1/namespaces/default/services', service)
}

/** Returns the names of the `*_SERVICE_HOST` environment variables of each created container. */
const listServiceHostVariables = ({ trace }: NodeWorld): readonly string[][] =>
  trace
    .filter(isMessage)
    .map(({ message }) => JSON.stringify(message))
    .filter((text) => text.includes('"CreateContainer"'))
    .map((text) => text.match(/(?:DB|CACHE)_SERVICE_HOST/g) ?? [])

test.each([
  { op: 'freeze', process: APISERVER },
  { op: 'crash', process: APISERVER, reason: 'test' },
] as const)(
  'after a $op of the apiserver, a container restarts with variables for the cached Services',
  (fault) => {
    const world = createWorldBeforeRestart()
    world.simulator.inject(fault.op, APISERVER, [fault], [], null)
    world.runFor(6)
    expect(listServiceHostVariables(world)).toEqual([['DB_SERVICE_HOST'], ['DB_SERVICE_HOST']])
  },
)

test('a restarted container gets variables for Services created since its last start', () => {
  const world = createWorldBeforeRestart()
  createService(world, 'cache', '10.96.0.8')
  world.runFor(6)
  expect(listServiceHostVariables(world)).toEqual([
    ['DB_SERVICE_HOST'],
    ['CACHE_SERVICE_HOST', 'DB_SERVICE_HOST'],
  ])
})

test('a force-deleted Pod releases its resource requests immediately', () => {
  const world = new NodeWorld({ images: IMAGES })
  const containers = [{ ...nginx, resources: { requests: { cpu: '1500m' } } }]
  world.createPod('db', { containers })
  world.runFor(4)
  expect(world.pod('db')?.status.phase).toBe('Running')
  world.deletePod('db', { gracePeriodSeconds: 0 })
  world.createPod('db', { containers })
  world.runFor(60)
  expect(world.pod('db')?.status.phase).toBe('Running')
  expect(world.kubelet.load).toMatchObject({ pods: 1, requests: { cpu: 1500 } })
})

test('the sandbox of a force-deleted Pod is removed within a minute of termination', () => {
  const world = new NodeWorld({ images: IMAGES })
  world.createPod('web', { containers: [nginx] })
  world.runFor(4)
  world.deletePod('web', { gracePeriodSeconds: 0 })
  world.runFor(70)
  expect(world.containerd.disk.sandboxes.size).toBe(0)
})

test('a Pod that is force-deleted while the kubelet is down is stopped as an orphan', () => {
  const world = createRunningWorld()
  const fault = crash(world, KUBELET)
  world.deletePod('web', { gracePeriodSeconds: 0 })
  expect(world.pod('web')).toBeUndefined()
  world.simulator.heal(fault)
  world.runFor(5)
  expect(
    world
      .runtimeSteps('web')
      .map(({ step }) => step)
      .slice(-3),
  ).toEqual(['container-exited', 'sandbox-stopped', 'network-removed'])
})

test.each([CONTAINERD, KUBELET])(
  'detects a container exit during the relist that follows a restart of %s',
  (crashedProcess) => {
    const world = createRunningWorld()
    const { uid } = world.pod('web')?.metadata ?? {}
    const fault = crash(world, crashedProcess)
    world.runFor(2)
    world.simulator.heal(fault)
    const isListImagesPending = (): boolean =>
      world.simulator.pending().some(({ message }) => isCall(message, 'ListImages'))
    world.runUntil(isListImagesPending, 30)
    const message = { type: 'process-ended', podUid: uid, container: 'app', exitCode: 3, reason: 'Error' }
    world.simulator.command(CONTAINERD, message)
    world.runFor(10)
    expect(world.pod('web')?.status.containerStatuses?.[0]).toMatchObject({ ready: true, restartCount: 1 })
  },
)

test('a failed image inspection emits an Event and is retried', () => {
  const world = new NodeWorld({ images: IMAGES })
  world.createPod('web', { containers: [nginx] })
  world.runUntil(() => world.simulator.pending().some(({ message }) => isCall(message, 'ImageStatus')), 10)
  const fault = crash(world, CONTAINERD)
  world.runFor(2)
  world.simulator.heal(fault)
  world.runFor(20)
  expect(world.eventTexts('web')).toContainEqual(
    expect.stringMatching(/^InspectFailed: Failed to inspect image "nginx": rpc error: code = Unavailable /),
  )
  expect(world.pod('web')?.status.phase).toBe('Running')
})

const isCall = (message: object, method: string): boolean =>
  'call' in message && (message.call as { readonly method: string }).method === method

test('containers survive a containerd crash, and the node becomes NotReady after 30 s', () => {
  const world = createRunningWorld()
  const fault = crash(world, CONTAINERD)
  world.runFor(45)
  const condition = () => world.node().status.conditions?.find(({ type }) => type === 'Ready')
  expect(condition()).toMatchObject({ status: 'False', message: 'container runtime is down' })
  world.simulator.heal(fault)
  world.runFor(12)
  expect(condition()?.status).toBe('True')
  expect(world.pod('web')?.status.containerStatuses?.[0]).toMatchObject({ ready: true, restartCount: 0 })
  expect(world.pod('once')?.status.phase).toBe('Succeeded')
})

test('a Pod deleted before the kubelet has relisted the runtime is stopped before it is removed', () => {
  const world = createRunningWorld()
  const fault = crash(world, CONTAINERD)
  world.runFor(0.2)
  world.simulator.heal(fault)
  world.createPod('late', { containers: [nginx] })
  world.runFor(2)
  const listSteps = (): string[] => world.runtimeSteps('late').map(({ step }) => step)
  expect(listSteps()).toContain('container-started')
  // The kubelet has not relisted the runtime since the crash.
  expect(world.kubelet.runtimeLostAt).not.toBeNull()
  world.deletePod('late')
  for (let elapsedSeconds = 0; world.pod('late') !== undefined && elapsedSeconds < 60; elapsedSeconds++)
    world.runFor(0.5)
  expect(world.pod('late')).toBeUndefined()
  expect(listSteps()).toContain('container-exited')
})

test('after a power outage, Pods keep their UID and restart according to their restart policy', () => {
  const world = createRunningWorld()
  const node = hostName('node-1')
  const before = world.pod('web')
  const fault = world.simulator.inject(
    'host-down',
    'node-1',
    [{ op: 'power-off', host: node }],
    [{ op: 'power-on', host: node }],
    null,
  )
  world.runFor(30)
  expect(world.pod('web')?.status.phase).toBe('Running')
  world.simulator.heal(fault)
  world.runFor(15)
  const after = world.pod('web')
  expect(after?.metadata.uid).toBe(before?.metadata.uid)
  expect(after?.status.containerStatuses?.[0]).toMatchObject({
    ready: true,
    restartCount: 1,
    lastState: { terminated: { exitCode: 255, reason: 'Unknown' } },
  })
  expect(after?.status.podIP).not.toBe(before?.status.podIP)
  expect(world.pod('once')?.status.phase).toBe('Failed')
  expect(world.eventTexts('web')).toContain(
    'SandboxChanged: Pod sandbox changed, it will be killed and re-created.',
  )
})

test('after a power outage, all init containers rerun before the app container', () => {
  const world = new NodeWorld({ images: IMAGES })
  const init = (name: string) => ({ ...busybox('sleep 1'), name })
  world.createPod('app', { initContainers: [init('one'), init('two')], containers: [nginx] })
  world.runFor(8)
  expect(world.pod('app')?.status.phase).toBe('Running')
  const node = hostName('node-1')
  const primitives = [{ op: 'power-off', host: node }] as const
  const fault = world.simulator.inject(
    'host-down',
    'node-1',
    primitives,
    [{ op: 'power-on', host: node }],
    null,
  )
  world.runFor(10)
  world.simulator.heal(fault)
  world.runFor(20)
  const startSteps = world.runtimeSteps('app').filter(({ step }) => step === 'container-started')
  expect(startSteps.map(({ container }) => container)).toEqual(['one', 'two', 'app', 'one', 'two', 'app'])
  expect(world.pod('app')?.status.phase).toBe('Running')
})

test('the kubelet restores the Ready condition of a Pod that the node controller marked as not ready', () => {
  const world = createRunningWorld()
  const path = '/api/v1/namespaces/default/pods/web'
  const before = world.pod('web')
  const conditions = before?.status.conditions?.map((condition) =>
    condition.type === 'Ready' ? { ...condition, status: 'False' } : condition,
  )
  world.call('PUT', `${path}/status`, { ...before, status: { ...before?.status, conditions } })
  const ready = () => world.pod('web')?.status.conditions?.find(({ type }) => type === 'Ready')?.status
  expect(ready()).toBe('False')
  world.runFor(11)
  expect(ready()).toBe('True')
  expect(world.pod('web')?.status).toEqual(before?.status)
})

test('a Pod deleted while its node is powered off is removed when the node recovers', () => {
  const world = createRunningWorld()
  const node = hostName('node-1')
  const primitives = [{ op: 'power-off', host: node }] as const
  const fault = world.simulator.inject(
    'host-down',
    'node-1',
    primitives,
    [{ op: 'power-on', host: node }],
    null,
  )
  world.deletePod('web')
  world.runFor(40)
  expect(world.pod('web')?.metadata.deletionTimestamp).toBeDefined()
  world.simulator.heal(fault)
  world.runFor(10)
  expect(world.pod('web')).toBeUndefined()
})

test('a CNI crash loses interfaces, but IP addresses stay reserved until they are released', () => {
  const world = createRunningWorld()
  world.simulator.heal(crash(world, CNI))
  world.createPod('late', { containers: [nginx] })
  world.runFor(4)
  for (const name of ['web', 'late']) world.deletePod(name)
  world.runFor(4)
  const releaseSummaries = world.trace.flatMap((event) =>
    event.type === 'network' && 'step' in event && event.step === 'route-removed' ? [event.summary] : [],
  )
  expect(releaseSummaries.sort()).toEqual([
    expect.stringMatching(/^default\/late: 10\.244\.1\.4 released, veth[0-9a-f]{8} removed$/),
    'default/web: 10.244.1.2 released',
  ])
})

test('an idle node only renews its Lease and runs its timers', () => {
  const world = createRunningWorld()
  world.runFor(60)
  const traceStart = world.trace.length
  const deliveries = world.simulator.delivered
  world.runFor(100)
  const kubeletRequests = world.trace
    .slice(traceStart)
    .filter((event) => event.process === KUBELET && event.type === 'request')
  expect(kubeletRequests).toHaveLength(10)
  expect(world.simulator.delivered - deliveries).toBeLessThan(500)
})

test('restoring a checkpoint taken during Pod startup produces the same digest', () => {
  const world = new NodeWorld()
  world.createPod('web', { containers: [{ name: 'app', image: 'nginx' }] })
  const checkpoints = []
  for (let i = 0; i < 200; i++) {
    world.simulator.step()
    if (i % 4 === 0) checkpoints.push(world.simulator.checkpoint())
  }
  const endTime = micros(world.simulator.now + seconds(20))
  world.simulator.runUntil(endTime)
  for (const checkpoint of checkpoints) {
    const restoredSimulator = Simulator.restore(world.options, checkpoint)
    restoredSimulator.runUntil(endTime)
    expect(restoredSimulator.digest).toBe(world.simulator.digest)
  }
})

test('kube-proxy syncs rules at most once per second, and the rules survive its restart', () => {
  const world = new NodeWorld({ images: IMAGES })
  const service = world.call('POST', '/api/v1/namespaces/default/services', {
    metadata: { name: 'web' },
    spec: { ports: [{ port: 80, targetPort: 8080 }], clusterIP: '10.96.5.5' },
  })
  expect(service.status).toBe(201)
  const slice = (address: string) => ({
    metadata: { name: `web-${address.slice(-1)}`, labels: { 'kubernetes.io/service-name': 'web' } },
    addressType: 'IPv4',
    endpoints: [{ addresses: [address], conditions: { ready: true } }],
    ports: [{ name: '', port: 8080, protocol: 'TCP' }],
  })
  const path = '/apis/discovery.k8s.io/v1/namespaces/default/endpointslices'
  expect(world.call('POST', path, slice('10.244.2.2')).status).toBe(201)
  expect(world.call('POST', path, slice('10.244.2.3')).status).toBe(201)
  world.runFor(2)
  const syncEvents = world.trace.filter((event) => event.type === 'network' && event.process === KUBE_PROXY)
  const times = syncEvents.map(({ at }) => at)
  for (let i = 1; i < times.length; i++) expect(times[i]! - times[i - 1]!).toBeGreaterThanOrEqual(1_000_000)
  const fault = crash(world, KUBE_PROXY)
  world.simulator.heal(fault)
  world.runFor(1)
  expect(world.kubeProxy.disk.rules.get('default/web')?.servers[0]).toMatchObject({
    address: '10.96.5.5',
    port: 80,
    realServers: [
      { address: '10.244.2.2', port: 8080 },
      { address: '10.244.2.3', port: 8080 },
    ],
  })
})

test('enforces an active deadline that is added to a running Pod', () => {
  const world = new NodeWorld({ images: IMAGES })
  world.createPod('web', {})
  world.runFor(10)
  world.call('PATCH', '/api/v1/namespaces/default/pods/web', { spec: { activeDeadlineSeconds: 15 } })
  world.runFor(15)
  expect(world.pod('web')?.status).toMatchObject({ phase: 'Failed', reason: 'DeadlineExceeded' })
})

test('records DeadlineExceeded once if the original deadline passes during termination', () => {
  const world = new NodeWorld({ images: IMAGES })
  world.createPod('web', {
    activeDeadlineSeconds: 20,
    containers: [busybox('trap "" TERM; while true; do sleep 5; done')],
  })
  world.runFor(10)
  world.call('PATCH', '/api/v1/namespaces/default/pods/web', { spec: { activeDeadlineSeconds: 15 } })
  world.runFor(15)
  const query = { fieldSelector: 'reason=DeadlineExceeded' }
  const events = world.call('GET', '/api/v1/namespaces/default/events', undefined, query)
  expect(events.body).toMatchObject({ items: [{ count: 1 }] })
})

test('records no DeadlineExceeded Event for a Pod that completed in time', () => {
  const world = new NodeWorld({ images: IMAGES })
  world.createPod('web', {
    restartPolicy: 'Never',
    activeDeadlineSeconds: 15,
    containers: [busybox('exit 0')],
  })
  world.runFor(20)
  expect(world.pod('web')?.status.phase).toBe('Succeeded')
  expect(world.eventTexts('web').join('\n')).not.toContain('DeadlineExceeded')
})

test('resizing a crashing container ends its back-off', () => {
  const world = new NodeWorld({ images: IMAGES })
  const resourcesOf = (memory: string) => ({ requests: { memory }, limits: { memory } })
  const { metadata, spec } = world.createPod('web', {
    containers: [{ ...busybox('exit 1'), resources: resourcesOf('32Mi') }],
  })
  const getStatus = () => world.kubelet.workers.get(metadata.uid)?.status.containerStatuses?.[0]
  world.runUntil(() => getStatus()?.state?.waiting?.message?.startsWith('back-off 40s') === true, 120)
  const restartCount = getStatus()?.restartCount ?? 0
  const containers = spec.containers.map((container) => ({ ...container, resources: resourcesOf('64Mi') }))
  world.call('PATCH', '/api/v1/namespaces/default/pods/web/resize', { spec: { containers } })
  world.runFor(6)
  expect(getStatus()?.restartCount).toBe(restartCount + 1)
})
