import { expect, test } from 'vitest'
import type { Pod } from '../../api/objects.ts'
import { ApiserverHarness, makePod, responseObject } from '../testing/apiserver-harness.ts'

const PODS = '/api/v1/namespaces/default/pods'

test('a binding assigns a Pod to a node once', () => {
  const harness = new ApiserverHarness()
  const pod = responseObject<Pod>(harness.call('POST', PODS, { body: makePod('web') }))
  const bind = (node: string, uid = pod.metadata.uid as string): { status: number; body: unknown } =>
    harness.call('POST', `${PODS}/web/binding`, {
      body: { metadata: { name: 'web', uid }, target: { kind: 'Node', name: node } },
    })
  expect(bind('node-1', 'stranger').status).toBe(409)
  expect(bind('node-1')).toMatchObject({
    status: 201,
    body: { kind: 'Status', status: 'Success', code: 201 },
  })
  const boundPod = responseObject<Pod>(harness.call('GET', `${PODS}/web`))
  expect(boundPod.spec.nodeName).toBe('node-1')
  expect(boundPod.status.conditions).toMatchObject([{ type: 'PodScheduled', status: 'True' }])
  expect(bind('node-2').body).toMatchObject({
    code: 409,
    reason: 'Conflict',
    message:
      'Operation cannot be fulfilled on pods/binding "web": pod web is already assigned to node "node-1"',
  })
  expect(harness.call('POST', `${PODS}/ghost/binding`, { body: { target: { name: 'n' } } }).status).toBe(404)
  expect(harness.call('POST', `${PODS}/web/binding`, { body: { target: {} } }).status).toBe(422)
  const wrongNameBody = { metadata: { name: 'other' }, target: { name: 'n' } }
  expect(harness.call('POST', `${PODS}/web/binding`, { body: wrongNameBody }).status).toBe(400)
  const numericAnnotationBody = { metadata: { annotations: { x: 1 } }, target: { name: 'n' } }
  expect(harness.call('POST', `${PODS}/web/binding`, { body: numericAnnotationBody }).status).toBe(400)
})

test('a dry run leaves the Pod unassigned', () => {
  const harness = new ApiserverHarness()
  harness.call('POST', PODS, { body: makePod('web') })
  const request = { body: { target: { name: 'node-1' } }, query: { dryRun: 'All' } }
  expect(harness.call('POST', `${PODS}/web/binding`, request).status).toBe(201)
  expect(responseObject<Pod>(harness.call('GET', `${PODS}/web`)).spec.nodeName).toBeUndefined()
})
