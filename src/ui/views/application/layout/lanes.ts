// Routes the lanes, which are the arrows that represent calls (links). A lane leaves its caller to the left,
// runs along a vertical track in the margin, passes through the callee's network cards (entry point cards and
// NetworkPolicy boundaries) and ends at the callee's Service. Callers and callees are lines: a Service with its
// workloads, or a workload without a Service.

import { bottom, right } from '../../../drawing/shapes/geometry.ts'
import type { Frame } from './frame.ts'
import type { Clients, Lane, Point } from './grid.ts'
import { ARROW_LENGTH, TRUNK_X } from './lane-plan.ts'
import type { PlacedLine } from './line-block.ts'
import type { Link } from './lines.ts'
import { TEXT_SIZE } from './presets.ts'
import { buildProxyLanes } from './proxy-calls.ts'
import { boldWidth } from './text-fit.ts'

/** The distances from a network card at which a dropped call stops, and at which an allowed call turns. */
const CARD_CLEARANCE = { dropped: 12, turn: 5 }
/** The length of a segment that must stay visible beside its label. */
const LABEL_MARGIN = 60
const MAX_LABEL_OFFSET = 100
const CLIENTS_ICON = { centerX: 22, margin: 3 }

/** Returns the points that lead left from a line's anchor to the network card that the link passes through. */
function routeThroughCard(
  { networkColumn }: Frame,
  line: PlacedLine,
  link: Link,
  end: 'caller' | 'callee',
): readonly Point[] {
  const anchor = end === 'caller' ? line.outgoing : line.incoming
  const slot = line.slots.find(({ carries }) => carries(link))
  if (slot === undefined) return [anchor]
  if (end === 'callee' && link.droppedBy === 'Ingress' && slot.card?.policy)
    return [{ x: networkColumn.x - CARD_CLEARANCE.dropped, y: slot.y + slot.droppedY }]
  const y = slot.y + slot.laneY
  const x = networkColumn.x + networkColumn.width + CARD_CLEARANCE.turn
  return Math.abs(anchor.y - y) < 1 ? [anchor] : [anchor, { x, y: anchor.y }, { x, y }]
}

const createLane = ({ from, to, isReferenceOnly, isFailing }: Link, points: readonly Point[]): Lane => ({
  id: `${from} ${to}`,
  from,
  to,
  points,
  pods: [],
  isReferenceOnly,
  isFailing,
  isDimmed: false,
  isDropped: false,
  label: null,
})

/**
 * Builds the lane from an Ingress rule to the Service that it references. No requests travel along this lane.
 */
function buildRuleLane(frame: Frame, link: Link, callee: PlacedLine): readonly Lane[] {
  const slot = callee.slots.find(({ carries }) => carries(link))
  if (slot?.card == null) return []
  const start = { x: frame.networkColumn.x + frame.networkColumn.width, y: slot.y + slot.laneY }
  return [
    {
      ...createLane(link, [start, ...routeThroughCard(frame, callee, link, 'callee').toReversed()]),
      isReferenceOnly: true,
      isFailing: false,
    },
  ]
}

/** Builds the lane from a clients' label that is below or to the right of its Service. */
function buildAdjacentLane(link: Link, { box }: Clients, { serviceBox }: PlacedLine): readonly Lane[] {
  if (serviceBox === null) return []
  if (box.y >= bottom(serviceBox)) {
    const x = box.x + CLIENTS_ICON.centerX
    return [
      createLane(link, [
        { x, y: box.y },
        { x, y: bottom(serviceBox) },
      ]),
    ]
  }
  const y = serviceBox.y + serviceBox.height / 2
  return [
    createLane(link, [
      { x: box.x - CLIENTS_ICON.margin, y },
      { x: right(serviceBox), y },
    ]),
  ]
}

/**
 * Places a label on the lane's first segment. Returns null in the dense preset, or if the segment is too
 * short.
 */
function placeLaneLabel(
  { scene: { texts }, isDense, service }: Frame,
  link: Link,
  caller: PlacedLine,
): Lane['label'] {
  const callText = link.isFailing ? texts.callsFail : texts.calls
  const text = link.isReferenceOnly ? texts.referencedInConfig : callText
  const { x, y } = caller.outgoing
  const fits = !isDense && x - service.x >= boldWidth(text, TEXT_SIZE) + LABEL_MARGIN
  return fits
    ? { position: { x: Math.min((service.x + x) / 2, service.x + MAX_LABEL_OFFSET), y }, text }
    : null
}

export function layOutLanes(
  frame: Frame,
  lines: ReadonlyMap<string, PlacedLine>,
  clients: Clients | null,
): readonly Lane[] {
  const { scene, outline, lanes, networkColumn, columns, isDense } = frame
  const selectedKey = isDense ? outline.lineByKey.get(scene.expandedKey ?? '')?.key : undefined
  const hasPolicy = (key: string, direction: 'ingress' | 'egress'): boolean =>
    outline.lineByKey.get(key)?.members.some(({ workload }) => workload[direction] !== null) === true
  const labeledCallers = new Set<string>()
  return lanes.links.flatMap((link): readonly Lane[] => {
    const [caller, callee] = [lines.get(link.from), lines.get(link.to)]
    if (callee === undefined) return []
    // The external clients aren't a line, so `caller` is undefined for their calls.
    if (caller === undefined && clients?.trunk === null) return buildAdjacentLane(link, clients, callee)
    // A call that a NetworkPolicy may drop has to pass the policy's boundary, in the margin.
    const isProxied =
      link.entryPoint !== null && !hasPolicy(link.from, 'egress') && !hasPolicy(link.to, 'ingress')
    const directLanes =
      caller && isProxied && networkColumn.width > 0
        ? buildProxyLanes(link, columns, caller.rows, callee.rows)
        : null
    if (directLanes !== null) return [...directLanes, ...buildRuleLane(frame, link, callee)]
    const arrowLength = networkColumn.width > 0 ? ARROW_LENGTH.withNetworkCards : ARROW_LENGTH.plain
    const x =
      caller === undefined
        ? frame.sideWidth + TRUNK_X
        : networkColumn.x - arrowLength - lanes.tracks.trackOf(link) * lanes.trackGap
    const outgoing = caller === undefined ? [] : routeThroughCard(frame, caller, link, 'caller')
    const incoming = routeThroughCard(frame, callee, link, 'callee').toReversed()
    const track = [
      { x, y: outgoing.at(-1)?.y ?? frame.headerBottom },
      { x, y: incoming[0]?.y ?? 0 },
    ]
    const label =
      caller === undefined || labeledCallers.has(link.from) ? null : placeLaneLabel(frame, link, caller)
    labeledCallers.add(link.from)
    return [
      {
        ...createLane(link, [...outgoing, ...track, ...incoming]),
        isDimmed: selectedKey !== undefined && link.from !== selectedKey && link.to !== selectedKey,
        isDropped: networkColumn.width > 0 && link.droppedBy === 'Ingress',
        label,
      },
    ]
  })
}
