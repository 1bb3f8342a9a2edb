import { expect, test } from 'vitest'
import { openPage } from '../testing/page.ts'
import { servicesView } from './services.ts'

test('reports a Service’s endpoints and the machines with stale rules', async () => {
  const page = await openPage('lab')
  const services = () => {
    const { branch, length } = page.session
    return servicesView.show!(branch.projections.services.at(length))
  }
  page.type('kubectl create deployment web --image=nginx:1.29 --replicas=2')
  page.type('kubectl expose deployment web --port=80')
  page.wait(20)
  const before = services()['default/web']
  expect(before?.endpointPods).toHaveLength(2)
  expect(before).toEqual({
    type: 'ClusterIP',
    clusterIP: expect.stringMatching(/^10[.]/),
    endpointPods: before?.endpointPods,
    routedPods: before?.endpointPods,
    staleRules: {},
    deletedPodOwners: {},
    nodeNames: expect.any(Object),
    addresses: Object.fromEntries(
      before?.endpointPods.map((pod) => [pod, expect.stringMatching(/^10[.]244[.]/)]) ?? [],
    ),
  })

  page.session.fault({ fault: 'process-down', target: 'node-3/kube-proxy' })
  page.type('kubectl scale deployment web --replicas=1')
  page.wait(40)
  const after = services()['default/web']
  expect(after?.endpointPods).toHaveLength(1)
  expect(after?.staleRules).toEqual({ 'node-3': before?.endpointPods })
  for (const pod of before?.endpointPods ?? []) expect(after?.nodeNames[pod]).toMatch(/^node-\d$/)
  expect(Object.values(after?.deletedPodOwners ?? {})).toEqual([expect.stringMatching(/^web-[^-]+$/)])
  page.type('kubectl delete service web')
  expect(services()).not.toHaveProperty('default/web')
})
