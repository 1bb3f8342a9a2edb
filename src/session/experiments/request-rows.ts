// The row of dots above an experiment's lanes: requests to Services, requests to kube-apiserver, or any events. Times are seconds
// since the story began.

import type { ApiMessage } from '../../cluster/api/messages.ts'
import { PROBE_STREAM } from '../../cluster/api/probe-stream.ts'
import type { RequestResult, TrafficRequest } from '../../cluster/network/traffic.ts'
import type { LocalizedText } from '../../kernel/localized-text.ts'
import type { Message } from '../../kernel/process.ts'
import type { TraceEvent } from '../../kernel/trace.ts'
import { isMessage } from '../../kernel/trace.ts'
import type { Pattern, RequestOf } from '../projections/milestones.ts'
import { passageOf } from '../projections/passage-facts.ts'
import { text } from '../projections/phrases/phrase.ts'
import type { Experiment } from '../scenarios/experiment/experiment-schema.ts'
import { durationMicros } from '../scenarios/scenario.ts'
import type { LossCause } from './lost-requests.ts'
import { causeOfLoss } from './lost-requests.ts'
import type { PodLanes } from './pod-lanes.ts'

export interface EndedRequest {
  readonly at: number
  readonly isLost: boolean
  /** True if it is lost only because its success came too late. */
  readonly isSlow?: boolean
  /** The time until its end, or so far. */
  readonly seconds: number
  readonly cause?: LossCause
}

export interface RequestRow {
  readonly title: LocalizedText
  read(event: TraceEvent, at: number): void
  /** The requests whose fate is known by now. */
  ended(now: number): readonly EndedRequest[]
}

interface Sources {
  readonly fits: (pattern: Pattern, event: TraceEvent) => boolean
  readonly requestOf: RequestOf
  readonly pods: readonly PodLanes[]
}

export function requestRowOf(declared: Experiment['requests'], sources: Sources): RequestRow {
  if (declared === undefined) return streamRow(sources)
  if ('on' in declared)
    return apiRow(declared.title, declared.on, durationMicros(declared.within) / 1_000_000, sources)
  const ended: EndedRequest[] = []
  return {
    title: declared.title,
    read(event, at) {
      const isLost = sources.fits(declared.lost, event)
      if (isLost || sources.fits(declared.ok, event)) ended.push({ at, isLost, seconds: 0 })
    },
    ended: () => ended,
  }
}

/** The requests of all request streams. A lost one is also a dot on the Pod to which it was sent. */
function streamRow({ pods }: Sources): RequestRow {
  const commands = new Set<number>()
  const open = new Map<number, { readonly at: number; target: string }>()
  const ended: EndedRequest[] = []
  const end = (result: RequestResult, now: number): void => {
    const request = open.get(result.visit)
    if (request === undefined) return
    open.delete(result.visit)
    const { at, target } = request
    const isLost = result.kind !== 'answered' || result.status >= 400
    for (const lanes of pods) lanes.noteRequest(target, isLost, at)
    const facts = isLost ? pods.flatMap((lanes) => lanes.facts()) : []
    const isShort = pods.some((lanes) => lanes.lacksRefusedPod())
    // Without lanes of Pods, nothing is known of the cause.
    const cause = isLost && pods.length > 0 ? { cause: causeOfLoss(result, target, facts, isShort) } : {}
    ended.push({ at, isLost, seconds: now - at, ...cause })
  }
  return {
    title: text('Visitors', '访客'),
    read(event, at) {
      if (isMessage(event)) {
        if (event.type !== 'traffic-request') return
        const { visit, stream } = event.message as Message & TrafficRequest
        // A stream's first request has no number. Its cause is the command.
        const isOfStream = stream === 0 ? commands.has(event.cause) : stream !== PROBE_STREAM
        if (visit === 0 && isOfStream) open.set(event.seq, { at, target: '' })
      } else if (event.type === 'command' && event.command.type === 'send-requests') commands.add(event.seq)
      else if (event.type === 'packet' && event.step !== 'routed') end(event.packet as RequestResult, at)
      else if (event.type === 'hops') {
        const { request = 0, target } = passageOf(event) ?? {}
        const known = open.get(request)
        if (known !== undefined && target !== undefined && target.pod !== '') known.target = target.pod
      }
    },
    ended: () => ended,
  }
}

function apiRow(
  title: LocalizedText,
  on: Pattern,
  patience: number,
  { fits, requestOf }: Sources,
): RequestRow {
  const open = new Map<number, number>()
  const ended: EndedRequest[] = []
  return {
    title,
    read(event, now) {
      if (!isMessage(event)) return
      if (event.type === 'request' && fits(on, event)) open.set(event.seq, now)
      const seq = event.type === 'response' && open.size > 0 ? (requestOf(event)?.seq ?? 0) : 0
      const at = open.get(seq)
      if (at === undefined) return
      open.delete(seq)
      const { status } = (event.message as ApiMessage & { type: 'response' }).response
      const isSlow = status < 400 && now - at > patience
      ended.push({ at, isLost: status >= 400 || isSlow, isSlow, seconds: now - at })
    },
    ended: (now) => [
      ...ended,
      ...[...open.values()]
        .filter((at) => now - at > patience)
        .map((at) => ({ at, isLost: true, seconds: now - at })),
    ],
  }
}
