import { expect, test } from 'vitest'
import { parseOutputRows } from './output-rows.ts'

test('parses the name and status of each row below the header', () => {
  const text = `Every 2.0s: kubectl get pods

NAME                    READY   STATUS              RESTARTS     AGE
shop-76b965fb4c-2b54l   1/1     Running             1 (5s ago)   9s
db-0   0/1   ContainerCreating   0   0s
`
  expect(parseOutputRows(text).map(({ name, status }) => [name, status])).toEqual([
    ['shop-76b965fb4c-2b54l', 'Running'],
    ['db-0', 'ContainerCreating'],
  ])
  expect(parseOutputRows('No resources found in default namespace.\n')).toEqual([])
})
