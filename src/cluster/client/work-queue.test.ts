import { expect, test } from 'vitest'
import { LazyCode } from '../../simulator/lazy-code.ts'
import { micros } from '../../simulator/micros.ts'
import type { Context, Message } from '../../simulator/process.ts'
import { hostName, processId } from '../../simulator/process.ts'
import type { QueueMessage, RequeueMessage, WorkQueue } from './work-queue.ts'
import {
  addDelayedKey,
  addKey,
  addKeyAfter,
  addKeyRateLimited,
  createWorkQueue,
  doneKey,
  doneKeyAfter,
  forgetKey,
  numRequeues,
  queueLength,
  requeueParkedKey,
  takeKey,
} from './work-queue.ts'

class FakeContext implements Context {
  now = micros(0)
  cause = 1
  readonly self = processId('p')
  readonly host = hostName('h')
  readonly lazyCode = new LazyCode()
  pending: { at: number; message: Message; cause: number }[] = []
  send = () => 0
  dial = () => this.self
  answersArp = () => true
  trace = () => 0
  isObserved = () => true
  skipTraceEvents = () => 0
  exit = (): void => undefined
  recover = (error: unknown): void => expect.fail(String(error))
  activate = () => false
  listHostProcesses = () => []
  manage = (): void => undefined
  reboot = (): void => undefined
  clock = micros(0)
  impairment = () => undefined
  localDisk = () => undefined
  remoteDisk = () => undefined
  hasProcess = (): boolean => false
  random = () => 0
  timer(after: number, message: Message): number {
    this.pending.push({ at: this.now + after, message, cause: this.cause })
    return 0
  }

  fire(queue: WorkQueue): readonly number[] {
    const due = this.pending.sort((a, b) => a.at - b.at)
    this.pending = []
    for (const { at, message, cause } of due) {
      this.now = micros(at)
      this.cause = cause
      if (message.type === 'queue-add') addDelayedKey(queue, message as QueueMessage, this)
      else requeueParkedKey(queue, (message as RequeueMessage).key)
    }
    return due.map(({ at }) => at)
  }
}

const drain = (queue: WorkQueue): readonly (string | number)[] => {
  const items: (string | number)[] = []
  for (let item = takeKey(queue); item !== null; item = takeKey(queue)) items.push(item.key, item.cause)
  return items
}

test('deduplicates keys and keeps the first cause', () => {
  const queue = createWorkQueue('q')
  addKey(queue, 'a', 5)
  addKey(queue, 'b', 6)
  addKey(queue, 'a', 7)
  expect(queueLength(queue)).toBe(2)
  expect(drain(queue)).toEqual(['a', 5, 'b', 6])
})

test('a key added during processing is requeued when processing is done', () => {
  const queue = createWorkQueue('q')
  addKey(queue, 'a', 1)
  takeKey(queue)
  addKey(queue, 'a', 2)
  expect(takeKey(queue)).toBeNull()
  doneKey(queue, 'a')
  expect(drain(queue)).toEqual(['a', 2])
})

test('doneKeyAfter requeues a dirty key once, after the delay', () => {
  const queue = createWorkQueue('q')
  const context = new FakeContext()
  addKey(queue, 'a', 1)
  takeKey(queue)
  addKey(queue, 'a', 2)
  doneKeyAfter(queue, 'a', 2_000, context)
  addKey(queue, 'a', 3)
  expect(takeKey(queue)).toBeNull()
  expect(context.fire(queue)).toEqual([2_000])
  expect(drain(queue)).toEqual(['a', 2])
})

test('uses the shortest of several delays', () => {
  const queue = createWorkQueue('q')
  const context = new FakeContext()
  addKeyAfter(queue, 'a', 5_000, context)
  addKeyAfter(queue, 'a', 9_000, context)
  addKeyAfter(queue, 'a', 2_000, context)
  expect(context.fire(queue)).toEqual([2_000, 5_000])
  expect(drain(queue)).toEqual(['a', 1])
})

test('backs off exponentially from 5 ms and resets after a success', () => {
  const queue = createWorkQueue('q')
  const context = new FakeContext()
  const delays: number[] = []
  for (let i = 0; i < 20; i++) {
    const startedAt = context.now
    addKeyRateLimited(queue, 'a', context)
    delays.push((context.fire(queue)[0] ?? 0) - startedAt)
    takeKey(queue)
    doneKey(queue, 'a')
  }
  expect(delays.slice(0, 4)).toEqual([5_000, 10_000, 20_000, 40_000])
  expect(delays.at(-1)).toBe(1_000_000_000)
  expect(numRequeues(queue, 'a')).toBe(20)
  forgetKey(queue, 'a')
  addKeyRateLimited(queue, 'a', context)
  expect(context.pending[0]!.at - context.now).toBe(5_000)
})

test('compaction preserves the order of a long queue', () => {
  const queue = createWorkQueue('q')
  for (let i = 0; i < 5_000; i++) addKey(queue, `k${i}`, i)
  for (let i = 0; i < 5_000; i++) expect(takeKey(queue)?.key).toBe(`k${i}`)
  expect(queueLength(queue)).toBe(0)
})
