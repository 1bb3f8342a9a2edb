// Schemas for hands-on lesson steps and for the goals that the learner has to
// reach.

import * as z from 'zod/mini'
import { boundedString } from '../input/basic-schemas.ts'
import { LIMITS } from '../input/limits.ts'
import { expectation } from './operation-schema.ts'
import { duration, list, name, text } from './scenario-values.ts'

const goalCondition = z.strictObject({
  says: text.check(z.describe('The description shown to the learner.')),
  when: list(expectation).check(z.minLength(1)),
  lasts: z.optional(duration).check(z.describe('How long the condition must hold continuously.')),
  follows: z
    ._default(z.boolean(), false)
    .check(z.describe('It counts only what happens after the step before it has come true.')),
  stays: z._default(z.boolean(), false).check(z.describe('Once met, the condition stays met.')),
})

export const goal = list(z.union([goalCondition, expectation])).check(
  z.minLength(1),
  z.describe('All conditions must hold at the same time. Those with `says` appear in a checklist.'),
)

export const suggestedLine = boundedString(LIMITS.line)

export const gap = z
  .optional(name)
  .check(z.describe('The part of the line that the learner fills in: its last occurrence.'))

export const handsOn = z
  .strictObject({
    ask: text.check(z.describe('One sentence that names the object and the value.')),
    form: z
      ._default(z.enum(['copy', 'blank', 'goal', 'switch']), 'goal')
      .check(
        z.describe(
          'What the learner gets: the line to type over, the line with a gap, only the sentence, or a mark on the target of each fault.',
        ),
      ),
    line: z
      .optional(z.union([suggestedLine, list(suggestedLine).check(z.minLength(1))]))
      .check(
        z.describe('One right way. It is shown, and never compared. Default: the first command of the step.'),
      ),
    gap,
    edits: z
      .optional(suggestedLine)
      .check(z.describe('An editor marks the first line that begins with this, after its indentation.')),
    clearsValue: z
      .optional(z.boolean())
      .check(
        z.describe('Removes the value from the `edits` line of the step’s file, for the learner to fill in.'),
      ),
    goal,
  })
  .check(
    z.describe(
      'Makes this a hands-on step. Presentation mode, autoplay and embedded pages run it automatically.',
    ),
  )
