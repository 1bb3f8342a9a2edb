import { expect, test } from 'vitest'
import { listChanges } from './changes.ts'

test('a change is named after its command, not after the line that closes its editor or here-document', () => {
  const commands = [
    ['$', 'kubectl edit deployment shop'],
    [':', 'wq'],
    [':', 'wq'],
    ['$', 'kubectl apply -f - <<EOF'],
    ['>', 'kind: Pod'],
    ['>', 'EOF'],
    ['$', 'kubectl delete pod a'],
  ].map(([linePrompt = '', line = ''], index) => ({ seq: index, at: index, line, linePrompt }))
  const markers = commands.map(({ at }) => ({ at, isReadOnly: ![2, 5, 6].includes(at) }))
  expect(listChanges(commands, markers)).toEqual([
    { seq: 2, line: 'kubectl edit deployment shop' },
    { seq: 5, line: 'kubectl apply -f - <<EOF' },
    { seq: 6, line: 'kubectl delete pod a' },
  ])
})
