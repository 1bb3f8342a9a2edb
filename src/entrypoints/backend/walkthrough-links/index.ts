// Opens and creates links to a step of a walkthrough. The backend loads this module lazily.

export { openLink } from './open-link.ts'
export { restorePosition } from './session-position.ts'
export { shareWalkthrough, toLink, withLinkedActions } from './share-walkthrough.ts'
export { findStepNumber } from './step-numbers.ts'
