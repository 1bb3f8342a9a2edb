// Applies random changes to the network and checks that each request's result matches its hops. Also checks
// that each hop's evidence (a command that shows why the packet took the hop) prints the expected rows in the
// terminal.

import { expect, test } from 'vitest'
import type { PacketTraversal } from '../../../cluster/network/datapath/hops.ts'
import { sampleRows } from '../../../simulator/testing/sample.ts'
import { isMessage } from '../../../simulator/trace.ts'
import type { Evidence } from '../../protocol/packet-evidence.ts'
import { createSeededRandom } from '../../shared/seeded-random.ts'
import type { NetworkLab } from '../../testing/network-lab.ts'
import { openNetworkLab } from '../../testing/network-lab.ts'
import { buildHopEvidence } from './evidence.ts'
import type { ListObjects } from './object-evidence.ts'

type Picker = <T>(choices: readonly T[]) => T

const NODES = ['node-1', 'node-2', 'node-3']
const ROUNDS = 8
const REQUESTS_PER_ROUND = 3

const SERVICE_SPECS = [
  ...['Local', 'Cluster'].flatMap((policy) => [
    { externalTrafficPolicy: policy },
    { internalTrafficPolicy: policy },
  ]),
  { sessionAffinity: 'ClientIP' },
  ...['none', 'more', 'web'].map((app) => ({ selector: { app } })),
]

const POLICY_SPECS = [
  { podSelector: { matchLabels: { app: 'web' } } },
  { podSelector: {}, ingress: [{ from: [{ podSelector: { matchLabels: { run: 'client' } } }] }] },
  ...[53, 54].map((port) => ({
    podSelector: {},
    policyTypes: ['Egress'],
    egress: [{ ports: [{ port, protocol: 'UDP' }] }],
  })),
]

/** Changes a random object and, half of the time, injects a fault. Returns the fault's ID. */
function changeCluster({ run, page }: NetworkLab, pick: Picker): string | undefined {
  const policy = {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: { name: pick(['a', 'b']) },
    spec: pick(POLICY_SPECS),
  }
  const patch = () => run(`kubectl patch service web -p '${JSON.stringify({ spec: pick(SERVICE_SPECS) })}'`)
  const fault = () =>
    page.session.fault({
      fault: pick(['vxlan-blocked', 'flanneld-down', 'br-netfilter-off']),
      target: pick(NODES),
    })
  pick([
    patch,
    patch,
    () => run(`kubectl scale deployment more --replicas=${pick([0, 1, 4])}`),
    () => run(`echo '${JSON.stringify(policy)}' | kubectl apply -f -`),
    () => run('kubectl delete networkpolicy --all'),
  ])()
  const id = pick([true, false]) ? fault() : undefined
  page.wait(10)
  return id
}

function buildRequestCommand(lab: NetworkLab, pick: Picker): string {
  const node = lab.nodeIP(pick(NODES))
  const pod = lab.podIP(pick(['web-1', 'web-2']))
  const external = [`${node}:${lab.nodePort}`, `${node}:${lab.nodePort}`, `${node}:8080`]
  const internal = [
    ...external,
    lab.clusterIP,
    lab.clusterIP,
    `${lab.clusterIP}:81`,
    pod,
    `${pod}:81`,
    `${pod}9`,
  ]
  const podTargets = [...internal, 'web', 'web', 'web.default', 'example.com']
  const [client, targets] = pick<[string, string[]]>([
    ['kubectl exec client --', podTargets],
    [`kubectl exec ${pick(['web-1', 'web-2'])} --`, podTargets],
    [`ssh ${pick(NODES)}`, internal],
    ['', external],
  ])
  return `${client} curl -sm 2 ${pick(targets)} >/dev/null 2>&1; echo $?`
}

function eventsSince({ page }: NetworkLab, start: number) {
  const { recording } = page.session.branch
  return Array.from({ length: recording.length - start }, (_, i) => recording.event(start + i) ?? []).flat()
}

/**
 * Returns the curl exit codes that are consistent with the last hop: 6 for a DNS failure, 7 for a refused
 * connection and 28 for a timeout.
 */
function expectedExitCodes(traversals: readonly PacketTraversal[]): number[] {
  const traversal = traversals.at(-1)
  const hop = traversal?.hops.at(-1)
  if (traversal?.flow === 'dns') return [6, 28]
  if (hop?.failure === 'dropped') return [28]
  if (hop?.kind !== 'deliver' || traversal?.direction !== 'reply') return []
  return ['reset', 'port-unreachable', 'host-unreachable'].includes(hop.packet.type) ? [7] : [0]
}

