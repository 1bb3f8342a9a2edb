// Stores the events of a segment (the part of a trace between two checkpoints) and pairs requests with their
// responses.
import type { ApiMessage, RequestMessage } from '../../cluster/api/messages.ts'
import type { CriRequestMessage } from '../../cluster/node/runtime/cri.ts'
import type { CowMap } from '../../simulator/collections/cow-map.ts'
import type { Delivery } from '../../simulator/process.ts'
import type { TraceEvent } from '../../simulator/trace.ts'

export interface SegmentBody {
  readonly events: TraceEvent[]
  readonly digests: number[]
  /**
   * For each event, the number of background (`noise`) events from the start of the recording up to and
   * including it.
   */
  readonly noiseCounts: number[]
  /** Maps the `seq` of a response or watch event to the `seq` of its request. */
  readonly requestByResponse: Map<number, number>
  /** Maps the `seq` of a request to the `seq` of its response. */
  readonly responseByRequest: Map<number, number>
}

export const emptyBody = (): SegmentBody => ({
  events: [],
  digests: [],
  noiseCounts: [],
  requestByResponse: new Map(),
  responseByRequest: new Map(),
})

export function appendToBody(body: SegmentBody, event: TraceEvent, digest: number, noiseCount: number): void {
  body.events.push(event)
  body.digests.push(digest)
  body.noiseCounts.push(noiseCount)
}

/** The request message types whose names do not end in `request`. */
const OTHER_REQUEST_TYPES: ReadonlySet<string> = new Set(['etcd-watch-create', 'cri', 'cni'])

/**
 * Returns true for CRI calls that may take many seconds: pulling an image, or stopping a container with a
 * grace period.
 */
export const isSlowRequest = ({ message, type }: Delivery): boolean =>
  type === 'cri' && /^(Pull|Stop)/.test((message as Partial<CriRequestMessage>).call?.method ?? '')

/** Returns true for a watch request, which can receive multiple messages in response. */
export const isWatchRequest = ({ message, type }: Delivery): boolean =>
  type === 'etcd-watch-create' ||
  (type === 'request' && 'watch' in ((message as Partial<RequestMessage>).request?.query ?? {}))

/**
 * Adds a request to `openRequests`, or pairs a response with its open request. A watch is stored with a
 * negative `seq`, which keeps it open after a response.
 */
export function pairMessage(openRequests: CowMap<number>, body: SegmentBody | null, event: Delivery): void {
  const { type, id } = event.message as ApiMessage | { type: string; id?: number }
  if (id === undefined) return
  if (type.endsWith('request') || OTHER_REQUEST_TYPES.has(type)) {
    openRequests.set(`${event.from}>${event.to}/${id}`, isWatchRequest(event) ? -event.seq : event.seq)
    return
  }
  const key = `${event.to}>${event.from}/${id}`
  const signedRequestSeq = openRequests.get(key)
  if (signedRequestSeq === undefined) return
  const isWatch = signedRequestSeq < 0
  if (!isWatch || type === 'watch-end') openRequests.delete(key)
  const requestSeq = Math.abs(signedRequestSeq)
  body?.requestByResponse.set(event.seq, requestSeq)
  if (type !== 'watch' && type !== 'etcd-watch') body?.responseByRequest.set(requestSeq, event.seq)
}
