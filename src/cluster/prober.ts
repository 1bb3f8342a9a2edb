// The prober sends requests to Services for a rehearsal. Its machine has a Pod range and a kube-proxy, but no kubelet: no Node
// stands for it, so it takes no Pods, and counts in no spread. It watches the Pods, and asks often only while something changes.

import type { Address } from '../kernel/address.ts'
import { micros, milliseconds, seconds } from '../kernel/micros.ts'
import type { Context, Delivery, Message, ProcessDefinition } from '../kernel/process.ts'
import { processId } from '../kernel/process.ts'
import type { NetworkAnswer, NetworkRequest } from '../linux/sockets/requests.ts'
import { addressOfMachine, PROBER_HOST } from './api/machine-names.ts'
import type { Labels, Pod, Service } from './api/objects.ts'
import { PODS } from './api/resources.ts'
import type { ClientState, InformerChange } from './client/index.ts'
import { Client } from './client/index.ts'
import { networkOf } from './network/addresses.ts'
import type { Asking } from './network/pending-requests.ts'
import { ask, asking, heard, isAnswer } from './network/pending-requests.ts'
import type { ProbeServiceMessage } from './network/request-streams.ts'
import type { Asker, TrafficAnswer } from './network/traffic.ts'

export const PROBER = processId(`${PROBER_HOST}/prober`)
/** No node gets this range before the 32,768th. */
export const PROBER_RANGE = '10.255.255.0/24'

/** A Pod that stops gets requests for up to a second, until the next sync of kube-proxy. Such a gap must not be missed. */
const DENSE = { every: milliseconds(100), lasts: milliseconds(1_500) }
/** After a change, and after each request that a Pod has failed. */
const ALERT = { every: milliseconds(800), lasts: seconds(8) }
const IDLE_EVERY = seconds(10)

interface Target {
  readonly service: string
  readonly request: NetworkRequest
  readonly selector: Labels
  denseUntil: number
  alertUntil: number
  /** The time of its next request. Timers for other times are outdated. */
  dueAt: number
}

export interface ProberState {
  readonly client: ClientState
  /** The waiter of a request is its stream. */
  readonly asking: Asking<number>
  /** By their streams: the `seq` of the command that first named each. */
  readonly targets: Record<number, Target>
}

interface DueMessage extends Message {
  readonly type: 'probe-due'
  readonly stream: number
}

/** The one port of a Service that the prober asks: the first for TCP that doesn't look like a side entrance. */
export function probedPort({ ports = [] }: Service['spec']) {
  const all = ports.filter(({ protocol = 'TCP' }) => protocol === 'TCP')
  return all.find(({ name = '' }) => !/metrics|prom|health|admin|status/.test(name)) ?? all[0]
}

const ASKER: Asker = Object.freeze({ address: addressOfMachine(PROBER_HOST), pod: '' })

const client = new Client<ProberState>({
  state: (state) => state.client,
  informers: [{ ref: PODS }],
  onChange: notePod,
  onSynced() {},
  onResolved() {},
})

export const prober: ProcessDefinition<ProberState, { readonly apiserver: Address }, Message> = {
  kind: 'prober',
  pings: ['kube-apiserver'],
  init: (_id, { apiserver }, { now }) => ({
    client: client.init(apiserver, 'kubernetes-admin', { userAgent: 'vitrine-prober' }),
    asking: asking(now),
    targets: {},
  }),
  handle(state, delivery, context) {
    if (isAnswer(delivery)) noteAnswer(state, delivery, context)
    else if (delivery.type === 'probe-due') sendIfDue(state, delivery.message as DueMessage, context)
    else if (delivery.type.startsWith('probe-service'))
      noteOrder(state, delivery.message as ProbeServiceMessage, context)
    else if (delivery.type === 'start') client.start(state, context)
    else client.handle(state, delivery, context)
  },
}

const entriesOf = ({ targets }: ProberState): readonly (readonly [stream: number, Target])[] =>
  Object.entries(targets).map(([stream, target]) => [Number(stream), target])

function noteOrder(
  state: ProberState,
  { service, request, selector }: ProbeServiceMessage,
  context: Context,
): void {
  const known = entriesOf(state).find(([, target]) => target.service === service)
  if (known !== undefined) return hurry(...known, context)
  const target = { service, request, selector, denseUntil: 0, alertUntil: 0, dueAt: Number.MAX_SAFE_INTEGER }
  state.targets[context.cause] = target
  // Its machine needs a moment for its rules.
  plan(context.cause, target, seconds(1), context)
}

const isServing = ({ metadata, status }: Pod): boolean =>
  metadata.deletionTimestamp === undefined &&
  status.conditions?.some((one) => one.type === 'Ready' && one.status === 'True') === true

function notePod(state: ProberState, { type, object, previous }: InformerChange, context: Context): void {
  if (previous === undefined) return
  const hasTurned = (type !== 'delete' && isServing(object as Pod)) !== isServing(previous as Pod)
  // A Pod that is leaving may serve until its containers end.
  if (!hasTurned && object.metadata.deletionTimestamp === undefined) return
  const { namespace, labels = {} } = object.metadata
  for (const [stream, target] of entriesOf(state)) {
    const isSelected = Object.entries(target.selector).every(([key, value]) => labels[key] === value)
    if (!isSelected || !target.service.startsWith(`${namespace}/`)) continue
    if (hasTurned) hurry(stream, target, context)
    else plan(stream, target, ALERT.every, context)
  }
}

function hurry(stream: number, target: Target, context: Context): void {
  target.denseUntil = context.now + DENSE.lasts
  target.alertUntil = context.now + ALERT.lasts
  if (target.dueAt > context.now + DENSE.every) plan(stream, target, 0, context)
}

/** Brings the next request forward. */
function plan(stream: number, target: Target, after: number, context: Context): void {
  if (target.dueAt <= context.now + after) return
  target.dueAt = context.now + after
  const message: DueMessage = { type: 'probe-due', stream }
  context.timer(micros(after), message)
}

function sendIfDue(state: ProberState, { stream }: DueMessage, context: Context): void {
  const target = state.targets[stream]
  const { now } = context
  if (target?.dueAt !== now) return
  context.cause = 0
  ask(state.asking, ASKER, networkOf(PROBER_HOST), target.request, stream, context, stream)
  target.dueAt = Number.MAX_SAFE_INTEGER
  const pause = now < target.denseUntil ? DENSE.every : now < target.alertUntil ? ALERT.every : IDLE_EVERY
  plan(stream, target, pause, context)
}

function noteAnswer(state: ProberState, delivery: Delivery, context: Context): void {
  const one = heard(state.asking, delivery, context)
  const target = state.targets[one?.waiter ?? 0]
  if (one === null || target === undefined) return
  const answer = one.answer as NetworkAnswer
  if (answer.kind === 'answered' && answer.status < 500) return
  // The rules have no endpoint. That ends only with the change of a Pod.
  if (answer.kind === 'refused' && (delivery.message as TrafficAnswer).target === null) return
  target.alertUntil = context.now + ALERT.lasts
  plan(one.waiter, target, ALERT.every, context)
}
