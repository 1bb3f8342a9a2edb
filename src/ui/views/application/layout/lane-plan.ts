// Chooses the calls (links) that are drawn as arrows (lanes), and the width of the margin in which the lanes
// run. A track is a vertical path in that margin, and the trunk is the track of the external clients. Gates
// are the shapes for entry points and NetworkPolicies.

import type { Size } from '../../../design/use-size.ts'
import { CLIENTS } from './grid.ts'
import type { Link, Outline } from './lines.ts'
import type { Scene } from './scene.ts'
import type { Section } from './sections.ts'
import type { Tracks } from './tracks.ts'
import { assignTracks } from './tracks.ts'

export interface LanePlan {
  /** The links that are drawn. */
  readonly links: readonly Link[]
  readonly tracks: Tracks
  readonly trackGap: number
  /** The width of the margin. */
  readonly width: number
}

/**
 * The length of a lane's last segment, which must fit an arrowhead or the cross that indicates a dropped
 * call.
 */
export const ARROW_LENGTH = { plain: 16, gated: 26 }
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
    return (
      !isReferenceOnly ||
      (indexOf(from) < indexOf(to) && caller?.namespace === callee?.namespace && caller?.service !== null)
    )
  })
  const choices = [
    eligibleLinks,
    eligibleLinks.filter(({ isReferenceOnly }) => !isReferenceOnly),
    eligibleLinks.filter(({ isFailing }) => isFailing),
  ]
  return choices.find((choice) => assignTracks(choice, indexOf).count <= maxTracks) ?? []
}

interface LaneOptions {
  readonly isDense: boolean
  readonly showsGates: boolean
  /** True if the clients' lanes come down from the header. */
  readonly hasTrunk: boolean
  readonly availableSize: Size
}

export function planLanes(
  scene: Scene,
  outline: Outline,
  sections: readonly Section[],
  { isDense, showsGates, hasTrunk, availableSize }: LaneOptions,
): LanePlan {
  const indexes = new Map(
    sections.flatMap(({ visibleLines }) => visibleLines).map(({ key }, index) => [key, index]),
  )
  const indexOf = (key: string): number => indexes.get(key) ?? Number.NaN
  // A call that an egress policy drops ends at the caller's NetworkPolicy gate, so it needs no lane.
  const calls = outline.links.filter(
    ({ from, to, droppedBy }) =>
      indexes.has(from) && indexes.has(to) && !(showsGates && droppedBy === 'Egress'),
  )
  const isNarrow = availableSize.width < MAX_NARROW_WIDTH
const { maxTracks, trackGap } = isNarrow ? TRACK_LIMITS.narrow : TRACK_LIMITS.wide
  const defaultLinks = isDense ? chooseDenseLinks(calls, outline, indexOf, maxTracks) : calls
  const defaultTracks = assignTracks(defaultLinks, indexOf)
  const selectedKey = outline.lineByKey.get(scene.expandedKey ?? '')?.key
  const selectedLinks = calls.filter(({ from, to }) => from === selectedKey || to === selectedKey)
  const showsDefaults = selectedLinks.every((link) => defaultLinks.includes(link))
  // The lanes of a selected row need two tracks. Reserve them so that selecting a row doesn't shift the
  // layout.
  const hasHiddenCalls =
    isDense && outline.links.filter(({ from }) => from !== CLIENTS).length > defaultLinks.length
  const minTracks = hasHiddenCalls ? 2 : Number(scene.reservation?.calls === true)
  const trackCount = Math.max(minTracks, defaultTracks.count) + Number(hasTrunk)
  const arrowLength = showsGates ? ARROW_LENGTH.gated : ARROW_LENGTH.plain
  return {
    links: [
      ...outline.links.filter(({ from }) => from === CLIENTS),
      ...(showsDefaults ? defaultLinks : selectedLinks),
    ],
    tracks: showsDefaults
      ? defaultTracks
      : assignTracks(selectedLinks, indexOf, ({ from }) => String(from === selectedKey)),
    trackGap,
    width: trackCount === 0 ? 0 : (hasTrunk ? TRUNK_X : 2) + (trackCount - 1) * trackGap + arrowLength,
  }
}
