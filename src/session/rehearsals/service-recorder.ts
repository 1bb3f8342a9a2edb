// Records how each Service fares: the prober's requests with the Pod that each went to, and the outages.

import type { Pod, Service } from '../../cluster/api/objects.ts'
import { objectKey } from '../../cluster/api/objects.ts'
import type { Passage } from '../../cluster/network/datapath/hops.ts'
import type { RequestResult, TrafficRequest } from '../../cluster/network/traffic.ts'
import { PROBER, probedPort } from '../../cluster/prober.ts'
import type { Message } from '../../kernel/process.ts'
import type { RecordedEvent, TraceEvent } from '../../kernel/trace.ts'
import { isMessage } from '../../kernel/trace.ts'
import { lastPodObject } from '../application/owners.ts'
import { selects } from '../diagnosis/causes/endpoints.ts'
import type { Cluster } from '../diagnosis/cluster.ts'
import { isLeaving, SECOND } from '../diagnosis/cluster.ts'
import { subjectOf } from '../diagnosis/subject.ts'
import type { CountedRequest, Outage } from '../exports/request-count.ts'
import { outagesIn, podsBehind } from '../exports/request-count.ts'
import type { Branch } from '../history/branch.ts'
import { lazyClusterAt } from './driver.ts'
import { isDark, servingPods } from './workloads.ts'

/** The state of the Pod that a failed request went to. `none`: the rules had no Pod. `error`: it answered with one. */
export type Failure = 'none' | 'dark' | 'stopping' | 'starting' | 'error' | 'other'

export interface Request extends CountedRequest {
  /** The address that the rules chose. */
  address?: string
  /** For a failed request. `subject` is the workload of its Pod, or empty. */
  loss?: { readonly failure: Failure; readonly subject: string }
}

/** The prober reaches a Service that has an address for all nodes, and a TCP port. The others are judged by their ready Pods. */
export const isProbed = ({ spec }: Service): boolean =>
  spec.clusterIP !== 'None' && spec.internalTrafficPolicy !== 'Local' && probedPort(spec) !== undefined

export class ServiceRecord {
  readonly service: Service
  readonly id: string
  /** Oldest first. */
  readonly requests: Request[] = []
  /** For a Service that is not probed: the times at which it lost its last Pod and got one again, in turn. */
  readonly turns: number[] = []

  constructor(service: Service) {
    this.service = service
    this.id = objectKey(service)
  }

  /** @param end an outage that still lasts ends here */
  outages(end: number): readonly Outage[] {
    if (isProbed(this.service)) return outagesIn(this.requests, end)
    const { turns } = this
    const all = turns.flatMap((from, index) =>
      index % 2 === 0 ? [{ from, to: turns[index + 1] ?? end }] : [],
    )
    return all.filter(({ from, to }) => to - from >= SECOND)
  }
}

export class ServiceRecorder {
  readonly records: readonly ServiceRecord[]
  private readonly branch: Branch
  private readonly byAddress: ReadonlyMap<string | undefined, ServiceRecord>
  private readonly unprobed: readonly ServiceRecord[]
  /** By the `seq` of their first message. */
  private readonly open = new Map<number, { readonly record: ServiceRecord; readonly request: Request }>()
  /** The uids of the Pods that have been on a node without power. Their records may be outdated after its start, too. */
  private readonly interrupted = new Set<string>()

  constructor(branch: Branch, services: readonly Service[]) {
    this.branch = branch
    this.records = services.map((service) => new ServiceRecord(service))
    this.byAddress = new Map(this.records.map((record) => [record.service.spec.clusterIP, record]))
    this.unprobed = this.records.filter(({ service }) => !isProbed(service))
  }

  /** @param length the number of events up to this one */
  read(event: TraceEvent, length: number): void {
    if (isMessage(event)) {
      if (event.from !== PROBER || event.type !== 'traffic-request') return
      const record = this.byAddress.get((event.message as Message & TrafficRequest).request.host)
      const request = { at: event.at, pod: null, isServed: null, behind: [] }
      record?.requests.push(request)
      if (record !== undefined) this.open.set(event.seq, { record, request })
    } else if (event.type === 'hops') this.noteTarget(event.passage as Passage)
    else if (event.type === 'packet' && event.step !== 'routed') this.noteEnd(event, length)
    else if (event.type === 'host') {
      const cluster = lazyClusterAt(this.branch, length, event.at)
      if (event.step === 'down')
        for (const pod of cluster.podsOn(event.target)) this.interrupted.add(pod.metadata.uid)
      this.countPods(this.unprobed, cluster)
    } else if (event.type === 'storage' && event.key.startsWith('/registry/pods/')) {
      const pod = (event.object ?? event.previous) as Pod
      const affected = this.unprobed.filter(({ service }) => selects(service, pod))
      if (affected.length > 0) this.countPods(affected, lazyClusterAt(this.branch, length, event.at))
    }
  }

  private countPods(records: readonly ServiceRecord[], cluster: Cluster): void {
    for (const { service, turns } of records) {
      const isDown = servingPods(cluster, service).length === 0
      if (isDown === (turns.length % 2 === 0)) turns.push(cluster.view.now)
    }
  }

  private noteTarget({ request: firstSeq, target, flow }: Passage): void {
    const { request } = this.open.get(firstSeq) ?? {}
    if (request === undefined || target === undefined || flow !== 'client') return
    request.pod = target.pod.replace(/.*\//, '')
    request.address = target.address
  }

  private noteEnd(event: RecordedEvent & { readonly type: 'packet' }, length: number): void {
    const result = event.packet as RequestResult
    const { record, request } = this.open.get(result.visit) ?? {}
    if (record === undefined || request === undefined) return
    this.open.delete(result.visit)
    // A Pod that says "not found" to our path has answered.
    request.isServed = result.kind === 'answered' && result.status < 500
    if (request.isServed) return
    const cluster = lazyClusterAt(this.branch, length, event.at)
    const { namespace } = record.service.metadata
    const pod = request.pod === null ? undefined : lastPodObject(cluster, `${namespace}/${request.pod}`)
    request.behind = podsBehind(cluster.view, record.id)
    request.loss =
      pod === undefined
        ? { failure: 'none', subject: '' }
        : {
            failure: this.failureOf(cluster, pod, request, result),
            subject: subjectOf(cluster.workloadOf(pod)),
          }
  }

  private failureOf(cluster: Cluster, pod: Pod, { address }: Request, { kind }: RequestResult): Failure {
    if (kind === 'answered') return 'error'
    if (isDark(cluster, pod) || this.interrupted.has(pod.metadata.uid)) return 'dark'
    // A StatefulSet's next Pod has the same name.
    if (isLeaving(pod) || pod.status.podIP !== address) return 'stopping'
    return kind === 'refused' ? 'starting' : 'other'
  }
}
