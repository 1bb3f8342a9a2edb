import { expect, test } from 'vitest'
import { createClusterNetwork } from '../cluster/network/network.ts'
import type { Micros } from './micros.ts'
import { micros, seconds } from './micros.ts'
import type { Context, Delivery, Message, ProcessDefinition } from './process.ts'
import { hostName, processId } from './process.ts'
import { Simulator } from './simulator.ts'
import type { SimulatorOptions } from './simulator-options.ts'
import type { Effect, Task, TaskTable } from './task.ts'
import { createTaskTable, perform, TaskRunner } from './task.ts'
import { fingerprint } from './testing/fingerprint.ts'
import type { TraceEvent } from './trace.ts'

interface PingState {
  count: number
  resets: string[]
  tasks: TaskTable
  nextRequestId: number
  taskByRequestId: Record<string, number>
  disk: { writeCount: number }
}
type Ping =
  | { readonly type: 'ping'; readonly id: number }
  | { readonly type: 'pong'; readonly id: number; readonly value: number }

function* exchange(pingCount: number): Task<number> {
  let sum = 0
  for (let i = 0; i < pingCount; i++) sum += yield* perform<number>({ effect: 'ping' })
  return sum
}

const runner = new TaskRunner<PingState>({
  functions: { exchange },
  table: (state) => state.tasks,
  perform(state, _effect: Effect, token, context) {
    const id = state.nextRequestId++
    state.taskByRequestId[id] = token.task
    context.send(processId('b'), { type: 'ping', id } as Message)
    return 'pending'
  },
  finished(state, _task, result, context) {
    state.count += Number(result)
    context.timer(micros(1_000), { type: 'again' })
  },
})

const pinger: ProcessDefinition<PingState> = {
  kind: 'pinger',
  init: (_id, _config, start) => ({
    count: 0,
    resets: [],
    tasks: createTaskTable(),
    nextRequestId: 1,
    taskByRequestId: {},
    disk: (start.disk as { writeCount: number } | undefined) ?? { writeCount: 0 },
  }),
  handle(state, delivery, context) {
    const message = delivery.message as Ping | { type: 'start' | 'again' } | { type: 'reset'; peer: string }
    if (message.type === 'start' || message.type === 'again') {
      if (context.self === 'a') runner.start(state, 'exchange', [3], context)
    } else if (message.type === 'ping') {
      state.disk.writeCount++
      context.send(delivery.from, {
        type: 'pong',
        id: message.id,
        value: Math.floor(context.random() * 100),
      } as Message)
    } else if (message.type === 'pong') {
      const task = state.taskByRequestId[message.id]
      delete state.taskByRequestId[message.id]
      if (task !== undefined) runner.resolve(state, { task, part: 0 }, message.value, context)
    } else if (message.type === 'reset') state.resets.push(message.peer)
  },
}

function boot(seed: number, events: TraceEvent[] = []): { simulator: Simulator; options: SimulatorOptions } {
  const options: SimulatorOptions = {
    definitions: { pinger: pinger as ProcessDefinition },
    network: createClusterNetwork([]),
    seed,
    onEvent: (event) => events.push(event),
  }
  const simulator = new Simulator(options)
  simulator.addHost(hostName('one'), 'node')
  simulator.addHost(hostName('two'), 'node')
  simulator.spawn(processId('a'), 'pinger', hostName('one'), {})
  simulator.spawn(processId('b'), 'pinger', hostName('two'), {})
  return { simulator, options }
}

const stateFingerprint = (simulator: Simulator): number => fingerprint(simulator.checkpoint())

test('the same seed produces the same digest, and a different seed a different one', () => {
  const digestForSeed = (seed: number): number => {
    const { simulator } = boot(seed)
    simulator.runUntil(seconds(0.1))
    return simulator.digest
  }
  expect(digestForSeed(1)).toBe(digestForSeed(1))
  expect(digestForSeed(1)).not.toBe(digestForSeed(2))
})

test('restoring a checkpoint after any delivery, even mid-task, reproduces the same run', () => {
  const until = seconds(0.06)
  const reference = boot(7)
  reference.simulator.runUntil(until)
  const { simulator, options } = boot(7)
  let restores = 0
  while ((simulator.nextAt() ?? until) < until) {
    simulator.step()
    const checkpoint = simulator.checkpoint()
    const fingerprintBefore = stateFingerprint(simulator)
    const restored = Simulator.restore(options, checkpoint)
    restored.runUntil(until)
    expect(restored.digest).toBe(reference.simulator.digest)
    expect(stateFingerprint(restored)).toBe(stateFingerprint(reference.simulator))
    expect(stateFingerprint(simulator)).toBe(fingerprintBefore)
    restores++
  }
  expect(restores).toBeGreaterThan(100)
})

test('every non-root event is recorded after its cause', () => {
  const events: TraceEvent[] = []
  boot(3, events).simulator.runUntil(seconds(0.02))
  const seenSeqs = new Set([0])
  for (const event of events) {
    expect(seenSeqs.has(event.cause)).toBe(true)
    seenSeqs.add(event.seq)
  }
})

