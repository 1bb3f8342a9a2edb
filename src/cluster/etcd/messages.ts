// Messages between the apiserver and etcd (the subset of the v3 gRPC API that Kubernetes uses), and between
// etcd members. Values are objects shared by reference instead of bytes.
import type { ProcessId } from '../../simulator/process.ts'
import type { RaftMessage } from './raft/index.ts'

/** A key with its value and metadata, as etcd's mvccpb.KeyValue. */
export interface KeyValue {
  readonly key: string
  readonly value: unknown
  readonly createRevision: number
  readonly modRevision: number
  readonly version: number
  readonly lease: number
}

export interface RangeOp {
  readonly op: 'range'
  readonly key: string
  /** The exclusive end of the range. If absent, only `key` is read. */
  readonly end?: string
  readonly limit?: number
  /** The revision to read. If 0 or absent, reads the latest revision. */
  readonly revision?: number
  readonly countOnly?: boolean
  /** If true, the member reads its local state without contacting a quorum. */
  readonly serializable?: boolean
}

export interface PutOp {
  readonly op: 'put'
  readonly key: string
  readonly value: unknown
  readonly lease?: number
}

export interface DeleteRangeOp {
  readonly op: 'delete'
  readonly key: string
  readonly end?: string
}

/** Compares the key's `target` field with `value`. All fields of a missing key are 0. */
export interface Compare {
  readonly key: string
  readonly target: 'mod' | 'create' | 'version'
  readonly result: '=' | '!=' | '<' | '>'
  readonly value: number
}

export interface TxnOp {
  readonly op: 'txn'
  readonly compare: readonly Compare[]
  readonly success: readonly (RangeOp | PutOp | DeleteRangeOp)[]
  readonly failure: readonly (RangeOp | PutOp | DeleteRangeOp)[]
}

/**
 * Puts the key if its `modRevision` equals `expectedRevision` (0 requires that it does not exist), and
 * otherwise returns its current value. Nearly all apiserver writes use this. Models OptimisticPut with
 * GetOnFailure in etcd's client/v3/kubernetes, which sends a transaction.
 */
export interface OptimisticPutOp {
  readonly op: 'optimistic-put'
  readonly key: string
  readonly value: unknown
  readonly expectedRevision: number
  readonly lease?: number
}

/** Operations that run locally, without going through Raft. Both return the member's status. */
export type MaintenanceOp = { readonly op: 'status' } | { readonly op: 'defragment' }

export type EtcdOp =
  | MaintenanceOp
  /** Clears the alarms of all members. */
  | { readonly op: 'disarm' }
  | RangeOp
  | TxnOp
  | OptimisticPutOp
  | { readonly op: 'compact'; readonly revision: number }
  | { readonly op: 'lease-grant'; readonly ttlSeconds: number }
  | { readonly op: 'lease-revoke'; readonly lease: number }
  | { readonly op: 'lease-keepalive'; readonly lease: number }

export interface RangeResult {
  readonly op: 'range'
  readonly kvs: readonly KeyValue[]
  readonly count: number
  readonly more: boolean
}

export type OpResult =
  | RangeResult
  | { readonly op: 'put'; readonly previous: KeyValue | null }
  | { readonly op: 'delete'; readonly deleted: number; readonly previous: readonly KeyValue[] }
  | { readonly op: 'txn'; readonly succeeded: boolean; readonly responses: readonly OpResult[] }
  /**
   * `kv` is the current value after a failed put. It is null if the key does not exist or the put succeeded.
   */
  | { readonly op: 'optimistic-put'; readonly succeeded: boolean; readonly kv: KeyValue | null }
  | { readonly op: 'compact' }
  /**
   * `bytes` is the database file size, `inUse` is the part that holds data, and `alarms` lists the members
   * that are out of space.
   */
  | {
      readonly op: 'status'
      readonly bytes: number
      readonly inUse: number
      readonly quota: number
      readonly alarms: readonly string[]
      /** The leader as far as this member knows. */
      readonly leader: string | null
      readonly raftIndex: number
      readonly raftAppliedIndex: number
    }
  | { readonly op: 'lease-grant'; readonly lease: number; readonly ttlSeconds: number }
  | { readonly op: 'lease-revoke' }
  | { readonly op: 'lease-keepalive'; readonly ttlSeconds: number }

