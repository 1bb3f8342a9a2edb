// The number by which the page names a step.

import type { ScenarioView } from '../../../../session/protocol/scenario.ts'

/**
 * A lesson in steps has the numbers of its editor and its file, so its opening is 0. Other lessons count their opening.
 * @param place among all steps, from 1
 */
export const stepNumber = ({ hasSteps }: ScenarioView, place: number): number =>
  hasSteps === true ? place - 1 : place