test('a crashed process has its connections reset immediately and restarts with its disk intact', () => {
  const { simulator } = boot(5)
  simulator.runUntil(micros(10_000))
  const writesBeforeCrash = (simulator.stateOf(processId('b')) as PingState).disk.writeCount
  simulator.inject(
    'process-crash',
    'b',
    [{ op: 'crash', process: processId('b'), reason: 'killed', restartAfterMicros: 50_000 }],
    [],
    null,
  )
  simulator.runUntil(micros(20_000))
  expect(simulator.stateOf(processId('b'))).toBeUndefined()
  expect((simulator.stateOf(processId('a')) as PingState).resets).toContain('b')
  simulator.runUntil(micros(70_000))
  expect((simulator.stateOf(processId('b')) as PingState).disk.writeCount).toBe(writesBeforeCrash)
  expect(writesBeforeCrash).toBeGreaterThan(0)
})

test('peers detect a power failure only after the 45 s timeout', () => {
  const { simulator } = boot(5)
  simulator.runUntil(micros(10_000))
  simulator.inject(
    'host-down',
    'two',
    [{ op: 'power-off', host: hostName('two') }],
    [{ op: 'power-on', host: hostName('two') }],
    null,
  )
  simulator.runUntil(seconds(45))
  expect((simulator.stateOf(processId('a')) as PingState).resets).toEqual([])
  simulator.runUntil(seconds(46))
  expect((simulator.stateOf(processId('a')) as PingState).resets).toEqual(['b'])
})

test('messages blocked by a partition are retransmitted when it heals', () => {
  const { simulator } = boot(9)
  simulator.runUntil(micros(10_000))
  // `unlink` heals the partition by removing the `block` with the same ID.
  const id = simulator.inject(
    'partition',
    'two',
    [{ op: 'block', id: '', from: ['one'], to: ['two'] }],
    [{ op: 'unlink', id: '' }],
    null,
  )
  simulator.runUntil(seconds(1))
  const writesAtStall = (simulator.stateOf(processId('b')) as PingState).disk.writeCount
  simulator.runUntil(seconds(2))
  expect((simulator.stateOf(processId('b')) as PingState).disk.writeCount).toBe(writesAtStall)
  expect(simulator.heal(id)).toBe(true)
  expect(simulator.heal(id)).toBe(false)
  simulator.runUntil(seconds(3))
  expect((simulator.stateOf(processId('b')) as PingState).disk.writeCount).toBeGreaterThan(writesAtStall)
})

test('a frozen process handles no deliveries until it thaws', () => {
  const { simulator } = boot(9)
  simulator.runUntil(micros(10_000))
  const id = simulator.inject(
    'freeze',
    'b',
    [{ op: 'freeze', process: processId('b') }],
    [{ op: 'thaw', process: processId('b') }],
    500_000,
  )
  const writesAtFreeze = (simulator.stateOf(processId('b')) as PingState).disk.writeCount
  simulator.runUntil(micros(400_000))
  expect((simulator.stateOf(processId('b')) as PingState).disk.writeCount).toBe(writesAtFreeze)
  simulator.runUntil(seconds(1))
  expect(simulator.faults.some((fault) => fault.id === id)).toBe(false)
  expect((simulator.stateOf(processId('b')) as PingState).disk.writeCount).toBeGreaterThan(writesAtFreeze)
})

test('messages between two processes arrive in the order they were sent', () => {
  const events: TraceEvent[] = []
  boot(11, events).simulator.runUntil(seconds(0.1))
  const lastArrivals = new Map<string, Micros>()
  for (const event of events as Delivery[]) {
    if (event.deliveredAt === undefined) continue
    const link = `${event.from}>${event.to}`
    expect(event.deliveredAt).toBeGreaterThan(lastArrivals.get(link) ?? -1)
    lastArrivals.set(link, event.deliveredAt)
  }
})

test('an exception in a process throws a SimulationFailure with the seed and process ID', () => {
  const broken: ProcessDefinition = {
    kind: 'broken',
    init: () => ({}),
    handle: (_state: unknown, _delivery: Delivery, _context: Context) => {
      throw new Error('boom')
    },
  }
  const simulator = new Simulator({ definitions: { broken }, network: createClusterNetwork([]), seed: 4 })
  simulator.addHost(hostName('one'), 'node')
  simulator.spawn(processId('x'), 'broken', hostName('one'), {})
  expect(() => simulator.step()).toThrowError(
    expect.objectContaining({ name: 'SimulationFailure', seed: 4, process: 'x', message: 'boom' }),
  )
})

test('a context cannot be used after its delivery', () => {
  const contexts: Context[] = []
  const collector = {
    ...pinger,
    handle: (_state, _delivery, context) => void contexts.push(context),
  } as ProcessDefinition
  const simulator = new Simulator({ ...boot(1).options, definitions: { pinger: collector } })
  simulator.addHost(hostName('one'), 'node')
  simulator.spawn(processId('a'), 'pinger', hostName('one'), {})
  simulator.runUntil(seconds(1))
  expect(() => contexts[0]!.random()).toThrow('only valid while its delivery is handled')
})
