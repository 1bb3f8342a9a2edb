// Tests that dropped events are replayed exactly: a session that retains almost no events produces the same
// events and frames as one that retains all of them.
import { beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest'
import { findScenario, loadScenarios } from '../../entrypoints/backend/built-in-scenarios.ts'
import { FrameBuilder } from '../../entrypoints/backend/frame-builder.ts'
import { lazyCode } from '../../entrypoints/backend/lazy-code.ts'
import { Lesson } from '../../features/lessons/model/lesson.ts'
import { hashPlain } from '../../simulator/plain-data.ts'
import { sampleRows } from '../../simulator/testing/sample.ts'
import { Player } from '../playback/player.ts'
import { parseRegistryKey } from '../projections/facts.ts'
import { inspect } from '../readers/inspector/inspect.ts'
import { queryRows } from '../readers/inspector/rows.ts'
import type { ScaleLimits } from '../scale.ts'
import { getScaleLimits } from '../scale.ts'
import { Session } from '../session.ts'
import { createWorld } from '../world.ts'
import { findRetainedStart } from './retained-events.ts'

await loadScenarios()

const TIGHT_LIMITS: ScaleLimits = {
  ...getScaleLimits(3),
  maxEvents: 1_500,
  checkpointInterval: 500,
  maxCheckpoints: 5,
}

function runWithLimits(name: string, scale?: ScaleLimits): Session {
  const scenario = findScenario(name)
  const world = createWorld(scenario, scenario.seed, lazyCode)
  const session = new Session({
    scenario,
    seed: scenario.seed,
    world: scale === undefined ? world : { ...world, scale },
  })
  for (let chapter = 0; chapter < scenario.chapters.length; chapter++) {
    session.goTo(session.branch.head)
    if (!session.runChapter()) break
    while (!session.script.isIdle(session.branch)) session.simulate(session.branch.head + 60_000_000)
  }
  session.goTo(session.branch.head + 5_000_000)
  return session
}

test.each(sampleRows(['pod-creation', 'node-down'], 2))(
  '%s has the same events and frames under tight memory limits',
  (name) => {
    const fullSession = runWithLimits(name)
    const limitedSession = runWithLimits(name, TIGHT_LIMITS)
    const { recording } = limitedSession.branch
    expect(recording.length).toBe(fullSession.branch.recording.length)
    expect(recording.segments.filter(({ body }) => body === null).length).toBeGreaterThan(4)
    expect(recording.segments.filter(({ checkpoint }) => checkpoint !== null).length).toBeLessThanOrEqual(6)
    let retainedCount = 0
    for (const { body } of recording.segments) retainedCount += body?.events.length ?? 0
    expect(retainedCount).toBeLessThan(TIGHT_LIMITS.maxEvents + 2_000)
    const events = fullSession.branch.recording.all()
    for (let index = 0; index < events.length; index++) {
      const event = recording.event(index)
      if (event === undefined || hashPlain(event, 0) !== hashPlain(events[index], 0))
        expect({ index, event }).toEqual({ index, event: events[index] })
    }
    for (const fraction of [0.1, 0.9, 0.5, 0.3]) {
      const at = Math.round(fullSession.start + (fullSession.branch.head - fullSession.start) * fraction)
      const frames = [fullSession, limitedSession].map((session) => {
        session.goTo(at)
        const frame = new FrameBuilder(session, new Player(session), new Lesson(session)).build()
        const { diagram, scenarioProgress, recent, current, inFlightMessages, views } = frame
        return {
          diagram,
          scenarioProgress,
          recent,
          current,
          flights: inFlightMessages,
          views,
          digest: session.branch.recording.digestAt(session.length),
        }
      })
      expect(frames[1]).toEqual(frames[0])
      const forks = [fullSession, limitedSession].map((session) => session.branch.fork('fork', at, ''))
      expect(forks[1]?.simulator.digest).toBe(forks[0]?.simulator.digest)
      expect(forks[1]?.recording.length).toBe(forks[0]?.recording.length)
    }
  },
  120_000,
)

test('without a replay budget, the inspector reports events as dropped and still shows the retained data', () => {
  const session = runWithLimits('node-down', { ...TIGHT_LIMITS, maxReplayDeliveries: 0 })
  const { branch } = session
  const { recording } = branch
  recording.replaySegment = () => expect.fail('unexpected segment replay')
  for (const pod of branch.diagram.at(session.length).pods.values()) {
    const inspection = inspect(session, { kind: 'pod', uid: pod.uid })
    expect(inspection).toMatchObject({ kind: 'object', versions: [{ verb: expect.any(String) }] })
  }
  const writes = branch.projections.objects.at(session.length).entries()
  const isDropped = (seq: number): boolean => recording.segmentOf(seq)?.body === null
  const [key = ''] =
    writes.find(
      ([name, { seq, cause }]) => name.startsWith('/registry/') && isDropped(seq) && isDropped(cause),
    ) ?? []
  const { resource, object } = parseRegistryKey(key)
  const oldInspection = inspect(session, { kind: 'object', key: `${resource}/${object}` })
  expect(oldInspection.kind === 'object' && oldInspection.versions.map(({ writer }) => writer)).toEqual([
    null,
  ])
  const droppedSegment = recording.segments.find(({ body }) => body === null)
  expect(inspect(session, { kind: 'event', seq: droppedSegment?.lastSeq ?? 0 })).toEqual({
    kind: 'dropped',
  })
  expect(
    inspect(session, { kind: 'event', seq: (recording.event(recording.length - 1)?.seq ?? 0) + 1 }),
  ).toEqual({ kind: 'absent' })
  for (let index = findRetainedStart(recording, recording.length); index < recording.length; index += 3)
    expect(inspect(session, { kind: 'event', seq: recording.event(index)?.seq ?? 0 }).kind).toBe('event')
  for (const { id } of branch.diagram.at(session.length).processes.values()) {
    inspect(session, { kind: 'process', id })
    inspect(session, { kind: 'member', id })
    inspect(session, { kind: 'link', from: id, to: 'kube-apiserver-1' })
  }
  for (const seq of [droppedSegment?.lastSeq ?? 0, recording.event(recording.length - 1)?.seq ?? 0])
    queryRows(session, { level: 'noise', limit: 10, chain: seq })
  queryRows(session, { level: 'noise', limit: 10, text: 'pods' })
})

// These tests share one session. The first test requires that no segment has been replayed yet.
describe('a long history under tight memory limits', () => {
  let session: Session
  beforeAll(() => {
    session = runWithLimits('node-down', TIGHT_LIMITS)
  })

  test('a command does not trigger a replay of the start of a finished chapter', () => {
    const { recording } = session.branch
    const replaySpy = vi.spyOn(recording, 'replaySegment')
    onTestFinished(() => replaySpy.mockRestore())
    for (let times = 0; times < 3; times++) session.kubectl('get nodes', {})
    expect(replaySpy.mock.calls.length).toBe(0)
  })

  test('querying a long causal chain replays only the segments that contain its events', () => {
    const { recording } = session.branch
    const replaySpy = vi.spyOn(recording, 'replaySegment')
    onTestFinished(() => replaySpy.mockRestore())
    const newestSeq = recording.event(recording.length - 1)?.seq ?? 0
    const droppedSegment = recording.segments.findLast(({ body }) => body === null)
    queryRows(session, { level: 'noise', limit: 10, chain: newestSeq })
    replaySpy.mockClear()
    queryRows(session, { level: 'noise', limit: 10, chain: droppedSegment?.lastSeq ?? 0 })
    const causeSegments = new Set<unknown>()
    for (
      let event = recording.find(droppedSegment?.lastSeq ?? 0);
      event !== undefined;
      event = recording.find(event.cause)
    )
      causeSegments.add(recording.segmentOf(event.seq))
    expect(replaySpy.mock.calls.length).toBeLessThanOrEqual(causeSegments.size)
  })

  test('rewinding adds checkpoints at the target and at growing distances before it, within a limit', () => {
    const { branch } = session
    const { segments } = branch.recording
    const countCheckpoints = (): number => segments.filter(({ checkpoint }) => checkpoint !== null).length
    const targetIndex = segments.findIndex(
      ({ checkpoint, body }, index) =>
        body === null && checkpoint === null && segments[index - 1]?.checkpoint === null,
    )
    expect(targetIndex).toBeGreaterThan(1)
    expect(branch.recording.event(segments[targetIndex]?.before.length ?? 0)).toBeDefined()
    for (const offset of [0, 1, 2, 4, 8]) {
      // The starting segment always has a checkpoint.
      if (targetIndex - offset > 0) expect(segments[targetIndex - offset]?.checkpoint).not.toBeNull()
    }
    for (let index = 1; index < segments.length - 1; index += 2) {
      branch.recording.event(segments[index]?.before.length ?? 0)
      expect(segments[index]?.body).not.toBeNull()
      expect(countCheckpoints()).toBeLessThanOrEqual(TIGHT_LIMITS.maxCheckpoints + 6)
    }
  })
})
