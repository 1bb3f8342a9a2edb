// Serializes a lesson draft to a file or share link, and parses a file into a draft.

import { Document, isMap, isScalar, visit } from 'yaml'
import { CommandError } from '../../../session/input/command-error.ts'
import type { LessonDraft, OmittedAction } from '../../../session/protocol/lesson-draft.ts'
import { parseRawScenario, parseScenario } from '../../../session/scenarios/scenario-file.ts'
import { renameDeprecatedKeys, scenarioFormat } from '../../../session/scenarios/scenario-format.ts'
import { createLessonLink } from '../../../session/share-links/compressed-link.ts'
import { toRecord } from '../../../session/shared/records/record-format.ts'
import { assert } from '../../../simulator/assert.ts'
import { isJsonObject } from '../../../simulator/json.ts'

/** Small mappings that read best on one line. */
const FLOW_STYLE_KEYS: readonly unknown[] = ['topology', 'fault', 'requests', 'network']

/**
 * Puts a step's keys in execution order: the question (`ask`), the operations (`do`), then the explanation
 * (`say`).
 */
const orderStepKeys = ({ ask, do: operations, say, view, ...rest }: LessonDraft['steps'][number]) => ({
  ask,
  do: operations,
  say,
  view,
  ...rest,
})

/**
 * Serializes a draft to YAML.
 * @throws `ScenarioError` if the result is not a valid scenario.
 */
export function serializeLesson(
  { steps, ...rest }: LessonDraft,
  omissions: readonly OmittedAction[] = [],
): string {
  // A draft keeps the names of the file that it came from, which has no version number.
  const lesson = renameDeprecatedKeys({ ...rest, steps: steps.map(orderStepKeys) })
  assert(isJsonObject(lesson), 'a draft is an object')
  const document = new Document(toRecord(scenarioFormat, lesson))
  visit(document, {
    Pair(_, { key, value }) {
      if (isScalar(key) && FLOW_STYLE_KEYS.includes(key.value) && isMap(value)) value.flow = true
    },
  })
  const notes = omissions.map(
    ({ what, why }) => ` Left out, because ${why.en}: ${what.replaceAll(/\s+/g, ' ')}`,
  )
  if (notes.length > 0) document.commentBefore = notes.join('\n')
  const file = document.toString({ lineWidth: 0 })
  parseScenario(file)
  return file
}

/**
 * Returns the URL fragment that opens the lesson at its first step. Throws if the file is invalid or too
 * long.
 */
export const buildLessonLink = (file: string): string => createLessonLink(parseScenario(file), file)

/** Throws `ScenarioError` for an invalid file, and `CommandError` for one without steps. */
export function readDraft(file: string): LessonDraft {
  const { steps, ...rest } = parseRawScenario(file)
  if (steps !== undefined) return { ...rest, steps }
  throw new CommandError('NoSteps', {
    en: 'this scenario has no steps, so the editor can’t open it; use Share to open any scenario file',
    'zh-CN': '这个场景没有 steps，无法在编辑器中打开；可以在“分享”里打开任何场景文件',
  })
}
