import { expect, test } from 'vitest'
import { ApiserverHarness } from '../../testing/apiserver-harness.ts'

const CLAIMS = '/api/v1/namespaces/default/persistentvolumeclaims'

test.each([
  ['Bound', { requests: { storage: '1073741824' } }, 200],
  ['Pending', { requests: { storage: '1073741824' } }, 200],
  ['Pending', { requests: { storage: '2Gi' } }, 422],
  ['Bound', { requests: { storage: '1G' } }, 422],
  ['Bound', { limits: { storage: '2Gi' } }, 422],
])('patching the resources of a %s 1Gi claim with %j returns %i', (phase, resources, code) => {
  const harness = new ApiserverHarness()
  const headers = { 'content-type': 'application/merge-patch+json' }
  const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } }
  const status = { phase, capacity: { storage: '1Gi' } }
  harness.call('POST', CLAIMS, { body: { metadata: { name: 'data' }, spec } })
  expect(harness.call('PATCH', `${CLAIMS}/data/status`, { headers, body: { status } }).status).toBe(200)
  expect(harness.call('PATCH', `${CLAIMS}/data`, { headers, body: { spec: { resources } } }).status).toBe(
    code,
  )
})
