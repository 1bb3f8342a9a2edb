// The kernel of a machine keeps its rules while kube-proxy, or Docker, is down. They decide where a packet goes.

import type { CowMap } from '../../../kernel/collections/cow-map.ts'
import type { Context } from '../../../kernel/process.ts'
import { processId } from '../../../kernel/process.ts'
import { addressOfMachine, DOCKER_HOST } from '../../api/machine-names.ts'
import type { DockerdDisk } from '../docker/dockerd.ts'
import { publishedPorts } from '../docker/published-ports.ts'
import type { Packet, RouteDecision } from '../proxy/route.ts'
import { remember, route } from '../proxy/route.ts'
import type { RealServer, VirtualServer } from '../proxy/rules.ts'
import type { ContainerdDisk } from '../runtime/store.ts'
import type { NetworkState } from './network-state.ts'

/** The rules of the machine's kernel for Services and for ports of single Pods. */
export const rulesOf = (state: Pick<NetworkState, 'node'>, context: Context): readonly VirtualServer[] => [
  ...serviceRulesOf(state, context),
  ...mappedPorts(state.node, context),
]

export function serviceRulesOf(
  { node }: Pick<NetworkState, 'node'>,
  context: Context,
): readonly VirtualServer[] {
  if (node === DOCKER_HOST)
    return publishedPorts(context.diskOf(processId(`${DOCKER_HOST}/dockerd`)) as DockerdDisk)
  const disk = context.diskOf(processId(`${node}/kube-proxy`)) as
    | { readonly rules: CowMap<readonly VirtualServer[]> }
    | undefined
  return disk?.rules.valuesArray().flat() ?? []
}

/** CNI's portmap plugin leads a port of the machine to the Pod that has asked for it. No Service is involved, so the rules have no name. */
function mappedPorts(node: string, context: Context): readonly VirtualServer[] {
  const disk = context.diskOf(processId(`${node}/containerd`)) as ContainerdDisk | undefined
  const rules: VirtualServer[] = []
  for (const { config, status } of disk?.sandboxes.values() ?? [])
    for (const { hostPort, containerPort, protocol } of config.portMappings ?? []) {
      if (status.state !== 'SANDBOX_READY') continue
      const pod = `${config.metadata.namespace}/${config.metadata.name}`
      rules.push({
        ...{ name: '', kind: 'NodePort', address: addressOfMachine(node), port: hostPort },
        ...{ protocol, scheduler: 'rr', affinitySeconds: null },
        realServers: [{ address: status.ip, port: containerPort, node, pod }],
      })
    }
  return rules
}

export function routeBy(
  rules: readonly VirtualServer[],
  { memory, node }: NetworkState,
  packet: Packet,
  context: Context,
): RouteDecision {
  const decision = route(rules, { ...packet, machine: node }, memory, context.now)
  remember(memory, decision, packet, context.now)
  return decision
}

/**
 * True if kube-proxy's rules replace a connection's source by an address of the node, so that the replies come back through it. They
 * do so for external addresses, unless the traffic policy is `Local`, and for a Pod that reaches itself by a Service.
 */
export function isMasqueraded(
  rule: VirtualServer,
  server: RealServer,
  source: string,
  node: string,
): boolean {
  if (rule.name === '' || node === DOCKER_HOST) return false
  return source === server.address || (rule.kind !== 'ClusterIP' && rule.everywhere === undefined)
}

/** `namespace/name` of `namespace/name:port`. */
export const serviceNamed = (rule: string): string => rule.split(':')[0] ?? ''
