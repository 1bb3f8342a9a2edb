// Tests a ReplicaSet that is blocked by an exhausted quota: each deleted Pod frees quota for exactly one new
// Pod.
import { expect, test } from 'vitest'
import { Lab } from '../testing/lab.ts'

test('a quota is never exceeded while Pods are deleted and replaced', () => {
  const lab = new Lab()
  const { session } = lab
  const pods = () =>
    session.branch.diagram
      .at(session.length)
      .pods.values()
      .filter(({ name, existsInApi }) => existsInApi && name.startsWith('web-'))
  lab.runFromStart('create quota fair --hard=pods=4', 2, 'scale deployment web --replicas=6', 10)
  const { workloads } = session.branch.diagram.at(session.length)
  expect(workloads.get('resourcequotas/default/fair')).toMatchObject({ maxPods: 4, usedPods: 4 })
  expect(workloads.values().find(({ owner }) => owner === 'Deployment/web')?.currentReplicas).toBe(4)
  for (let round = 0; round < 40; round++) {
    lab.do(`delete pod ${pods()[0]?.name}`)
    lab.wait(5 + (round % 7) * 1.37)
    expect(pods().length).toBeLessThanOrEqual(4)
  }
})
