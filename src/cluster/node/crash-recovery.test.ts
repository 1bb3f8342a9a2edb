// Crashes each process of a node at many points in a Pod's lifecycle, and checks that the Pod still reaches
// its desired state after the restart. The points are sampled from the message deliveries, and
// `npm test -- --all` tests every fifth delivery.
import { expect, test } from 'vitest'
import type { Checkpoint } from '../../simulator/checkpoint.ts'
import type { FaultPrimitive } from '../../simulator/fault-primitives.ts'
import { micros, seconds } from '../../simulator/micros.ts'
import type { ProcessId } from '../../simulator/process.ts'
import { hostName } from '../../simulator/process.ts'
import { Simulator } from '../../simulator/simulator.ts'
import { sampleRows } from '../../simulator/testing/sample.ts'
import type { ContainerdState } from './runtime/index.ts'
import { APISERVER, CNI, CONTAINERD, KUBELET, NodeWorld } from './testing/node-world.ts'

const NODE = hostName('node-1')
const crash = (process: ProcessId): FaultPrimitive => ({
  op: 'crash',
  process,
  reason: 'test',
  restartAfterMicros: 500_000,
})

const faults: readonly (readonly [string, readonly FaultPrimitive[], readonly FaultPrimitive[]])[] = [
  ['kubelet', [crash(KUBELET)], []],
  ['containerd', [crash(CONTAINERD)], []],
  ['cni', [crash(CNI)], []],
  ['apiserver', [crash(APISERVER)], []],
  ['power', [{ op: 'power-off', host: NODE }], [{ op: 'power-on', host: NODE }]],
]

/** Takes a checkpoint after each delivery until `isDone` returns true, and returns a sample of them. */
function collectCheckpoints(world: NodeWorld, isDone: () => boolean): readonly Checkpoint[] {
  const checkpoints: Checkpoint[] = []
  while (!isDone()) {
    world.simulator.step()
    checkpoints.push(world.simulator.checkpoint())
    if (checkpoints.length > 2_000) throw new Error('the simulation exceeded the step limit')
  }
  return sampleRows(checkpoints, 5)
}

function forkWithFault(
  world: NodeWorld,
  checkpoint: Checkpoint,
  primitives: readonly FaultPrimitive[],
  heal: readonly FaultPrimitive[],
): NodeWorld {
  const fork = world.fork(Simulator.restore({ ...world.options, onEvent: () => {} }, checkpoint))
  fork.simulator.inject('test', 'node-1', primitives, heal, heal.length === 0 ? null : seconds(1))
  fork.simulator.runUntil(micros(fork.simulator.now + seconds(40)))
  return fork
}

const listRunningContainers = (world: NodeWorld): readonly string[] =>
  [...(world.simulator.stateOf(CONTAINERD) as ContainerdState).disk.containers.values()]
    .filter(({ status }) => status.state === 'CONTAINER_RUNNING')
    .map(({ status }) => status.metadata.name)

test.each(faults)('a Pod starts no matter when the %s fails', (_name, primitives, heal) => {
  const world = new NodeWorld({ images: ['redis'] })
  world.createPod('web', { containers: [{ name: 'app', image: 'redis' }] })
  const isRunning = (): boolean =>
    [...world.kubelet.workers.values()].some(({ status }) => status.phase === 'Running')
  for (const checkpoint of collectCheckpoints(world, isRunning)) {
    const fork = forkWithFault(world, checkpoint, primitives, heal)
    expect(fork.pod('web')?.status).toMatchObject({ phase: 'Running', containerStatuses: [{ ready: true }] })
    expect(listRunningContainers(fork)).toEqual(['app'])
  }
})

test.each([['already on the node', ['redis']] as const, ['still to be pulled', []] as const])(
  'a Pod deleted at any point during startup is removed, with its image %s',
  (_where, images) => {
    const world = new NodeWorld({ images })
    const containers = ['app', 'other'].map((name) => ({ name, image: 'redis' }))
    world.createPod('web', { containers })
    const isRunning = (): boolean => listRunningContainers(world).length === 2
    for (const checkpoint of collectCheckpoints(world, isRunning)) {
      const fork = world.fork(Simulator.restore({ ...world.options, onEvent: () => {} }, checkpoint))
      fork.deletePod('web')
      fork.runFor(60)
      expect(fork.pod('web')).toBeUndefined()
      expect(listRunningContainers(fork)).toEqual([])
      expect(fork.kubelet.workers.size).toBe(0)
    }
  },
)

test('a container starts even if the image of another container does not exist', () => {
  const world = new NodeWorld({ images: ['redis'] })
  const missingImageContainer = { name: 'other', image: 'registry.invalid/nothing' }
  world.createPod('web', { containers: [{ name: 'app', image: 'redis' }, missingImageContainer] })
  world.runFor(5)
  expect(listRunningContainers(world)).toEqual(['app'])
  const statuses = world.pod('web')?.status.containerStatuses
  expect(statuses?.find(({ name }) => name === 'other')?.state?.waiting?.reason).toBe('ErrImagePull')
})

test.each(faults)(
  'a deleted Pod is fully cleaned up no matter when the %s fails',
  (_name, primitives, heal) => {
    const world = new NodeWorld({ images: ['redis'] })
    world.createPod('web', { containers: [{ name: 'app', image: 'redis' }] })
    world.runFor(5)
    world.deletePod('web')
    for (const checkpoint of collectCheckpoints(world, () => world.kubelet.workers.size === 0)) {
      const fork = forkWithFault(world, checkpoint, primitives, heal)
      expect(fork.pod('web')).toBeUndefined()
      expect(listRunningContainers(fork)).toEqual([])
      fork.runFor(60)
      expect([...fork.containerd.disk.sandboxes.keys()]).toEqual([])
    }
  },
)
