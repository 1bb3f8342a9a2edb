// Tests the StatefulSet planner against various Pod states. Based on
// pkg/controller/statefulset/stateful_set_control_test.go.
import { expect, test } from 'vitest'
import { formatTime } from '../../../linux/encodings/time.ts'
import type { StatefulSet } from '../../api/groups/apps.ts'
import { makePod, makeReplicaSet } from '../testing/builders.ts'
import { planNextStep } from './plan.ts'

const SECOND = 1_000_000
const { metadata, spec } = makeReplicaSet('db').build()

const makeStatefulSet = (overrides: Partial<StatefulSet['spec']> = {}): StatefulSet => ({
  apiVersion: 'apps/v1',
  kind: 'StatefulSet',
  metadata,
  spec: { ...spec, serviceName: 'db', replicas: 3, updateStrategy: { type: 'RollingUpdate' }, ...overrides },
  status: { replicas: 0 },
})

/**
 * Parses a Pod list such as `0 1:old 2:new,starting`. Each entry is an ordinal with an optional revision
 * (default: `new`) and states: `starting` (not ready), `leaving` (terminating) or `failed`.
 */
function parsePods(line: string) {
  return line
    .split(' ')
    .filter((token) => token !== '')
    .map((token) => {
      const [ordinal = '', flags = ''] = token.split(':')
      const states = flags.split(',')
      const hasState = (state: string): boolean => states.includes(state)
      const revision = hasState('old') ? 'db-old' : 'db-new'
      const pod = makePod(`db-${ordinal}`)
        .running(!hasState('starting'))
        .meta({
          labels: { app: 'web', 'controller-revision-hash': revision },
          ...(hasState('leaving') ? { deletionTimestamp: formatTime(0) } : {}),
        })
      return (hasState('failed') ? pod.status({ phase: 'Failed' }) : pod).build()
    })
}

const PARALLEL = { podManagementPolicy: 'Parallel' }
const partition = (ordinal: number): Partial<StatefulSet['spec']> => ({
  updateStrategy: { type: 'RollingUpdate', rollingUpdate: { partition: ordinal } },
})

test.each<[title: string, pods: string, expectedStep: string, overrides?: Partial<StatefulSet['spec']>]>([
  ['creates only the first Pod initially', '', 'create 0'],
  ['waits for the previous Pod to become ready', '0:starting', 'until db-0 is ready'],
  ['creates the next Pod once the previous one is ready', '0', 'create 1'],
  ['waits for minReadySeconds', '0', 'until db-0 is ready', { minReadySeconds: 20 }],
  ['fills a gap in the ordinals first', '0 2', 'create 1'],
  ['deletes a failed Pod', '0 1:failed 2', 'remove db-1'],
  ['waits for a failed Pod to be removed before recreating it', '0 1:failed,leaving 2', 'until db-1 is gone'],
  ['waits for a terminating Pod on a failed node', '0 1:starting,leaving 2', 'until db-1 is gone'],
  ['respects ordinals.start', '5', 'create 6', { ordinals: { start: 5 } }],
  ['deletes Pods below ordinals.start', '4 5 6 7', 'remove db-4', { ordinals: { start: 5 } }],
  ['does nothing when all Pods are available', '0 1 2', ''],

  ['scales down from the highest ordinal', '0 1 2', 'remove db-2', { replicas: 1 }],
  ['scales down one Pod at a time', '0 1 2:leaving', 'until db-2 is gone', { replicas: 1 }],
  [
    'does not scale down while a remaining Pod is unhealthy',
    '0:starting 1 2',
    'until db-0 is ready',
    { replicas: 1 },
  ],
  [
    'deletes a healthy condemned Pod even if a lower one is unhealthy',
    '0 1:starting 2',
    'remove db-2',
    { replicas: 1 },
  ],
  [
    'waits for an unhealthy condemned Pod if a lower one is also unhealthy',
    '0 1:starting 2:starting',
    'until db-2 is ready',
    { replicas: 1 },
  ],
  ['deletes the only unhealthy condemned Pod', '0 1:starting', 'remove db-1', { replicas: 1 }],

  ['starts an update at the highest ordinal', '0:old 1:old 2:old', 'remove db-2'],
  ['continues an update once the updated Pod is ready', '0:old 1:old 2', 'remove db-1'],
  ['pauses an update until the updated Pod is ready', '0:old 1:old 2:starting', 'until db-2 is ready'],
  ['stops an update at the partition', '0:old 1:old 2', '', partition(2)],
  ['waits for an unhealthy outdated Pod', '0:old,starting', 'until db-0 is ready', { replicas: 1 }],
  ['does not update Pods with OnDelete', '0:old 1:old 2:old', '', { updateStrategy: { type: 'OnDelete' } }],

  ['Parallel creates all missing Pods at once', '1', 'create 0 2', PARALLEL],
  [
    'Parallel deletes all condemned Pods at once',
    '0 1:starting 2:leaving 3',
    'remove db-3 db-1',
    { ...PARALLEL, replicas: 1 },
  ],
  [
    'Parallel still waits for a terminating Pod to release its name',
    '0 1:starting,leaving 2',
    'until db-1 is gone',
    PARALLEL,
  ],
  ['Parallel still updates one Pod at a time', '0:old 1:old 2:old', 'remove db-2', PARALLEL],
])('%s: %s → %s', (_title, pods, expectedStep, overrides) => {
  const input = {
    set: makeStatefulSet(overrides),
    pods: parsePods(pods),
    updateRevision: 'db-new',
    now: 10 * SECOND,
  }
  const { create, remove, waiting } = planNextStep(input)
  const names = remove.map((pod) => pod.metadata.name)
  const steps = [
    ...(create.length > 0 ? ['create', ...create] : []),
    ...(names.length > 0 ? ['remove', ...names] : []),
    ...(waiting === undefined ? [] : [`until ${waiting.waitsFor} is ${waiting.until}`]),
  ]
  expect(steps.join(' ')).toBe(expectedStep)
})
