// Lays out etcd: its members in a row, and below them each node's objects in that node's column. Members don't
// align with the columns, because every member stores every object. They only grow downward, so that their
// switches stay in place.
import type { Box, Columns, FigurePart, HeightRange, Scene, Tiers } from './figure.ts'
import { ETCD, nodeObjectBoxId } from './figure.ts'
import type { Rect } from './geometry.ts'
import { bottom, rect, right, splitIntoColumns } from './geometry.ts'

/** A member narrower than this has its power switch below its name. */
export const MIN_MEMBER_WIDTH = 86
const MAX_MEMBER_WIDTH = 128
const TITLE_WIDTH = 48
/** The width that the workloads or the tally need beside the members. */
const MIN_CORNER_WIDTH = 270
const CUSTOM_HEIGHT = 44
/** The height that a member's second line adds. */
const MEMBER_LINE_HEIGHT = 16
const CUSTOM_EXTRA_HEIGHT = 22
const SWITCH_ROW_HEIGHT = 22
const MEMBER_HEIGHT = 28
const MIN_WIDTH_FOR_NODE_AND_PODS = 170
const NOTE_HEIGHT = 16

const hasNarrowMembers = ({ members }: Scene, { area }: Columns): boolean =>
  (area.width - TITLE_WIDTH + 4) / members.length - 4 < MIN_MEMBER_WIDTH

export function getEtcdHeight(scene: Scene, columns: Columns): HeightRange {
  const extra =
    (scene.hasCustomResources ? CUSTOM_EXTRA_HEIGHT : 0) +
    (hasNarrowMembers(scene, columns) ? SWITCH_ROW_HEIGHT : 0)
  // In a narrow column, an object needs a second line for its status.
  return [114 + extra, (columns.isNarrow ? 196 : 148) + extra]
}

/** `bounds` is shorter than the tier if the last row is unused. */
export function layOutEtcd(
  scene: Scene,
  { etcd, columns, grow }: Tiers,
): FigurePart & { readonly bounds: Rect } {
  const { members, etcdFocus, hasTally } = scene
  const { area } = columns
  const [pad, gap, lineHeight] = [grow(4, 8), grow(2, 4), grow(24, 28)]
  const memberGap = columns.hasSideLabels ? 6 : 4
  const memberRow = rect(
    area.x + TITLE_WIDTH,
    etcd.y + pad,
    Math.min(area.width - TITLE_WIDTH, members.length * (MAX_MEMBER_WIDTH + memberGap) - memberGap),
    hasNarrowMembers(scene, columns)
      ? MEMBER_HEIGHT + SWITCH_ROW_HEIGHT
      : MEMBER_HEIGHT + (etcdFocus === 'objects' ? 0 : MEMBER_LINE_HEIGHT),
  )
  // The space to the right of the members holds the workloads, or the count of votes or members (tally).
  const corner = rect(right(memberRow) + 10, memberRow.y, right(area) - right(memberRow) - 10, MEMBER_HEIGHT)
  const hasCorner = corner.width >= MIN_CORNER_WIDTH
  const isTallyInCorner = hasTally && hasCorner && !scene.hasUnscheduledPod
  const boxes: Box[] = [
    { id: 'label etcd', type: 'etcd-label', rect: rect(area.x, memberRow.y - 1, TITLE_WIDTH - 4, 30) },
    ...splitIntoColumns(memberRow, members.length, memberGap).map(
      (bounds, index): Box => ({ id: members[index] ?? '', type: 'member', rect: bounds }),
    ),
  ]
  if (isTallyInCorner)
    boxes.push({ id: 'tally', type: 'tally', rect: { ...corner, height: memberRow.height } })
  else if (hasCorner) boxes.push({ id: 'workloads', type: 'workloads', rect: corner })
  const end = bottom(etcd) - pad
  const finish = (y: number) => {
    const bounds = { ...etcd, height: y + pad - etcd.y }
    return { bounds, wires: [], boxes: [{ id: ETCD, type: 'etcd', rect: bounds } as const, ...boxes] }
  }

  if (etcdFocus === 'objects') {
    const top = bottom(memberRow) + grow(2, 10)
    const lastRow = chooseLastRow(scene, hasCorner)
    const lastHeight = lastRow === 'custom' ? CUSTOM_HEIGHT : lineHeight
    const rowHeight = (end - top - lastHeight) / 2 - gap
    const bounds = { ...area, y: end - lastHeight, height: lastHeight }
    boxes.push(...layOutObjects(columns, top, rowHeight, gap))
    if (lastRow !== null) boxes.push({ id: lastRow, type: lastRow, rect: bounds })
    return finish(lastRow === null ? bounds.y - gap : end)
  }
  // Between the members and the objects is a lane for Raft messages, or for a line of text.
  const twoRowsTop = end - 2 * lineHeight - gap
  const hasTwoRows = etcdFocus === 'members' && twoRowsTop - bottom(memberRow) >= (hasTally ? NOTE_HEIGHT : 4)
  const top = hasTwoRows ? twoRowsTop : end - lineHeight
  boxes.push(...layOutObjects(columns, top, lineHeight, hasTwoRows ? gap : null))
  const note = { ...area, y: Math.max(bottom(memberRow), top - 21), height: NOTE_HEIGHT }
  if (hasTally)
    boxes.push(
      isTallyInCorner
        ? { id: 'outage', type: 'outage', rect: note }
        : { id: 'tally', type: 'tally', rect: note },
    )
  return finish(end)
}

function chooseLastRow(scene: Scene, hasCorner: boolean): 'custom' | 'endpoints' | 'workloads' | null {
  if (scene.hasCustomResources) return 'custom'
  if (scene.hasEndpoints && (hasCorner || !scene.hasUnscheduledPod)) return 'endpoints'
  return hasCorner ? null : 'workloads'
}

/** @param rowGap the gap between a Node and its Pods below it, or null to put them in one row */
function layOutObjects({ list }: Columns, y: number, height: number, rowGap: number | null): readonly Box[] {
  return list.flatMap(({ host, x, width }) => {
    const cell = rect(x, y, width, height)
    const [node = cell, pods] =
      rowGap === null
        ? splitIntoColumns(cell, width < MIN_WIDTH_FOR_NODE_AND_PODS ? 1 : 2, 3)
        : [cell, { ...cell, y: y + height + rowGap }]
    const nodeBox: Box = { id: nodeObjectBoxId(host), type: 'node-object', rect: node, host }
    return pods === undefined
      ? [nodeBox]
      : [nodeBox, { id: `pod objects ${host}`, type: 'pod-objects', rect: pods, host }]
  })
}
