// Node and Pod fixtures for diagram tests. A test overrides only the fields that matter to it.
import type { NodeView, PodView } from '../../session/projections/diagram-state.ts'

export const nodeView = (name: string, fields: Partial<NodeView> = {}): NodeView => ({
  name,
  ready: 'True',
  isStale: false,
  isNew: false,
  unschedulable: false,
  taints: [],
  hasNoExecuteTaint: false,
  podCIDR: null,
  renewedAt: null,
  cpu: { requested: 0, allocatable: 2000 },
  memory: { requested: 0, allocatable: 4_000_000_000 },
  podCapacity: 110,
  acceptedPods: 'any',
  ...fields,
})

/** Creates a running Pod whose UID is its name. */
export const podView = (name: string, fields: Partial<PodView> = {}): PodView => ({
  uid: name,
  namespace: 'default',
  name,
  existsInApi: true,
  node: 'node-1',
  slot: 0,
  phase: 'Running',
  status: 'Running',
  ended: false,
  ready: true,
  deleting: false,
  ip: '10.244.0.2',
  owner: null,
  nameParts: null,
  requests: { cpu: 100, memory: 0 },
  reserved: { cpu: 100, memory: 0 },
  accepted: true,
  sandbox: 'networked',
  sandboxIp: '10.244.0.2',
  sandboxIntervals: [],
  pauseIntervals: [],
  containers: [],
  state: { summary: 'running', runtime: 'running', isPauseRunning: true, isStale: false },
  restarts: 0,
  seq: 1,
  ...fields,
})
