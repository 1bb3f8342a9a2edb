// A simulator with a fake apiserver and the controller-manager, for testing individual controllers.

import { formatTime } from '../../../linux/encodings/time.ts'
import type { Micros } from '../../../simulator/micros.ts'
import { seconds } from '../../../simulator/micros.ts'
import type { ProcessDefinition } from '../../../simulator/process.ts'
import { hostName, processId } from '../../../simulator/process.ts'
import { Simulator } from '../../../simulator/simulator.ts'
import type { LocalEvent, RecordedEvent, TraceEvent } from '../../../simulator/trace.ts'
import { isRequest } from '../../api/messages.ts'
import type { KubeObject, Pod } from '../../api/objects.ts'
import type { ResourceRef } from '../../api/resources.ts'
import type { FakeApiserverState, FakeCommand } from '../../client/testing/fake-apiserver.ts'
import { breakWatches, fakeApiserver } from '../../client/testing/fake-apiserver.ts'
import { createClusterNetwork } from '../../network/network.ts'
import { lazyCode } from '../../testing/lazy-code.ts'
import { createDefaultControllerManager } from '../index.ts'

const APISERVER = processId('kube-apiserver-1')
const MANAGER = processId('kube-controller-manager-1')

export function bootControllers(
  controllers: readonly string[],
  servedKinds: readonly ResourceRef<KubeObject>[] = [],
) {
  return new ControllerHarness(controllers, servedKinds)
}

class ControllerHarness {
  readonly events: TraceEvent[] = []
  readonly simulator: Simulator

  constructor(controllers: readonly string[], servedKinds: readonly ResourceRef<KubeObject>[]) {
    this.simulator = new Simulator({
      definitions: {
        'kube-apiserver': fakeApiserver as ProcessDefinition,
        'kube-controller-manager': createDefaultControllerManager(servedKinds) as ProcessDefinition,
      },
      network: createClusterNetwork([]),
      seed: 1,
      lazyCode,
      onEvent: (event: TraceEvent) => this.events.push(event),
    })
    this.simulator.addHost(hostName('control-plane-1'), 'control-plane')
    this.simulator.spawn(APISERVER, 'kube-apiserver', hostName('control-plane-1'), {})
    const config = { apiserver: APISERVER, controllers }
    this.simulator.spawn(MANAGER, 'kube-controller-manager', hostName('control-plane-1'), config)
  }

  get now(): number {
    return this.simulator.now
  }

  runFor(durationSeconds: number): void {
    this.simulator.runUntil((this.simulator.now + seconds(durationSeconds)) as Micros)
  }

  command(command: FakeCommand): void {
    this.simulator.command(APISERVER, command)
  }

  put(resource: string, object: KubeObject): void {
    this.command({ type: 'put', resource, object })
  }

  remove(resource: string, name: string, namespace = 'default'): void {
    this.command({ type: 'remove', resource, namespace, name })
  }

  breakWatches(...listPaths: readonly string[]): void {
    for (const command of breakWatches(...listPaths)) this.command(command)
  }

  list<T extends KubeObject>(resource: string): T[] {
    const state = this.simulator.stateOf(APISERVER) as FakeApiserverState
    return state.objects
      .toArray()
      .filter(([key]) => key.startsWith(`${resource}/`))
      .map(([, object]) => object as T)
  }

  /** Runs the simulation and marks new Pods as ready every half second. */
  runWithKubelets(durationSeconds: number): void {
    const deadline = this.now + seconds(durationSeconds)
    while (this.now < deadline) {
      this.runFor(0.5)
      this.makePodsReady()
    }
  }

  makePodsReady(): void {
    for (const pod of this.list<Pod>('pods')) {
      if (pod.status.phase === 'Running') continue
      const condition = { type: 'Ready', status: 'True', lastTransitionTime: formatTime(this.now) }
      this.put('pods', {
        ...pod,
        status: { ...pod.status, phase: 'Running', conditions: [condition] },
      } as Pod)
    }
  }

  trace<Type extends LocalEvent['type']>(type: Type): Extract<RecordedEvent, { type: Type }>[] {
    return this.events.filter((event): event is Extract<RecordedEvent, { type: Type }> => event.type === type)
  }

  /**
   * Returns the controllers' write requests, excluding Leases. Random name suffixes in Event messages are
   * replaced with `*`.
   */
  writes(): string[] {
    return this.requests().flatMap(({ line }) => (line.startsWith('GET') ? [] : [line]))
  }

  requests(): { readonly at: number; readonly line: string }[] {
    const requests: { readonly at: number; readonly line: string }[] = []
    for (const event of this.events) {
      if (!isRequest(event)) continue
      const { method, path, body } = event.message.request
      if (path.includes('/leases')) continue
      requests.push({ at: event.at, line: `${method} ${path}${summarizeBody(path, body)}` })
    }
    return requests
  }

  /** Returns the `fact` (the controller's explanation) of each trace event that starts a reconcile. */
  initialFacts(): readonly object[] {
    return this.trace('reconcile')
      .filter(({ step }) => step === 'start')
      .map(({ fact }) => fact)
  }
}

function summarizeBody(path: string, body: unknown): string {
  if (path.endsWith('/status')) return ` ${JSON.stringify((body as { status: unknown }).status)}`
  if (!path.endsWith('/events')) return ''
  const { reason, message } = body as { reason: string; message: string }
  return ` ${reason} ${message.replace(/-[0-9a-z]{4,}$/, '-*')}`
}
