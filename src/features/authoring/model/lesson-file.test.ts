// Tests that the editor keeps a lesson's double brackets as its author meant them.
import { expect, test } from 'vitest'
import { parseScenario } from '../../../session/scenarios/scenario-file.ts'
import { readDraft, serializeLesson } from './lesson-file.ts'

const LESSON = `name: brackets
title: Brackets
about: About [[x]]
topology: { nodes: 1 }
steps: [{ say: 'Say [[x]]' }]
`

test.each([
  ['', ['About [[x]]', 'Say [[x]]']],
  ['formatVersion: 1\n', ['About x', 'Say x']],
])('a lesson that starts with %j reads the same after it is edited twice', (header, expected) => {
  const edit = (file: string): string => serializeLesson(readDraft(file))
  const { about, chapters } = parseScenario(edit(edit(header + LESSON)))
  expect([about.en, chapters[0]?.say?.en]).toEqual(expected)
})
