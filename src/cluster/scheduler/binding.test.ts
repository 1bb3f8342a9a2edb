// Tests the rollback when a plugin rejects a Pod or fails after its node has been selected.

import { expect, test } from 'vitest'
import { LazyCode } from '../../simulator/lazy-code.ts'
import { micros } from '../../simulator/micros.ts'
import type { Context } from '../../simulator/process.ts'
import { hostName, processId } from '../../simulator/process.ts'
import { assumeAndReserve, handleBindingCycleError } from './binding.ts'
import { isAssumed, setNode } from './cache/cache.ts'
import type { Plugin } from './framework/plugin.ts'
import { createFramework } from './framework/registry.ts'
import { runPreBind } from './framework/reservation.ts'
import type { Status } from './framework/status.ts'
import { unschedulable } from './framework/status.ts'
import { defaultPlugins } from './plugins/index.ts'
import type { QueuedPod } from './queue/queued-pod.ts'
import { scheduler } from './scheduler.ts'
import type { SchedulerHost } from './scheduler-state.ts'
import { makeNode, makePod, makeSnapshot } from './testing/builders.ts'

const FAILED: Status = { code: 'Error', reasons: ['the disk is on fire'] }
const pod = makePod('web')
const queuedPod: QueuedPod = {
  info: pod.info,
  place: 'active',
  timestamp: 0,
  attempts: 1,
  unschedulableCount: 0,
  errorCount: 0,
  rejectors: [],
  backoffUntil: 0,
  trigger: 'UnscheduledPodAdd',
  cause: 1,
  orderKey: '',
}

/** Creates a scheduler with an extra plugin, and records its actions. */
function createHarness(plugin: Omit<Plugin, 'name'>) {
  const actions: string[] = []
  const quota: Plugin = {
    name: 'Quota',
    reserve: () => null,
    unreserve: () => void actions.push('unreserved'),
    ...plugin,
  }
  const state = scheduler.init(
    processId('kube-scheduler-1'),
    { apiserver: processId('kube-apiserver-1') },
    { disk: undefined, boot: true, isRestart: false, now: micros(0) },
  )
  setNode(state.cache, makeNode('node-1').node)
  const host: SchedulerHost = {
    framework: createFramework([...defaultPlugins, { plugin: quota, weight: 0 }]),
    snapshot: () => makeSnapshot([makeNode('node-1').info()]),
    getLatestPod: () => pod.pod,
    send: () => {},
    startTask: (_state, name) => void actions.push(name),
    recordEvent: (_state, _pod, _type, reason, message) => void actions.push(`${reason}: ${message}`),
  }
  const context: Context = {
    now: micros(0),
    clock: micros(0),
    cause: 1,
    lazyCode: new LazyCode(),
    self: processId('kube-scheduler-1'),
    host: hostName('control-plane-1'),
    send: () => 0,
    dial: () => processId('kube-apiserver-1'),
    answersArp: () => true,
    timer: (_after, { type }) => actions.push(type),
    localDisk: () => undefined,
    remoteDisk: () => undefined,
    hasProcess: () => false,
    random: () => 0,
    impairment: () => undefined,
    trace: () => 0,
    isObserved: () => true,
    skipTraceEvents: () => 0,
    exit: () => {},
    recover: (error) => expect.fail(String(error)),
    activate: () => false,
    listHostProcesses: () => [],
    manage: () => {},
    reboot: () => {},
  }
  return { actions, state, host, context }
}

const UNAVAILABLE = 'FailedScheduling: 0/1 nodes are available: 1 no quota left.'

test.each<
  [name: string, plugin: Omit<Plugin, 'name'>, actions: readonly string[], queue: 'unschedulable' | 'backoff']
>([
  [
    'Reserve rejects',
    { reserve: () => unschedulable('no quota left') },
    ['unreserved', UNAVAILABLE, 'reportFailure'],
    'unschedulable',
  ],
  [
    'Reserve fails',
    { reserve: () => FAILED },
    ['unreserved', 'FailedScheduling: running Reserve plugin "Quota": the disk is on fire', 'reportFailure'],
    'backoff',
  ],
  [
    'Permit rejects',
    { permit: () => unschedulable('no quota left') },
    ['unreserved', UNAVAILABLE, 'reportFailure'],
    'unschedulable',
  ],
  [
    'Permit waits',
    { permit: () => ({ code: 'Wait', reasons: [] }) },
    [
      'unreserved',
      'FailedScheduling: running Permit plugin "Quota": waiting on permit is not modelled',
      'reportFailure',
    ],
    'backoff',
  ],
])('%s: rolls back the reservation and requeues the Pod', (_name, plugin, expectedActions, queue) => {
  const { state, host, context, actions } = createHarness(plugin)
  assumeAndReserve(state, queuedPod, 'node-1', host, context)
  expect(actions).toEqual(expectedActions)
  expect(isAssumed(state.cache, pod.pod.metadata.uid)).toBe(false)
  expect(state.queue.unschedulable.size).toBe(queue === 'unschedulable' ? 1 : 0)
  expect(state.queue.pods.size).toBe(1)
})

test('assumes the Pod and starts binding if all plugins succeed', () => {
  const { state, host, context, actions } = createHarness({ permit: () => null, preBind: () => null })
  assumeAndReserve(state, queuedPod, 'node-1', host, context)
  expect(actions).toEqual(['binding-cycle'])
  expect(isAssumed(state.cache, pod.pod.metadata.uid)).toBe(true)
})

test('forgets the assumed Pod if the binding cycle fails', () => {
  const { state, host, context, actions } = createHarness({ preBind: () => FAILED })
  assumeAndReserve(state, queuedPod, 'node-1', host, context)
  const rejection = runPreBind(host.framework, queuedPod.info, 'node-1', host.snapshot(state))
  expect(rejection).toMatchObject({ point: 'PreBind', plugin: 'Quota' })
  if (rejection === null || !('status' in rejection)) return
  handleBindingCycleError(state, queuedPod, 'node-1', rejection, host, context)
  expect(actions).toEqual([
    'binding-cycle',
    'unreserved',
    'FailedScheduling: running PreBind plugin "Quota": the disk is on fire',
    'reportFailure',
  ])
  expect(isAssumed(state.cache, pod.pod.metadata.uid)).toBe(false)
})
