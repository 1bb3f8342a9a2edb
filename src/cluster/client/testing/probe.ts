// The "probe" is a test process that wraps a client and logs its informer changes and task results. It is
// unrelated to container probes.

import { micros, seconds } from '../../../simulator/micros.ts'
import type { Message, ProcessDefinition } from '../../../simulator/process.ts'
import { hostName, processId } from '../../../simulator/process.ts'
import { Simulator } from '../../../simulator/simulator.ts'
import type { Task, TaskTable } from '../../../simulator/task.ts'
import { createTaskTable, TaskRunner } from '../../../simulator/task.ts'
import type { TraceEvent } from '../../../simulator/trace.ts'
import { isRequest } from '../../api/messages.ts'
import type { Pod } from '../../api/objects.ts'
import { NODES, PODS } from '../../api/resources.ts'
import { createClusterNetwork } from '../../network/network.ts'
import type { ClientState } from '../client.ts'
import { Client } from '../client.ts'
import type { EventRecorderState } from '../event-recorder.ts'
import { createEventRecorderState, EventRecorder, eventRecorderTasks } from '../event-recorder.ts'
import type { LeaderElectionState } from '../leader-election.ts'
import { createLeaderElectionState, LeaderElection, leaderElectionTasks } from '../leader-election.ts'
import type { ApiResult } from '../requests.ts'
import { api } from '../requests.ts'
import type { FakeApiserverState, FakeCommand } from './fake-apiserver.ts'
import { fakeApiserver } from './fake-apiserver.ts'

export interface ProbeState {
  readonly client: ClientState
  readonly tasks: TaskTable
  readonly recorder: EventRecorderState
  readonly election: LeaderElectionState
  /** Entries such as `add web-1`, `synced` or `NotFound`, each prefixed with the time in seconds. */
  readonly log: string[]
  readonly config: ProbeConfig
}

export interface ProbeConfig {
  readonly qps?: number
  readonly burst?: number
  /** If true, the process runs leader election instead of informers. */
  readonly elect?: boolean
}

type Command =
  | { readonly type: 'get'; readonly name: string; readonly timeoutMicros?: number }
  | { readonly type: 'record'; readonly message: string; readonly reason: string }

const byNode = (pod: Pod): readonly string[] => [pod.spec.nodeName ?? '']

function* getPod(name: string, timeoutMicros: number | undefined): Task<ApiResult<Pod>> {
  return yield* api.get(PODS, 'default', name, timeoutMicros === undefined ? {} : { timeoutMicros })
}

const appendLog = (state: ProbeState, now: number, text: string): void => {
  state.log.push(`${(now / 1_000_000).toFixed(1)} ${text}`)
}

const client = new Client<ProbeState>({
  state: (state) => state.client,
  informers: [{ ref: PODS, indexes: { 'by-node': (object) => byNode(object as Pod) } }, { ref: NODES }],
  onChange: (state, { type, object }, { now }) => appendLog(state, now, `${type} ${object.metadata.name}`),
  onSynced: (state, { now }) => appendLog(state, now, 'synced'),
  onResolved: (state, token, value, context) => runner.resolve(state, token, value, context),
})
const startTask = (
  state: ProbeState,
  name: string,
  args: readonly unknown[],
  context: Parameters<typeof runner.start>[3],
): void => {
  runner.start(state, name, args, context)
}
const recorder = new EventRecorder<ProbeState>({ state: (state) => state.recorder, startTask })
const election = new LeaderElection<ProbeState>({
  state: (state) => state.election,
  startTask,
  recordEvent: (state, draft, context) => recorder.record(state, draft, context),
  onStartedLeading: (state, { now }) => appendLog(state, now, 'leads'),
  onStoppedLeading: (state, { now }) => appendLog(state, now, 'no longer leads'),
})
const runner: TaskRunner<ProbeState> = new TaskRunner<ProbeState>({
  functions: { getPod, ...eventRecorderTasks, ...leaderElectionTasks },
  table: (state) => state.tasks,
  perform: (state, effect, token, context) =>
    client.perform(state, effect, token, context) ?? { value: undefined },
  finished(state, task, result, context) {
    if (
      recorder.handleTaskFinished(state, task, context) ||
      election.handleTaskFinished(state, task, result, context)
    )
      return
    const response = result as ApiResult<Pod>
    appendLog(
      state,
      context.now,
      response.ok ? `got ${response.object.metadata.name}` : `${response.status.reason}`,
    )
  },
})

