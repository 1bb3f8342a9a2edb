import { expect, test } from 'vitest'
import type { FaultPrimitive } from '../../../simulator/fault-primitives.ts'
import { micros, seconds } from '../../../simulator/micros.ts'
import type { Message, ProcessDefinition } from '../../../simulator/process.ts'
import { hostName, processId } from '../../../simulator/process.ts'
import { Simulator } from '../../../simulator/simulator.ts'
import type { TraceEvent } from '../../../simulator/trace.ts'
import { createClusterNetwork } from '../../network/network.ts'
import { lazyCode } from '../../testing/lazy-code.ts'
import { cni } from '../cni/index.ts'
import type {
  CriCall,
  CriEventMessage,
  CriMethod,
  CriResult,
  CriResultMessage,
  PodSandboxConfig,
} from './cri.ts'
import { containerd } from './index.ts'

const RUNTIME = processId('containerd')
const CALLER = processId('caller')
const HOST = hostName('node-1')

type CallCommand = { readonly type: 'ask'; readonly id: number; readonly call: CriCall }
interface CallerState {
  readonly results: Record<number, CriResult>
  readonly events: string[]
}

const caller: ProcessDefinition<
  CallerState,
  unknown,
  CallCommand | CriResultMessage | CriEventMessage | Message
> = {
  kind: 'caller',
  init: () => ({ results: {}, events: [] }),
  handle(state, { message }, context) {
    if (message.type === 'ask') {
      const { id, call } = message as CallCommand
      context.send(RUNTIME, { type: 'cri', id, call } as Message)
    } else if (message.type === 'cri-result') {
      const { id, result } = message as CriResultMessage
      state.results[id] = result
    } else if (message.type === 'cri-event') {
      const { event } = message as CriEventMessage
      state.events.push(event.kind === 'container' ? event.container.state : event.kind)
    }
  },
}

class TestRuntime {
  readonly trace: TraceEvent[] = []
  readonly simulator: Simulator
  private nextId = 1

  constructor(images: readonly string[] = []) {
    const definitions = [containerd, cni, caller] as readonly ProcessDefinition[]
    this.simulator = new Simulator({
      definitions: Object.fromEntries(definitions.map((definition) => [definition.kind, definition])),
      network: createClusterNetwork([]),
      seed: 1,
      lazyCode,
      onEvent: (event) => this.trace.push(event),
    })
    this.simulator.addHost(HOST, 'node')
    this.simulator.spawn(processId('cni'), 'cni', HOST, { node: 'node-1' })
    this.simulator.spawn(RUNTIME, 'containerd', HOST, { node: 'node-1', cni: processId('cni'), images })
    this.simulator.spawn(CALLER, 'caller', HOST, {})
  }

  get state(): CallerState {
    return this.simulator.stateOf(CALLER) as CallerState
  }

  send(call: CriCall): number {
    const id = this.nextId++
    this.simulator.command(CALLER, { type: 'ask', id, call } as Message)
    return id
  }

  call<M extends CriMethod>(call: CriCall & { readonly method: M }): CriResult<M> {
    const id = this.send(call)
    while (this.state.results[id] === undefined) {
      if (this.simulator.nextAt() === undefined) throw new Error(`no response to ${call.method}`)
      this.simulator.step()
    }
    return this.state.results[id] as CriResult<M>
  }

  /** Makes a call and returns its value. Throws if the call fails. */
  mustCall<M extends CriMethod>(
    call: CriCall & { readonly method: M },
  ): Extract<CriResult<M>, { ok: true }>['value'] {
    const result = this.call(call)
    if (!result.ok) throw new Error(result.error.message)
    return result.value
  }

  seconds(): number {
    return this.simulator.now / 1_000_000
  }
}

const makeSandboxConfig = (name: string, annotations: Record<string, string> = {}): PodSandboxConfig => ({
  metadata: { name, namespace: 'default', uid: name, attempt: 0 },
  hostname: name,
  labels: {},
  annotations,
  hostNetwork: false,
})

const PAUSE = 'registry.k8s.io/pause:3.10'

