// Node. Models kubernetes/pkg/registry/core/node and its printer; leaves out dynamic configuration.

import { shallowMerge } from '../../../../simulator/json.ts'
import type { Node, NodeSpec } from '../../../api/objects.ts'
import { NODES } from '../../../api/resources.ts'
import { withField } from '../../strategy/defaulting.ts'
import { defineKind } from '../../strategy/kind-definition.ts'
import { isBlank } from '../../strategy/object-meta.ts'
import { AGE_COLUMN, ageOf, NAME_COLUMN, orNone, textColumn, wideColumn } from '../shared/columns.ts'
import { nodeValidation } from './validation.ts'

const ROLE_PREFIX = 'node-role.kubernetes.io/'

export const nodeKind = defineKind(NODES, {
  shortNames: ['no'],
  subresources: ['status', 'proxy'],
  selectableFields: { 'spec.unschedulable': (node) => String(node.spec.unschedulable ?? false) },
  columns: [
    NAME_COLUMN,
    textColumn('Status'),
    textColumn('Roles'),
    AGE_COLUMN,
    textColumn('Version'),
    wideColumn('Internal-IP'),
    wideColumn('External-IP'),
    wideColumn('OS-Image'),
    wideColumn('Kernel-Version'),
    wideColumn('Container-Runtime'),
  ],
  applyDefaults: (node) =>
    withField(withField(node, 'spec', syncPodCIDRs(node.spec ?? {})), 'status', node.status ?? {}),
  // There is no `prepareForCreate`: unlike most kinds, a Node keeps its status on create, because the kubelet
  // reports the initial status when it registers.
  prepareForUpdate: (node, old) => shallowMerge(node, { status: old.status }),
  prepareForStatusUpdate: (node, old) => shallowMerge(node, { spec: old.spec }),
  ...nodeValidation,
  row: (node, now) => [
    node.metadata.name,
    formatStatus(node),
    formatRoles(node),
    ageOf(node, now),
    node.status.nodeInfo?.kubeletVersion ?? '',
    formatAddress(node, 'InternalIP'),
    formatAddress(node, 'ExternalIP'),
    orUnknown(node.status.nodeInfo?.osImage),
    orUnknown(node.status.nodeInfo?.kernelVersion),
    orUnknown(node.status.nodeInfo?.containerRuntimeVersion),
  ],
})

/** Keeps `podCIDR` equal to the first entry of `podCIDRs`. If they differ, `podCIDR` takes precedence. */
function syncPodCIDRs(spec: NodeSpec): NodeSpec {
  const { podCIDR, podCIDRs: [firstCIDR] = [] } = spec
  if (isBlank(podCIDR)) return withField(spec, 'podCIDR', firstCIDR)
  return podCIDR === firstCIDR ? spec : { ...spec, podCIDRs: [podCIDR] }
}

function formatStatus(node: Node): string {
  const ready = node.status.conditions?.find((condition) => condition.type === 'Ready')
  const state = ready === undefined ? 'Unknown' : ready.status === 'True' ? 'Ready' : 'NotReady'
  return node.spec.unschedulable === true ? `${state},SchedulingDisabled` : state
}

/** Returns an empty string if the label doesn't name a role. */
function getRoleFromLabel(key: string, value: string | undefined): string {
  if (key.startsWith(ROLE_PREFIX)) return key.slice(ROLE_PREFIX.length)
  return key === 'kubernetes.io/role' ? (value ?? '') : ''
}

function formatRoles(node: Node): string {
  const labels = node.metadata.labels ?? {}
  const roles = Object.entries(labels)
    .map(([key, value]) => getRoleFromLabel(key, value))
    .filter((role) => role !== '')
  return roles.length === 0 ? '<none>' : [...new Set(roles)].sort().join(',')
}

function formatAddress(node: Node, type: string): string {
  return orNone(node.status.addresses?.find((address) => address.type === type)?.address)
}

function orUnknown(cell: string | undefined): string {
  return isBlank(cell) ? '<unknown>' : cell
}
