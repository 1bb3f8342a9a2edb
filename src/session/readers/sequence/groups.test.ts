import { expect, test } from 'vitest'
import { faultHeading } from '../../commands/fault-messages.ts'
import { findActionBoundaries } from './groups.ts'

test('healing a fault to which the lesson gave an alias starts a group that names the fault', () => {
  const spec = { fault: 'host-down', target: 'node-2' } as const
  const [group] = findActionBoundaries({
    commands: [
      { at: 1, delivered: 0, scripted: true, command: { do: 'fault', spec, as: 'power' } },
      { at: 2, delivered: 0, scripted: false, command: { do: 'heal', id: 'fault-1' } },
    ],
  })
  expect(group?.title.en).toBe(`Ended: ${faultHeading(spec).en}`)
})
