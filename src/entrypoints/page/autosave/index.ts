// Saving and restoring the learner's session. Load it through `lazy.ts`.

export { restoreSession, resumePresentation, startAutosave, startOver } from './autosave.ts'
export { startWarnings } from './warnings.ts'
