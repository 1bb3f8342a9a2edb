// The lazy module that keeps secrets out of what leaves the session.

export { listOutgoing } from './list-outgoing.ts'
export { prepareOutgoing, prepareRecord, prepareScenarioFile, redactLine } from './prepare-outgoing.ts'
export { redactSaved } from './redact-saved.ts'
export { findSecrets } from './user-input.ts'
