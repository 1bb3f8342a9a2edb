// Tests that one click repairs an image that can't be pulled.
import { expect, test } from 'vitest'
import type { Pod } from '../../../sim/api/objects.ts'
import { asUid } from '../../../sim/api/objects.ts'
import { makePod } from '../../../sim/controllers/testing/builders.ts'
import { imageTrouble } from './image-trouble.ts'

const plain = makePod('web-5d4-x').build()
const pod: Pod = {
  ...plain,
  metadata: {
    ...plain.metadata,
    labels: { 'pod-template-hash': '5d4' },
    ownerReferences: [
      { apiVersion: 'apps/v1', kind: 'ReplicaSet', name: 'web-5d4', uid: asUid('owner'), controller: true },
    ],
  },
}

test.each([
  ['ngnix', 'kubectl set image deployment/web app=nginx:1.29'],
  ['nginx:1.161', 'kubectl set image deployment/web app=nginx:1.29'],
  ['postgress:16', 'kubectl set image deployment/web app=postgres:16'],
  ['postgres:99', 'kubectl set image deployment/web app=postgres:18'],
  ['my-shop:1.0', 'kind load docker-image my-shop:1.0'],
  ['my-shop', 'kubectl set image deployment/web app=my-shop:1.0'],
  ['my-shop:latest', 'kubectl set image deployment/web app=my-shop:1.0'],
  ['registry.example.com/shop:1', undefined],
  ['1.28', 'kubectl set image deployment/web app=nginx:1.28'],
  ['1.92', 'kubectl set image deployment/web app=nginx:1.29'],
])('%s: %s', (image, line) => {
  expect(imageTrouble(pod, 'app', image, 'nginx:1.27').remedy?.line).toBe(line)
})
