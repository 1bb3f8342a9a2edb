import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { beforeAll, describe, expect, test } from 'vitest'
import { findScenario, loadScenarios } from '../../../hosts/session-host/built-in-scenarios.ts'
import { lazyCode } from '../../../hosts/session-host/lazy-code.ts'
import { storyText } from '../../../session/exports/transcript.ts'
import type { HeadlessRun } from '../../../session/headless.ts'
import { playScenario } from '../../../session/headless.ts'
import { Player } from '../../../session/playback/player.ts'
import { chainOf } from '../../../session/projections/lookup.ts'
import type { Scenario } from '../../../session/scenarios/scenario.ts'
import { Session } from '../../../session/session.ts'
import { findViolations } from '../../../session/testing/find-violations.ts'
import { played } from '../../../session/testing/played.ts'
import { sampled } from '../../../session/testing/sample.ts'
import { worldFor } from '../../../session/world.ts'
import { lessonNames } from '../model/testing/lesson-names.ts'

await loadScenarios()

const golden = (name: string): string => `${import.meta.dirname}/golden/${name}.txt`

/** Milestones without a cause in the user's messages: events from before the story, and the effects of silence. */
const WITHOUT_CAUSE: Readonly<Record<string, readonly string[]>> = {
  'pod-creation': ['0'],
  // Client requests need no cause, and timers detect the missing heartbeats.
  'why-kubernetes': ['dark', 'silent', 'off-the-list', 'three-again', 'open-again'],
  // Heartbeats and client requests need no cause. A new leader starts when the old one's Lease has expired.
  'who-is-who': ['machines', 'made-up', 'still-sells'],
  // The controller's clock detects the missing heartbeats. All later steps follow from that.
  'node-down': [
    'unknown',
    'not-ready',
    'out-of-service',
    'none-ready',
    'no-execute',
    'evicted',
    'terminating',
    'replacement',
    'elsewhere',
    'running-again',
    'ready-again',
  ],
  // A follower detects the dead leader by its own clock.
  'etcd-member-down': ['elected', 'pre-vote', 'vote', 'new-leader'],
  // Heartbeats.
  'etcd-speed': ['signs-of-life'],
  // A Lease expires because it can't be renewed.
  'etcd-majority-down': [
    'steps-down',
    'controllers-stop',
    'scheduler-stops',
    'elected',
    'leads-again',
    'controllers-back',
    'caught-up',
  ],
  // The other machines detect the dead leader when its Lease expires, and kubectl gives up by its own clock.
  'masters-down': ['takes-over', 'third', 'runs', 'blind', 'leads-again'],
  'rolling-update': [],
  // Client requests need no cause.
  probes: ['no-traffic', 'a-back'],
  // The kubelet measures by its own clock, and so does its eviction manager.
  limits: ['above-request', 'throttled', 'fast-again', 'best-effort', 'node-full', 'evicted'],
  // The kubelet syncs volumes by its own clock.
  configuration: ['file-follows'],
  // The controller's clock detects the missing heartbeats.
  volumes: ['waits'],
  // The autoscaler decides by its own clock.
  autoscaling: ['doubled', 'four-run', 'settled', 'ceiling', 'six-run', 'waits', 'scaled-down', 'two-again'],
  // Client requests need no cause.
  'cloud-native': ['cost', 'cloud-native'],
  // Client requests need no cause.
  'service-requests': ['lost', 'refused', 'open'],
  // The controller's clock detects the missing heartbeats.
  'hundred-nodes': ['unknown'],
  // A CronJob follows the clock.
  'who-keeps-it': ['rings'],
  // The eviction manager checks every ten seconds.
  'inside-a-node': ['images-go'],
  // Client requests need no cause.
  broken: ['open'],
}

const idsOf = (reached: HeadlessRun['result']['milestones']): readonly string[] =>
  reached.map(({ id }) => id).sort()

/**
 * The milestones that a user reaches who presses play in the lab until the story ends. His pauses lie between the commands. The
 * cluster's own events may come before or after them.
 */
function milestonesByClock(scenario: Scenario): readonly string[] {
  const { seed } = scenario
  const session = new Session({ scenario, seed, world: worldFor(scenario, seed, lazyCode) })
  const player = new Player(session)
  for (let stops = 0; player.stopped !== 'end'; stops++) {
    expect(stops).toBeLessThan(20)
    player.play(2_000, 'teaching')
    while (player.playing) player.tick(100)
  }
  const { branch } = session
  return idsOf(branch.milestones.at(branch.recording.length).reached)
}

/** True if the chain of causes begins with a user action or with a fault. */
function hasCause({ session }: HeadlessRun, seq: number): boolean {
  const { recording } = session.branch
  const event = recording.find(seq)
  const root = event === undefined ? undefined : chainOf(recording, event).at(-1)
  return (
    root?.type === 'fault' || (root?.type === 'command' && 'command' in root && root.command.type !== 'boot')
  )
}

