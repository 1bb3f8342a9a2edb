// Regenerates the dropped events (the body) of a segment, the part of a trace between two checkpoints. The
// simulation is deterministic, so this only needs an earlier checkpoint and the recorded commands.
import { assert } from '../../simulator/assert.ts'
import type { CowMap } from '../../simulator/collections/cow-map.ts'
import type { Micros } from '../../simulator/micros.ts'
import { Simulator } from '../../simulator/simulator.ts'
import type { TraceEvent } from '../../simulator/trace.ts'
import { isMessage } from '../../simulator/trace.ts'
import { performCommand } from '../commands/commands.ts'
import type { Branch } from './branch.ts'
import { thinCheckpoints } from './checkpoints.ts'
import { advanceTimelines } from './projection-timeline.ts'
import type { Recording } from './recording.ts'
import type { Segment } from './segment.ts'
import { getRestorePoint } from './segment.ts'
import type { SegmentBody } from './segment-body.ts'
import { appendToBody, emptyBody, pairMessage } from './segment-body.ts'

type ReplaySource = Pick<Branch, 'recording' | 'world' | 'commands' | 'timelines'>

/**
 * The distances before the target, in segments, at which checkpoints are added. A user who has rewound often
 * rewinds a little further and then acts.
 */
const CHECKPOINT_OFFSETS: readonly number[] = [0, 1, 2, 4, 8, 16]
const MAX_OFFSET = Math.max(...CHECKPOINT_OFFSETS)

/**
 * Restores the bodies of the target and of all segments since the nearest earlier checkpoint, and adds
 * checkpoints at and before the target. Returns the segment at which the replay started.
 */
export function replaySegment(source: ReplaySource, target: Segment): Segment {
  const { recording, world, timelines } = source
  const { segments } = recording
  const targetIndex = segments.indexOf(target)
  const startIndex = segments.findLastIndex(
    ({ checkpoint }, index) => index <= targetIndex && checkpoint !== null,
  )
  const start = segments[startIndex]
  assert(start !== undefined, 'the first checkpoint must be retained')
  const { checkpoint, openRequests: initialOpenRequests } = getRestorePoint(start)
  const openRequests = initialOpenRequests.clone()
  let handleEvent: (event: TraceEvent, digest: number) => void = () => {}
  const simulator = Simulator.restore(
    { ...world.options, onEvent: (event, digest) => handleEvent(event, digest) },
    checkpoint,
  )
  for (let index = startIndex; index <= targetIndex; index++) {
    const segment = segments[index]
    const next = segments[index + 1]
    assert(segment !== undefined && next !== undefined, 'a replayed segment must have a successor')
    if (index > startIndex) {
      advanceTimelines(timelines, segments[index - 1]?.before.length ?? 0, segment.before.length)
      for (const timeline of timelines) timeline.addKeyframe(segment.before.length)
    }
    if (index > startIndex && CHECKPOINT_OFFSETS.includes(targetIndex - index)) {
      segment.checkpoint = simulator.checkpoint()
      segment.openRequests = openRequests.clone()
    }
    handleEvent =
      segment.body === null
        ? createSegmentFiller(recording, segment, openRequests)
        : (event) => pairIfMessage(openRequests, null, event)
    runToDelivery(simulator, source, next.before.delivered)
    // Hours of idle time on the way to the target would push the events with news out of the cache.
    const passed = segments[index - MAX_OFFSET]
    if (passed?.isIdle === true && index - MAX_OFFSET >= startIndex) recording.evict(passed)
  }
  assert(target.body !== null, 'replay did not restore the events of the segment')
  const onDrop = (from: number, to: number): void => {
    for (const timeline of timelines) timeline.dropKeyframes(from, to)
  }
  const { maxCheckpoints, typicalSeekDistance } = world.scale
  const limits = { maxCheckpoints: maxCheckpoints + CHECKPOINT_OFFSETS.length, typicalSeekDistance }
  thinCheckpoints(segments, limits, onDrop, target.before.delivered)
  return start
}

/**
 * Returns a function that accepts the events of a dropped segment in order and restores the segment after the
 * last one.
 * @param openRequests The open requests at the start of the segment. The map is updated with each event.
 */
export function createSegmentFiller(
  recording: Recording,
  segment: Segment,
  openRequests: CowMap<number>,
): (event: TraceEvent, digest: number) => void {
  const body = emptyBody()
  let { noiseCount } = segment.before
  return (event, digest) => {
    if (segment.classificationOf(event.seq).level === 'noise') noiseCount++
    appendToBody(body, event, digest, noiseCount)
    pairIfMessage(openRequests, body, event)
    if (body.events.length === segment.length) recording.restore(segment, body)
  }
}

const pairIfMessage = (openRequests: CowMap<number>, body: SegmentBody | null, event: TraceEvent): void => {
  if (isMessage(event)) pairMessage(openRequests, body, event)
}

/**
 * Runs the simulator until it has made `delivered` deliveries, performing each command at its recorded
 * position.
 */
function runToDelivery(simulator: Simulator, { commands }: ReplaySource, delivered: number): void {
  for (const stamped of commands) {
    if (stamped.delivered < simulator.delivered || stamped.delivered >= delivered) continue
    while (simulator.delivered < stamped.delivered) simulator.step()
    if (simulator.now < stamped.at) simulator.runUntil(stamped.at as Micros)
    performCommand(simulator, stamped.command)
  }
  while (simulator.delivered < delivered) simulator.step()
}
