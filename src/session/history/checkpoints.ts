// Decides which checkpoints of a recording to keep.
import type { ScaleLimits } from '../scale.ts'
import type { Segment } from './segment.ts'

/**
 * The number of newest checkpoints that are exempt from thinning. They share most of their memory, and users
 * rewind to them most often.
 */
const RECENT_CHECKPOINTS = 9
const MIN_CHECKPOINTS = 3

/**
 * Drops checkpoints until their number is within the limit. The remaining ones are dense near the head and
 * the user's position, and sparser further away.
 * @param onDrop Called with the event range between the two neighbors of each dropped checkpoint.
 * @param userPosition The user's position, in deliveries. Defaults to the head.
 */
export function thinCheckpoints(
  segments: readonly Segment[],
  { maxCheckpoints: limit, typicalSeekDistance }: Pick<ScaleLimits, 'maxCheckpoints' | 'typicalSeekDistance'>,
  onDrop: (from: number, to: number) => void,
  userPosition?: number,
): void {
  const checkpointed = segments.filter(({ checkpoint }) => checkpoint !== null)
  const head = checkpointed[checkpointed.length - 1]?.before.delivered ?? 0
  const recentCount = Math.min(RECENT_CHECKPOINTS, Math.floor((limit * 2) / 3))
  while (checkpointed.length > Math.max(MIN_CHECKPOINTS, limit)) {
    let victimIndex = 1
    let minCost = Number.POSITIVE_INFINITY
    for (let index = 1; index < checkpointed.length - recentCount; index++) {
      const gap = deliveredAt(checkpointed, index + 1) - deliveredAt(checkpointed, index - 1)
      const at = deliveredAt(checkpointed, index)
      const distance = Math.min(head - at, Math.abs((userPosition ?? head) - at))
      // The cost of dropping a checkpoint is the resulting gap relative to its distance. It falls faster
      // beyond `typicalSeekDistance`.
      const cost = gap / ((distance + 1) * Math.max(1, distance / typicalSeekDistance))
      if (cost >= minCost) continue
      minCost = cost
      victimIndex = index
    }
    const [victim] = checkpointed.splice(victimIndex, 1)
    if (victim === undefined) return
    victim.checkpoint = null
    victim.openRequests = null
    onDrop(checkpointed[victimIndex - 1]?.before.length ?? 0, checkpointed[victimIndex]?.before.length ?? 0)
  }
}

const deliveredAt = (segments: readonly Segment[], index: number): number =>
  segments[index]?.before.delivered ?? 0
