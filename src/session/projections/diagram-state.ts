// The data that the diagram draws. It separates the API state (objects) from the runtime state (processes and
// containers). The reducer is in `diagram.ts`. Every table is keyed by ID so that the backend can send diffs.

import type { LocalizedText } from '../../simulator/localized-text.ts'
import type { ContainerUsage, ProbeAttempt } from '../../simulator/trace.ts'

export interface HostView {
  readonly name: string
  readonly role: string
  readonly up: boolean
  /** In bytes. Omitted if the memory usage of the host's Pods is unknown. */
  readonly memory?: { readonly used: number; readonly capacity: number }
}

export interface ProcessView {
  readonly id: string
  /** "etcd", "kube-apiserver", "kubelet", … */
  readonly kind: string
  readonly host: string
  readonly up: boolean
  readonly frozen: boolean
  /**
   * The UID of the Pod, if the process is an API client that runs in one. Such a process is listed only while
   * it runs.
   */
  readonly pod?: string
  /**
   * Why the process last exited: `stopped` by its unit or container, `crashed`, or its exit message. Omitted
   * if it has never exited.
   */
  readonly lastExit?: { readonly reason: string; readonly at: number }
  /** True if etcd's revision went back while the process was running, so that its cache can be stale. */
  readonly predatesRestore?: boolean
  /** Whether this replica holds the leader election Lease. Null for components that don't use one. */
  readonly leader: boolean | null
  /** The dependency that blocks a running controller manager or scheduler, or null if there is none. */
  readonly waitsFor: 'etcd' | 'kube-apiserver' | 'lease' | null
  /** The component's latest activity: a reconcile summary or a scheduling decision. */
  readonly activity: LocalizedText | null
  /** The `seq` and time of the event behind `activity`. */
  readonly activitySeq: number
  readonly activityAt: number
}

export interface MemberView {
  readonly id: string
  readonly up: boolean
  /** The Raft role. It is reset to `follower` when the member stops. */
  readonly role: 'follower' | 'pre-candidate' | 'candidate' | 'leader'
  readonly term: number
  readonly vote: string
  readonly leader: string
  readonly lastIndex: number
  readonly commit: number
  readonly applied: number
}

export interface NodeView {
  readonly name: string
  /** The status of the Node's Ready condition. */
  readonly ready: 'True' | 'False' | 'Unknown'
  /** True if the API says Ready although the kubelet isn't running, for example after a power failure. */
  readonly isStale: boolean
  /** True if the node has not been Ready since it joined. */
  readonly isNew: boolean
  readonly unschedulable: boolean
  /** `label` is `key` or `key=value`. */
  readonly taints: readonly { readonly label: string; readonly effect: string }[]
  readonly hasNoExecuteTaint: boolean
  readonly podCIDR: string | null
  /**
   * The time of the last Lease renewal, or null if the node has no Lease yet. Controllers, not
   * kube-apiserver, use the Lease to detect a failed node.
   */
  readonly renewedAt: number | null
  /** The time at which the next renewal counts as missed, or null if the node has no Lease yet. */
  readonly renewalDeadline: number | null
  /** In millicores and bytes. `requested` is the sum over the node's Pods. */
  readonly cpu: { readonly requested: number; readonly allocatable: number }
  readonly memory: { readonly requested: number; readonly allocatable: number }
  readonly podCapacity: number
  /** Which new Pods can be scheduled here: all, only those that tolerate the taints, or none. */
  readonly acceptedPods: 'any' | 'tolerant' | 'none'
}

