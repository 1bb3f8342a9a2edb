import { expect, onTestFinished, test, vi } from 'vitest'
import { mergeEditorCommands, replaySubmission } from './replay.ts'

test('the outcome of an edit is merged into the command that opened the editor', () => {
  const errorOutput = {
    seq: 2,
    stream: 'stderr',
    text: 'error: Edit cancelled, no valid changes were saved.\n',
  } as const
  const lines = mergeEditorCommands([
    { at: 1, line: 'kubectl edit deployment web', output: [], exitCode: null, linePrompt: '$' },
    { at: 2, line: 'wq', output: [], exitCode: null, linePrompt: ':' },
    { at: 3, line: 'q!', output: [errorOutput], exitCode: 1, linePrompt: ':' },
    { at: 4, line: 'kubectl get pods', output: [], exitCode: 0, linePrompt: '$' },
  ])
  expect(lines).toEqual([
    { at: 1, line: 'kubectl edit deployment web', output: [errorOutput], exitCode: 1 },
    { at: 4, line: 'kubectl get pods', output: [], exitCode: 0 },
  ])
})

test('a submission whose exercise fails to load resolves with an error', async () => {
  vi.stubGlobal('fetch', async () => new Response('['))
  onTestFinished(() => void vi.unstubAllGlobals())
  const result = await replaySubmission({ search: 'exercises=practice&exercise=web', record: 'a' })
  expect(result.outcome).toBeNull()
  expect(result.error).not.toBe('')
})
