// Each night of the page: visitors are lost before anybody acts, the named command shows the clue, and the author's way ends it
// without harm. So it is with what 1,000 numbers make of them. `npm test` tries a few of both.
import { readdirSync, readFileSync } from 'node:fs'
import { beforeAll, describe, expect, test } from 'vitest'
import { loadTools } from '../computer/programs/load-tools.ts'
import { readExercise } from '../practice/read-exercise.ts'
import type { CallArguments, FolderFiles } from '../protocol/calls.ts'
import type { NightView, PracticeView } from '../protocol/views.ts'
import { SessionHost } from '../session/host.ts'
import { isSweep, sampled } from '../session/testing/sweep.ts'
import { LEVELS } from '../ui/night/choose-night.ts'
import type { Order } from '../ui/night/make-night.ts'
import { makeNight } from '../ui/night/make-night.ts'
import { exercisesIn, readFolder } from './exercise-folders.ts'

beforeAll(loadTools)

/** A page that shows a night after its alarm. */
class NightPage {
  private practice: PracticeView | null = null
  private readonly host: SessionHost

  constructor(host: SessionHost) {
    this.host = host
    while (this.look().setUp !== null) host.tick(16)
  }

  private look(): PracticeView {
    const frame = this.host.frame()
    this.practice = frame?.practice ?? this.practice
    if (this.practice === null) throw new Error('the page shows no exercise')
    return this.practice
  }

  get night(): NightView {
    const { night } = this.look()
    if (night === null) throw new Error('the alarm has not rung')
    return night
  }

  type(line: string): string {
    const { stdout, stderr } = this.host.call('kubectl', [{ line, typed: true }])
    const { session } = this.host
    // In a terminal the next line waits for the end of this one.
    session.goTo(session.branch.head)
    return stdout + stderr
  }

  get objection(): string | undefined {
    return this.host.call('objection', [])?.en
  }

  get hinted(): string | undefined {
    return this.host.call('hint', [])?.lines[0]?.line
  }

  skipWait(): void {
    this.host.call('skipWait', [])
  }

  /** Waits for some minutes at most. */
  waitForEnd(): NightView {
    for (let times = 0; times < 20 && this.night.over === null; times++) this.skipWait()
    return this.night
  }
}

const filesIn = (directory: string): FolderFiles => Object.fromEntries(readFolder(directory))

async function openNight(exercise: FolderFiles, seed = 1): Promise<NightPage> {
  const host = new SessionHost()
  const options: CallArguments<'open'> = [{ scenario: 'exercise', exercise, seed }]
  await host.prepare('open', options)
  host.call('open', options)
  return new NightPage(host)
}

const linesOf = (text: string): readonly string[] =>
  text.split('\n').filter((line) => line !== '' && !line.startsWith('#'))

/** Sees the symptoms, looks where the author says, and heals it in his way. */
async function solve(files: FolderFiles, seed?: number): Promise<void> {
  const exercise = readExercise(new Map(Object.entries(files)))
  const causes = exercise.night?.causes ?? []
  const page = await openNight(files, seed)
  expect(page.night).toMatchObject({ over: null })
  expect(page.night.lost).toBeGreaterThan(20)
  // The second thing breaks after the alarm.
  if (causes.length > 1) for (let times = 0; times < 8; times++) page.skipWait()
  for (const { look, shows } of causes) expect(page.type(look)).toContain(shows)
  for (const line of linesOf(exercise.steps[0]?.solution ?? '')) page.type(line)
  const { served, over } = page.waitForEnd()
  expect(served).toBe(60)
  // A colleague's program may have to stand still for a while.
  expect(over?.harm.filter(({ how }) => how !== 'stopped')).toEqual([])
}

const NIGHTS = 'public/practice/nights'

describe.each(sampled(exercisesIn(NIGHTS), 17))('$name', ({ directory }) => {
  test('is found by its symptoms, and healed in the way of its author', () => solve(filesIn(directory)))

  test('goes on after the usual haste', async () => {
    const wrong = readdirSync(`${directory}/tries`).filter((name) => name.startsWith('wrong-'))
    const page = await openNight(filesIn(directory))
    for (const line of linesOf(readFileSync(`${directory}/tries/${wrong.at(-1)}`, 'utf8'))) page.type(line)
    expect(page.waitForEnd().over).toBe(null)
  })
})

describe('from a number', () => {
  const order: Order = JSON.parse(readFileSync(`${NIGHTS}/structure.json`, 'utf8'))
  const make = (level: number, number: number): Promise<FolderFiles> =>
    makeNight(order, async (path) => filesIn(`${NIGHTS}/${path}`), { level, number })

  test('comes the same night for everybody, and another one the next time', async () => {
    const made = await Promise.all([7, 7, 8].map((number) => make(1, number)))
    expect(made[0]).toEqual(made[1])
    expect(made[0]).not.toEqual(made[2])
  })

  const numbers = isSweep ? Array.from({ length: 1_000 }, (_, index) => index + 1) : [11]
  test.each(numbers.map((number) => [number, LEVELS[number % LEVELS.length] ?? 1] as const))(
    '%i, on level %i: something is wrong, and can be healed',
    async (number, level) => solve(await make(level, number), number),
  )
})

test('a way that takes something away from others counts, and is named', async () => {
  const page = await openNight(filesIn(`${NIGHTS}/an-urgent-report`))
  page.type('kubectl -n shop delete job report')
  expect(page.waitForEnd().over?.harm).toEqual([
    { kind: 'Job', name: 'report', namespace: 'shop', how: 'gone' },
  ])
  expect(page.objection).toContain('and the board gets no report.')
})

test('a mistyped line gets its hint on a night, too', async () => {
  const page = await openNight(filesIn(`${NIGHTS}/an-urgent-report`))
  page.type('kubectl get pdos')
  expect(page.hinted).toBe('kubectl get pods')
})
