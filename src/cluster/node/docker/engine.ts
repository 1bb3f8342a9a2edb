// Handles the messages of a standalone dockerd: Engine API calls, streams, containerd's events and restart timers.

import type { Micros } from '../../../simulator/micros.ts'
import { micros, milliseconds, seconds } from '../../../simulator/micros.ts'
import type { Context, Delivery, Message, ProcessId } from '../../../simulator/process.ts'
import type { Outcome, TaskState, Token } from '../../../simulator/task.ts'
import { TaskRunner } from '../../../simulator/task.ts'
import type {
  DockerCall,
  DockerContainerConfig,
  DockerRequestMessage,
  DockerResultMessage,
  DockerStreamMessage,
  RestartPolicy,
} from '../../api/docker-engine.ts'
import type { CancelMessage, StreamMessage } from '../../api/messages.ts'
import { GET_PROFILE_EFFECT } from '../../api/profile.ts'
import { cancelStream, relayStreamMessage } from '../../api/stream-relay.ts'
import { resolveContainerBehavior } from '../../images/index.ts'
import type { CriEventMessage, CriRequestMessage, CriResult, CriResultMessage } from '../runtime/cri.ts'
import { randomId } from '../runtime/record-store.ts'
import type { DockerdDisk, DockerdState } from './dockerd.ts'
import type { DockerEffect, StoredContainer } from './effects.ts'
import { handleStreamError, handleStreamsReset, openStream } from './streams.ts'
import { handleDockerCall, initializeDaemon, startContainer } from './tasks.ts'

/** A timer message that fires when a container's restart delay has elapsed. */
interface RestartMessage extends Message {
  readonly type: 'restart'
  readonly id: string
}

type IncomingMessage =
  | DockerRequestMessage
  | CriResultMessage
  | CriEventMessage
  | DockerStreamMessage
  | StreamMessage
  | CancelMessage
  | RestartMessage
  | { readonly type: 'start' }
  /** The connection to `peer` closed. Messages with a sequence number up to `upTo` get no response. */
  | { readonly type: 'reset'; readonly peer: ProcessId; readonly upTo: number }

/** The value of a timestamp or delay that has not been set yet. */
const UNSET_TIME = micros(0)
/** An unnamed container gets a generated name that consists of an adjective and a scientist's surname. */
const ADJECTIVES = ['brave', 'calm', 'clever', 'eager', 'gentle', 'happy', 'keen', 'lucid', 'quirky', 'sharp']
const SCIENTISTS = [
  'curie',
  'darwin',
  'euler',
  'hopper',
  'lovelace',
  'noether',
  'shannon',
  'turing',
  'wu',
  'zhu',
]

const runner: TaskRunner<DockerdState> = new TaskRunner<DockerdState>({
  functions: { answer: handleDockerCall, begin: startContainer, wakeUp: initializeDaemon },
  table: (state) => state.tasks,
  perform: (state, effect, token, context) =>
    effect.effect === GET_PROFILE_EFFECT.effect
      ? { value: state.profile }
      : performEffect(state, effect as DockerEffect, token, context),
  finished: sendTaskResult,
})

export function handleEngineMessage(state: DockerdState, delivery: Delivery, context: Context): void {
  const message = delivery.message as IncomingMessage
  switch (message.type) {
    case 'start':
      // The `wakeUp` task is `initializeDaemon`.
      runner.start(state, 'wakeUp', [state.isBoot], context)
      return
    case 'docker':
      return handleRequest(state, delivery, message, context)
    case 'docker-stream':
      return openStream(
        state,
        lookUpContainer(state.disk, message.container),
        message,
        delivery.from,
        context,
      )
    case 'stream':
      relayStreamMessage(state, delivery as Delivery<StreamMessage>, context)
      return
    case 'cancel':
      return cancelStream(state, { peer: delivery.from, id: message.id }, context)
    case 'cri-result':
      if (!message.result.ok) handleStreamError(state, message.id, message.result.error.message, context)
      return handleCriResult(state, message.id, message.result, context)
    case 'cri-event':
      if (message.event.kind === 'container' && message.event.container.state === 'CONTAINER_EXITED')
        handleContainerExit(state, message.podUid, message.event.container.exitCode, context)
      return
    case 'restart':
      // The `begin` task is `startContainer`.
      if (state.disk.containers.get(message.id)?.state === 'restarting')
        runner.start(state, 'begin', [message.id], context)
      return
    case 'reset':
      handleStreamsReset(state, message.peer, message.upTo, context)
      if (message.peer === state.runtime)
        for (const id in state.calls) handleCriResult(state, Number(id), UNAVAILABLE, context)
  }
}

const UNAVAILABLE: CriResult = Object.freeze({
  ok: false,
  error: Object.freeze({ code: 'Unavailable', message: 'connection error: containerd does not answer' }),
})

function handleRequest(
  state: DockerdState,
  { from }: Delivery,
  { id, call }: { readonly id: number; readonly call: DockerCall },
  context: Context,
): void {
  // `nextId` is the ID that the task started below will get.
  state.clients[state.tasks.nextId] = { to: from, id }
  // The `answer` task is `handleDockerCall`.
  runner.start(state, 'answer', [call], context)
}

function sendTaskResult(state: DockerdState, { id }: TaskState, result: unknown, context: Context): void {
  const client = state.clients[id]
  delete state.clients[id]
  if (client === undefined) return
  const message = { type: 'docker-result', id: client.id, result } as DockerResultMessage
  context.send(client.to, message)
}

function handleCriResult(state: DockerdState, id: number, result: CriResult, context: Context): void {
  const token = state.calls[id]
  delete state.calls[id]
  if (token !== undefined) runner.resolve(state, token, result, context)
}

