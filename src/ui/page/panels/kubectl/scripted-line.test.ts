// Tests which commands the terminal attributes to the lesson.

import { expect, test } from 'vitest'
import { isScriptedLine } from './scripted-line.ts'

test('a line is attributed to the lesson only if the learner cannot have typed it', () => {
  const line = 'kubectl get pods'
  expect(isScriptedLine(line, { typedLines: [], handsOn: null })).toBe(true)
  expect(isScriptedLine(line, { typedLines: [line], handsOn: null })).toBe(false)
  expect(isScriptedLine(line, { typedLines: [], handsOn: { attempts: 1 } })).toBe(false)
  expect(isScriptedLine(line, null)).toBe(false)
})
