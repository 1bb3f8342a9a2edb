// Tests which repairs clear the apiserver's errors.
import { expect, test } from 'vitest'
import type { TraceEvent } from '../../simulator/trace.ts'
import { apiErrors } from './api-errors.ts'

test.each([
  ['disk-full', false],
  ['partition', true],
])('after %s heals, isEtcdFull is %s', (fault, isEtcdFull) => {
  const event = { type: 'fault', step: 'healed', fault, at: 5 } as TraceEvent
  const errors = apiErrors.reduce({ ...apiErrors.initial, isEtcdFull: true }, event)
  expect(errors).toMatchObject({ isEtcdFull, repairedAt: 5 })
})
