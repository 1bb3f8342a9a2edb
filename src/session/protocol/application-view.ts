// The data for the Application view: the workloads and Services at the cursor, and their relationships. Pod
// state is in the diagram's tables. "Recent" means since the lesson step began or, outside a lesson, within
// the last 10 to 20 seconds.

import type { ApplicationDetail } from './application-details.ts'

/** An object that the inspector can show. */
export interface ObjectName {
  /** `resource/namespace/name`. */
  readonly key: string
  readonly kind: string
  readonly name: string
}

export interface ApplicationService extends ObjectName {
  /** `namespace/name`, the form that request streams use. */
  readonly id: string
  readonly namespace: string
  /**
   * - `answers`: at least one ready endpoint is actually running.
   * - `starting`: it has had no endpoints yet, and its Pods are starting.
   * - `empty`: it has never selected a Pod.
   * - `unknown`: it has no selector, so its backends aren't drawn.
   */
  readonly health: 'answers' | 'starting' | 'down' | 'empty' | 'unknown'
  /** True if the Service is down and a starting Pod may restore it. */
  readonly isRecovering: boolean
  /** The Pod UIDs of its ready endpoints, according to the API. */
  readonly endpoints: readonly string[]
  /** `None` for a headless Service, and empty for an ExternalName Service. */
  readonly clusterIP: string
  readonly ports: readonly { readonly port: number; readonly targetPort: string }[]
  /** Each label as `key=value`. */
  readonly selector: readonly string[]
}

export interface ApplicationPod {
  readonly uid: string
  /** The name of its direct owner, such as its ReplicaSet. Absent for a bare Pod. */
  readonly owner?: string
  /** The RESTARTS column of `kubectl get pods`. Absent if the API has no such Pod. */
  readonly restarts?: number
  readonly isRecent?: true
  /** The scheduler has found no node for it. */
  readonly isUnschedulable?: true
  /** Set if the node is cordoned and a PodDisruptionBudget would reject the Pod's eviction. */
  readonly isEvictionBlocked?: true
  /** Set if the Pod is lost, was evicted, or is terminating on a cordoned node, as during a drain. */
  readonly needsReplacement?: true
  /**
   * Set if the Pod is new or unschedulable, so that it may replace one with `needsReplacement`. Kubernetes
   * doesn't record which Pod replaces which.
   */
  readonly isReplacement?: true
  /** Set for a Docker container that has exited or restarted within the last ten seconds. */
  readonly isCrashLooping?: true
  /** The name of its first PersistentVolumeClaim. */
  readonly claim?: string
  /** Set if the Pod was deleted recently, in which case it is no longer in the diagram's table. */
  readonly deleted?: { readonly name: string; readonly node: string; readonly isEvicted: boolean }
}

/** An object through which a workload owns its Pods: a Deployment's ReplicaSet, or a CronJob's Job. */
export interface IntermediateOwner extends ObjectName {
  /** The tag of a ReplicaSet's image, or the whole image if the tag is ambiguous. Empty for a Job. */
  readonly version: string
  /** The Deployment's revision. Present if another of its ReplicaSets has the same `version`. */
  readonly revision?: string
  /** The number of ready replicas. For a Job, `ready` and `desired` count completions. */
  readonly ready: number
  readonly desired: number
  /** Present if `desired` has changed recently. */
  readonly previousDesired?: number
}

export interface WorkloadClaim extends ObjectName {
  readonly size: string
  /** The only zone in which its volume can be attached. */
  readonly zone: string | null
  readonly isBound: boolean
}

export interface BudgetView extends ObjectName {
  readonly expectedPods: number
  readonly desiredHealthy: number
  readonly disruptionsAllowed: number
}

export interface WorkloadAutoscalerView extends ObjectName {
  readonly min: number
  readonly max: number
  readonly desired: number
}

/** The NetworkPolicies that select a workload's Pods in one direction. */
export interface IsolationView {
  readonly policies: readonly ObjectName[]
  /**
   * The peers and ports of each rule, such as `app=shop` or `kube-system/k8s-app=kube-dns :53`. `*` matches
   * all peers.
   */
  readonly rules: readonly string[]
}

