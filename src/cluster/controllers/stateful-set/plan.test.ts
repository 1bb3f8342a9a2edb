// The next step of a StatefulSet for different states of its Pods. After
// pkg/controller/statefulset/stateful_set_control_test.go.
import { expect, test } from 'vitest'
import { formatTime } from '../../../linux/encodings/time.ts'
import type { StatefulSet } from '../../apiserver/kinds/stateful-set.ts'
import { makePod, makeReplicaSet } from '../testing/builders.ts'
import { planNext } from './plan.ts'

const SECOND = 1_000_000
const { metadata, spec } = makeReplicaSet('db').build()

const setOf = (part: Partial<StatefulSet['spec']> = {}): StatefulSet => ({
  apiVersion: 'apps/v1',
  kind: 'StatefulSet',
  metadata,
  spec: { ...spec, serviceName: 'db', replicas: 3, updateStrategy: { type: 'RollingUpdate' }, ...part },
  status: { replicas: 0 },
})

/** Parses `0 1:old 2:new,starting`: Pods by number, each with its revision (new by default) and its problem. */
function podsOf(line: string) {
  return line
    .split(' ')
    .filter((word) => word !== '')
    .map((word) => {
      const [number = '', about = ''] = word.split(':')
      const states = about.split(',')
      const is = (state: string): boolean => states.includes(state)
      const revision = is('old') ? 'db-old' : 'db-new'
      const pod = makePod(`db-${number}`)
        .running(!is('starting'))
        .meta({
          labels: { app: 'web', 'controller-revision-hash': revision },
          ...(is('leaving') ? { deletionTimestamp: formatTime(0) } : {}),
        })
      return (is('failed') ? pod.status({ phase: 'Failed' }) : pod).build()
    })
}

const PARALLEL = { podManagementPolicy: 'Parallel' }
const partition = (first: number): Partial<StatefulSet['spec']> => ({
  updateStrategy: { type: 'RollingUpdate', rollingUpdate: { partition: first } },
})

test.each<[why: string, pods: string, next: string, part?: Partial<StatefulSet['spec']>]>([
  ['the first comes alone', '', 'create 0'],
  ['the next waits until it is ready', '0:starting', 'until db-0 is ready'],
  ['and then comes', '0', 'create 1'],
  ['ready is not enough where it has to last', '0', 'until db-0 is ready', { minReadySeconds: 20 }],
  ['a gap is filled first', '0 2', 'create 1'],
  ['one that failed is deleted', '0 1:failed 2', 'remove db-1'],
  ['and its name is free only when it is gone', '0 1:failed,leaving 2', 'until db-1 is gone'],
  ['so it is on a dead node', '0 1:starting,leaving 2', 'until db-1 is gone'],
  ['numbers may begin elsewhere', '5', 'create 6', { ordinals: { start: 5 } }],
  ['what is before them is too many', '4 5 6 7', 'remove db-4', { ordinals: { start: 5 } }],
  ['all is well', '0 1 2', ''],

  ['the last goes first', '0 1 2', 'remove db-2', { replicas: 1 }],
  ['one at a time', '0 1 2:leaving', 'until db-2 is gone', { replicas: 1 }],
  [
    'nobody goes while somebody who stays is not well',
    '0:starting 1 2',
    'until db-0 is ready',
    { replicas: 1 },
  ],
  ['of two that are not well, the first may go', '0 1:starting 2', 'remove db-2', { replicas: 1 }],
  ['the other has to wait', '0 1:starting 2:starting', 'until db-2 is ready', { replicas: 1 }],
  ['the only one that is not well goes', '0 1:starting', 'remove db-1', { replicas: 1 }],

  ['an update begins with the last', '0:old 1:old 2:old', 'remove db-2'],
  ['goes on when that is ready', '0:old 1:old 2', 'remove db-1'],
  ['and waits until then', '0:old 1:old 2:starting', 'until db-2 is ready'],
  ['it ends at the partition', '0:old 1:old 2', '', partition(2)],
  ['it waits for an old Pod that is broken, too', '0:old,starting', 'until db-0 is ready', { replicas: 1 }],
  ['or for somebody who deletes them', '0:old 1:old 2:old', '', { updateStrategy: { type: 'OnDelete' } }],

  ['in parallel all come at once', '1', 'create 0 2', PARALLEL],
  ['and go at once', '0 1:starting 2:leaving 3', 'remove db-3 db-1', { ...PARALLEL, replicas: 1 }],
  ['a name is taken there, too', '0 1:starting,leaving 2', 'until db-1 is gone', PARALLEL],
  ['an update still goes one by one', '0:old 1:old 2:old', 'remove db-2', PARALLEL],
])('%s: %s → %s', (_why, pods, next, part) => {
  const members = { set: setOf(part), pods: podsOf(pods), update: 'db-new', now: 10 * SECOND }
  const { create, remove, waits } = planNext(members)
  const names = remove.map((pod) => pod.metadata.name)
  const steps = [
    ...(create.length > 0 ? ['create', ...create] : []),
    ...(names.length > 0 ? ['remove', ...names] : []),
    ...(waits === undefined ? [] : [`until ${waits.waitsFor} is ${waits.until}`]),
  ]
  expect(steps.join(' ')).toBe(next)
})
