// Saving and restoring the learner's session. Load it through `lazy.ts`.

export { noteLabOpened, noteLinkOpened, restoreSession, startAutosave, startOver } from './autosave.ts'
export { startWarnings } from './warnings.ts'