const probe: ProcessDefinition<ProbeState, ProbeConfig> = {
  kind: 'probe',
  init: (id, config) => {
    const { qps, burst } = config
    const limits = { ...(qps === undefined ? {} : { qps }), ...(burst === undefined ? {} : { burst }) }
    return {
      client: client.init(SERVER, 'probe', { userAgent: 'probe', ...limits }),
      tasks: createTaskTable(),
      recorder: createEventRecorderState('probe', ''),
      election: createLeaderElectionState('kube-system', 'probe', id),
      log: [],
      config,
    }
  },
  handle(state, delivery, context) {
    if (client.handle(state, delivery, context) || election.handle(state, delivery, context)) return
    const message = delivery.message as Command | { readonly type: 'start' }
    if (message.type === 'start') {
      if (state.config.elect === true) election.start(state, context)
      else client.start(state, context)
    } else if (message.type === 'get') {
      runner.start(state, 'getPod', [message.name, message.timeoutMicros], context)
    } else {
      const object = { kind: 'Pod', apiVersion: 'v1', namespace: 'default', name: 'web', uid: 'u' }
      recorder.record(
        state,
        { object, type: 'Normal', reason: message.reason, message: message.message },
        context,
      )
    }
  },
}

const SERVER = processId('kube-apiserver-1')

export class ProbeHarness {
  readonly events: TraceEvent[] = []
  readonly simulator: Simulator

  constructor(probes: Readonly<Record<string, ProbeConfig>> = { probe: {} }) {
    this.simulator = new Simulator({
      definitions: {
        'kube-apiserver': fakeApiserver as ProcessDefinition,
        probe: probe as ProcessDefinition,
      },
      network: createClusterNetwork([]),
      seed: 3,
      onEvent: (event) => this.events.push(event),
    })
    this.simulator.addHost(hostName('server'), 'host')
    this.simulator.spawn(SERVER, 'kube-apiserver', hostName('server'), {})
    for (const [name, config] of Object.entries(probes)) {
      this.simulator.addHost(hostName(name), 'host')
      this.simulator.spawn(processId(name), 'probe', hostName(name), config)
    }
  }

  runFor(durationSeconds: number): void {
    this.simulator.runUntil(micros(this.simulator.now + seconds(durationSeconds)))
  }

  sendToServer(command: FakeCommand): void {
    this.simulator.command(SERVER, command)
  }

  sendToProbe(command: Command, name = 'probe'): void {
    this.simulator.command(processId(name), command as Message)
  }

  crash(name: string, restartAfterMicros: number): void {
    const process = processId(name)
    this.simulator.inject(
      'crash',
      name,
      [{ op: 'crash', process, reason: 'test', restartAfterMicros }],
      [],
      null,
    )
  }

  state(name = 'probe'): ProbeState {
    return this.simulator.stateOf(processId(name)) as ProbeState
  }

  serverState(): FakeApiserverState {
    return this.simulator.stateOf(SERVER) as FakeApiserverState
  }

  log(name = 'probe'): readonly string[] {
    return this.state(name).log
  }

  /**
   * Returns the requests that contain `substring`, formatted as `GET /api/v1/pods?…`, with their times in
   * seconds.
   */
  requests(substring: string): readonly { readonly at: number; readonly line: string }[] {
    return this.events.flatMap((event) => {
      if (!isRequest(event)) return []
      const { method, path, query } = event.message.request
      const line = `${method} ${path}?${new URLSearchParams(query).toString()}`
      return line.includes(substring) ? [{ at: event.at / 1_000_000, line }] : []
    })
  }

  informer() {
    const state = this.state()
    return {
      get: (key: string) => client.get(state, PODS, key),
      list: () => client.list(state, PODS).map(({ metadata }) => metadata.name),
      onNode: (node: string) =>
        client.byIndex(state, PODS, 'by-node', node).map(({ metadata }) => metadata.name),
      synced: () => client.hasSynced(state),
    }
  }
}