/** A lesson is played a second time: in the same way, with another seed, or by the clock of the lab. */
const WAYS = ['again', 'seed', 'clock'] as const
const replays = lessonNames().flatMap((name) => WAYS.map((way) => ({ name, way })))
const waysOf = (lesson: string): readonly string[] =>
  sampled(replays, 19).flatMap(({ name, way }) => (name === lesson ? [way] : []))

describe.each(lessonNames())('%s', (name) => {
  const scenario = findScenario(name)
  const reported = scenario.chapters.flatMap(({ milestones }) => milestones.map(({ id }) => id))
  let first: HeadlessRun
  beforeAll(() => {
    first = played(name)
  })
  // Several controllers react to the same news in any order. The steps of the first lesson have a fixed order.
  const concurrentMicros = name === 'pod-creation' ? 0 : 100_000

  test('comes out as it expects, with its milestones in the order in which they are reported', () => {
    expect(first.result.failures).toEqual([])
    expect(first.result.ok).toBe(true)
    const at = new Map(first.result.milestones.map((one) => [one.id, one.at]))
    expect([...at.keys()].sort()).toEqual([...reported].sort())
    for (const [index, id] of reported.entries())
      for (const later of reported.slice(index + 1))
        expect(at.get(id)!, `${id} before ${later}`).toBeLessThanOrEqual(at.get(later)! + concurrentMicros)
  })

  test('begins when every node is ready', () => {
    const { branch, start } = first.session
    const nodes = branch.stage.at(branch.lengthAt(start)).nodes.values()
    expect(nodes).toHaveLength(scenario.topology.nodes)
    expect(nodes.filter(({ ready }) => ready !== 'True')).toEqual([])
  })

  // The checks cost as much as the story itself, so `npm test` checks every sixth lesson.
  if (sampled(lessonNames(), 6).includes(name))
    test('nothing is violated', () => {
      const { branch } = first.session
      expect(findViolations(branch.fork('checked', branch.head, ''))).toEqual([])
    })

  test('every milestone is an event of the simulation, and has its cause in what the user or a fault did', () => {
    const { recording } = first.session.branch
    for (const { seq } of first.result.milestones)
      expect(['command', 'fault', 'note', undefined]).not.toContain(recording.find(seq)?.type)
    const uncaused = first.result.milestones.filter(({ seq }) => !hasCause(first, seq))
    expect(uncaused.map(({ id }) => id).sort()).toEqual([...(WITHOUT_CAUSE[name] ?? [])].sort())
  })

  test.each(waysOf(name))('played once more (%s) it comes to the same end', (way) => {
    if (way === 'clock') return expect(milestonesByClock(scenario)).toEqual(idsOf(first.result.milestones))
    const { result } = playScenario(scenario, lazyCode, { seed: scenario.seed + (way === 'seed' ? 1 : 0) })
    if (way === 'again') return expect(result).toEqual(first.result)
    expect(result.digest).not.toBe(first.result.digest)
    expect(result.failures).toEqual([])
  })

  test('each chapter is reported in both languages, and each question has one right answer', () => {
    const texts = scenario.chapters.flatMap(({ title, intro, milestones, questions }) => [
      title,
      intro,
      ...milestones.flatMap((one) => [one.short, one.title, one.text]),
      ...questions.flatMap(({ ask, options }) => [ask, ...options.flatMap((one) => [one.text, one.because])]),
    ])
    for (const text of texts) expect(text.en !== '' && text['zh-CN'] !== '').toBe(true)
    const questions = scenario.chapters.flatMap((chapter) => chapter.questions)
    expect(questions.length).toBeGreaterThan(0)
    for (const { options } of questions) expect(options.filter(({ right }) => right)).toHaveLength(1)
  })

  test('its story is the golden one (UPDATE_GOLDEN=1 rewrites it)', () => {
    const story = storyText(first.session)
    if (process.env.UPDATE_GOLDEN === '1' || !existsSync(golden(name))) {
      expect(process.env.CI, `${name} has no golden trace`).toBeUndefined()
      mkdirSync(`${import.meta.dirname}/golden`, { recursive: true })
      writeFileSync(golden(name), story)
    }
    expect(story).toBe(readFileSync(golden(name), 'utf8'))
  })
})

test('nothing is violated in the lab', () => {
  expect(findViolations(playScenario(findScenario('lab'), lazyCode).session.branch)).toEqual([])
})

test('why-this-node: the Pods go to the nodes that its texts name', () => {
  const story = storyText(playScenario(findScenario('why-this-node'), lazyCode).session)
  const chosen = [...story.matchAll(/default\/([a-z]+).* → (node-\d)/g)].map(
    ([, app, node]) => `${app} ${node}`,
  )
  expect(chosen.slice(0, 4)).toEqual(['shop node-1', 'db node-3', 'photos node-1', 'search node-2'])
})
