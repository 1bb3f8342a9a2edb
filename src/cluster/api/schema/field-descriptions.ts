// Short descriptions of the types and fields that users look up most often with `kubectl explain`. The others
// are covered by the upstream documentation.

const DESCRIPTIONS = `
Pod One or more containers that run together on one node and share an IP address and volumes.
Deployment Maintains the desired number of replicas, and rolls out changes to their Pod template.
ReplicaSet Maintains the desired number of identical Pods. A Deployment creates one ReplicaSet per revision.
StatefulSet Manages Pods that each have a stable name and their own storage. By default, they start and stop in order.
DaemonSet Runs one Pod on each eligible node.
Job Runs Pods until the required number of them complete successfully.
CronJob Creates Jobs according to a cron schedule.
Service A stable IP address and DNS name for a changing set of Pods.
Ingress Rules that an ingress controller uses to route external HTTP requests to Services.
IngressClass Names the controller that serves the Ingresses of this class.
NetworkPolicy Restricts traffic to and from the selected Pods. If no policy selects a Pod, all its traffic is allowed.
ConfigMap Configuration that Pods read as environment variables or files.
Secret Like a ConfigMap, but for passwords, tokens and keys. Its values are base64-encoded and, by default, not encrypted.
Namespace Groups objects, and limits the scope of their names, permissions and quotas.
Node A machine that runs Pods.
PersistentVolume A piece of storage in the cluster.
PersistentVolumeClaim A request for storage, which is bound to a matching PersistentVolume.
StorageClass Describes a kind of storage, and names the provisioner that creates its volumes.
ServiceAccount The identity that a Pod uses to authenticate to the API server.
Role Permissions in one namespace.
ClusterRole Permissions that can be granted in any namespace or cluster-wide, including on cluster-scoped resources.
RoleBinding Grants a Role or ClusterRole to users, groups or service accounts in one namespace.
ClusterRoleBinding Grants a ClusterRole to users, groups or service accounts across the cluster.
HorizontalPodAutoscaler Adjusts a workload's replica count to keep a metric near its target.
PodDisruptionBudget Limits how many Pods a voluntary disruption, such as a node drain, can evict at once.
ResourceQuota Limits the total resources and the number of objects in a namespace.
LimitRange Sets resource defaults, minimums and maximums for individual containers, Pods and PVCs in a namespace.
PriorityClass A named Pod priority. To schedule a Pod, the scheduler can preempt Pods with a lower priority.
Event Something that happened to an object.
Lease A lock that expires unless its holder renews it. Used for leader election and node heartbeats.
EndpointSlice Lists a Service's endpoints, which are usually Pod IP addresses and ports.
RuntimeClass Selects a container runtime configuration for Pods.
CustomResourceDefinition Adds a resource type to the API.
ObjectMeta.name The object's name, which is unique for its kind in its namespace. It cannot be changed.
ObjectMeta.namespace The namespace that the object is in. It cannot be changed.
ObjectMeta.generateName A prefix to which the API server appends a random suffix if no name is set.
ObjectMeta.labels Key-value pairs that label selectors match.
ObjectMeta.annotations Key-value pairs with extra information for tools and people. Selectors ignore them.
ObjectMeta.ownerReferences The object's owners. By default, it is garbage-collected once all of them are deleted.
ObjectMeta.finalizers Cleanup tasks that block deletion. A terminating object remains until this list is empty.
ObjectMeta.resourceVersion Changes whenever the object does. An update with a stale version fails with a conflict.
ObjectMeta.generation Increases each time the spec changes.
ObjectMeta.uid A unique ID that distinguishes this object from earlier objects with the same name.
ObjectMeta.creationTimestamp The time at which the object was created.
ObjectMeta.deletionTimestamp Set when deletion is requested, to the end of the grace period. Finalizers can keep the object for longer.
ObjectMeta.managedFields Records which manager owns each field, for server-side apply.
PodSpec.containers The containers of the Pod. There must be at least one, and the list cannot be changed later.
PodSpec.initContainers Containers that run in order before the app containers. Except for sidecars, each must succeed before the next starts.
PodSpec.ephemeralContainers Containers that kubectl debug adds to a running Pod.
PodSpec.volumes The volumes that containers of this Pod can mount.
PodSpec.restartPolicy When containers are restarted: Always, OnFailure or Never. The default is Always.
PodSpec.terminationGracePeriodSeconds How long the containers have to shut down before they are killed. The default is 30.
PodSpec.activeDeadlineSeconds How long the Pod can run before it is terminated and marked as Failed.
PodSpec.nodeSelector The Pod is scheduled only to nodes that have all these labels.
PodSpec.nodeName The node that the Pod is bound to. Setting it yourself bypasses the scheduler.
PodSpec.affinity Scheduling rules that attract the Pod to certain nodes or Pods, or keep it away from them.
PodSpec.tolerations Allow the Pod to run on nodes with matching taints.
PodSpec.topologySpreadConstraints How evenly matching Pods are spread across nodes, zones or other topology domains.
PodSpec.serviceAccountName The ServiceAccount that the Pod authenticates as. If omitted, the one named default is used.
PodSpec.automountServiceAccountToken If false, the service account token is not mounted in the containers.
PodSpec.securityContext Security settings for all containers in the Pod. A container's own settings take precedence.
PodSpec.imagePullSecrets Secrets with credentials for pulling images from private registries.
PodSpec.hostNetwork If true, the Pod shares the node's network namespace.
PodSpec.hostAliases Additional entries for the Pod's /etc/hosts file.
PodSpec.dnsPolicy How the Pod resolves names. The default is ClusterFirst, which uses the cluster DNS.
PodSpec.priorityClassName The PriorityClass of the Pod.
PodSpec.runtimeClassName The RuntimeClass used to run the Pod.
PodSpec.schedulerName The scheduler that chooses a node for the Pod.
PodSpec.readinessGates Additional conditions that must be true before the Pod is ready.
PodStatus.phase Pending, Running, Succeeded, Failed or Unknown.
PodStatus.conditions Whether the Pod is scheduled, initialized and ready.
PodStatus.podIP The Pod's IP address.
PodStatus.qosClass Guaranteed, Burstable or BestEffort. Under memory pressure, BestEffort Pods are usually evicted first.
Container.name The container's name, which is unique in its Pod.
Container.image The image to run, such as nginx:1.29.
Container.imagePullPolicy Always, IfNotPresent or Never. The default is Always if the tag is latest or omitted, and otherwise IfNotPresent.
Container.command Overrides the image's ENTRYPOINT. The command runs directly, without a shell.
Container.args Arguments for the command. They override the image's CMD.
Container.env Environment variables.
Container.envFrom Imports every key of a ConfigMap or Secret as an environment variable.
Container.ports Documents the ports that the container listens on. Unlisted ports are still reachable.
Container.resources The container's resource requests and limits, such as CPU and memory.
Container.volumeMounts Where the Pod's volumes are mounted in the container.
Container.livenessProbe A health check. If it fails repeatedly, the kubelet restarts the container.
Container.readinessProbe Checks whether the container is ready. By default, Services route traffic only to ready Pods.
Container.startupProbe Delays the liveness and readiness probes until it succeeds. Use it for applications that start slowly.
Container.lifecycle Hooks that run after the container starts (postStart) and before it stops (preStop).
Container.securityContext Security settings, such as the user and its capabilities.
Container.workingDir The directory in which the command starts.
Container.stdin If true, standard input stays open, for example for kubectl attach.
Container.tty If true, the container gets a terminal.
ContainerPort.containerPort The port in the container, from 1 to 65535.
ContainerPort.hostPort A port on the node that is forwarded to the container. Only one Pod per node can use it.
ContainerPort.name A name by which Services and probes can refer to the port.
ContainerPort.protocol TCP, UDP or SCTP. The default is TCP.
EnvVar.name The variable's name.
EnvVar.value The variable's value. $(NAME) expands to a variable defined earlier.
EnvVar.valueFrom Takes the value from a ConfigMap, a Secret, or a field of the Pod.
ResourceRequirements.requests The resources reserved for the container. The scheduler chooses a node with enough unreserved capacity.
ResourceRequirements.limits The maximum resources that the container can use. It is throttled at its CPU limit, and killed if it exceeds its memory limit.
Probe.httpGet Sends an HTTP GET request. A status code from 200 to 399 is a success.
Probe.exec Runs a command in the container. Exit code 0 is a success.
Probe.tcpSocket Succeeds if a TCP connection to the port can be established.
Probe.initialDelaySeconds The delay between the container's start and the first probe.
Probe.periodSeconds The interval between probes. The default is 10.
Probe.timeoutSeconds How long the probe waits for a response before it fails. The default is 1.
Probe.failureThreshold How many consecutive failures cause a restart or, for a readiness probe, mark the Pod as not ready. The default is 3.
VolumeMount.mountPath The path in the container.
VolumeMount.name The name of the volume in the Pod.
VolumeMount.readOnly If true, the container cannot write to the volume.
VolumeMount.subPath Mounts a single file or directory from the volume. A subPath mount does not receive ConfigMap or Secret updates.
Volume.emptyDir A directory that starts empty and is deleted with the Pod.
Volume.hostPath A file or directory on the node.
Volume.configMap The entries of a ConfigMap as files.
Volume.secret The entries of a Secret as files.
Volume.persistentVolumeClaim The storage of a PersistentVolumeClaim in the same namespace.
SecurityContext.runAsUser The user ID (UID) that the container's process runs as.
SecurityContext.runAsNonRoot If true, the kubelet refuses to start a container that would run as root.
SecurityContext.privileged If true, the container can do nearly everything that root can do on the node.
SecurityContext.readOnlyRootFilesystem If true, the container can write only to its volumes.
SecurityContext.allowPrivilegeEscalation If false, processes cannot gain privileges, for example through setuid binaries.
SecurityContext.capabilities The Linux capabilities to add or drop, such as NET_ADMIN.
Toleration.key The taint key to match. An empty key with the operator Exists matches any key.
Toleration.effect NoSchedule, PreferNoSchedule or NoExecute. If empty, any effect matches.
Toleration.tolerationSeconds How long the Pod tolerates a matching NoExecute taint before it is evicted.
DeploymentSpec.replicas The desired number of Pods. The default is 1.
DeploymentSpec.selector The label selector that identifies the Deployment's Pods. It cannot be changed.
DeploymentSpec.template The Pod template. Changing it triggers a rollout.
DeploymentSpec.strategy How old Pods are replaced by new ones.
DeploymentSpec.revisionHistoryLimit How many old ReplicaSets are kept for kubectl rollout undo. The default is 10.
DeploymentSpec.progressDeadlineSeconds How long a rollout can stall before it is reported as failed. The default is 600.
DeploymentSpec.minReadySeconds How long a new Pod must be ready before it counts as available.
DeploymentSpec.paused If true, changes to the Pod template are not rolled out until the Deployment is resumed.
DeploymentStrategy.type RollingUpdate, the default, or Recreate, which stops all old Pods first.
DeploymentStrategy.rollingUpdate Controls the pace of a rolling update with maxSurge and maxUnavailable.
RollingUpdateDeployment.maxSurge How many Pods a rollout can add above the desired replica count, as a number or a percentage. The default is 25%.
RollingUpdateDeployment.maxUnavailable How many of the desired replicas can be unavailable during a rollout, as a number or a percentage. The default is 25%.
StatefulSetSpec.serviceName The headless Service that gives each Pod its DNS name.
StatefulSetSpec.volumeClaimTemplates Templates for each Pod's PVCs. By default, the PVCs are retained when the Pod is deleted.
StatefulSetSpec.podManagementPolicy OrderedReady, the default, scales one Pod at a time. Parallel creates or deletes Pods without waiting.
ServiceSpec.type ClusterIP, NodePort, LoadBalancer or ExternalName. The default is ClusterIP.
ServiceSpec.selector Traffic is routed to Pods that have all these labels. Without a selector, you manage the EndpointSlices yourself.
ServiceSpec.ports The Service's ports and their target ports.
ServiceSpec.clusterIP The Service's virtual IP address. None makes it a headless Service, whose name resolves to the Pod IP addresses.
ServiceSpec.externalName The DNS name that an ExternalName Service returns as a CNAME record.
ServiceSpec.externalTrafficPolicy Cluster or Local. With Local, a node routes external traffic only to its own Pods, which preserves the client IP address.
ServiceSpec.sessionAffinity ClientIP routes connections from the same client to the same Pod. The default is None.
ServicePort.port The port that clients use to connect to the Service.
ServicePort.targetPort The number or name of the Pod port that receives the traffic. The default is the same as port.
ServicePort.nodePort The port on every node that exposes a NodePort or LoadBalancer Service. The default range is 30000 to 32767.
JobSpec.completions How many Pods must succeed. The default is 1 if parallelism is also omitted.
JobSpec.parallelism How many Pods may run at the same time.
JobSpec.backoffLimit How many retries are allowed before the Job fails. The default is 6.
JobSpec.activeDeadlineSeconds How long the Job can run before it fails and its Pods are terminated.
JobSpec.ttlSecondsAfterFinished How long a finished Job is kept before it is deleted. If omitted, the Job does not expire.
CronJobSpec.schedule A cron expression: minute, hour, day of the month, month, day of the week.
CronJobSpec.timeZone The time zone of the schedule, such as Europe/Berlin.
CronJobSpec.concurrencyPolicy What to do if the previous Job is still running: Allow (the default), Forbid or Replace.
CronJobSpec.suspend If true, no new Jobs are created.
CronJobSpec.startingDeadlineSeconds How long after its scheduled time a missed Job can still start.
CronJobSpec.jobTemplate The template for the Jobs that the CronJob creates.
IngressSpec.ingressClassName The IngressClass, which determines the controller that serves this Ingress.
IngressSpec.rules Rules that route requests to Services by host and path.
IngressSpec.tls The hosts to serve over TLS, and the Secrets that hold their certificates.
HTTPIngressPath.pathType Exact, Prefix or ImplementationSpecific.
NetworkPolicySpec.podSelector The Pods that this policy applies to. An empty selector matches all Pods in the namespace.
NetworkPolicySpec.ingress Rules that allow incoming traffic. With an empty list, this policy allows none.
NetworkPolicySpec.egress Rules that allow outgoing traffic. An empty list restricts traffic only if policyTypes includes Egress.
NetworkPolicySpec.policyTypes The directions that the policy restricts: Ingress, Egress or both.
PersistentVolumeClaimSpec.accessModes ReadWriteOnce, ReadOnlyMany, ReadWriteMany or ReadWriteOncePod.
PersistentVolumeClaimSpec.storageClassName The StorageClass. If omitted, the default class is used. An empty string matches only volumes without a class.
PersistentVolumeClaimSpec.resources The amount of storage requested.
PersistentVolumeSpec.persistentVolumeReclaimPolicy What happens to the volume when its PVC is deleted: Retain or Delete.
StorageClass.volumeBindingMode Immediate, or WaitForFirstConsumer, which delays provisioning and binding until a Pod uses the PVC.
Secret.stringData Plain-text values, which the API server merges into data.
Secret.data Values in base64.
Secret.type The purpose of the Secret, such as kubernetes.io/tls. The default is Opaque.
ConfigMap.data The configuration, as key-value pairs of strings.
ConfigMap.immutable If true, the data can no longer be changed.
HorizontalPodAutoscalerSpec.minReplicas The minimum number of replicas. The default is 1.
HorizontalPodAutoscalerSpec.maxReplicas The maximum number of replicas.
HorizontalPodAutoscalerSpec.metrics The metrics to scale on, and their targets.
HorizontalPodAutoscalerSpec.scaleTargetRef The workload to scale.
PodDisruptionBudgetSpec.minAvailable How many Pods must remain available after an eviction, as a number or a percentage.
PodDisruptionBudgetSpec.maxUnavailable How many Pods can be unavailable after an eviction, as a number or a percentage.
PolicyRule.verbs The allowed actions, such as get, list, watch, create, update, patch and delete, or * for all.
PolicyRule.apiGroups The API groups of the resources. An empty string means the core group, which includes Pods and Services.
PolicyRule.resources The resources, such as pods or pods/log.
PolicyRule.resourceNames Restricts the rule to objects with these names. If omitted, any name matches.
`

