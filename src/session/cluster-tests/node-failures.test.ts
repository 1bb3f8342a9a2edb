// Checks the timing of node failures against measurements of a real cluster with three workers (1.34.3). The
// recordings in entrypoints/differential/node-failures cover the Events, statuses and kubectl's messages.

import { expect, test } from 'vitest'
import type { Node, Pod } from '../../cluster/api/objects.ts'
import { lazyCode } from '../../entrypoints/backend/lazy-code.ts'
import { micros, seconds } from '../../simulator/micros.ts'
import { Simulator } from '../../simulator/simulator.ts'
import type { TraceEvent } from '../../simulator/trace.ts'
import { isMessage } from '../../simulator/trace.ts'
import { performCommand } from '../commands/commands.ts'
import { startCluster } from '../testing/cluster-harness.ts'
import { createWorld } from '../world.ts'

const NODES = ['node-1', 'node-2', 'node-3']
const SEEDS = Array.from({ length: 20 }, (_, index) => index + 1)

/** Starts three workers. All times are in seconds. */
function startWorkers(seed: number) {
  const world = createWorld(
    { topology: { controlPlanes: 1, etcd: 1, nodes: 3 }, chapters: [] },
    seed,
    lazyCode,
  )
  const events: TraceEvent[] = []
  const simulator = new Simulator({ ...world.options, onEvent: (event) => void events.push(event) })
  world.build(simulator)
  const run = (duration: number) => simulator.runUntil(micros(simulator.now + seconds(duration)))
  run(20)
  return {
    events,
    run,
    now: () => simulator.now / seconds(1),
    kubectl: (line: string) => performCommand(simulator, { do: 'kubectl', line, files: {} }),
    powerOff: (target: string, duration = '1h') =>
      performCommand(simulator, {
        do: 'fault',
        spec: { fault: 'host-down', target, for: duration },
        as: null,
      }),
    listVersions: <T>(key: string) =>
      events.flatMap((event) =>
        !isMessage(event) && event.type === 'storage' && event.key === `/registry/${key}`
          ? [{ at: event.at / seconds(1), object: event.object as T }]
          : [],
      ),
  }
}

const readyStatusOf = ({ status }: Node | Pod) =>
  status.conditions?.find(({ type }) => type === 'Ready')?.status
const isTainted = ({ spec }: Node) =>
  spec.taints?.some(({ key, effect }) => key.endsWith('/unreachable') && effect === 'NoExecute') === true
const between = (min: number, max: number) =>
  expect.toSatisfy((value: number) => value >= min && value <= max)

test.each(SEEDS)(
  'with seed %i, NotReady follows the last Lease by 50 to 55.5 s, and the taint within 1 s',
  (seed) => {
    const cluster = startWorkers(seed)
    cluster.powerOff('node-2')
    cluster.run(60)
    const versions = cluster.listVersions<Node>('minions/node-2')
    const lastLeaseAt = cluster.listVersions('leases/kube-node-lease/node-2').at(-1)!.at
    const notReadyAt = versions.find(({ object }) => readyStatusOf(object) === 'Unknown')!.at
    expect(notReadyAt - lastLeaseAt).toEqual(between(50, 55.5))
    expect(versions.find(({ object }) => isTainted(object))!.at - notReadyAt).toEqual(between(0, 1))
  },
)

test('if all workers lose power, the first is tainted only if the others are noticed in a later scan', () => {
  const outcomes = SEEDS.slice(0, 12).map((seed) => {
    const cluster = startWorkers(seed)
    for (const node of NODES) cluster.powerOff(node)
    cluster.run(60)
    const versions = NODES.map((node) => cluster.listVersions<Node>(`minions/${node}`))
    const times = versions.map((list) => list.find(({ object }) => readyStatusOf(object) === 'Unknown')!.at)
    const isOneScan = Math.max(...times) - Math.min(...times) < 1
    expect(versions.flat().some(({ object }) => isTainted(object))).toBe(!isOneScan)
    return isOneScan
  })
  expect(new Set(outcomes)).toEqual(new Set([true, false]))
})

test('a booting node first reports Ready=False, and its Pod is Unknown without an IP address for seconds', () => {
  const cluster = startWorkers(1)
  cluster.kubectl(`run web --image=nginx:1.29 --overrides='{"spec":{"nodeName":"node-2"}}'`)
  cluster.run(15)
  cluster.powerOff('node-2', '10s')
  const poweredOnAt = cluster.now() + 10
  cluster.run(35)
  const isAfterBoot = ({ at }: { at: number }) => at > poweredOnAt
  const [first, second] = cluster
    .listVersions<Node>('minions/node-2')
    .filter(isAfterBoot)
    .filter(
      ({ object }, index, all) =>
        index === 0 || readyStatusOf(object) !== readyStatusOf(all[index - 1]!.object),
    )
  expect([first, second].map((version) => readyStatusOf(version!.object))).toEqual(['False', 'True'])
  expect(second!.at - first!.at).toEqual(between(0.1, 1))
  const [unknown, ready] = cluster.listVersions<Pod>('pods/default/web').filter(isAfterBoot)
  expect(unknown!.object.status.containerStatuses?.[0]?.state?.terminated?.reason).toBe('Unknown')
  expect(unknown!.object.status.podIP).toBeUndefined()
  expect(readyStatusOf(ready!.object)).toBe('True')
  expect(ready!.at - unknown!.at).toBeGreaterThan(5)
  expect(ready!.at - poweredOnAt).toEqual(between(13, 21))
})

test('kube-proxy’s rules change 10 to 83 ms after a deleted Pod’s stop signal', () => {
  const cluster = startWorkers(1)
  cluster.kubectl('run web --image=nginx:1.29 --port=80 --expose')
  // A Service's last endpoint would keep receiving traffic while it terminates.
  cluster.kubectl('run other --image=nginx:1.29 --labels=run=web')
  cluster.run(15)
  cluster.events.length = 0
  cluster.kubectl('delete pod web')
  cluster.run(3)
  const stop = cluster.events
    .filter(isMessage)
    .find(({ message }) => JSON.stringify(message).includes('"StopContainer"'))!
  const sync = cluster.events.find((event) => 'step' in event && event.step === 'rules-synced')!
  expect((sync.at - stop.deliveredAt) / 1_000).toEqual(between(10, 83))
})

test('kubectl logs never reports a refused connection for a node without power', () => {
  const cluster = startCluster(1)
  const { metadata, spec } = cluster.pods()[0]!
  cluster.output(`logs ${metadata.name}`)
  cluster.fault({ fault: 'host-down', target: spec.nodeName! })
  // The loop spans the moment at which the apiserver gives up its old connection.
  for (let attempt = 0; attempt < 17; attempt++)
    expect(cluster.output(`logs ${metadata.name}`)).toContain('connect: no route to host')
})
