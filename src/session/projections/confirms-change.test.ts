import { expect, test } from 'vitest'
import { confirmsChange } from './confirms-change.ts'

test.each([
  ['kubectl scale deployment web --replicas=2', 'deployment.apps/web scaled', true],
  ['kubectl delete pod web', 'pod "web" deleted from default namespace', true],
  ['kubectl rollout undo deployment web', 'deployment.apps/web rolled back', true],
  ['kubectl apply -f two.yaml', 'service/web unchanged\ndeployment.apps/web configured', true],
  ['kubectl apply -f web.yaml', 'deployment.apps/web unchanged', false],
  ['kubectl run web --image=nginx --dry-run=client', 'pod/web created (dry run)', false],
  ['kubectl cordon node-1', 'node/node-1 already cordoned', false],
  ['kubectl rollout status deployment web', 'deployment "web" successfully rolled out', false],
])('%s, which prints %j, confirms a change: %s', (_line, text, isChange) => {
  expect(confirmsChange(text)).toBe(isChange)
})
