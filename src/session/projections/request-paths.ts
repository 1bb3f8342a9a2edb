// The paths of the clients' latest requests: each hop from a machine to a Pod, and the result. The diagnosis uses them to find
// where requests are lost.

import type { RequestResult, Target, TrafficRequest } from '../../cluster/network/traffic.ts'
import type { Delivery, Message } from '../../kernel/process.ts'
import type { RecordedEvent, TraceEvent } from '../../kernel/trace.ts'
import { isMessage } from '../../kernel/trace.ts'
import type { View } from './view.ts'

/** A machine has sent a request on to a Pod or to another machine. */
export interface Hop {
  /** The machine whose rules chose the target. */
  readonly machine: string
  /** The Pod that sent the request, as `namespace/name`. Empty: the sender was not a Pod. */
  readonly client: string
  readonly target: Target
}

export interface RequestPath {
  /** The `seq` of its first message. */
  readonly seq: number
  /** The number of its request stream. */
  readonly stream: number
  /** The first machine, and what it was asked for. */
  readonly entrance: string
  readonly host: string
  readonly port: number
  /** The sender's address and Pod. Both are empty for a computer outside. */
  readonly client: TrafficRequest['asker']
  /** Empty: the first machine found no target. A proxy adds a second hop. */
  readonly hops: readonly Hop[]
  /** A fault has ended or a Service has changed since the request began, so the same request might succeed now. */
  readonly isOutdated?: true
  /** Null while the request is in flight. */
  readonly end: (Pick<RequestResult, 'kind' | 'status' | 'distrust'> & { readonly at: number }) | null
}

/** The newest requests of all streams, oldest first. */
export type RequestPaths = readonly RequestPath[]

const MAX_PATHS = 160

export const requestPaths: View<RequestPaths> = { initial: [], reduce: reducePaths }

function reducePaths(paths: RequestPaths, event: TraceEvent): RequestPaths {
  if (isMessage(event)) return event.type === 'traffic-request' ? travel(paths, event) : paths
  if (paths.length > 0 && mayHelp(event)) return paths.map((path) => ({ ...path, isOutdated: true }))
  if (event.type !== 'packet' || event.step === 'routed') return paths
  const { visit: firstSeq, kind, status, distrust } = event.packet as RequestResult
  const end = { at: event.at, kind, status, ...(distrust === undefined ? {} : { distrust }) }
  return update(paths, firstSeq, (path) => ({ ...path, end }))
}

const mayHelp = (event: RecordedEvent): boolean =>
  (event.type === 'fault' && event.step === 'healed') ||
  (event.type === 'host' && event.step === 'up') ||
  (event.type === 'storage' &&
    /^\/registry\/(?:services\/specs|networkpolicies|secrets|ingress)/.test(event.key))

function travel(paths: RequestPaths, event: Delivery): RequestPaths {
  const { asker, visit: firstSeq, target, stream, request } = event.message as Message & TrafficRequest
  if (stream === 0) return paths
  if (firstSeq === 0) {
    const { host, port } = request
    const path = { seq: event.seq, stream, entrance: machineOf(event.to), host, port, client: asker }
    return [...paths.slice(1 - MAX_PATHS), { ...path, hops: [], end: null }]
  }
  if (target === null) return paths
  const hop: Hop = { machine: machineOf(event.from), client: asker.pod, target }
  return update(paths, firstSeq, (path) => ({ ...path, hops: [...path.hops, hop] }))
}

function update(paths: RequestPaths, seq: number, change: (path: RequestPath) => RequestPath): RequestPaths {
  const index = paths.findLastIndex((path) => path.seq === seq)
  const path = paths[index]
  return path === undefined ? paths : paths.with(index, change(path))
}

const machineOf = (process: string): string => process.slice(0, process.indexOf('/'))