export interface ContainerView {
  readonly name: string
  readonly image: string
  /** The runtime state on the node. */
  readonly state: 'absent' | 'pulling' | 'created' | 'running' | 'exited'
  readonly exitCode: number | null
  /** The last termination reason, such as `OOMKilled`. Empty or omitted if the exit code is sufficient. */
  readonly endReason?: string
  /** The memory in use at the latest OOM kill. Omitted if there was none, or the container has no limit. */
  readonly oomKillBytes?: number
  /**
   * The latest metrics, retained after exit. Omitted if the container hasn't run, or has neither requests nor
   * a usage annotation.
   */
  readonly usage?: UsageView
  /**
   * The latest state of each probe, retained after exit. Omitted if the container hasn't run or has no
   * probes.
   */
  readonly probes?: readonly ProbeView[]
  /** True if the container requests no CPU although another container of the Pod does. */
  readonly lacksCpuRequest?: boolean
  readonly restarts: number
  readonly runIntervals: RunIntervals
  /** The container's `emptyDir` mounts, which it can share with the Pod's other containers. */
  readonly mounts?: readonly { readonly name: string; readonly path: string }[]
}

/** In millicores or bytes. A request or limit of 0 means that it is unset. */
export interface ResourceUsage {
  readonly used: number
  readonly request: number
  readonly limit: number
}

export interface UsageView extends Pick<ContainerUsage, 'throttled' | 'answerMillis' | 'qosClass'> {
  readonly cpu: ResourceUsage
  readonly memory: ResourceUsage
  /** Samples from roughly the last minute, oldest first. Each value applies until the next sample. */
  readonly samples: readonly UsageSample[]
}

export interface UsageSample {
  /** In microseconds. */
  readonly at: number
  readonly cpu: number
  readonly memory: number
  readonly throttled: boolean
}

/**
 * `held` means that the probe is waiting for the startup probe. `failing` means that the probe has failed but
 * hasn't reached its failure threshold. `done` means that a startup probe has succeeded and won't run again.
 */
export type ProbeState = 'idle' | 'held' | 'passing' | 'done' | 'failing' | 'failed'

export interface ProbeView extends ProbeAttempt {
  readonly kind: 'startup' | 'readiness' | 'liveness'
  readonly state: ProbeState
  /** The `seq` of the latest probe event. */
  readonly seq: number
}

/**
 * Recent start and end times, alternating, in microseconds. The list ends with a start time while running.
 */
export type RunIntervals = readonly number[]

/**
 * - `running`: the containers are running, and the Pod is ready.
 * - `unready`: its STATUS is Running, but it isn't ready or one of its containers is pulling a new image.
 * - `pending`: it has no node yet.
 * - `starting`: it has a node, and nothing has gone wrong so far.
 * - `failed`: a container can't start or has exited unexpectedly, or the Pod has failed.
 * - `terminating`: it is being deleted.
 * - `lost`: it is unfinished, but nothing of it runs because its machine lost power.
 * - `done`: it has run to completion.
 */
export type PodSummary =
  | 'running'
  | 'unready'
  | 'pending'
  | 'starting'
  | 'failed'
  | 'terminating'
  | 'lost'
  | 'done'

/**
 * How far the Pod has progressed on its node. `nothing` means that it has no sandbox, `sandbox` that the
 * sandbox exists, and `networked` that CNI has connected it. The other values describe the containers.
 */
export type PodRuntimeState =
  | 'nothing'
  | 'sandbox'
  | 'networked'
  | 'pulling'
  | 'starting'
  | 'running'
  | 'exited'

/** A Pod's API status combined with what runs on its node. `pod-state.ts` computes it. */
export interface PodState {
  readonly summary: PodSummary
  readonly runtime: PodRuntimeState
  readonly isPauseRunning: boolean
  /** True if kubectl's STATUS contradicts what runs on the node, because the kubelet hasn't reported it. */
  readonly isStale: boolean
}