// cache: the descriptions, keyed by `Type` or `Type.field`.
const DESCRIPTIONS_BY_NAME: ReadonlyMap<string, string> = new Map(
  DESCRIPTIONS.trim()
    .split('\n')
    .map((line) => [line.slice(0, line.indexOf(' ')), line.slice(line.indexOf(' ') + 1)]),
)

/** Descriptions of the top-level fields that kinds have in common. */
const COMMON_FIELD_DESCRIPTIONS: Readonly<Record<string, string>> = {
  apiVersion: 'The version of the API that this object is written for.',
  kind: 'The kind of the object.',
  metadata: 'The name, the labels and other data about the object.',
  spec: 'The desired state.',
  status: 'The current state, as reported by the cluster.',
}

/**
 * Returns the description of a field, or of the type itself if `field` is omitted. Returns undefined if there
 * is none.
 */
export function findFieldDescription(type: string, field?: string): string | undefined {
  if (field === undefined) return DESCRIPTIONS_BY_NAME.get(type)
  const description = DESCRIPTIONS_BY_NAME.get(`${type}.${field}`)
  if (description !== undefined) return description
  const isCommonField = DESCRIPTIONS_BY_NAME.has(type) && Object.hasOwn(COMMON_FIELD_DESCRIPTIONS, field)
  return isCommonField ? COMMON_FIELD_DESCRIPTIONS[field] : undefined
}
