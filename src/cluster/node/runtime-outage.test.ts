// What the kubelet reports while its container runtime is stopped or hangs.
import { expect, test } from 'vitest'
import type { ProcessId } from '../../simulator/process.ts'
import { isMessage } from '../../simulator/trace.ts'
import { CNI, CONTAINERD, NodeWorld } from './testing/node-world.ts'

const nginx = { name: 'app', image: 'nginx', imagePullPolicy: 'IfNotPresent' }

function createWorld(container: object = {}): NodeWorld {
  const world = new NodeWorld({ images: ['nginx', 'registry.k8s.io/pause:3.10'] })
  world.createPod('web', { containers: [{ ...nginx, ...container }] })
  world.runFor(4)
  return world
}

const freeze = ({ simulator }: NodeWorld, process: ProcessId): string =>
  simulator.inject('freeze', process, [{ op: 'freeze', process }], [{ op: 'thaw', process }], null)
const stop = ({ simulator }: NodeWorld, process: ProcessId): string =>
  simulator.inject(
    'stop',
    process,
    [{ op: 'crash', process, reason: 'test' }],
    [{ op: 'start', process }],
    null,
  )
const getReady = (world: NodeWorld) => world.node().status.conditions?.find(({ type }) => type === 'Ready')

const UNHEALTHY_PLEG =
  /^\[container runtime is down, PLEG is not healthy: pleg was last seen active [34]m[\d.]+s ago; threshold is 3m0s\]$/

test.each([
  { outage: 'stopped', begin: stop, readyUntil: 29, downAt: 41, plegAt: 191 },
  { outage: 'frozen', begin: freeze, readyUntil: 115, downAt: 137, plegAt: 265 },
])('a $outage runtime makes the node NotReady, and later the PLEG unhealthy', (row) => {
  const world = createWorld()
  const fault = row.begin(world, CONTAINERD)
  world.runFor(row.readyUntil)
  expect(getReady(world)?.status).toBe('True')
  world.runFor(row.downAt - row.readyUntil)
  expect(getReady(world)).toMatchObject({ status: 'False', message: 'container runtime is down' })
  expect(world.node().status.nodeInfo?.containerRuntimeVersion).toBe('containerd://Unknown')
  world.createPod('late', { containers: [nginx] })
  world.runFor(row.plegAt - row.downAt)
  expect(getReady(world)?.message).toMatch(UNHEALTHY_PLEG)
  world.simulator.heal(fault)
  world.runFor(20)
  expect(getReady(world)?.status).toBe('True')
  expect(world.node().status.nodeInfo?.containerRuntimeVersion).toMatch(/^containerd:\/\/\d/)
  for (const name of ['web', 'late'])
    expect(world.pod(name)?.status.containerStatuses?.[0]).toMatchObject({ ready: true, restartCount: 0 })
})

test('an idle kubelet sends its runtime no messages', () => {
  const world = createWorld()
  world.runFor(20)
  const start = world.trace.length
  world.runFor(60)
  expect(world.trace.slice(start).filter((event) => isMessage(event) && event.to === CONTAINERD)).toEqual([])
})

test('creating a sandbox times out after four minutes if the network plugin hangs', () => {
  const world = createWorld()
  const fault = freeze(world, CNI)
  world.createPod('late', { containers: [nginx] })
  world.runFor(235)
  expect(world.eventTexts('late')).toEqual([])
  world.runFor(16)
  expect(world.eventTexts('late')).toEqual([
    'FailedCreatePodSandBox: Failed to create pod sandbox: rpc error: code = DeadlineExceeded desc = context deadline exceeded',
  ])
  expect(getReady(world)?.status).toBe('True')
  world.simulator.heal(fault)
  world.runFor(20)
  expect(world.pod('late')?.status.phase).toBe('Running')
})

test('an exec probe fails once its call to a frozen runtime times out', () => {
  const world = createWorld({ readinessProbe: { exec: { command: ['true'] } } })
  freeze(world, CONTAINERD)
  world.runFor(145)
  expect(world.eventTexts('web')).toContainEqual(expect.stringMatching(/^Unhealthy: .* command timed out/))
})

test('a network probe notices that its container has died without the runtime', () => {
  const world = createWorld({ readinessProbe: { httpGet: { port: 80 }, periodSeconds: 2 } })
  stop(world, CONTAINERD)
  const podUid = world.pod('web')?.metadata.uid
  const message = { type: 'process-ended', podUid, container: 'app', exitCode: 137, reason: 'Error' }
  world.simulator.inject('kill', 'web', [{ op: 'signal', process: CONTAINERD, message }], [], null)
  world.runFor(10)
  expect(world.eventTexts('web')).toContainEqual(expect.stringMatching(/^Unhealthy: .* connection refused/))
})
