// An exercise that is a task of an exam. Its page is in a frame of the exam's page, and offers no help until the exam is over.

/** `1` while the exam lasts, and `0` afterwards. */
const given = new URLSearchParams(window.location.search).get('quiet')

export const isTaskOfExam = window.parent !== window && given !== null
export const isQuiet = isTaskOfExam && given === '1'
