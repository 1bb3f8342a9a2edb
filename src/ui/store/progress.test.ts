import { beforeEach, expect, test, vi } from 'vitest'
import type { ScenarioView } from '../../session/protocol/scenario.ts'
import type { LessonStepText, LessonView } from '../../session/protocol/views.ts'

const storage = new Map<string, string>()
vi.stubGlobal('localStorage', {
  getItem: (key: string) => storage.get(key) ?? null,
  setItem: (key: string, value: string) => storage.set(key, value),
})
const { parseProgress, recordProgress, useProgress } = await import('./progress.ts')
const { useView } = await import('./view.ts')

const stored = { lessons: { first: { at: 'bound', done: true } }, last: 'first', won: ['bigger'] }

test('what was stored is read again', () => {
  expect(parseProgress(JSON.stringify(stored))).toEqual(stored)
})

test.each([
  ['nothing', null, 0],
  ['no JSON', '{', 0],
  ['another shape', '[1, 2]', 0],
  ['a name that no lesson has', JSON.stringify({ lessons: { '<b>': { at: 'x', done: true } } }), 0],
  ['a step that is no text', JSON.stringify({ lessons: { first: { at: 6 }, second: { at: 'x' } } }), 1],
])('%s in storage counts as not begun', (_name, text, lessons) => {
  const progress = parseProgress(text)
  expect(Object.keys(progress.lessons)).toHaveLength(lessons)
  expect(progress.last).toBeNull()
})

const tiny = { en: 'Tiny', 'zh-CN': '小' }
const step = (id: string): LessonStepText => ({
  id,
  chapter: null,
  milestones: [],
  title: tiny,
  words: tiny,
  more: tiny,
  known: false,
  view: 'application',
  closeUp: null,
})
const scenario: ScenarioView = {
  name: 'tiny',
  title: tiny,
  about: tiny,
  seed: 1,
  topology: { controlPlanes: 1, etcd: 1, nodes: 1 },
  chapters: [],
  steps: [step('opening'), step('bound')],
  recap: [],
  challenges: [],
  teachesCreationSteps: false,
}
const stands = (lesson: Partial<LessonView>): void =>
  useView.setState({
    scenario,
    lesson: { step: 1, steps: 2, phase: 'words', away: false, ...lesson } as LessonView,
  })

recordProgress()
beforeEach(() => {
  storage.clear()
  useProgress.setState({ lessons: {}, last: null, won: [] })
  useView.setState({ lesson: null, scenario: null })
})

test('each step that the reader comes to is stored; after the end the lesson begins again, and stays done', () => {
  stands({ step: 2 })
  expect(useProgress.getState()).toEqual({
    lessons: { tiny: { at: 'bound', done: false } },
    last: 'tiny',
    won: [],
  })
  stands({ step: 2, phase: 'end' })
  expect(useProgress.getState().lessons.tiny).toEqual({ at: 'opening', done: true })
  stands({ step: 2 })
  expect(parseProgress(storage.get('vitrine.progress') ?? null).lessons.tiny).toEqual({
    at: 'bound',
    done: true,
  })
})

test('who goes his own way keeps his place', () => {
  stands({ step: 2 })
  stands({ step: 1, away: true })
  expect(useProgress.getState().lessons.tiny?.at).toBe('bound')
})

test('a challenge that was won stays won', () => {
  stands({ away: true, challenge: { id: 'bigger', outcome: 'reached' } as LessonView['challenge'] })
  expect(parseProgress(storage.get('vitrine.progress') ?? null).won).toEqual(['bigger'])
})