/** Strips the state and timer of a conntrack entry, which may have changed since the hop. */
const normalizeRow = (row: string): string =>
  row
    .replace(/^(\w+ +\d+) \d+ (?:[A-Z_]+ )?src=/, '$1 src=')
    .replace(/\[(?:UNREPLIED|ASSURED)\] /g, '')
    .trimEnd()

function checkEvidence(lab: NetworkLab, { line, command, rows }: Evidence, captured: string): void {
  const texts = rows.map(({ text }) => normalizeRow(text))
  if (command.startsWith('tcpdump')) {
    expect(captured, line).toContain(texts.join('\n'))
    return
  }
  const printed = lab.run(`${line} 2>/dev/null`).split('\n').slice(0, -1).map(normalizeRow)
  expect(printed, line).toEqual(texts)
  if (!command.includes('lladdr'))
    expect(
      rows.filter(({ isDecisive }) => isDecisive),
      line,
    ).not.toEqual([])
}

function checkRequest(lab: NetworkLab, line: string): void {
  const start = lab.page.session.length
  const exitCode = Number(lab.run(line))
  lab.page.wait(0.5)
  const events = eventsSince(lab, start)
  const traced = events.flatMap((event) =>
    !isMessage(event) && event.type === 'hops'
      ? [{ at: event.at, passage: event.passage as PacketTraversal }]
      : [],
  )
  const request = Math.max(...traced.map(({ passage: traversal }) => traversal.request))
  const requestTraversals = traced.filter(({ passage: traversal }) => traversal.request === request)
  expect(expectedExitCodes(requestTraversals.map(({ passage: traversal }) => traversal)), line).toContain(
    exitCode,
  )
  const captured = events.map((event) => ('stdout' in event ? event.stdout : '')).join('')
  const list: ListObjects = (kind, namespace) =>
    JSON.parse(lab.run(`kubectl get ${kind} -n ${namespace} -o json`)).items
  for (const { passage: traversal, at } of requestTraversals)
    for (const hop of traversal.hops)
      for (const evidence of buildHopEvidence(hop, traversal, at, list))
        checkEvidence(lab, evidence, captured)
}

function startCaptures({ page }: NetworkLab): void {
  for (const node of ['control-plane-1', ...NODES]) page.session.kubectl(`ssh ${node} tcpdump -tni any`, {})
  page.wait(1)
}

const SEEDS = Array.from({ length: 24 }, (_, seed) => seed)

test.each(sampleRows(SEEDS, 7))(
  'evidence matches the terminal output after random changes (seed %i)',
  async (seed) => {
    const random = createSeededRandom(seed)
    const pick: Picker = (choices) => choices[Math.floor(random() * choices.length)]!
    const lab = await openNetworkLab({
      proxyMode: seed & 1 ? 'ipvs' : 'iptables',
      podNetwork: seed & 2 ? 'host-gw' : 'vxlan',
    })
    lab.run('kubectl create deployment more --image=nginx:1.27')
    const hostPortContainer = {
      name: 'mapped',
      image: 'nginx:1.27',
      ports: [{ containerPort: 80, hostPort: 8080 }],
    }
    lab.startPod('mapped', { nodeName: 'node-2', containers: [hostPortContainer] }, '--image=nginx:1.27')
    startCaptures(lab)
    for (let round = 0; round < ROUNDS; round++) {
      const fault = changeCluster(lab, pick)
      for (let i = 0; i < REQUESTS_PER_ROUND; i++) checkRequest(lab, buildRequestCommand(lab, pick))
      if (fault !== undefined) lab.page.session.perform({ do: 'heal', id: fault })
    }
  },
)

test('evidence matches the terminal output for a request through an Ingress', async () => {
  const lab = await openNetworkLab({})
  lab.run('minikube addons enable ingress')
  lab.page.wait(40)
  lab.run('kubectl create ingress web --rule=old.example/*=gone:80 --rule=web.example/*=web:80')
  startCaptures(lab)
  const start = lab.page.session.length
  checkRequest(lab, `curl -s -H 'Host: web.example' $(minikube ip) >/dev/null; echo $?`)
  expect(eventsSince(lab, start)).toContainEqual(
    expect.objectContaining({ stdout: expect.stringMatching(/^Rules:/) }),
  )
})
