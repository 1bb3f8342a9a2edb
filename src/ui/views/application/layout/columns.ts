// Lays out the grid columns: one for unscheduled Pods, followed by one per node, grouped by zone. Control
// plane nodes come last.

import { groupBy } from '../../../../session/shared/group-by.ts'
import { compareNatural } from '../../../i18n/natural-order.ts'
import type { Column, Figure } from './grid.ts'
import type { Line } from './lines.ts'
import { isExistingPod, itemsOf } from './lines.ts'
import type { Metrics } from './presets.ts'
import { TEXT_SIZE } from './presets.ts'
import type { Scene } from './scene.ts'
import { truncateMiddle } from './text-fit.ts'

/**
 * The gap between the workload titles and the node columns. A Pod that is briefly waiting to be scheduled is
 * drawn as a square across this gap.
 */
export const OWNER_GAP = 10
export const SLOT_GAP = 8
/** In a narrower column, the power switch is above the node's name. */
export const NARROW_COLUMN = 138
const ZONE_PADDING = 3
const ZONE_GAP = 4

export interface NodePlan {
  /** The node name, or null for the column of unscheduled Pods. */
  readonly name: string | null
  readonly zone: string
  readonly hasProblem: boolean
  /** The number of Pods that the fullest cell of this column must fit. */
  readonly maxPods: number
}

/** Returns the number of Pods in each node's fullest cell. */
function countFullestCells(
  lines: readonly Line[],
  showsChildren: boolean,
): ReadonlyMap<string | null, number> {
  const counts = new Map<string | null, number>()
  for (const { items } of lines.flatMap(({ members }) => members)) {
    const pods = items.filter(isExistingPod)
    const bands = showsChildren
      ? [...groupBy(pods, ({ applicationPod }) => applicationPod?.owner).values()]
      : [pods]
    for (const band of bands)
      for (const [node, cell] of groupBy(band, (pod) => pod.node))
        counts.set(node, Math.max(cell.length, counts.get(node) ?? 0))
  }
  return counts
}

/**
 * Plans one column per node. A column for unscheduled Pods is added only if a Pod is unschedulable or the
 * lesson reserves it.
 * @param lines the workloads, grouped by Service
 * @param showsChildren whether the Pods of each ReplicaSet are drawn separately
 */
export function planNodes(
  { diagram, application, isExercise, directives, reservation }: Scene,
  lines: readonly Line[],
  showsChildren: boolean,
): readonly NodePlan[] {
  if (directives?.isDockerOnly === true) return []
  const items = lines.flatMap(itemsOf)
  const maxPods = countFullestCells(lines, showsChildren)
  const machines = Object.values(diagram.hosts)
    .filter(({ role }) => role === 'node' || (isExercise && role === 'control-plane'))
    .map(({ name }) => name)
  const rankOf = (name: string): number => Number(diagram.hosts[name]?.role === 'control-plane')
  const zoneOf = (name: string): string => application.zones[name] ?? ''
  const nodes = [...new Set([...machines, ...items.flatMap(({ node }) => node ?? [])])]
    .sort((a, b) => rankOf(a) - rankOf(b) || compareNatural(zoneOf(a), zoneOf(b)) || compareNatural(a, b))
    .map((name): NodePlan => {
      const { ready = 'True', isNew = false, unschedulable = false } = diagram.nodes[name] ?? {}
      return {
        name,
        zone: zoneOf(name),
        hasProblem: diagram.hosts[name]?.up === false || (ready !== 'True' && !isNew) || unschedulable,
        maxPods: Math.max(1, maxPods.get(name) ?? 0, reservation?.podsPerNode[name] ?? 0),
      }
    })
  const hasUnschedulable =
    reservation?.unscheduled === true || items.some(({ appearance }) => appearance === 'unschedulable')
  const unscheduled = { name: null, zone: '', hasProblem: true, maxPods: maxPods.get(null) ?? 1 }
  return hasUnschedulable ? [unscheduled, ...nodes] : nodes
}

export const hasZones = (nodes: readonly NodePlan[]): boolean =>
  new Set(nodes.flatMap(({ zone }) => zone || [])).size > 1

export type ColumnSize = Pick<Column, 'width' | 'slots'>

/**
 * Returns the column size at which the fullest cell fits without shrinking, if its Pods are stacked in at
 * most `maxTiers` rows.
 */
export function getFullColumnSize(
  { maxPods }: Pick<NodePlan, 'maxPods'>,
  { pod, node }: Metrics,
  maxTiers: number,
): ColumnSize {
  const slots = Math.ceil(maxPods / maxTiers)
  return { slots, width: slots * (pod.width + SLOT_GAP) - SLOT_GAP + 2 * node.padding }
}

/** @param left the x coordinate of the first column */
export function placeColumns(
  nodes: readonly NodePlan[],
  left: number,
  gap: number,
  sizeOf: (node: NodePlan) => ColumnSize,
): Pick<Figure, 'columns' | 'zones'> & { readonly right: number } {
  // The first column always holds the unscheduled Pods. If none was planned, they use the gap before the nodes.
  const gutter = { id: '', node: null, x: left - 2 * OWNER_GAP, width: 2 * OWNER_GAP, slots: 0 }
  const columns: Column[] = nodes[0]?.name === null ? [] : [gutter]
  const zones: Figure['zones'][number][] = []
  const isZoned = hasZones(nodes)
  let x = left
  // The unscheduled Pods get their own group, so that nodes without a zone don't move next to them.
  const groups = groupBy(nodes, ({ name, zone }) => (isZoned && name !== null ? zone : null))
  for (const [zone, zoneNodes] of groups) {
    const zoneName = zone ?? ''
    const zoneX = x
    if (zoneName !== '') x += ZONE_PADDING
    for (const node of zoneNodes) {
      const size = sizeOf(node)
      columns.push({ id: node.name ?? '', node: node.name, x, ...size })
      x += size.width + gap
    }
    if (zoneName === '') continue
    const width = x - gap + ZONE_PADDING - zoneX
    zones.push({ name: truncateMiddle(zoneName, width - 12, TEXT_SIZE), x: zoneX, width })
    x = zoneX + width + Math.max(gap, ZONE_GAP)
  }
  return { columns, zones, right: Math.max(left, x - gap) }
}
