// kube-proxy watches Services and EndpointSlices and syncs the node's rules with them after a delay. Models
// cmd/kube-proxy with pkg/proxy/ipvs: change trackers, and a runner that syncs at most once per second. The
// rules live in the Linux kernel, so they keep working while the process is down and are lost on reboot.

import type { Address } from '../../../simulator/address.ts'
import type { CowMap } from '../../../simulator/collections/cow-map.ts'
import { cowMap } from '../../../simulator/collections/cow-map.ts'
import { deepEqual } from '../../../simulator/json.ts'
import type { Micros } from '../../../simulator/micros.ts'
import { micros, seconds } from '../../../simulator/micros.ts'
import { deepFreeze } from '../../../simulator/plain-data.ts'
import type { Context, Delivery, Message, ProcessDefinition } from '../../../simulator/process.ts'
import { SERVICE_NAME_LABEL } from '../../api/labels.ts'
import type { EndpointSlice, KubeObject, Node, Service } from '../../api/objects.ts'
import { objectKey } from '../../api/objects.ts'
import { RELEASE } from '../../api/release.ts'
import { ENDPOINT_SLICES, NODES, SERVICES } from '../../api/resources.ts'
import { ZONE_LABEL } from '../../api/zones.ts'
import type { ClientState, InformerChange, InformerSpec, TransportOptions } from '../../client/index.ts'
import { Client } from '../../client/index.ts'
import type { HealthCheck, HealthCheckResponse } from '../../network/balancer.ts'
import type { ProxyMode, RuleSet, VirtualServer } from '../../network/datapath/virtual-servers.ts'
import type { ProxyNode } from './rules.ts'
import { buildServiceRules, formatRule } from './rules.ts'

export interface KubeProxyConfig {
  readonly node: string
  readonly apiserver: Address
  readonly mode: ProxyMode
}

export interface KubeProxyState {
  readonly node: string
  readonly client: ClientState
  readonly informers: readonly InformerSpec[]
  /** The node's IP address, used for NodePorts. */
  nodeIP: string
  zone: string
  /** Services whose rules may be out of date, each with the trace sequence number of the change. */
  pending: Record<string, number>
  lastSyncAt: Micros | null
  /** The time of the next sync, or null if none is scheduled. */
  syncAt: Micros | null
  readonly disk: {
    mode: ProxyMode
    /** Keyed by Service. */
    readonly rules: CowMap<RuleSet>
    /** A frozen copy of the informer's cache, which spares the kubelet a watch (see `service-variables.ts`). */
    services: readonly Service[]
  }
}

declare module '../../../simulator/process.ts' {
  interface Disks {
    'kube-proxy': KubeProxyState['disk']
  }
}

/** Notifies kube-proxy that the mode in its configuration has changed. */
export interface SetProxyModeMessage extends Message {
  readonly type: 'set-proxy-mode'
  readonly mode: ProxyMode
}

const USER = 'system:serviceaccount:kube-system:kube-proxy'
const CLIENT_OPTIONS: TransportOptions = Object.freeze({
  userAgent: `kube-proxy/${RELEASE} (linux/amd64)`,
  qps: 5,
  burst: 10,
})
const MIN_SYNC_PERIOD = seconds(1)
const MAX_RULES_IN_SUMMARY = 3
const NO_SERVICES: readonly Service[] = Object.freeze([])
const BY_SERVICE = 'service'
const PROXIED_SERVICES_SELECTOR = '!service.kubernetes.io/headless,!service.kubernetes.io/service-proxy-name'

const indexByService = (slice: KubeObject): readonly string[] => {
  const name = slice.metadata.labels?.[SERVICE_NAME_LABEL]
  return name === undefined ? [] : [`${slice.metadata.namespace ?? ''}/${name}`]
}

const SERVICE_INFORMERS: readonly InformerSpec[] = [
  { ref: SERVICES, labelSelector: PROXIED_SERVICES_SELECTOR },
  {
    ref: ENDPOINT_SLICES,
    labelSelector: PROXIED_SERVICES_SELECTOR,
    indexes: { [BY_SERVICE]: indexByService },
  },
]

const client = new Client<KubeProxyState>({
  state: (state) => state.client,
  informers: SERVICE_INFORMERS,
  extraInformers: (state) => state.informers,
  onChange: handleChange,
  onSynced(state, context) {
    shareServices(state)
    // Recheck all existing rules, because Services may have been deleted while kube-proxy wasn't watching.
    for (const key of state.disk.rules.keysArray()) state.pending[key] ??= context.cause
    scheduleSync(state, context)
  },
  onResolved: () => {},
})

export const kubeProxy: ProcessDefinition<KubeProxyState, KubeProxyConfig, Message> = {
  kind: 'kube-proxy',
  pingedServerKinds: ['kube-apiserver'],
  init(_id, config, start) {
    const { node, apiserver } = config
    const savedDisk = start.disk as KubeProxyState['disk'] | undefined
    return {
      node,
      client: client.init(apiserver, USER, CLIENT_OPTIONS),
      informers: [{ ref: NODES, fieldSelector: `metadata.name=${node}` }],
      nodeIP: '',
      zone: '',
      pending: {},
      lastSyncAt: null,
      syncAt: null,
      disk:
        savedDisk === undefined || start.boot
          ? {
              mode: savedDisk?.mode ?? config.mode,
              rules: cowMap(),
              services: savedDisk?.services ?? NO_SERVICES,
            }
          : savedDisk,
    }
  },
  handle(state, delivery, context) {
    if (client.handle(state, delivery, context)) return
    if (delivery.type === 'start') client.start(state, context)
    else if (delivery.type === 'sync-rules') syncRules(state, context)
    else if (delivery.type === 'health-check') handleHealthCheck(state, delivery, context)
    else if (delivery.type === 'set-proxy-mode')
      setMode(state, delivery.message as SetProxyModeMessage, context)
  },
}