/** A top-level workload, such as a Deployment, a CronJob, a bare Pod or a Docker container. */
export interface ApplicationWorkload extends ObjectName {
  readonly namespace: string
  /** An RFC 3339 timestamp, or empty if unknown. */
  readonly createdAt: string
  /** True if the workload was deleted but its remaining or recently deleted Pods are still drawn. */
  readonly isDeleted: boolean
  /**
   * Null if the workload has no desired Pod count. If `runsToCompletion` is set, `ready` counts the completed
   * Pods.
   */
  readonly progress: {
    readonly ready: number
    readonly desired: number
    readonly runsToCompletion?: true
  } | null
  /** The number of Pods with the latest template, or null if no rollout is in progress. */
  readonly updated: number | null
  readonly pods: readonly ApplicationPod[]
  /** The number of lost Pods that have no schedulable replacement yet. Absent if there are none. */
  readonly missingReplacements?: number
  /** Oldest first. */
  readonly children: readonly IntermediateOwner[]
  /** The name of the newest child that has Pods. Present only while Pods of several versions exist. */
  readonly newVersionOwner?: string
  /** The first image of its Pod template, without the registry. */
  readonly image: string | null
  /** The labels of its Pod template, each as `key=value`. */
  readonly labels: readonly string[]
  /** A CronJob's schedule. */
  readonly schedule: string | null
  /**
   * The IDs of the Services that select the workload's Pods. The view draws the first Service as a line along
   * the workload's row.
   */
  readonly services: readonly string[]
  readonly claims: readonly WorkloadClaim[]
  /** The ConfigMaps and Secrets that it references. */
  readonly settings: readonly ObjectName[]
  readonly budget: BudgetView | null
  readonly autoscaler: WorkloadAutoscalerView | null
  readonly ingress: IsolationView | null
  readonly egress: IsolationView | null
  /** The Pod quota of its namespace. */
  readonly quota: number | null
  /** The error with which the apiserver rejects its new Pods. */
  readonly createError: string | null
}

/** An external route to a Service. `kind` is `Ingress`, `HTTPRoute`, `LoadBalancer` or `NodePort`. */
export interface EntryPoint extends ObjectName {
  /** The id of the Service. */
  readonly service: string
  /** The address that clients use, such as `shop.example/`, `203.0.113.1` or `:30080`. */
  readonly address: string
  /** False if the object exists but nothing implements it yet. */
  readonly isServed: boolean
  /** The key of the workload that implements this route, or null if it is implemented outside the cluster. */
  readonly proxy: string | null
}

export interface ApplicationCall {
  /** The key of a workload. */
  readonly from: string
  /** The key of a Service, or of a workload whose Pod was called directly. */
  readonly to: string
  /**
   * `seen`: a request was observed. `stated`: the target is a proxy's upstream. `named`: the target is only
   * mentioned in configuration.
   */
  readonly evidence: 'seen' | 'stated' | 'named'
  /**
   * Where the target is mentioned, such as `env DB_HOST` or `ConfigMap shop`. Empty if the call was only
   * observed.
   */
  readonly source: string
  /** Always false if `evidence` is `named`. */
  readonly isFailing: boolean
  /** The direction of the NetworkPolicies that drop the call. */
  readonly droppedBy: 'Ingress' | 'Egress' | null
  /** Whether an observed call is a DNS query. Absent if the call wasn't observed. */
  readonly isDns?: boolean
}

/** A connection between two workloads that NetworkPolicies deny, whether or not it has been attempted. */
interface BlockedConnection {
  /** The keys of the client's and the server's workloads. */
  readonly from: string
  readonly to: string
  readonly direction: 'Ingress' | 'Egress'
}

export interface ApplicationMachine {
  /** True if a partition cuts it off from the rest of the cluster. */
  readonly isIsolated: boolean
  /** The names on the other side of its two-sided partitions. */
  readonly unreachablePeers: readonly string[]
  /** True for a running, Ready control plane node that is tainted but not cordoned, as kubeadm leaves it. */
  readonly isReservedForControlPlane: boolean
}

export interface ApplicationView {
  /** Absent if there are no NetworkPolicies, or too many Pods to check every pair. */
  readonly blocked?: readonly BlockedConnection[]
  /** The zone of each node that has one. */
  readonly zones: Readonly<Record<string, string>>
  /** By host name. */
  readonly machines: Readonly<Record<string, ApplicationMachine>>
  readonly workloads: readonly ApplicationWorkload[]
  readonly services: readonly ApplicationService[]
  readonly entryPoints: readonly EntryPoint[]
  readonly calls: readonly ApplicationCall[]
  /** The data of the lesson step's detail view, if it needs any. */
  readonly detail?: ApplicationDetail
}

/** A Pod that the forecast expects to be scheduled. */
export interface ForecastPlacement {
  /** The key of its workload. */
  readonly workload: string
  readonly node: string
  /** The time at which it is scheduled, in microseconds. */
  readonly at: number
}
