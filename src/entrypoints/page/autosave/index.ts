// Saving and restoring the learner's session. Load it through `lazy.ts`.

export { restoreSession, startAutosave, startOver } from './autosave.ts'
export { startWarnings } from './warnings.ts'
