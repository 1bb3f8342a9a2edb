// The code that makes lessons and tests of a session. A host loads it for the calls that need it.

export { lessonFile, lessonLink, readDraft } from './lesson-file.ts'
export { recordLesson, recordSteps } from './recorded-lesson.ts'
export { recordTest } from './recorded-test.ts'
export { stepReports } from './step-reports.ts'