test('fails to run a sandbox until the network is ready, and reports the reason in Status', () => {
  const runtime = new TestRuntime([PAUSE])
  expect(runtime.mustCall({ method: 'Status' })).toMatchObject({
    networkReady: false,
    networkReason: 'NetworkPluginNotReady',
    networkMessage: 'Network plugin returns error: cni plugin not initialized',
  })
  const result = runtime.call({ method: 'RunPodSandbox', config: makeSandboxConfig('a') })
  expect(result).toMatchObject({
    ok: false,
    error: {
      message: expect.stringMatching(
        /^failed to setup network for sandbox "[0-9a-f]{64}": cni plugin not initialized$/,
      ),
    },
  })
  runtime.mustCall({ method: 'UpdateRuntimeConfig', podCIDR: '10.244.1.0/24' })
  expect(runtime.mustCall({ method: 'Status' }).networkReady).toBe(true)
  expect(runtime.call({ method: 'RunPodSandbox', config: makeSandboxConfig('a') }).ok).toBe(true)
})

test('rejects a duplicate of a sandbox that exists or is being created', () => {
  const runtime = new TestRuntime([PAUSE])
  runtime.mustCall({ method: 'UpdateRuntimeConfig', podCIDR: '10.244.1.0/24' })
  const first = runtime.send({ method: 'RunPodSandbox', config: makeSandboxConfig('a') })
  const reservedNameError = (id: string) =>
    `failed to reserve sandbox name "a_default_a_0": name "a_default_a_0" is reserved for "${id}"`
  const second = runtime.call({ method: 'RunPodSandbox', config: makeSandboxConfig('a') })
  while (runtime.state.results[first] === undefined) runtime.simulator.step()
  const { sandboxes } = runtime.mustCall({ method: 'ListPodSandbox' })
  expect(sandboxes).toHaveLength(1)
  const id = sandboxes[0]?.id ?? ''
  expect(second).toEqual({ ok: false, error: { code: 'Unknown', message: reservedNameError(id) } })
  expect(runtime.call({ method: 'RunPodSandbox', config: makeSandboxConfig('a') })).toEqual(second)
  runtime.mustCall({ method: 'RemovePodSandbox', sandboxId: id })
  expect(runtime.call({ method: 'RunPodSandbox', config: makeSandboxConfig('a') }).ok).toBe(true)
})

test('runs a container in its sandbox, stops it with SIGTERM, and removes it with the sandbox', () => {
  const runtime = new TestRuntime([PAUSE, 'nginx'])
  runtime.mustCall({ method: 'UpdateRuntimeConfig', podCIDR: '10.244.1.0/24' })
  runtime.mustCall({ method: 'GetContainerEvents' })
  const sandboxConfig = makeSandboxConfig('web')
  const { sandboxId } = runtime.mustCall({ method: 'RunPodSandbox', config: sandboxConfig })
  const container = { metadata: { name: 'app', attempt: 0 }, image: 'nginx' }
  const { containerId } = runtime.mustCall({
    method: 'CreateContainer',
    sandboxId,
    config: container,
    sandboxConfig,
  })
  runtime.mustCall({ method: 'StartContainer', containerId })
  expect(runtime.mustCall({ method: 'ContainerStatus', containerId }).state).toBe('CONTAINER_RUNNING')
  expect(runtime.mustCall({ method: 'PodSandboxStatus', sandboxId })).toMatchObject({ ip: '10.244.1.2' })
  runtime.mustCall({ method: 'StopContainer', containerId, timeoutSeconds: 30 })
  expect(runtime.mustCall({ method: 'ContainerStatus', containerId })).toMatchObject({
    state: 'CONTAINER_EXITED',
    exitCode: 0,
    reason: 'Completed',
  })
  runtime.mustCall({ method: 'StopPodSandbox', sandboxId })
  runtime.mustCall({ method: 'RemovePodSandbox', sandboxId })
  expect(runtime.mustCall({ method: 'ListContainers' }).containers).toEqual([])
  expect(runtime.mustCall({ method: 'ListPodSandbox' }).sandboxes).toEqual([])
  expect(runtime.state.events).toEqual([
    'sandbox',
    'CONTAINER_CREATED',
    'CONTAINER_RUNNING',
    'CONTAINER_EXITED',
    'sandbox',
    'removed',
    'removed',
  ])
})

