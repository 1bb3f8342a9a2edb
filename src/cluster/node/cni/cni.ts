// The CNI plugins of a node, which are called for each sandbox. Models the bridge plugin of
// containernetworking/plugins with host-local IPAM: it sets up a veth pair, an IP address and a default
// route. Plugin files persist on disk, but interfaces are lost when this process restarts. Chained plugins
// and CHECK are not modeled. Packet handling is in `network/`.

import type { Address } from '../../../simulator/address.ts'
import { micros, milliseconds } from '../../../simulator/micros.ts'
import type { Context, Delivery, Message, ProcessDefinition, ProcessId } from '../../../simulator/process.ts'
import type { PodNetwork } from '../../network/datapath/tables.ts'
import { vethOf } from '../../network/datapath/tables.ts'
import { withRunning } from '../network/flanneld.ts'
import { ensureWatching } from '../network/network-informers.ts'
import type { NetworkDisk, NetworkState, NodeNetwork } from '../network/network-state.ts'
import { createNetworkState, handleNetworkMessage, isTraffic } from '../network/packets.ts'
import type { HostLocalState } from './host-local.ts'
import { addressAt, createHostLocalState, releaseAddress, reserveAddress } from './host-local.ts'
import type { CniCall, CniRequestMessage, CniResult, CniResultMessage } from './messages.ts'

export interface CniConfig {
  readonly node: string
  /** The apiserver that the node's resolver queries to resolve cluster DNS names. */
  readonly apiserver: Address
  /** True if the node answers DNS queries itself. */
  readonly hasLocalDns?: boolean
  /** Absent if the machine is not part of a Pod network. */
  readonly podNetwork?: PodNetwork
  /** Defaults to `cni0`. */
  readonly bridge?: string
  /** Set for a machine without a kubelet, which would otherwise supply the CIDR. */
  readonly podCIDR?: string
}

export interface CniState {
  readonly node: string
  readonly apiserver: Address
  /**
   * Sandboxes that still have a reserved IP address, but whose interface was lost when this process
   * restarted.
   */
  disconnectedSandboxIds: readonly string[]
  /** The state of in-flight requests on the node's network. Null until first used. */
  network: NetworkState | null
  readonly disk: HostLocalState & NetworkDisk
}

const DEFAULT_BRIDGE = 'cni0'
/**
 * The duration of a plugin call, which starts a process and sets up links, addresses and routes through
 * netlink.
 */
const CALL_LATENCY_MICROS = { base: 18_000, spread: 22_000 }

/** A timer message that completes a plugin call. */
interface PluginDoneMessage extends Message {
  readonly type: 'plugin-done'
  readonly to: ProcessId
  readonly id: number
  readonly call: CniCall
}

/** Restarts flanneld with this backend. */
export interface SetPodNetworkMessage extends Message {
  readonly type: 'set-pod-network'
  readonly backend: PodNetwork
}

type IncomingMessage =
  | CniRequestMessage
  | PluginDoneMessage
  | SetPodNetworkMessage
  | { readonly type: 'start' | 'impairments-changed' | 'reset' }

const createEmptyDisk = ({
  bridge = DEFAULT_BRIDGE,
  hasLocalDns = false,
  podNetwork,
  podCIDR,
}: CniConfig): CniState['disk'] => ({
  ...createHostLocalState(),
  ...(podCIDR !== undefined && { podCIDR }),
  bridge,
  hasLocalDns,
  leasedAt: 0,
  conntrack: null,
  accessLogs: null,
  loads: null,
  flanneld: podNetwork === undefined ? null : { backend: podNetwork, clearedAt: 0 },
})

export const cni: ProcessDefinition<CniState, CniConfig, Message> = {
  kind: 'cni',
  init(_id, config, start) {
    const { node, apiserver } = config
    const savedDisk = (start.disk as CniState['disk'] | undefined) ?? createEmptyDisk(config)
    // A reboot clears the kernel's routes and conntrack table.
    const clearedFlanneld = savedDisk.flanneld && { ...savedDisk.flanneld, clearedAt: start.now }
    const disk = start.boot ? { ...savedDisk, flanneld: clearedFlanneld, conntrack: null } : savedDisk
    return { node, apiserver, disconnectedSandboxIds: [...disk.offsets.keys()], network: null, disk }
  },
  handle(state, delivery, context) {
    const { disk } = state
    const message = delivery.message as IncomingMessage
    if (message.type === 'cni') startCall(message, delivery, context)
    else if (message.type === 'plugin-done') finishCall(state, message, context)
    else if (message.type === 'start' || message.type === 'impairments-changed')
      disk.flanneld &&= withRunning(
        disk.flanneld,
        context.impairment('flanneld-down') === undefined,
        context.now,
      )
    else if (message.type === 'set-pod-network')
      disk.flanneld &&= { ...disk.flanneld, backend: message.backend, clearedAt: context.now }
    else if (state.network !== null || isTraffic(delivery))
      handleNetworkMessage(ensureNodeNetwork(state, context), delivery)
  },
}

