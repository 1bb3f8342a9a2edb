// The code that a session needs to open an exercise. It is loaded before the first call that may need it.
export { readCourse } from './format/read-course.ts'
export { readExercise } from './format/read-exercise.ts'
export { showExercise } from './format/show-exercise.ts'
export { chooseIncident } from './incidents/choose-incident.ts'
export { makeIncident } from './incidents/make-incident.ts'
export { Practice, scenarioFor } from './practice.ts'
export { linesIn, readRecord, writeRecord } from './record.ts'
