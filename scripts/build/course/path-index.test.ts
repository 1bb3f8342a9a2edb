import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { chooseIncident } from '../../../src/features/practice/shared/choose-incident.ts'
import { EXPERIMENT, LAST_HANDS_ON_STEP, PARTS, STOPS } from '../../../src/ui/course/learning-path/path.ts'
import { getGoalId } from '../../../src/ui/course/learning-path/progress.ts'
import { buildPathIndex } from './path-index.ts'
import { readCourse } from './read-course.ts'

const course = await readCourse()
const { stops, morePractice } = buildPathIndex(course, 'en')
const lessons = STOPS.filter((stop) => stop.kind === 'lesson')

test('every lesson is on the learning path, and every path entry has a lesson or an exercise folder', () => {
  expect(course.lessons.map(({ name }) => name)).toEqual(lessons.map(({ id }) => id))
  const kinds = new Map(
    course.exercises.map(({ path, isIncident }) => [path, isIncident ? 'incident' : 'exercise']),
  )
  expect(STOPS.filter(({ id, kind }) => kind !== 'lesson' && kinds.get(id) !== kind)).toEqual([])
})

test.each(PARTS)('part $number takes about an hour at most, and ends with an incident', (part) => {
  expect(part.stops.reduce((total, { minutes }) => total + minutes, 0)).toBeLessThanOrEqual(65)
  expect(part.stops.at(-1)?.kind).toBe('incident')
})

test('every lesson has a goal, and goal and challenge IDs are unique', () => {
  expect(
    lessons.filter(({ id, goal }) => goal !== LAST_HANDS_ON_STEP && stops[id]?.goal === undefined),
  ).toEqual([])
  const challengeIds = course.lessons.flatMap(({ scenario }) => scenario.challenges.map(({ id }) => id))
  const ids = [
    ...challengeIds,
    ...lessons.filter(({ goal }) => goal === EXPERIMENT || goal === LAST_HANDS_ON_STEP).map(getGoalId),
  ]
  expect(new Set(ids).size).toBe(ids.length)
})

test('every incident on the learning path is at its declared position in the numbered series', () => {
  const order = JSON.parse(readFileSync('public/practice/nights/structure.json', 'utf8'))
  const incidents = STOPS.filter((stop) => stop.kind === 'incident')
  expect(incidents.map(({ seriesId }) => `nights/${chooseIncident({ order, ...seriesId })}`)).toEqual(
    incidents.map(({ id }) => id),
  )
})

test('additional exercises are listed under the last part that they depend on', () => {
  const partOf = (id: string) => morePractice.find((exercise) => exercise.id === id)?.part
  expect(morePractice).toHaveLength(course.exercises.length - (STOPS.length - lessons.length))
  expect(['networking/a-name-that-nobody-finds', 'installation/thursdays-patch'].map(partOf)).toEqual([9, 11])
  expect(course.exercises.filter(({ path, level }) => level === 3 && (partOf(path) ?? 11) < 8)).toEqual([])
})
