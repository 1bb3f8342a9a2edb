// The network plugins of a node: bridge with host-local addresses, called for each sandbox. Models cnitool's contract and
// containernetworking/plugins' bridge: a veth pair, an address, a default route. What plugins write to files is kept on
// disk; interfaces vanish with the power. Leaves out chained plugins and CHECK. `network/` has the packets.

import type { Address } from '../../../kernel/address.ts'
import { micros, milliseconds } from '../../../kernel/micros.ts'
import type { Context, Delivery, Message, ProcessDefinition, ProcessId } from '../../../kernel/process.ts'
import { hashString } from '../../../kernel/random.ts'
import { hex32 } from '../../../linux/encodings/hex.ts'
import type { AccessLogs } from '../network/access-log.ts'
import { openDirectory } from '../network/directory.ts'
import type { NetworkState } from '../network/network-state.ts'
import { carry, isTraffic, networkState } from '../network/packets.ts'
import type { ServerLoads } from '../network/server-load.ts'
import type { HostLocal } from './host-local.ts'
import { addressAt, hostLocal, release, reserve } from './host-local.ts'
import type { CniCall, CniRequestMessage, CniResult, CniResultMessage } from './messages.ts'

export interface CniConfig {
  readonly node: string
  /** The apiserver that the node's resolver asks for the cluster's names. */
  readonly apiserver: Address
  /** True if Pods ask CoreDNS for names. Otherwise the node answers itself. */
  readonly dns?: boolean
  /** `cni0` when absent. */
  readonly bridge?: string
}

export interface CniState {
  readonly node: string
  readonly bridge: string
  readonly apiserver: Address
  readonly dns: boolean
  /** Sandboxes whose address still exists, but whose interface was lost with this process's predecessor. */
  disconnected: readonly string[]
  /** Requests on their way through the node's network; null until the first one. */
  network: NetworkState | null
  readonly disk: HostLocal & AccessLogs & ServerLoads
}

const USUAL_BRIDGE = 'cni0'
/** A call takes this long: a process is started, and netlink asked for links, addresses and routes. */
const CALL_MICROS = { base: 18_000, spread: 22_000 }

/** A call in progress. */
interface WorkMessage extends Message {
  readonly type: 'plugin-done'
  readonly to: ProcessId
  readonly id: number
  readonly call: CniCall
}

type Incoming = CniRequestMessage | WorkMessage | { readonly type: 'start' } | { readonly type: 'reset' }

const emptyDisk = (): CniState['disk'] => ({ ...hostLocal(), accessLogs: null, loads: null })

export const cni: ProcessDefinition<CniState, CniConfig, Message> = {
  kind: 'cni',
  init(_id, { node, apiserver, dns = false, bridge = USUAL_BRIDGE }, start) {
    const disk = (start.disk as CniState['disk'] | undefined) ?? emptyDisk()
    return { node, bridge, apiserver, dns, disconnected: [...disk.offsets.keys()], network: null, disk }
  },
  handle(state, delivery, context) {
    const message = delivery.message as Incoming
    if (message.type === 'cni') begin(message, delivery, context)
    else if (message.type === 'plugin-done') finish(state, message, context)
    else if (state.network !== null || isTraffic(delivery)) {
      state.network ??= networkState(state)
      carry(state.network, delivery, context, state.disk)
    }
  },
}

function begin(message: CniRequestMessage, delivery: Delivery, context: Context): void {
  const quick = message.call.command === 'CONFIGURE'
  const after = quick
    ? milliseconds(1)
    : micros(CALL_MICROS.base + Math.floor(context.random() * CALL_MICROS.spread))
  const work: WorkMessage = { type: 'plugin-done', to: delivery.from, id: message.id, call: message.call }
  context.timer(after, work, { continues: true })
}

/** CoreDNS reads the cluster's names as soon as it starts. */
const COREDNS = 'kube-system/coredns-'

function finish(state: CniState, work: WorkMessage, context: Context): void {
  const answer: CniResultMessage = {
    type: 'cni-result',
    id: work.id,
    result: perform(state, work.call, context),
  }
  context.send(work.to, answer)
  if (!state.dns || work.call.command !== 'ADD' || !work.call.pod.startsWith(COREDNS)) return
  state.network ??= networkState(state)
  openDirectory(state.network, context)
}

function perform(state: CniState, call: CniCall, context: Context): CniResult {
  switch (call.command) {
    case 'CONFIGURE':
      return configure(state, call.podCIDR, context)
    case 'ADD':
      return add(state, call.sandboxId, call.netns, call.pod, context)
    case 'DEL':
      return del(state, call.sandboxId, call.pod, context)
  }
}

function configure(state: CniState, podCIDR: string, context: Context): CniResult {
  if (state.disk.podCIDR === podCIDR) return { ok: true }
  state.disk.podCIDR = podCIDR
  const { node, bridge } = state
  const who = bridge === USUAL_BRIDGE ? 'Pods' : 'Containers'
  const summary = `${who} of ${node} get addresses of ${podCIDR} on the bridge ${bridge}`
  context.cause = context.trace({ type: 'network', step: 'route-added', summary })
  return { ok: true }
}

function add(state: CniState, sandboxId: string, netns: string, pod: string, context: Context): CniResult {
  if (state.disk.podCIDR === '') return { ok: false, message: 'cni plugin not initialized' }
  if (context.impairment('cni-failing') !== undefined)
    return {
      ok: false,
      message:
        'plugin type="bridge" failed (add): failed to create bridge "cni0": could not add "cni0": operation not supported',
    }
  const ip = reserve(state.disk, sandboxId)
  if (ip === null)
    return {
      ok: false,
      message: `plugin type="bridge" failed (add): failed to allocate for range 0: no IP addresses available in range set`,
    }
  const veth = vethOf(sandboxId)
  const gateway = addressAt(state.disk.podCIDR, 1)
  reconnect(state, sandboxId)
  // Nothing is composed that nobody reads.
  if (!context.reads('network')) context.cause = context.traceUnread(1)
  else {
    const summary = `${pod}: eth0 ${ip} in ${netns}, paired with ${veth} on ${state.bridge}, default route via ${gateway}`
    context.cause = context.trace({ type: 'network', step: 'route-added', summary })
  }
  return { ok: true, add: { ip, gateway, veth } }
}

/** The host's end of the pair. */
const vethOf = (sandboxId: string): string => `veth${hex32(hashString(sandboxId))}`

/** The sandbox gets a new interface, so the loss of its old one no longer matters. */
function reconnect(state: CniState, sandboxId: string): void {
  if (state.disconnected.includes(sandboxId))
    state.disconnected = state.disconnected.filter((id) => id !== sandboxId)
}

function del(state: CniState, sandboxId: string, pod: string, context: Context): CniResult {
  const ip = release(state.disk, sandboxId)
  const wasConnected = !state.disconnected.includes(sandboxId)
  reconnect(state, sandboxId)
  if (ip !== null) {
    const summary = `${pod}: ${ip} released${wasConnected ? `, ${vethOf(sandboxId)} removed` : ''}`
    context.cause = context.trace({ type: 'network', step: 'route-removed', summary })
  }
  return { ok: true }
}