/** Requests a container start, then crashes the client before the start completes. */
function setUpCanceledStart() {
  const runtime = new TestRuntime([PAUSE, 'nginx'])
  runtime.mustCall({ method: 'UpdateRuntimeConfig', podCIDR: '10.244.1.0/24' })
  const sandboxConfig = makeSandboxConfig('web')
  const { sandboxId } = runtime.mustCall({ method: 'RunPodSandbox', config: sandboxConfig })
  const containerConfig = { metadata: { name: 'app', attempt: 0 }, image: 'nginx' }
  const { containerId } = runtime.mustCall({
    method: 'CreateContainer',
    sandboxId,
    config: containerConfig,
    sandboxConfig,
  })
  runtime.send({ method: 'StartContainer', containerId })
  runtime.simulator.runUntil(micros(runtime.simulator.now + 10_000))
  const crash: FaultPrimitive = {
    op: 'crash',
    process: CALLER,
    reason: 'test',
    restartAfterMicros: micros(0),
  }
  runtime.simulator.inject('crash', CALLER, [crash], [], null)
  runtime.simulator.runUntil(micros(runtime.simulator.now + 1_000))
  return { runtime, sandboxId, containerId }
}

test('fails a container start if the caller has disconnected', () => {
  const { runtime, containerId } = setUpCanceledStart()
  runtime.simulator.runUntil(micros(runtime.simulator.now + 2_000_000))
  expect(runtime.mustCall({ method: 'ContainerStatus', containerId })).toMatchObject({
    state: 'CONTAINER_EXITED',
    exitCode: 128,
    reason: 'StartError',
  })
})

test('a canceled start does not restore a container that was removed in the meantime', () => {
  const { runtime, sandboxId } = setUpCanceledStart()
  runtime.mustCall({ method: 'StopPodSandbox', sandboxId })
  runtime.mustCall({ method: 'RemovePodSandbox', sandboxId })
  runtime.simulator.runUntil(micros(runtime.simulator.now + 2_000_000))
  expect(runtime.mustCall({ method: 'ListContainers' }).containers).toEqual([])
})

test('pulls images at 40 MB/s, downloads each layer once, and shares concurrent pulls', () => {
  const runtime = new TestRuntime()
  const measurePull = (image: string): number => {
    const startSeconds = runtime.seconds()
    runtime.mustCall({ method: 'PullImage', image, sandboxConfig: makeSandboxConfig('x') })
    return runtime.seconds() - startSeconds
  }
  const nginxPullSeconds = measurePull('nginx')
  expect(nginxPullSeconds).toBeGreaterThan(72 / 40 + 0.3)
  expect(nginxPullSeconds).toBeLessThan(72 / 40 + 0.7)
  // The 28.2 MB base layer is already present.
  expect(measurePull('redis')).toBeLessThan(22.4 / 40 + 0.7)
  expect(measurePull('nginx')).toBeLessThan(0.7)
  const pull = { method: 'PullImage', image: 'mongo', sandboxConfig: makeSandboxConfig('x') } as const
  const ids = [runtime.send(pull), runtime.send(pull)]
  runtime.simulator.runUntil(seconds(60))
  expect(ids.map((id) => runtime.state.results[id]?.ok)).toEqual([true, true])
  const pulls = runtime.trace.filter(
    (event) => event.type === 'runtime' && 'step' in event && event.step === 'pull-started',
  )
  expect(pulls.map((event) => ('image' in event ? event.image : ''))).toEqual([
    'nginx',
    'redis',
    'nginx',
    'mongo',
  ])
})

test('fails to start a container whose executable is not in the image', () => {
  const runtime = new TestRuntime([PAUSE, 'busybox'])
  runtime.mustCall({ method: 'UpdateRuntimeConfig', podCIDR: '10.244.1.0/24' })
  const sandboxConfig = makeSandboxConfig('web')
  const { sandboxId } = runtime.mustCall({ method: 'RunPodSandbox', config: sandboxConfig })
  const container = { metadata: { name: 'app', attempt: 0 }, image: 'busybox', command: ['nosuch'] }
  const { containerId } = runtime.mustCall({
    method: 'CreateContainer',
    sandboxId,
    config: container,
    sandboxConfig,
  })
  expect(runtime.call({ method: 'StartContainer', containerId })).toMatchObject({
    ok: false,
    error: { message: expect.stringContaining('exec: "nosuch": executable file not found in $PATH') },
  })
  expect(runtime.mustCall({ method: 'ContainerStatus', containerId })).toMatchObject({
    state: 'CONTAINER_EXITED',
    exitCode: 128,
    reason: 'StartError',
  })
})

test('returns NotFound for unknown containers and sandboxes', () => {
  const runtime = new TestRuntime()
  for (const call of [
    { method: 'ContainerStatus', containerId: 'x' },
    { method: 'PodSandboxStatus', sandboxId: 'x' },
    { method: 'StartContainer', containerId: 'x' },
  ] as const)
    expect(runtime.call(call)).toMatchObject({ ok: false, error: { code: 'NotFound' } })
})