function setMode(state: KubeProxyState, { mode }: SetProxyModeMessage, context: Context): void {
  state.disk.mode = mode
  for (const key of state.disk.rules.keysArray()) state.pending[key] = context.cause
  if (client.hasSynced(state)) scheduleSync(state, context)
}

/**
 * Returns true if this node accepts external requests for a Service. The rules must have been synced. If the
 * Service has both endpoints and rules for external traffic, those rules must also route to a Pod.
 */
export function acceptsRequests({ lastSyncAt, disk }: KubeProxyState, service: string): boolean {
  const servers = disk.rules.get(service)?.servers ?? []
  // An Ingress load balancer can target a Service that has no rules for external traffic.
  if (servers.every(({ kind }) => kind === 'ClusterIP')) return lastSyncAt !== null
  const routesInternally = servers.some((rule) => rule.kind === 'ClusterIP' && rule.realServers.length > 0)
  const routesExternally = servers.some((rule) => rule.kind !== 'ClusterIP' && rule.realServers.length > 0)
  // With `externalTrafficPolicy: Local`, the external rules only include Pods on this node.
  return lastSyncAt !== null && (routesExternally || !routesInternally)
}

function handleHealthCheck(state: KubeProxyState, { from, message }: Delivery, context: Context): void {
  const { stream, number, service } = message as HealthCheck
  const response: HealthCheckResponse = {
    type: 'health-response',
    stream,
    number,
    machine: state.node,
    ok: acceptsRequests(state, service),
  }
  context.send(from, response)
}

function handleChange(state: KubeProxyState, change: InformerChange, context: Context): void {
  if (change.ref.resource === NODES.resource) handleNodeChange(state, change.object, change.cause)
  else if (change.ref.resource === SERVICES.resource) state.pending[objectKey(change.object)] = change.cause
  else for (const service of indexByService(change.object)) state.pending[service] = change.cause
  if (!client.hasSynced(state)) return
  if (change.ref.resource === SERVICES.resource) shareServices(state)
  scheduleSync(state, context)
}

function shareServices(state: KubeProxyState): void {
  state.disk.services = Object.freeze([...client.list(state, SERVICES)])
}

/**
 * Tracks the node's IP address (for NodePorts) and zone (for topology hints), and marks the affected Services
 * for resync.
 */
function handleNodeChange(state: KubeProxyState, object: KubeObject, cause: number): void {
  const addresses = (object as Node).status.addresses ?? []
  const ip = addresses.find(({ type }) => type === 'InternalIP')?.address ?? ''
  const zone = object.metadata.labels?.[ZONE_LABEL] ?? ''
  const zoneChanged = zone !== state.zone
  if (ip === state.nodeIP && !zoneChanged) return
  state.nodeIP = ip
  state.zone = zone
  for (const service of client.list(state, SERVICES))
    if (zoneChanged || service.spec.ports?.some(({ nodePort }) => (nodePort ?? 0) > 0) === true)
      state.pending[objectKey(service)] = cause
}

function scheduleSync(state: KubeProxyState, context: Context): void {
  if (state.syncAt !== null) return
  let hasPending = false
  for (const _service in state.pending) hasPending = true
  if (!hasPending) return
  const earliest = state.lastSyncAt === null ? context.now : state.lastSyncAt + MIN_SYNC_PERIOD
  const syncAt = micros(Math.max(earliest, context.now))
  state.syncAt = syncAt
  context.timer(micros(syncAt - context.now), { type: 'sync-rules' })
}

function syncRules(state: KubeProxyState, context: Context): void {
  state.syncAt = null
  state.lastSyncAt = context.now
  const { pending } = state
  state.pending = {}
  const changedRules: VirtualServer[] = []
  const descriptions: string[] = []
  let latestCause = 0
  for (const key of Object.keys(pending)) {
    const rules = computeRules(state, key)
    const previousRules = state.disk.rules.get(key)?.servers ?? []
    if (deepEqual(previousRules, rules)) continue
    if (rules.length === 0) state.disk.rules.delete(key)
    else
      state.disk.rules.set(
        key,
        Object.freeze({ writer: 'kube-proxy', writtenAt: context.now, servers: rules }),
      )
    changedRules.push(...rules)
    descriptions.push(
      ...(rules.length === 0 ? [`${key} removed`] : rules.map((rule) => `${rule.name} ${formatRule(rule)}`)),
    )
    latestCause = Math.max(latestCause, pending[key] ?? 0)
  }
  if (descriptions.length === 0) return
  context.cause = latestCause
  context.trace({
    type: 'network',
    step: 'rules-synced',
    summary: formatSummary(descriptions),
    rules: deepFreeze(changedRules),
  })
}

function computeRules(state: KubeProxyState, key: string): readonly VirtualServer[] {
  const service: Service | undefined = client.get(state, SERVICES, key)
  if (service === undefined) return []
  const slices: readonly EndpointSlice[] = client.byIndex(state, ENDPOINT_SLICES, BY_SERVICE, key)
  const node: ProxyNode = { name: state.node, ip: state.nodeIP, zone: state.zone }
  return deepFreeze(buildServiceRules(service, slices, node, state.disk.mode === 'ipvs' ? 'rr' : 'random'))
}

function formatSummary(descriptions: readonly string[]): string {
  const omittedCount = descriptions.length - MAX_RULES_IN_SUMMARY
  return `${descriptions.slice(0, MAX_RULES_IN_SUMMARY).join('; ')}${omittedCount > 0 ? `; and ${omittedCount} more` : ''}`
}
