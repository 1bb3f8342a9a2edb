// Compiles `steps`, the short form of a scenario file, to chapters. Each step becomes a chapter with an
// explanatory text (`say`) and no milestones.

import { formatDuration } from '../../cluster/api/formats/duration.ts'
import type { LocalizedText } from '../../simulator/localized-text.ts'
import { OPENING } from './opening.ts'
import type { Chapter, Operation } from './scenario.ts'
import { totalWaitMicros } from './scenario.ts'
import type { ScenarioStep } from './scenario-schema.ts'

const EMPTY_TEXT: LocalizedText = { en: '', 'zh-CN': '' }
/** The longest time that a step waits for the cluster to settle. */
const SETTLE_TIMEOUT = '1m'
/**
 * The time that a step may take in addition to its waits. It is just above a Deployment's default progress
 * deadline of ten minutes.
 */
const STEP_TIMEOUT_MICROS = 605_000_000

/** @param index zero-based */
const stepId = (index: number): string => `step-${index + 1}`

/**
 * Returns a step's operations, followed by `settle` unless they are empty or already end with `wait` or
 * `settle`. A chapter measures a wait from the start of the preceding command, but a step must measure it
 * from the command's end, so a zero-length wait is inserted after each foreground command.
 */
function buildOperations({ do: stepOperations }: ScenarioStep): readonly Operation[] {
  const last = stepOperations.at(-1)
  if (last === undefined) return []
  const operations =
    'wait' in last || 'settle' in last ? stepOperations : [...stepOperations, { settle: SETTLE_TIMEOUT }]
  return operations.flatMap((operation) =>
    'kubectl' in operation && !operation.background ? [operation, { wait: '0s' }] : [operation],
  )
}

function buildQuestions({ ask }: ScenarioStep, index: number): Chapter['questions'] {
  if (ask === undefined) return []
  const options = ask.options.map((text, optionIndex) => {
    const right = optionIndex + 1 === ask.right
    return { id: String(optionIndex + 1), text, right, because: EMPTY_TEXT }
  })
  return [{ id: stepId(index), after: index === 0 ? OPENING : stepId(index - 1), ask: ask.question, options }]
}

export const compileSteps = (steps: readonly ScenarioStep[], title: LocalizedText): Chapter[] =>
  steps.map((step, index) => {
    const operations = buildOperations(step)
    return {
      id: stepId(index),
      title,
      intro: EMPTY_TEXT,
      say: step.say ?? EMPTY_TEXT,
      ...(step.view === undefined ? {} : { view: step.view }),
      ...(step.handsOn === undefined ? {} : { handsOn: step.handsOn }),
      do: [...operations],
      milestones: [],
      questions: buildQuestions(step, index),
      expect: step.expect,
      within: formatDuration(totalWaitMicros(operations) + STEP_TIMEOUT_MICROS),
    }
  })
