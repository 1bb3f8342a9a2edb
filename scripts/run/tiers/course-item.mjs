// Selects the tests for `npm test -- --lesson NAME` and `--exercise NAME`. In the files that go through the
// course, a test belongs to the lesson or exercise that its title names.

import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { root } from '../install.mjs'

/** @typedef {{ readonly kind: 'lesson' | 'exercise', readonly name: string }} CourseItem */

const LESSONS_DIR = 'src/features/lessons/scenarios'
const EXERCISES_DIR = 'public/practice'

/** These tests check the texts, manifests and links of the whole course. They run without a title filter. */
export const COURSE_TESTS = [
  'scripts/build/course/',
  'scripts/lint/lesson-languages.test',
  'scripts/lint/lesson-subjects.test',
  'scripts/lint/wording.test',
  'src/entrypoints/cli/builtin-manifests.test',
  'src/entrypoints/cli/path-vocabulary.test',
  'src/ui/course/learning-path/',
  'src/ui/course/topics/',
  'src/ui/design/phrases.test',
]

/** The unit tests that simulate each item. The paths have no extension, so they also match compiled tests. */
export const ITEM_TESTS = {
  lesson: [
    `${LESSONS_DIR}/`,
    'src/entrypoints/backend/first-frames.test',
    'src/entrypoints/cli/path.test',
    'src/entrypoints/cli/walkthrough-course.test',
    'src/session/cluster-tests/power-cuts.test',
    'src/session/share-links/share-links.test',
  ],
  exercise: [
    'src/entrypoints/cli/builtin-exercises.test',
    'src/entrypoints/cli/incidents.test',
    'src/entrypoints/cli/path.test',
    'src/entrypoints/cli/walkthrough-course.test',
    'src/entrypoints/cli/shared-content.test',
    'src/entrypoints/cli/wrong-namespace.test',
  ],
}

export const LESSON_SPECS = [
  'e2e/detail-views.spec.ts',
  'e2e/diagrams.spec.ts',
  'e2e/hands-on-steps.spec.ts',
  'e2e/lessons.spec.ts',
  'e2e/pod-creation.spec.ts',
  'e2e/presentation.spec.ts',
]

/** A scenario without chapters, such as the Lab, is not a lesson. */
const listLessons = () =>
  readdirSync(join(root, LESSONS_DIR))
    .filter((file) => file.endsWith('.yaml'))
    .filter((file) => /^(chapters|steps):\s*$/m.test(readFileSync(join(root, LESSONS_DIR, file), 'utf8')))
    .map((file) => basename(file, '.yaml'))

const listExercises = () =>
  readdirSync(join(root, EXERCISES_DIR), { recursive: true, encoding: 'utf8' })
    .filter((path) => existsSync(join(root, EXERCISES_DIR, path, 'index.json')))
    .map((path) => basename(path))

/**
 * @param {CourseItem['kind']} kind
 * @param {string} input a name, or the path of the lesson's file or the exercise's folder
 * @returns {CourseItem}
 * @throws Error that lists the valid names, if there is no such item
 */
export function findCourseItem(kind, input) {
  const name = basename(input, '.yaml')
  const names = kind === 'lesson' ? listLessons() : listExercises()
  if (!names.includes(name))
    throw new Error(`--${kind} ${input}: no such ${kind}. Expected one of: ${names.toSorted().join(', ')}.`)
  return { kind, name }
}

/**
 * Matches the titles that contain the item's name, unless it is part of a longer name.
 * @param {CourseItem} item
 */
export const buildTitlePattern = ({ name }) => String.raw`(?<![\w-])${name}(?![\w-])`
