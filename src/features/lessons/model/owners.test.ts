import { beforeAll, expect, test } from 'vitest'
import { loadScenarios } from '../../../hosts/session-host/built-in-scenarios.ts'
import { played } from '../../../session/testing/played.ts'
import { ownersIn } from './owners.ts'

beforeAll(() => loadScenarios(['who-keeps-it']))

test('a step knows its owners, the Pods that go, those that come, and the disk that stays', () => {
  const { session } = played('who-keeps-it')
  const { reached } = session.branch.projections.milestones.at(session.length)
  const momentOf = (id: string): number => reached.find((one) => one.id === id)?.at ?? 0
  const owners = ownersIn(session, [momentOf('another'), momentOf('same-name')])
  expect(owners.map(({ kind, name }) => `${kind} ${name}`)).toEqual([
    'Deployment shop',
    'StatefulSet db',
    'DaemonSet guard',
  ])
  const database = owners.find(({ kind }) => kind === 'StatefulSet')
  const [old, next] = database?.pods.filter(({ name }) => name === 'db-0') ?? []
  expect([old?.isNew, next?.isNew]).toEqual([false, true])
  expect(database?.disks.find(({ name }) => name === 'data-db-0')?.pods).toEqual([old?.uid, next?.uid])
})

test('a Pod that somebody created by hand has no owner, and a Job belongs to its CronJob', () => {
  const { session } = played('who-keeps-it')
  const { reached } = session.branch.projections.milestones.at(session.length)
  const start = ownersIn(session, [(reached[0]?.at ?? 0) - 2_000_000])
  expect(start[0]).toMatchObject({ kind: '', pods: [{ name: 'note' }] })
  const end = ownersIn(session, [reached.find(({ id }) => id === 'rings')?.at ?? 0])
  expect(end.find(({ kind }) => kind === 'CronJob')?.pods).toHaveLength(1)
})
