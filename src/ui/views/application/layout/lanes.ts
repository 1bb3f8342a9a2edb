// Routes the lanes, which are the arrows that represent calls (links). A lane leaves its caller to the left,
// runs along a vertical track in the margin, passes through the callee's gates (entry point cards and
// NetworkPolicy walls) and ends at the callee's Service. Callers and callees are lines: a Service with its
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

/** The distances from a gate at which a dropped call stops, and at which an allowed call turns. */
const GATE_CLEARANCE = { dropped: 12, turn: 5 }
/** The length of a segment that must stay visible beside its label. */
const LABEL_MARGIN = 60
const MAX_LABEL_OFFSET = 100

/** Returns the points that lead left from a line's anchor to the gate that the link passes through. */
function routeThroughGate(
  { gate }: Frame,
  line: PlacedLine,
  link: Link,
  end: 'caller' | 'callee',
): readonly Point[] {
  const anchor = end === 'caller' ? line.outgoing : line.incoming
  const slot = line.slots.find(({ carries }) => carries(link))
  if (slot === undefined) return [anchor]
  if (end === 'callee' && link.droppedBy === 'Ingress' && slot.gate?.wall)
    return [{ x: gate.x - GATE_CLEARANCE.dropped, y: slot.y + slot.droppedY }]
  const y = slot.y + slot.laneY
  const x = gate.x + gate.width + GATE_CLEARANCE.turn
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
  if (slot?.gate == null) return []
  const start = { x: frame.gate.x + frame.gate.width, y: slot.y + slot.laneY }
  return [
    {
      ...createLane(link, [start, ...routeThroughGate(frame, callee, link, 'callee').toReversed()]),
      isReferenceOnly: true,
      isFailing: false,
    },
  ]
}

/** Builds the lane from a clients' label that is below or to the right of its Service. */
function buildAdjacentLane(link: Link, { box }: Clients, { serviceBox }: PlacedLine): readonly Lane[] {
  if (serviceBox === null) return []
  const [x, y] = [box.x + 22, serviceBox.y + serviceBox.height / 2]
  const isBelow = box.y >= bottom(serviceBox)
  const from = isBelow ? { x, y: box.y } : { x: box.x - 3, y }
  return [createLane(link, [from, isBelow ? { x, y: bottom(serviceBox) } : { x: right(serviceBox), y }])]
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
  const text = link.isReferenceOnly
    ? texts.referencedInConfig
    : link.isFailing
      ? texts.callsFail
      : texts.calls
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
  const { scene, outline, lanes, gate, columns, isDense } = frame
  const selectedKey = isDense ? outline.lineByKey.get(scene.expandedKey ?? '')?.key : undefined
  const hasPolicy = (key: string, direction: 'ingress' | 'egress'): boolean =>
    outline.lineByKey.get(key)?.members.some(({ workload }) => workload[direction] !== null) === true
  const labeledCallers = new Set<string>()
  return lanes.links.flatMap((link): readonly Lane[] => {
    const [caller, callee] = [lines.get(link.from), lines.get(link.to)]
    if (callee === undefined) return []
    if (caller === undefined && clients?.trunk === null) return buildAdjacentLane(link, clients, callee)
    // A call that a NetworkPolicy may drop has to pass the policy's wall, in the margin.
    const isProxied =
      link.entrance !== null && !hasPolicy(link.from, 'egress') && !hasPolicy(link.to, 'ingress')
    const directLanes =
      caller && isProxied && gate.width > 0 ? buildProxyLanes(link, columns, caller.rows, callee.rows) : null
    if (directLanes !== null) return [...directLanes, ...buildRuleLane(frame, link, callee)]
    const arrowLength = gate.width > 0 ? ARROW_LENGTH.gated : ARROW_LENGTH.plain
    const x =
      caller === undefined
        ? frame.sideWidth + TRUNK_X
        : gate.x - arrowLength - lanes.tracks.trackOf(link) * lanes.trackGap
    const outgoing = caller === undefined ? [] : routeThroughGate(frame, caller, link, 'caller')
    const incoming = routeThroughGate(frame, callee, link, 'callee').toReversed()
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
        isDropped: gate.width > 0 && link.droppedBy === 'Ingress',
        label,
      },
    ]
  })
}
