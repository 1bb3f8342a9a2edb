// Estimates the gain of simulating on both cores: `npx tsx bench/threads.ts --nodes 5000 --pods 5000` prints the time of the
// simulation, and the time to write and read the messages between two threads, for each way to divide the cluster. JavaScript
// threads share no objects, so each message would have to be copied.
import { parseArgs } from 'node:util'
import { deserialize, serialize } from 'node:v8'
import { createDeployments, watchedCluster } from '../src/hosts/cli/bench-cluster.ts'
import { micros } from '../src/kernel/micros.ts'
import type { ProcessId } from '../src/kernel/process.ts'
import { apiQpsFor } from '../src/session/history/scale.ts'

const { values } = parseArgs({
  options: { nodes: { type: 'string', default: '5000' }, pods: { type: 'string', default: '5000' } },
})
const nodes = Number(values.nodes)
const pods = Number(values.pods)
const REST_SECONDS = 60

type Part = 'nodes' | 'etcd' | 'the rest'
const PARTS: Readonly<Record<string, Part>> = {
  kubelet: 'nodes',
  containerd: 'nodes',
  cni: 'nodes',
  'kube-proxy': 'nodes',
  etcd: 'etcd',
}

const { kernel, readyNodes, readyPods } = watchedCluster({ nodes, apiQps: apiQpsFor(nodes).apiQps })
const partOf = (id: ProcessId): Part => PARTS[kernel.slotOf(id).kind] ?? 'the rest'

interface Copied {
  messages: number
  micros: number
}

function measure(what: string, per: number, isOver: () => boolean): void {
  const copied = new Map<string, Copied>()
  let simulated = 0
  while (!isOver()) {
    const started = performance.now()
    const delivery = kernel.step()
    simulated += performance.now() - started
    if (delivery === undefined) break
    const { from, to, message } = delivery
    if (from === to || from === 'kernel' || to === 'kernel') continue
    const ends = [partOf(from), partOf(to)].sort()
    if (ends[0] === ends[1] && ends[0] !== 'etcd') continue
    const copying = performance.now()
    deserialize(serialize(message))
    const border = ends[0] === ends[1] ? 'between etcd members' : `between ${ends.join(' and ')}`
    const sum = copied.get(border) ?? { messages: 0, micros: 0 }
    copied.set(border, {
      messages: sum.messages + 1,
      micros: sum.micros + (performance.now() - copying) * 1000,
    })
  }
  console.log(`${what}: simulating takes ${((simulated * 1000) / per).toFixed(0)} µs`)
  for (const [border, sum] of copied)
    console.log(
      `  ${border}: ${(sum.messages / per).toFixed(1)} messages, ${(sum.micros / per).toFixed(0)} µs to copy them`,
    )
}

while (readyNodes.size < nodes) kernel.step()
kernel.runUntil(micros(kernel.now + 5_000_000))
createDeployments(kernel, { pods, deployments: Math.ceil(pods / 100) })
measure('a Pod', pods, () => readyPods.size >= pods)
kernel.runUntil(micros(kernel.now + 20_000_000))
const end = kernel.now + REST_SECONDS * 1e6
measure('a node in ten seconds at rest', (nodes * REST_SECONDS) / 10, () => kernel.now >= end)