export interface PodView {
  readonly uid: string
  readonly namespace: string
  readonly name: string
  /** False if the Pod isn't in etcd and exists only as containers or a sandbox on the node. */
  readonly existsInApi: boolean
  /** True for a standalone Docker container outside the cluster. */
  readonly isDocker?: true
  readonly node: string | null
  /**
   * The Pod's 0-based display position on its node, or null if unscheduled. A Pod takes the lowest free slot
   * and keeps it.
   */
  readonly slot: number | null
  /** `status.phase` of the API object. */
  readonly phase: string
  /** The STATUS column of `kubectl get pods`: "Running", "ContainerCreating", "Completed", "Terminating". */
  readonly status: string
  /** The READY column of `kubectl get pods`, such as "1/2". Omitted if the Pod never existed in the API. */
  readonly readyColumn?: string
  /** True if the status shows that the containers ran and won't be restarted ("Completed", "Error"). */
  readonly ended: boolean
  /**
   * True if the kubelet evicted the Pod. In that case, `status` may show only how its containers terminated.
   */
  readonly isEvicted?: true
  readonly ready: boolean
  readonly deleting: boolean
  /** The address in the API object. */
  readonly ip: string | null
  /** `kind/name` of its controller. */
  readonly owner: string | null
  /**
   * The workload's name and the generated suffix, if a ReplicaSet, DaemonSet or Job named the Pod. Neither
   * includes a Deployment's template hash.
   */
  readonly nameParts: readonly [workload: string, suffix: string] | null
  /** The sum of the containers' requests, in millicores and bytes. */
  readonly requests: { readonly cpu: number; readonly memory: number }
  /** What the Pod currently reserves on its node, including init containers and overhead. */
  readonly reserved: PodView['requests']
  /** True if the kubelet of the Pod's node has received the Pod. */
  readonly accepted: boolean
  /** The runtime state of the sandbox. It is `networked` once CNI has connected it. */
  readonly sandbox: 'absent' | 'created' | 'networked'
  readonly sandboxIp: string | null
  readonly sandboxIntervals: RunIntervals
  readonly pauseIntervals: RunIntervals
  readonly containers: readonly ContainerView[]
  /** True if the restart policy leaves a container stopped after it has succeeded. */
  readonly runsToCompletion?: true
  readonly state: PodState
  /** Includes restarts that the kubelet hasn't reported yet, and those of a standalone Docker container. */
  readonly restarts: number
  /** The `seq` of the last write to the object. */
  readonly seq: number
}

/** A one-line summary of a user object other than a Pod, such as a workload, Service or ConfigMap. */
export interface WorkloadView {
  /** `resource/namespace/name`. */
  readonly key: string
  readonly kind: string
  readonly namespace: string
  readonly name: string
  /**
   * The number of ready Pods, or of completed Pods if `runsToCompletion` is true. Null for objects without
   * Pods, such as Services.
   */
  readonly progress: {
    readonly ready: number
    readonly desired: number
    readonly runsToCompletion?: true
  } | null
  /** Text beside the name of an object without Pods, such as the schedule of a CronJob. */
  readonly note?: string
  /** For a ResourceQuota: the number of Pods that its namespace may have. */
  readonly maxPods?: number
  /** For a ResourceQuota: `status.used.pods`. Omitted until the quota controller has counted the Pods. */
  readonly usedPods?: number
  /** For a ReplicaSet: `status.replicas`, which excludes finished and terminating Pods. */
  readonly currentReplicas?: number
  /** The message of the latest FailedCreate Event. */
  readonly createError?: string
  /** For a ReplicaSet with a `createError`, which is never cleared: true while Pods are still missing. */
  readonly isCreateFailing?: boolean
  /**
   * The first image, without the registry and always with a tag, such as `nginx:1.29`. Null if there is none
   * or it has a digest.
   */
  readonly image: string | null
  readonly owner: string | null
  readonly deleting: boolean
  /** The `seq` of the first write. `seq` below is that of the latest write. */
  readonly createdSeq: number
  readonly seq: number
}

/** An open watch. The diagram draws it as a persistent line. */
export interface WatchView {
  /** `client/id`. */
  readonly key: string
  readonly client: string
  readonly server: string
  readonly resource: string
  /** The `seq` of its request. */
  readonly requestSeq: number
}

/** A request that is awaiting its response. The diagram draws it as a solid line. */
export interface OpenRequestView {
  readonly seq: number
  readonly client: string
  readonly server: string
  readonly method: string
  readonly path: string
}

/** One member's copy of a Raft log entry. */
export interface EntryCopyView {
  /** The time at which the disk write started, or at which it was queued if the disk is still busy. */
  readonly since: number
  /** Null until the entry is persisted. */
  readonly persistedAt: number | null
}

