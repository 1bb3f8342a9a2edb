// For each lesson that uses the Application view's grid, checks that the key steps display what the lesson
// teaches.

import { expect, test } from 'vitest'
import { TestBackend } from '../../../entrypoints/backend/testing/test-backend.ts'
import type { ApplicationView } from '../../../session/protocol/views.ts'

async function openGridLesson(scenario: string) {
  const client = await TestBackend.open({ scenario })
  await client.call('showGrid')
  let latestView: ApplicationView | null = null
  return async (step: string): Promise<ApplicationView> => {
    await client.call('seek', { step })
    latestView = client.backend.frame()?.application ?? latestView
    return latestView!
  }
}

const formatCalls = ({ calls }: ApplicationView): readonly string[] =>
  calls.map(({ from, to, evidence, isFailing, droppedBy }) =>
    [from.split('/')[2], to.split('/')[2], evidence, ...(isFailing ? [droppedBy ?? 'fails'] : [])].join(' '),
  )

test('ingress: a rule has no effect until a controller implements it', async () => {
  const viewAt = await openGridLesson('ingress')
  const rule = { kind: 'Ingress', address: 'shop.example/', service: 'default/shop' }
  expect((await viewAt('no-address')).entryPoints[0]).toMatchObject({ ...rule, isServed: false, proxy: null })
  expect((await viewAt('gateway')).entryPoints).toMatchObject([
    { ...rule, isServed: true, proxy: 'pods/default/controller' },
    { kind: 'LoadBalancer', address: '203.0.113.2', service: 'default/controller' },
  ])
})

test('network-policy: only observed calls get an arrow, unless the current policies would change their outcome', async () => {
  const viewAt = await openGridLesson('network-policy')
  expect(formatCalls(await viewAt('anyone'))).toEqual(['guest api seen'])
  expect(formatCalls(await viewAt('policy'))).toEqual([])
  const outgoing = await viewAt('outgoing')
  expect(formatCalls(outgoing)).toEqual(['shop api seen', 'guest api seen Ingress', 'guest db seen'])
  expect(outgoing.workloads.find(({ name }) => name === 'shop')?.egress).toMatchObject({
    rules: ['app=api'],
  })
  expect(formatCalls(await viewAt('no-dns'))).toContain('shop kube-dns seen Egress')
  expect(formatCalls(await viewAt('both'))).not.toContain('shop kube-dns seen Egress')
})

test('rolling-update: the old ReplicaSet is scaled down by one', async () => {
  const [web] = (await (await openGridLesson('rolling-update'))('handover')).workloads
  expect(web?.children).toMatchObject([
    { version: '1.28', desired: 2, previousDesired: 3 },
    { version: '1.29', desired: 1 },
  ])
  expect(web?.newVersionOwner).toBe(web?.children[1]?.name)
})

test('cloud-native: a bad release takes one Service down, and a broken link fails a call', async () => {
  const viewAt = await openGridLesson('cloud-native')
  const { services, workloads } = await viewAt('reviews-crash')
  expect(services.map(({ health }) => health)).toEqual(['answers', 'answers', 'down'])
  expect(workloads.find(({ name }) => name === 'monolith')?.pods.at(-1)?.isCrashLooping).toBe(true)
  expect(formatCalls(await viewAt('cost'))).toEqual(['checkout catalog seen fails'])
})

test('who-keeps-it: a Pod deleted during the step leaves an outline', async () => {
  const { workloads } = await (await openGridLesson('who-keeps-it'))('gone')
  expect(workloads.find(({ name }) => name === 'note')).toMatchObject({
    isDeleted: true,
    pods: [{ deleted: { name: 'note' } }],
  })
})

test('fair-shares: a Pod is unschedulable, and then a quota rejects another', async () => {
  const viewAt = await openGridLesson('fair-shares')
  expect(
    (await viewAt('no-room')).workloads[1]?.pods.filter(({ isUnschedulable }) => isUnschedulable),
  ).toHaveLength(1)
  expect((await viewAt('one-level-up')).workloads[0]).toMatchObject({
    quota: 4,
    createError: 'exceeded quota: fair',
  })
})
