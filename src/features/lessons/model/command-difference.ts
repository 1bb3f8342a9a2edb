// Compares the command that a learner typed with the lesson's command.

import type { CommandDifference } from '../../../session/protocol/hands-on-view.ts'

/** Splits a line into words. Quoted text counts as one word, as does a common short flag with its value. */
const splitWords = (line: string): readonly string[] =>
  line.match(/(?:-[nolfcm] +)?(?:'[^']*'|"[^"]*"|\S)+/g) ?? []

/** Returns the part of each line that remains without the words that both start and end with. */
export function compareCommands(typedLine: string, lessonLine: string): CommandDifference {
  const typed = [...splitWords(typedLine)]
  const lesson = [...splitWords(lessonLine)]
  while (typed.length > 0 && typed[0] === lesson[0]) {
    typed.shift()
    lesson.shift()
  }
  while (typed.length > 0 && typed.at(-1) === lesson.at(-1)) {
    typed.pop()
    lesson.pop()
  }
  return { typed: typed.join(' '), lesson: lesson.join(' ') }
}
