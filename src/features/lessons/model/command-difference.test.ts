import { expect, test } from 'vitest'
import { compareCommands } from './command-difference.ts'

test.each([
  ['apply -f web.yaml', 'create -f web.yaml', 'apply', 'create'],
  ['delete pod note', 'delete pod note --now', '', '--now'],
  ['get pods -o wide', 'get pods', '-o wide', ''],
  ['get pods -n lab --as=ann', 'get pods --namespace=lab --as=ann', '-n lab', '--namespace=lab'],
])('compares `%s` with `%s`', (typedLine, lessonLine, typed, lesson) => {
  expect(compareCommands(`kubectl ${typedLine}`, `kubectl ${lessonLine}`)).toEqual({ typed, lesson })
})
