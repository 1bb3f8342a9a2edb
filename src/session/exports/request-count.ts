// Counts the results of one request stream, and the time in which its Service was down. It reads the events as they happen.

import type { Passage } from '../../cluster/network/datapath/hops.ts'
import type { RequestResult, TrafficRequest } from '../../cluster/network/traffic.ts'
import type { Message } from '../../kernel/process.ts'
import type { TraceEvent } from '../../kernel/trace.ts'
import { isMessage } from '../../kernel/trace.ts'
import type { ClusterView } from '../diagnosis/cluster-view.ts'
import type { Branch } from '../history/branch.ts'
import { backendsIn } from '../projections/services.ts'
import type { RequestCounts } from '../protocol/page-api.ts'

const SECOND = 1_000_000

export interface CountedRequest {
  /** Microseconds of virtual time. */
  readonly at: number
  /** The name of the Pod that it was sent to. Null: no rule has chosen one. */
  pod: string | null
  /** Null while it is on its way. */
  isServed: boolean | null
  /** For a failed request: the Pods that were listed behind the Service, and whose machines had power. */
  behind: readonly string[]
  /** For a failed request: how it ended, and the state of its Pod. */
  failure?: string
}

/** Failed requests that went the same way. */
export interface Loss {
  /** Of the first one, in microseconds. */
  readonly at: number
  readonly text: string
}

/** In microseconds of virtual time. */
export interface Outage {
  readonly from: number
  readonly to: number
}

/**
 * An outage is a row of failed requests that lasts a second or more, and in which each Pod behind the Service has failed. With two
 * dead Pods of three, rows of failures are chance: the third Pod was not asked.
 * @param end the moment at which an outage that still lasts ends
 */
export function outagesIn(requests: readonly CountedRequest[], end: number): readonly Outage[] {
  const outages: Outage[] = []
  let row: CountedRequest[] = []
  const close = (to: number): void => {
    const failed = new Set(row.map(({ pod }) => pod))
    const from = row[0]?.at ?? to
    if (to - from >= SECOND && row.some(({ behind }) => behind.every((pod) => failed.has(pod))))
      outages.push({ from, to })
    row = []
  }
  for (const request of requests) {
    if (request.isServed === false) row.push(request)
    else if (request.isServed === true && row.length > 0) close(request.at)
  }
  close(end)
  return outages
}

/** The sum of the outages. */
export const downMicros = (requests: readonly CountedRequest[], end: number): number =>
  outagesIn(requests, end).reduce((sum, { from, to }) => sum + to - from, 0)

/** The names of the Pods that are listed behind a Service, and whose machines have power. */
export function podsBehind(
  { stage: { pods, hosts }, services }: Pick<ClusterView, 'stage' | 'services'>,
  service: string,
): readonly string[] {
  const dark = pods.values().filter(({ node }) => hosts.get(node ?? '')?.up === false)
  return backendsIn(services, service, []).listed.filter((name) => !dark.some((pod) => pod.name === name))
}

const endingOf = ({ kind, status }: RequestResult): string =>
  kind === 'answered' ? `status ${status}` : kind.replaceAll('-', ' ')

export class RequestCount {
  /** `namespace/name`. */
  readonly service: string
  /** The moment at which the stream was stopped. Null: it runs. */
  stoppedAt: number | null = null
  private readonly branch: Branch
  private readonly stream: number
  /** By the `seq` of their first message, oldest first. */
  private readonly requests = new Map<number, CountedRequest>()

  /** @param stream the `seq` of the command that has started it */
  constructor(branch: Branch, stream: number, service: string) {
    this.branch = branch
    this.stream = stream
    this.service = service
  }

  read(event: TraceEvent): void {
    if (isMessage(event)) {
      if (event.type !== 'traffic-request') return
      const { visit: firstSeq, stream } = event.message as Message & TrafficRequest
      // The first request of a stream has no number, and follows from the command.
      const isOwn =
        stream === this.stream || (stream === 0 && this.requests.size === 0 && event.seq > this.stream)
      if (firstSeq === 0 && isOwn)
        this.requests.set(event.seq, { at: event.at, pod: null, isServed: null, behind: [] })
    } else if (event.type === 'hops') {
      const { request, target, flow } = event.passage as Passage
      const known = this.requests.get(request)
      if (known !== undefined && target !== undefined && flow === 'client')
        known.pod = target.pod.replace(/.*\//, '')
    } else if (event.type === 'packet' && event.step !== 'routed') {
      const result = event.packet as RequestResult
      const { visit: firstSeq, status } = result
      const known = this.requests.get(firstSeq)
      if (known === undefined) return
      known.isServed = event.step === 'answered' && status < 400
      if (known.isServed) return
      known.behind = this.podsBehind(event.at)
      known.failure = `${endingOf(result)}; ${this.targetOf(known)}`
    }
  }

  /** True while a request is on its way. */
  get isOpen(): boolean {
    return [...this.requests.values()].some(({ isServed }) => isServed === null)
  }

  get counts(): RequestCounts {
    const all = [...this.requests.values()]
    const countOf = (isServed: boolean): number => all.filter((one) => one.isServed === isServed).length
    const down = downMicros(all, this.stoppedAt ?? this.branch.head)
    return {
      served: countOf(true),
      failed: countOf(false),
      downSeconds: Math.round(down / (SECOND / 10)) / 10,
    }
  }

  /** In English, for the report of a test. */
  get losses(): readonly Loss[] {
    const groups = new Map<string, { readonly at: number; count: number }>()
    for (const { at, failure } of this.requests.values()) {
      if (failure === undefined) continue
      const group = groups.get(failure) ?? { at, count: 0 }
      group.count++
      groups.set(failure, group)
    }
    return [...groups].map(([failure, { at, count }]) => ({
      at,
      text: `${count} to ${this.service}: ${failure}`,
    }))
  }

  private targetOf({ at, pod: name }: CountedRequest): string {
    if (name === null) return 'no Pod was chosen'
    const { pods, hosts } = this.branch.projections.stage.at(this.branch.lengthAt(at))
    const pod = pods.values().find((one) => one.name === name)
    const sent = `sent to Pod ${name}`
    if (hosts.get(pod?.node ?? '')?.up === false) return `${sent}, whose node ${pod?.node} had no power`
    const isLeaving = pod === undefined || !pod.recorded || pod.deleting
    if (!isLeaving) return `${sent}, which ${pod.ready ? 'counted as' : 'was no longer'} ready`
    return `${sent}, which was stopping while the rules still named it (a preStop hook with a sleep keeps it serving)`
  }

  private podsBehind(at: number): readonly string[] {
    const { projections } = this.branch
    const length = this.branch.lengthAt(at)
    return podsBehind(
      { stage: projections.stage.at(length), services: projections.services.at(length) },
      this.service,
    )
  }
}
