import { expect, test } from 'vitest'
import { sampleRows } from '../../simulator/testing/sample.ts'
import { getScaleLimits } from '../scale.ts'
import { emptyCheckpoint } from '../testing/empty-checkpoint.ts'
import { thinCheckpoints } from './checkpoints.ts'
import { Recording } from './recording.ts'
import { TEACHING_START } from './teaching-time.ts'

/** The longest backward seek to test, in checkpoint intervals. */
const MAX_SEEK_INTERVALS = 160

test.each(sampleRows([3, 100, 1_000, 5_000], 3))(
  'with %i nodes, a backward seek replays no more deliveries than its distance',
  (nodes) => {
    const scale = getScaleLimits(nodes)
    const recording = new Recording()
    const droppedRanges: (readonly [number, number])[] = []
    const checkpointPositions = (): number[] =>
      recording.segments.flatMap(({ checkpoint }) => (checkpoint === null ? [] : checkpoint.delivered))
    for (let segmentIndex = 0; segmentIndex < 1_000; segmentIndex++) {
      const delivered = segmentIndex * scale.checkpointInterval
      recording.startSegment(
        emptyCheckpoint({ now: delivered, seq: delivered, delivered, digest: 0 }),
        TEACHING_START,
      )
      thinCheckpoints(recording.segments, scale, (from, to) => droppedRanges.push([from, to]))
      const positions = checkpointPositions()
      expect(positions.length).toBe(Math.min(segmentIndex + 1, scale.maxCheckpoints))
      expect(positions[0]).toBe(0)
      const furthest = Math.min(
        MAX_SEEK_INTERVALS,
        segmentIndex,
        scale.typicalSeekDistance / scale.checkpointInterval,
      )
      const replaysTooMuch = (intervals: number): boolean => {
        const target = delivered - intervals * scale.checkpointInterval
        const from = positions.findLast((at) => at <= target) ?? Number.NEGATIVE_INFINITY
        return target - from > intervals * scale.checkpointInterval
      }
      const jumps = Array.from({ length: furthest }, (_, index) => index + 1)
      expect(jumps.filter(replaysTooMuch), `segment ${segmentIndex}`).toEqual([])
    }
    expect(droppedRanges.length).toBe(1_000 - scale.maxCheckpoints)
  },
)
