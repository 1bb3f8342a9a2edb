// The application at the cursor, as the Application view draws it: workloads, Services, and what relates them. The state of each Pod
// is in the stage's table. "Recent" means since the lesson's step began, or else in the last ten to twenty seconds.

/** An object that the inspector can show. */
export interface ObjectName {
  /** `resource/namespace/name`. */
  readonly key: string
  readonly kind: string
  readonly name: string
}

export interface ApplicationService extends ObjectName {
  /** `namespace/name`, as request streams name it. */
  readonly id: string
  readonly namespace: string
  /**
   * `answers`: one of its ready endpoints really runs. `starting`: it has had no endpoint yet, and its Pods are on their way.
   * `empty`: it has never selected a Pod. `unknown`: it has no selector, so it leads to something that is not drawn.
   */
  readonly health: 'answers' | 'starting' | 'down' | 'empty' | 'unknown'
  /** True if it is down, and a Pod that is on its way may end that. */
  readonly isRecovering: boolean
  /** The uids of its ready endpoints, as recorded. */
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
  /** Its node is cordoned, and a budget would refuse its eviction. */
  readonly isHeld?: true
  /** The name of its first PersistentVolumeClaim. */
  readonly claim?: string
  /** Present if it has gone recently. The stage's table doesn't have it then. */
  readonly gone?: { readonly name: string; readonly node: string; readonly isEvicted: boolean }
}

/** An object through which a workload owns its Pods: a Deployment's ReplicaSet, or a CronJob's Job. */
export interface ChildOwner extends ObjectName {
  /** The tag of a ReplicaSet's image, or the whole image if the tag is ambiguous. Empty for a Job. */
  readonly version: string
  /** For a Job, these count completions. */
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
  /** Of `expected` Pods, `needed` must stay ready. So `allowed` may be evicted now. */
  readonly expected: number
  readonly needed: number
  readonly allowed: number
}

export interface ScalerView extends ObjectName {
  readonly min: number
  readonly max: number
  readonly wanted: number
}

/** The NetworkPolicies that select a workload's Pods in one direction. */
export interface IsolationView {
  readonly policies: readonly ObjectName[]
  /** For each rule its peers and ports: `app=shop`, `kube-system/k8s-app=kube-dns :53`. `*` stands for all peers. */
  readonly rules: readonly string[]
}

/** What a person wrote to get Pods: a Deployment, a CronJob, a bare Pod. A Docker container counts, too. */
export interface ApplicationWorkload extends ObjectName {
  readonly namespace: string
  /** As in RFC 3339. Empty: that is not known. */
  readonly createdAt: string
  /** Only its Pods, or their outlines, are left. */
  readonly isDeleted: boolean
  /** Null: it wants no number of Pods. `ends`: the Pods are to finish, and `ready` counts those that have. */
  readonly progress: { readonly ready: number; readonly wanted: number; readonly ends?: true } | null
  /** During a rollout, the number of its Pods that have the newest template. Else null. */
  readonly updated: number | null
  readonly pods: readonly ApplicationPod[]
  /** Oldest first. */
  readonly children: readonly ChildOwner[]
  /** The first image of its Pod template, without the registry. */
  readonly image: string | null
  /** The labels of its Pod template, each as `key=value`. */
  readonly labels: readonly string[]
  /** A CronJob's schedule. */
  readonly schedule: string | null
  /** The ids of the Services that select it. The first one is its line. */
  readonly services: readonly string[]
  readonly claims: readonly WorkloadClaim[]
  /** The ConfigMaps and Secrets that it names. */
  readonly settings: readonly ObjectName[]
  readonly budget: BudgetView | null
  readonly autoscaler: ScalerView | null
  readonly ingress: IsolationView | null
  readonly egress: IsolationView | null
  /** The number of Pods that its namespace may have. */
  readonly quota: number | null
  /** The reason why the apiserver refuses its next Pod. */
  readonly refusal: string | null
}

/** A way from outside to a Service. `kind` is `Ingress`, `HTTPRoute`, `LoadBalancer` or `NodePort`. */
export interface Entrance extends ObjectName {
  /** The id of the Service. */
  readonly service: string
  /** What a client asks for: `shop.example/`, `203.0.113.1`, `:30080`. */
  readonly address: string
  /** False: nothing serves it yet, so it is only a record. */
  readonly isServed: boolean
  /** The key of the workload that follows this rule. Null: that happens outside the cluster. */
  readonly proxy: string | null
}

export interface ApplicationCall {
  /** The key of a workload. */
  readonly from: string
  /** The key of a Service, or of a workload whose Pod was called directly. */
  readonly to: string
  /** `seen`: a request took this way. `stated`: it is a proxy's upstream. `named`: a setting only has the name. */
  readonly evidence: 'seen' | 'stated' | 'named'
  /** Where the name stands: `env DB_HOST`, `ConfigMap shop`. Empty if the call was only seen. */
  readonly source: string
  /** Never true of a call that is only named. */
  readonly fails: boolean
  /** The side whose policies drop it. */
  readonly droppedBy: 'Ingress' | 'Egress' | null
}

export interface ApplicationView {
  /** The zone of each node that has one. */
  readonly zones: Readonly<Record<string, string>>
  readonly workloads: readonly ApplicationWorkload[]
  readonly services: readonly ApplicationService[]
  readonly entrances: readonly Entrance[]
  readonly calls: readonly ApplicationCall[]
}

/** A Pod that the forecast sees coming. */
export interface Arrival {
  /** The key of its workload. */
  readonly workload: string
  readonly node: string
  /** The moment at which it gets its node, in microseconds. */
  readonly at: number
}
