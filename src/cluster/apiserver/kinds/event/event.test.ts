import { expect, test } from 'vitest'
import { ApiserverHarness } from '../../testing/apiserver-harness.ts'

const CORE_EVENTS_PATH = '/api/v1/namespaces/default/events'
const EVENTS_V1_PATH = '/apis/events.k8s.io/v1/namespaces/default/events'

test('an Event created through events.k8s.io is also served by the core group', () => {
  const harness = new ApiserverHarness()
  const regarding = { apiVersion: 'v1', kind: 'Pod', namespace: 'default', name: 'web' }
  const event = {
    apiVersion: 'events.k8s.io/v1',
    kind: 'Event',
    metadata: { name: 'web.1' },
    eventTime: '2026-01-01T00:00:01.000000Z',
    action: 'Binding',
    reason: 'Scheduled',
    type: 'Normal',
    note: 'It fits',
    regarding,
    reportingController: 'my-scheduler',
    reportingInstance: 'my-scheduler-1',
  }
  expect(harness.call('POST', EVENTS_V1_PATH, { body: event })).toMatchObject({ status: 201, body: event })
  expect(harness.call('GET', `${CORE_EVENTS_PATH}/web.1`).body).toMatchObject({
    apiVersion: 'v1',
    message: 'It fits',
    reportingComponent: 'my-scheduler',
    involvedObject: regarding,
  })
  const series = { count: 2, lastObservedTime: '2026-01-01T00:00:02.000000Z' }
  const headers = { 'content-type': 'application/merge-patch+json' }
  expect(harness.call('PATCH', `${EVENTS_V1_PATH}/web.1`, { body: { series }, headers }).body).toMatchObject({
    series,
    note: 'It fits',
  })
  expect(harness.call('GET', EVENTS_V1_PATH).body).toMatchObject({
    apiVersion: 'events.k8s.io/v1',
    items: [{ regarding }],
  })
  expect(harness.call('GET', '/apis/events.k8s.io/v1').body).toMatchObject({
    resources: [{ name: 'events' }],
  })
})