/** A write being replicated through Raft. It is committed once a quorum of members has persisted it. */
export interface ProposalView {
  readonly index: number
  readonly term: number
  readonly leader: string
  /**
   * The written object, such as `ConfigMap` and `default/web`. Null until the entry is sent to a follower,
   * and for etcd-internal writes.
   */
  readonly objectRef: { readonly kind: string; readonly object: string } | null
  /** The time at which the leader accepted the proposal. */
  readonly at: number
  /** By member. */
  readonly copies: Readonly<Record<string, EntryCopyView>>
  /** The members that are known to have persisted the entry. */
  readonly acknowledged: readonly string[]
  /** True if `acknowledged` is a majority. The leader commits the entry once it learns of this. */
  readonly isOnQuorum: boolean
  /** The time at which a quorum had persisted the entry, or null if it isn't committed yet. */
  readonly committedAt: number | null
  /** The `seq` of the client's request. */
  readonly proposal: number
}

export interface FaultView {
  readonly id: string
  readonly fault: string
  readonly target: string
  /** The hosts that the target names, directly or through a process. Omitted if there are none. */
  readonly targetHosts?: readonly string[]
  /** Set if the fault stops its target. Other faults only make it slow or unreliable. */
  readonly stopsTarget?: true
  readonly since: number
  /** The time at which the fault ends, or null if it lasts until the user heals it. */
  readonly until: number | null
  /** The names on each side of a `target` such as `a,b~c`. `*` stands for all other hosts. */
  readonly sides: readonly (readonly string[])[]
  /** For a partition, the names on each side. A single side is cut off from all other hosts. */
  readonly partitionSides?: readonly (readonly string[])[]
  /** For a partition with a single side, the hosts on that side. They can't reach each other either. */
  readonly isolatedHosts?: readonly string[]
}

export interface OutputChunk {
  /** The `seq` of the first output event in this chunk. */
  readonly seq: number
  readonly stream: 'stdout' | 'stderr'
  readonly text: string
}

/** A command line in the terminal, with its output so far. */
export interface CommandView {
  /** The `seq` of the command. */
  readonly seq: number
  readonly at: number
  /** The command line as the user typed it. A lesson's commands may omit the "kubectl" prefix. */
  readonly line: string
  readonly output: readonly OutputChunk[]
  /** Output printed since a later command started, if any. `after` is the `seq` of that command. */
  readonly backgroundOutput?: { readonly after: number; readonly text: string }
  /** Null while the command is running. */
  readonly exitCode: number | null
  /** The prompt before the line: `$`, or that of a shell in a container. */
  readonly linePrompt: string
  /** The prompt at which the command is waiting for input, or null if it isn't waiting. */
  readonly prompt: string | null
  /**
   * True if the command prints nothing more until an external event occurs, as with `kubectl port-forward`.
   */
  readonly isIdle: boolean
  /** The file that the command has open in an editor, or null. `program` is the editor, such as `vi`. */
  readonly editor: { readonly program: string; readonly name: string; readonly text: string } | null
}

export interface DiagramState {
  readonly hosts: Readonly<Record<string, HostView>>
  readonly processes: Readonly<Record<string, ProcessView>>
  readonly members: Readonly<Record<string, MemberView>>
  readonly nodes: Readonly<Record<string, NodeView>>
  readonly pods: Readonly<Record<string, PodView>>
  /** The UIDs of the Pods on each node in order of arrival, keyed by node name. */
  readonly podSlots: Readonly<Record<string, readonly string[]>>
  readonly workloads: Readonly<Record<string, WorkloadView>>
  readonly watches: Readonly<Record<string, WatchView>>
  readonly requests: Readonly<Record<string, OpenRequestView>>
  readonly proposals: Readonly<Record<string, ProposalView>>
  readonly faults: Readonly<Record<string, FaultView>>
  /** The newest commands, by `seq`, oldest first. */
  readonly terminal: Readonly<Record<string, CommandView>>
  /**
   * Scalar values: `revision` (the latest etcd revision) and `hidden` (the number of routine background
   * events so far).
   */
  readonly counters: Readonly<Record<string, number>>
}