/**
 * Represents the TCP, TLS and HTTP/2 handshakes. A client sends no requests until the member has responded.
 */
export interface EtcdConnect {
  readonly type: 'etcd-connect'
  /** Identifies the attempt. The response repeats it. */
  readonly generation: number
  /**
   * The client's messages up to this trace sequence number (`seq`) were sent on connections that it has
   * closed.
   */
  readonly closedUpTo: number
}

export interface EtcdConnected {
  readonly type: 'etcd-connected'
  readonly generation: number
}

export interface EtcdRequest {
  readonly type: 'etcd-request'
  readonly id: number
  readonly request: EtcdOp
  /** The client's timeout in microseconds, if it is shorter than the server's. */
  readonly within?: number
}

export interface EtcdResponse {
  readonly type: 'etcd-response'
  readonly id: number
  /** The store's revision at the time of the response, as in etcd's response header. */
  readonly revision: number
  readonly raftTerm: number
  readonly result: OpResult | null
  /** etcd's error message, such as "etcdserver: request timed out", or null on success. */
  readonly error: string | null
}

export interface EtcdWatchCreate {
  readonly type: 'etcd-watch-create'
  readonly id: number
  readonly key: string
  readonly end?: string
  /** The first revision to deliver, or 0 to deliver only future changes. */
  readonly startRevision: number
}

export interface EtcdWatchCancel {
  readonly type: 'etcd-watch-cancel'
  readonly id: number
}

export interface EtcdEvent {
  readonly type: 'put' | 'delete'
  readonly kv: KeyValue
  readonly previous: KeyValue | null
}

/** The events of one or more complete revisions, in order. A progress notification has no events. */
export interface EtcdWatchResponse {
  readonly type: 'etcd-watch'
  readonly id: number
  readonly revision: number
  readonly events: readonly EtcdEvent[]
  /**
   * The reason the member canceled the watch, such as compaction (see `compactRevision`) or loss of the
   * leader. Null otherwise.
   */
  readonly cancelled: string | null
  readonly compactRevision: number
}

/** Requests a progress notification on each of the client's synced watches. */
export interface EtcdProgressRequest {
  readonly type: 'etcd-progress'
}

/** Carries a Raft message between members. */
export interface RaftTransport {
  readonly type: 'raft'
  readonly message: RaftMessage
  /**
   * The `seq` of the client request that led to this message. A follower's response carries the same value.
   */
  readonly trigger: number
}

/**
 * Operations that members propose internally instead of on a client's behalf. `joining` is as in `EtcdJoin`.
 */
export type MemberOp =
  | { readonly op: 'join'; readonly member: ProcessId; readonly joining: number }
  | { readonly op: 'alarm'; readonly member: ProcessId; readonly active: boolean }

/**
 * Sent to all peers by a member that lost its disk, to rejoin the cluster. In real etcd, an operator re-adds
 * the member.
 */
export interface EtcdJoin {
  readonly type: 'etcd-join'
  /** The time at which the member restarted without its disk, which identifies this rejoin. */
  readonly joining: number
}

/** Acknowledges `EtcdJoin`. The sender's subsequent messages account for the receiver's lost disk. */
export interface EtcdJoinAck {
  readonly type: 'etcd-join-seen'
  readonly joining: number
}

export type EtcdMessage =
  | EtcdConnect
  | EtcdJoin
  | EtcdJoinAck
  | EtcdRequest
  | EtcdResponse
  | EtcdWatchCreate
  | EtcdWatchCancel
  | EtcdWatchResponse
  | EtcdProgressRequest
  | RaftTransport
