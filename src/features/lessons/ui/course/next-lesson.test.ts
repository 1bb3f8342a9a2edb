import { expect, test } from 'vitest'
import type { Progress } from '../../../../ui/store/progress.ts'
import type { LessonSummary } from './lesson-summary.ts'
import { invitationOf } from './next-lesson.ts'

const text = { en: '', 'zh-CN': '' }
const lesson = (name: string): LessonSummary => ({
  name,
  part: 'basics',
  title: text,
  steps: ['opening', 'middle', 'last'],
  ends: ['opening', 'middle', 'last'],
  firstView: 'application',
  firstCloseUp: null,
  minutes: { en: 1, 'zh-CN': 1 },
})
const lessons = [lesson('one'), lesson('two'), lesson('three')]
const done = { at: 'opening', done: true }

test.each<[string, Omit<Progress, 'won'>, string, string]>([
  ['somebody new begins the first lesson', { lessons: {}, last: null }, 'begin', 'one'],
  [
    'who left a lesson half way goes on there',
    { lessons: { one: done, two: { at: 'middle', done: false } }, last: 'two' },
    'continue',
    'two',
  ],
  [
    'who looks back into a lesson that he has done is not held there',
    { lessons: { one: { at: 'last', done: true } }, last: 'one' },
    'next',
    'two',
  ],
  ['after a lesson comes the next one', { lessons: { two: done }, last: 'two' }, 'next', 'three'],
  [
    'what was left out comes after the last one',
    { lessons: { two: done, three: done }, last: 'three' },
    'next',
    'one',
  ],
  [
    'a step that no longer exists counts as the first',
    { lessons: { one: { at: 'gone', done: false } }, last: 'one' },
    'begin',
    'one',
  ],
  [
    'who has done all may begin again',
    { lessons: { one: done, two: done, three: done }, last: 'three' },
    'again',
    'one',
  ],
])('%s', (_name, progress, kind, name) => {
  expect(invitationOf(lessons, { ...progress, won: [] })).toEqual({ kind, lesson: lesson(name) })
})