function performEffect(state: DockerdState, effect: DockerEffect, token: Token, context: Context): Outcome {
  const { containers } = state.disk
  switch (effect.effect) {
    case 'cri': {
      const id = state.nextCallId++
      state.calls[id] = token
      const message: CriRequestMessage = { type: 'cri', id, call: effect.call }
      context.send(state.runtime, message)
      return 'pending'
    }
    case 'find':
      return { value: lookUpContainer(state.disk, effect.container) }
    case 'list':
      return { value: Object.freeze([...containers.values()]) }
    case 'new': {
      const container = newContainer(state.disk, effect.name, effect.config, context)
      containers.set(container.id, container)
      return { value: container }
    }
    case 'change':
      patchContainer(state.disk, effect.id, effect.fields, context.now)
      return { value: undefined }
    case 'forget':
      containers.delete(effect.id)
      return { value: undefined }
    case 'end-of': {
      const container = containers.get(effect.id)
      if (container?.state !== 'running') return { value: container?.exitCode ?? 0 }
      state.exitWaiters = [...state.exitWaiters, { id: effect.id, token }]
      return 'pending'
    }
  }
}

function lookUpContainer({ containers }: DockerdDisk, nameOrId: string): StoredContainer | null {
  if (nameOrId === '') return null
  const allContainers = [...containers.values()]
  return (
    allContainers.find(({ name }) => name === nameOrId) ??
    allContainers.find(({ id }) => id.startsWith(nameOrId)) ??
    null
  )
}

function newContainer(
  { containers }: DockerdDisk,
  requestedName: string,
  config: DockerContainerConfig,
  context: Context,
): StoredContainer {
  const pickRandom = (choices: readonly string[]): string =>
    choices[Math.floor(context.random() * choices.length)] ?? ''
  const id = randomId(context)
  const generatedName = `${pickRandom(ADJECTIVES)}_${pickRandom(SCIENTISTS)}`
  const isTaken = [...containers.values()].some(({ name }) => name === generatedName)
  const fallbackName = isTaken ? `${generatedName}${containers.size}` : generatedName
  const { image, entrypoint, command } = config
  const overrides = {
    ...(entrypoint.length > 0 && { command: entrypoint }),
    ...(command.length > 0 && { args: command }),
  }
  return Object.freeze({
    program: resolveContainerBehavior({ image, ...overrides }, {}).command,
    id,
    name: requestedName === '' ? fallbackName : requestedName,
    config,
    createdAt: context.clock,
    state: 'created',
    startedAt: UNSET_TIME,
    finishedAt: UNSET_TIME,
    exitCode: 0,
    restartCount: 0,
    address: '',
    sandboxId: '',
    containerId: '',
    starts: 0,
    stopped: false,
    lastWait: UNSET_TIME,
  })
}

function patchContainer(
  { containers }: DockerdDisk,
  id: string,
  fields: Partial<StoredContainer>,
  now: Micros,
): void {
  const container = containers.get(id)
  if (container === undefined) return
  const startedAt = fields.state === 'running' ? now : container.startedAt
  containers.set(id, Object.freeze({ ...container, startedAt, ...fields }))
}

function handleContainerExit(state: DockerdState, id: string, exitCode: number, context: Context): void {
  const container = state.disk.containers.get(id)
  if (container?.state !== 'running') return
  const delay = container.stopped
    ? null
    : computeRestartDelay({
        policy: container.config.restart,
        exitCode,
        restartCount: container.restartCount,
        runDuration: micros(context.now - container.startedAt),
        lastRestartDelay: container.lastWait,
      })
  const exitFields = { exitCode, finishedAt: context.now }
  if (delay === null)
    patchContainer(state.disk, id, { ...exitFields, state: 'exited', address: '' }, context.now)
  else {
    const restartFields = {
      state: 'restarting',
      restartCount: container.restartCount + 1,
      lastWait: delay,
    } as const
    patchContainer(state.disk, id, { ...exitFields, ...restartFields }, context.now)
    const restart: RestartMessage = { type: 'restart', id }
    context.timer(delay, restart, { continues: true })
  }
  const waiters = state.exitWaiters.filter((waiter) => waiter.id === id)
  state.exitWaiters = state.exitWaiters.filter((waiter) => waiter.id !== id)
  for (const { token } of waiters) runner.resolve(state, token, exitCode, context)
}

const INITIAL_DELAY = milliseconds(100)
const MAX_DELAY = seconds(60)
const DELAY_RESET_THRESHOLD = seconds(10)

interface ContainerExit {
  readonly policy: RestartPolicy
  readonly exitCode: number
  readonly restartCount: number
  readonly runDuration: Micros
  /** The delay before the most recent restart, or 0 if there was none. */
  readonly lastRestartDelay: Micros
}

/**
 * Decides whether Docker restarts a container, and after what delay. Models moby's restartmanager: the delay
 * starts at 100 ms and doubles up to one minute, and it resets once the container has run for ten seconds.
 * Returns the delay before the next restart, or null if the container should not be restarted.
 */
function computeRestartDelay({
  policy,
  exitCode,
  restartCount,
  runDuration,
  lastRestartDelay,
}: ContainerExit): Micros | null {
  const { name, maximumRetryCount: maxRetries } = policy
  if (name === 'no') return null
  if (name === 'on-failure' && (exitCode === 0 || (maxRetries > 0 && restartCount >= maxRetries))) return null
  if (lastRestartDelay === 0 || runDuration >= DELAY_RESET_THRESHOLD) return INITIAL_DELAY
  return micros(Math.min(MAX_DELAY, lastRestartDelay * 2))
}
