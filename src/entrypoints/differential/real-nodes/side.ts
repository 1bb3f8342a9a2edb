// Implements `TimedSide` with a real control plane and real nodes. It must run inside the sandbox, whose
// network it configures.
import { execFile, spawnSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { get } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Node, Service } from '../../../cluster/api/objects.ts'
import type { ApiClient } from '../api-client.ts'
import { AuditLog } from '../audit-log.ts'
import { startRealControlPlane } from '../real-control-plane.ts'
import type { KubectlResult, TimedSide } from '../sides.ts'
import { REQUESTS_PER_SECOND } from '../sides.ts'
import {
  BRIDGE,
  CONTROL_PLANE_ADDRESS,
  getNodeAddress,
  NODE_FEATURES,
  REGISTRY,
  RealNode,
  runIpCommands,
} from './real-node.ts'
import { startRegistry } from './registry.ts'

const BOOT_TIMEOUT_MILLIS = 120_000
/** As in the simulation, a request counts as lost if there is no response within this time. */
const REQUEST_TIMEOUT_MILLIS = 1_000

const probeUrl = (url: string): Promise<boolean> =>
  new Promise((resolve) => {
    get(url, { agent: false, signal: AbortSignal.timeout(REQUEST_TIMEOUT_MILLIS) }, (response) =>
      resolve((response.resume().statusCode ?? 500) < 400),
    ).on('error', () => resolve(false))
  })

/**
 * Sends traffic to `service` (`NAMESPACE/NAME`). The returned function stops it and resolves to the number of
 * lost requests.
 */
async function startRequests(api: ApiClient, service: string): Promise<() => Promise<number>> {
  const path = `/api/v1/namespaces/${service.replace('/', '/services/')}`
  const { spec } = await api.requestOrThrow<Service>('GET', path)
  const url = `http://${spec.clusterIP}:${spec.ports?.[0]?.port}/`
  const results: Promise<boolean>[] = []
  const timer = setInterval(() => results.push(probeUrl(url)), 1_000 / REQUESTS_PER_SECOND)
  return async () => {
    clearInterval(timer)
    return (await Promise.all(results)).filter((served) => !served).length
  }
}

function runKubectl(kubeconfig: string, line: string): Promise<KubectlResult> {
  const env = { ...process.env, KUBECONFIG: kubeconfig, HOME: tmpdir() }
  const startedAt = performance.now()
  return new Promise((resolve) =>
    execFile('kubectl', line.split(' '), { env }, (_error, stdout, stderr) =>
      resolve({ output: stderr + stdout, seconds: (performance.now() - startedAt) / 1_000 }),
    ),
  )
}

/** Finds the container's processes by their host name. Only the sandbox's processes are visible in /proc. */
function killContainer(pod: string): void {
  const { stdout } = spawnSync('bash', ['-c', `grep -lzx HOSTNAME=${pod} /proc/[0-9]*/environ`])
  const pids = String(stdout).match(/\d+/g)
  if (pids === null) throw new Error(`The Pod ${pod} has no process.`)
  spawnSync('bash', ['-c', `kill -KILL ${pids.join(' ')}`])
}

/** Waits until the initial taint has been removed from every node. */
async function waitForReadyNodes(api: ApiClient, nodes: readonly RealNode[]): Promise<void> {
  for (const deadline = Date.now() + BOOT_TIMEOUT_MILLIS; Date.now() < deadline; await sleep(500)) {
    const { items } = await api.requestOrThrow<{ items: Node[] }>('GET', '/api/v1/nodes')
    if (items.filter(({ spec }) => spec.taints === undefined).length === nodes.length) return
  }
  throw new Error(`The real nodes have not become ready:\n${nodes[0]?.tailLogs()}`)
}

export async function withRealNodes<T>(nodeCount: number, run: (side: TimedSide) => Promise<T>): Promise<T> {
  runIpCommands(
    'link set lo up',
    `link add ${BRIDGE} address 02:00:00:00:00:00 up type bridge`,
    `address add ${CONTROL_PLANE_ADDRESS}/24 dev ${BRIDGE}`,
    // Route Service traffic through the first node, which no test case disrupts.
    `route add 10.96.0.0/12 via ${getNodeAddress(1)}`,
  )
  await startRegistry(join(tmpdir(), 'image'), REGISTRY)
  const nodeNumbers = Array.from({ length: nodeCount }, (_, index) => index + 1)
  const controlPlane = await startRealControlPlane({
    hasControllers: true,
    isAudited: true,
    nodes: { address: CONTROL_PLANE_ADDRESS, count: nodeCount, features: NODE_FEATURES },
  })
  const { api } = controlPlane
  const kubeconfig = join(tmpdir(), 'admin.kubeconfig')
  writeFileSync(kubeconfig, controlPlane.buildKubeconfig('admin'))
  const log = new AuditLog(controlPlane.auditLog)
  const nodes = nodeNumbers.map((number) => new RealNode(tmpdir(), number, nodeNumbers, controlPlane))
  const getNode = (name: string): RealNode => {
    const node = nodes.find((candidate) => candidate.name === name)
    if (node === undefined) throw new Error(`This cluster has no ${name}; give the workflow more nodes.`)
    return node
  }
  for (const node of nodes) await node.powerOn()
  await waitForReadyNodes(api, nodes)
  return await run({
    api,
    now: () => performance.now() / 1_000,
    advance: (seconds) => sleep(seconds * 1_000),
    setPower: (name, isOn) => (isOn ? getNode(name).powerOn() : getNode(name).powerOff()),
    setKubelet: async (name, isOn) => getNode(name).setState('kubelet', isOn ? 'running' : 'stopped'),
    setRuntime: async (name, state) => getNode(name).setState('containerd', state),
    killContainer: async (pod) => killContainer(pod),
    setNetwork: async (name, partition, isConnected) => getNode(name).setNetwork(partition, isConnected),
    kubectl: (line) => runKubectl(kubeconfig, line),
    startRequests: (service) => startRequests(api, service),
    takeWrites: async () => log.take(),
  })
}
