import { expect, test } from 'vitest'
import { micros } from '../../../simulator/micros.ts'
import { processId } from '../../../simulator/process.ts'
import type { TraceEvent } from '../../../simulator/trace.ts'
import { toExportedEvent } from './exported-event.ts'

test('an exported controller event includes a summary of its fact', () => {
  const fact = { action: 'create-pods', current: 0, desired: 1, toCreate: 1 }
  const event = {
    seq: 7,
    at: micros(0),
    process: processId('kube-controller-manager-1'),
    cause: 6,
    type: 'reconcile',
    step: 'start',
    controller: 'replicaset-controller',
    key: 'default/web',
    fact,
  } as TraceEvent
  expect(toExportedEvent(event)).toEqual({ ...event, summary: '0 of 1 replicas: creating 1' })
})