function ensureNodeNetwork(state: CniState, context: Context): NodeNetwork {
  state.network ??= createNetworkState(state.apiserver, context)
  return { state: state.network, disk: state.disk, context }
}

function startCall(message: CniRequestMessage, delivery: Delivery, context: Context): void {
  const isConfigure = message.call.command === 'CONFIGURE'
  const latency = isConfigure
    ? milliseconds(1)
    : micros(CALL_LATENCY_MICROS.base + Math.floor(context.random() * CALL_LATENCY_MICROS.spread))
  const pendingCall: PluginDoneMessage = {
    type: 'plugin-done',
    to: delivery.from,
    id: message.id,
    call: message.call,
  }
  context.timer(latency, pendingCall, { continues: true })
}

/**
 * Identifies CoreDNS Pods. As soon as one starts, its node begins watching the objects that cluster DNS names
 * resolve to.
 */
const COREDNS_POD_PREFIX = 'kube-system/coredns-'

function finishCall(state: CniState, pendingCall: PluginDoneMessage, context: Context): void {
  const response: CniResultMessage = {
    type: 'cni-result',
    id: pendingCall.id,
    result: executeCall(state, pendingCall.call, context),
  }
  context.send(pendingCall.to, response)
  if (pendingCall.call.command === 'ADD' && pendingCall.call.pod.startsWith(COREDNS_POD_PREFIX))
    ensureWatching(ensureNodeNetwork(state, context), 'names')
}

function executeCall(state: CniState, call: CniCall, context: Context): CniResult {
  switch (call.command) {
    case 'CONFIGURE':
      return configure(state, call.podCIDR, context)
    case 'ADD':
      return cmdAdd(state, call.sandboxId, call.netns, call.pod, context)
    case 'DEL':
      return cmdDel(state, call.sandboxId, call.pod, context)
  }
}

function configure(state: CniState, podCIDR: string, context: Context): CniResult {
  if (state.disk.podCIDR === podCIDR) return { ok: true }
  state.disk.podCIDR = podCIDR
  state.disk.leasedAt = context.now
  const { node } = state
  const { bridge } = state.disk
  const workloadLabel = bridge === DEFAULT_BRIDGE ? 'Pods' : 'Containers'
  const summary = `${workloadLabel} of ${node} get addresses of ${podCIDR} on the bridge ${bridge}`
  context.cause = context.trace({ type: 'network', step: 'route-added', summary })
  return { ok: true }
}

function cmdAdd(state: CniState, sandboxId: string, netns: string, pod: string, context: Context): CniResult {
  if (state.disk.podCIDR === '') return { ok: false, message: 'cni plugin not initialized' }
  if (context.impairment('cni-failing') !== undefined)
    return {
      ok: false,
      message:
        'plugin type="bridge" failed (add): failed to create bridge "cni0": could not add "cni0": operation not supported',
    }
  const ip = reserveAddress(state.disk, sandboxId)
  if (ip === null)
    return {
      ok: false,
      message: `plugin type="bridge" failed (add): failed to allocate for range 0: no IP addresses available in range set`,
    }
  const veth = vethOf(sandboxId)
  const gateway = addressAt(state.disk.podCIDR, 1)
  clearDisconnected(state, sandboxId)
  // Skip building the summary if nothing reads `network` events.
  if (!context.isObserved('network')) context.cause = context.skipTraceEvents(1)
  else {
    const summary = `${pod}: eth0 ${ip} in ${netns}, paired with ${veth} on ${state.disk.bridge}, default route via ${gateway}`
    context.cause = context.trace({ type: 'network', step: 'route-added', summary })
  }
  return { ok: true, add: { ip, gateway, veth } }
}

/** Clears the record of a lost interface, because the sandbox is getting a new one or is being deleted. */
function clearDisconnected(state: CniState, sandboxId: string): void {
  if (state.disconnectedSandboxIds.includes(sandboxId))
    state.disconnectedSandboxIds = state.disconnectedSandboxIds.filter((id) => id !== sandboxId)
}

function cmdDel(state: CniState, sandboxId: string, pod: string, context: Context): CniResult {
  const ip = releaseAddress(state.disk, sandboxId)
  const wasConnected = !state.disconnectedSandboxIds.includes(sandboxId)
  clearDisconnected(state, sandboxId)
  if (ip !== null) {
    const summary = `${pod}: ${ip} released${wasConnected ? `, ${vethOf(sandboxId)} removed` : ''}`
    context.cause = context.trace({ type: 'network', step: 'route-removed', summary })
  }
  return { ok: true }
}
