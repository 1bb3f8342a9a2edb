// Chooses the calls (links) that are drawn as arrows, and the width of the margin in which they run. A track
// is a vertical path in that margin, and the trunk is the track of the external clients. Network cards are
// the shapes for entry points and NetworkPolicies.

import { groupBy } from '../../../../session/shared/group-by.ts'
import type { Size } from '../../../design/use-size.ts'
import { CLIENTS } from './grid.ts'
import type { Link, Outline } from './lines.ts'
import type { Scene } from './scene.ts'
import type { Section } from './sections.ts'

interface Tracks {
  /** Track 0 is the rightmost. */
  readonly trackOf: (link: Link) => number
  readonly count: number
}

/**
 * @param lineIndexOf returns the position of a caller or callee, counted from the top
 * @param groupOf returns a link's group. Links in the same group share a track.
 */
function assignTracks(
  links: readonly Link[],
  lineIndexOf: (key: string) => number,
  groupOf = ({ from }: Link) => from,
): Tracks {
  const spans = [...groupBy(links, groupOf)].map(([group, groupLinks]) => {
    const indexes = groupLinks.flatMap(({ from, to }) => [lineIndexOf(from), lineIndexOf(to)])
    return { group, top: Math.min(...indexes), bottom: Math.max(...indexes) }
  })
  const spansByTrack: (typeof spans)[] = []
  const tracks = new Map<string, number>()
  const lengthOf = ({ top, bottom }: (typeof spans)[number]): number => bottom - top
  // Short arrows run inside long ones, so that few of them cross.
  for (const span of spans.toSorted((a, b) => lengthOf(a) - lengthOf(b))) {
    const freeTrack = spansByTrack.findIndex((trackSpans) =>
      trackSpans.every(({ top, bottom }) => bottom < span.top || top > span.bottom),
    )
    const track = freeTrack < 0 ? spansByTrack.length : freeTrack
    spansByTrack[track] = [...(spansByTrack[track] ?? []), span]
    tracks.set(span.group, track)
  }
  return { trackOf: (link) => tracks.get(groupOf(link)) ?? spansByTrack.length, count: spansByTrack.length }
}

export interface ArrowPlan {
  /** The links that are drawn. */
  readonly links: readonly Link[]
  readonly tracks: Tracks
  readonly trackGap: number
  /** The width of the margin. */
  readonly width: number
}

/**
 * The length of an arrow's last segment, which must fit an arrowhead or the cross that indicates a dropped
 * call.
 */
export const TIP_LENGTH = { plain: 16, withNetworkCards: 26 }
/** The x coordinate of the clients' trunk within the margin. */
export const TRUNK_X = 7
const MAX_NARROW_WIDTH = 560
const TRACK_LIMITS = { narrow: { maxTracks: 3, trackGap: 7 }, wide: { maxTracks: 5, trackGap: 12 } }

/**
 * Chooses the links that the dense preset draws. A reference-only link qualifies only if it leads downward
 * within a namespace. If the links need more than `maxTracks`, falls back to actual calls, then to failing
 * calls, then to none.
 */
function chooseDenseLinks(
  links: readonly Link[],
  { lineByKey }: Outline,
  indexOf: (key: string) => number,
  maxTracks: number,
) {
  const eligibleLinks = links.filter(({ from, to, isReferenceOnly }) => {
    const [caller, callee] = [lineByKey.get(from), lineByKey.get(to)]
    if (!isReferenceOnly) return true
    const leadsDownward = indexOf(from) < indexOf(to)
    return leadsDownward && caller?.namespace === callee?.namespace && caller?.service !== null
  })
  const choices = [
    eligibleLinks,
    eligibleLinks.filter(({ isReferenceOnly }) => !isReferenceOnly),
    eligibleLinks.filter(({ isFailing }) => isFailing),
  ]
  return choices.find((choice) => assignTracks(choice, indexOf).count <= maxTracks) ?? []
}

interface ArrowOptions {
  readonly isDense: boolean
  readonly showsNetworkCards: boolean
  /** True if the clients' arrows come down from the header. */
  readonly hasTrunk: boolean
  readonly availableSize: Size
}

export function planArrows(
  scene: Scene,
  outline: Outline,
  sections: readonly Section[],
  { isDense, showsNetworkCards, hasTrunk, availableSize }: ArrowOptions,
): ArrowPlan {
  const indexes = new Map(
    sections.flatMap(({ visibleLines }) => visibleLines).map(({ key }, index) => [key, index]),
  )
  const indexOf = (key: string): number => indexes.get(key) ?? Number.NaN
  // A call that an egress policy drops ends at the caller's NetworkPolicy card, so it needs no arrow.
  const calls = outline.links.filter(
    ({ from, to, droppedBy }) =>
      indexes.has(from) && indexes.has(to) && !(showsNetworkCards && droppedBy === 'Egress'),
  )
  const isNarrow = availableSize.width < MAX_NARROW_WIDTH
  const { maxTracks, trackGap } = isNarrow ? TRACK_LIMITS.narrow : TRACK_LIMITS.wide
  const defaultLinks = isDense ? chooseDenseLinks(calls, outline, indexOf, maxTracks) : calls
  const defaultTracks = assignTracks(defaultLinks, indexOf)
  const selectedKey = outline.lineByKey.get(scene.expandedKey ?? '')?.key
  const selectedLinks = calls.filter(({ from, to }) => from === selectedKey || to === selectedKey)
  const showsDefaults = selectedLinks.every((link) => defaultLinks.includes(link))
  // A selected row needs one track for incoming calls and one for outgoing calls. Reserve both, so that
  // selecting a row doesn't shift the layout.
  const hasHiddenCalls =
    isDense && outline.links.filter(({ from }) => from !== CLIENTS).length > defaultLinks.length
  const minTracks = hasHiddenCalls ? 2 : Number(scene.reservation?.calls === true)
  const trackCount = Math.max(minTracks, defaultTracks.count) + Number(hasTrunk)
  const tipLength = showsNetworkCards ? TIP_LENGTH.withNetworkCards : TIP_LENGTH.plain
  return {
    links: [
      ...outline.links.filter(({ from }) => from === CLIENTS),
      ...(showsDefaults ? defaultLinks : selectedLinks),
    ],
    tracks: showsDefaults
      ? defaultTracks
      : assignTracks(selectedLinks, indexOf, ({ from }) => (from === selectedKey ? 'outgoing' : 'incoming')),
    trackGap,
    width: trackCount === 0 ? 0 : (hasTrunk ? TRUNK_X : 2) + (trackCount - 1) * trackGap + tipLength,
  }
}
