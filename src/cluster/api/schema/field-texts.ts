// One plain sentence for each type and field that people ask `kubectl explain` about most. Upstream's documentation has all others.

const TEXTS = `
Pod One or more containers that run together on one node and share its network and volumes.
Deployment Keeps the wanted number of equal Pods running, and replaces them step by step when their template changes.
ReplicaSet Keeps the wanted number of equal Pods running. A Deployment makes one for each version.
StatefulSet Keeps Pods that have a fixed name and storage of their own, and starts and stops them in order.
DaemonSet Runs one copy of a Pod on each node that fits.
Job Runs Pods until the wanted number of them has succeeded.
CronJob Creates a Job at each time that its schedule names.
Service A fixed address and name for a changing set of Pods.
Ingress Rules by which an ingress controller leads HTTP requests from outside to Services.
IngressClass Names the controller that serves the Ingresses of this class.
NetworkPolicy Says which connections the selected Pods may have. Without a policy, all are allowed.
ConfigMap Settings that Pods read as variables or files.
Secret Like a ConfigMap, for passwords, tokens and keys. Its values are encoded in base64, and not encrypted.
Namespace A part of the cluster with its own names, rights and quotas.
Node A machine that runs Pods.
PersistentVolume A piece of storage in the cluster.
PersistentVolumeClaim Asks for storage. A PersistentVolume that fits is bound to it.
StorageClass Describes a kind of storage, and names the provisioner that creates its volumes.
ServiceAccount The identity under which the programs in Pods talk to the API.
Role Permissions in one namespace.
ClusterRole Permissions in all namespaces, or on objects that are in none.
RoleBinding Gives the permissions of a role to users, groups or service accounts in one namespace.
ClusterRoleBinding Gives the permissions of a ClusterRole to users, groups or service accounts in the whole cluster.
HorizontalPodAutoscaler Changes the number of Pods so that a metric stays near its target.
PodDisruptionBudget Limits how many Pods may be evicted at the same time.
ResourceQuota Limits what all objects of a namespace may use together.
LimitRange Sets defaults and limits for single Pods, containers and claims of a namespace.
PriorityClass A name for the importance of Pods. The scheduler removes less important Pods to make room.
Event Something that happened to an object.
Lease Says who holds a role, such as the leader of a group of controllers, and until when.
EndpointSlice The addresses of the Pods behind a Service.
RuntimeClass Names the runtime that runs the containers of a Pod.
CustomResourceDefinition Adds a kind of object to the API.
ObjectMeta.name The object's name, which is unique for its kind in its namespace. It cannot be changed.
ObjectMeta.namespace The namespace that the object is in. It cannot be changed.
ObjectMeta.generateName A prefix. The server adds a random ending to make the name.
ObjectMeta.labels Keys and values by which selectors find the object.
ObjectMeta.annotations Keys and values for tools and people. Selectors ignore them.
ObjectMeta.ownerReferences The objects that this one belongs to. It is deleted when all of them are gone.
ObjectMeta.finalizers The object is only deleted when this list is empty.
ObjectMeta.resourceVersion Changes with each write. An update with an old version is refused.
ObjectMeta.generation Counts the changes of the specification.
ObjectMeta.uid Tells this object from others that had the same name before.
ObjectMeta.creationTimestamp The time at which the object was created.
ObjectMeta.deletionTimestamp The time at which the object will be gone. It is set when somebody deletes the object.
ObjectMeta.managedFields Who has set which fields, for server-side apply.
PodSpec.containers The containers of the Pod. There must be at least one, and the list cannot be changed later.
PodSpec.initContainers Containers that run before the others, one after the other. Each must succeed before the next one starts.
PodSpec.ephemeralContainers Containers that kubectl debug adds to a running Pod.
PodSpec.volumes The volumes that containers of this Pod can mount.
PodSpec.restartPolicy When containers are restarted: Always, OnFailure or Never. The default is Always.
PodSpec.terminationGracePeriodSeconds The seconds that the programs have to end after they were asked to. The default is 30.
PodSpec.activeDeadlineSeconds The seconds after which the Pod is stopped and counts as failed.
PodSpec.nodeSelector The Pod only runs on nodes with all these labels.
PodSpec.nodeName The node that runs the Pod. The scheduler sets this field. If you set it, the scheduler is not asked.
PodSpec.affinity Rules about the nodes and the other Pods that this Pod wants to be near to, or away from.
PodSpec.tolerations The taints of nodes that do not keep this Pod away.
PodSpec.topologySpreadConstraints How evenly such Pods are spread over nodes, zones or other domains.
PodSpec.serviceAccountName The service account under which the Pod's programs talk to the API. The default is default.
PodSpec.automountServiceAccountToken False: the containers get no token of the service account.
PodSpec.securityContext Security settings for all containers. Those of a single container count more.
PodSpec.imagePullSecrets Secrets with the passwords of the registries that the images come from.
PodSpec.hostNetwork True: the Pod uses the network of its node.
PodSpec.hostAliases Further lines for /etc/hosts in the containers.
PodSpec.dnsPolicy Which name server the Pod asks. The default is ClusterFirst: the cluster's own.
PodSpec.priorityClassName The PriorityClass of the Pod.
PodSpec.runtimeClassName The RuntimeClass whose runtime runs the Pod.
PodSpec.schedulerName The scheduler that chooses a node for the Pod.
PodSpec.readinessGates Further conditions that must be true before the Pod is ready.
PodStatus.phase Pending, Running, Succeeded, Failed or Unknown.
PodStatus.conditions Whether the Pod is scheduled, initialized and ready.
PodStatus.podIP The address of the Pod in the cluster.
PodStatus.qosClass Guaranteed, Burstable or BestEffort. A node that runs short of memory evicts BestEffort Pods first.
Container.name The container's name, which is unique in its Pod.
Container.image The image to run, such as nginx:1.29.
Container.imagePullPolicy Always, IfNotPresent or Never. The default is Always for the tag latest, and otherwise IfNotPresent.
Container.command The program to run instead of the image's own entrypoint. No shell reads it.
Container.args Arguments for the program, instead of those in the image.
Container.env Environment variables.
Container.envFrom ConfigMaps and Secrets, all of whose entries become environment variables.
Container.ports The ports on which the program listens. The list informs; ports that are not in it can be reached, too.
Container.resources The CPU and memory that the container requests, and its limits.
Container.volumeMounts Where the container finds volumes of the Pod.
Container.livenessProbe A check by the kubelet. If it fails several times, the container is restarted.
Container.readinessProbe A check by the kubelet. While it fails, Services send the Pod no requests.
Container.startupProbe A check that must succeed once before the other probes begin, for programs that start slowly.
Container.lifecycle Commands that run after the container starts and before it stops.
Container.securityContext Security settings, such as the user and its capabilities.
Container.workingDir The folder in which the program starts.
Container.stdin True: the program can read input from kubectl attach.
Container.tty True: the container gets a terminal.
ContainerPort.containerPort The port in the container, from 1 to 65535.
ContainerPort.hostPort A port of the node that leads to the container. Only one Pod of a node can have it.
ContainerPort.name A name by which Services and probes can refer to the port.
ContainerPort.protocol TCP, UDP or SCTP. The default is TCP.
EnvVar.name The variable's name.
EnvVar.value The variable's value. $(NAME) stands for another variable.
EnvVar.valueFrom Takes the value from a ConfigMap, a Secret, or a field of the Pod.
ResourceRequirements.requests What the container needs. The scheduler only chooses nodes that have this much left.
ResourceRequirements.limits The most that the container may use. With more memory it is killed; with more CPU it waits.
Probe.httpGet Asks for a page. A status from 200 to 399 is a success.
Probe.exec Runs a command in the container. Exit code 0 is a success.
Probe.tcpSocket Opens a connection to a port.
Probe.initialDelaySeconds The seconds after the start of the container at which the first check comes.
Probe.periodSeconds The seconds between two checks. The default is 10.
Probe.timeoutSeconds The seconds after which a check without an answer has failed. The default is 1.
Probe.failureThreshold How many checks must fail in a row before something is done. The default is 3.
VolumeMount.mountPath The path in the container.
VolumeMount.name The name of the volume in the Pod.
VolumeMount.readOnly True: the container cannot write to the volume.
VolumeMount.subPath Mounts this folder or file of the volume instead of all of it. Later changes of a ConfigMap do not arrive then.
Volume.emptyDir An empty folder that lives as long as the Pod.
Volume.hostPath A file or folder of the node.
Volume.configMap The entries of a ConfigMap as files.
Volume.secret The entries of a Secret as files.
Volume.persistentVolumeClaim The storage of a PersistentVolumeClaim in the same namespace.
SecurityContext.runAsUser The number of the user as whom the program runs.
SecurityContext.runAsNonRoot True: a container whose user is root does not start.
SecurityContext.privileged True: the container can do nearly everything that root can do on the node.
SecurityContext.readOnlyRootFilesystem True: the container can only write to its volumes.
SecurityContext.allowPrivilegeEscalation False: no program in the container can get more rights than the first one.
SecurityContext.capabilities Single rights of root to add or to drop.
Toleration.key The key of the taint. Empty, with the operator Exists: every taint.
Toleration.effect NoSchedule, PreferNoSchedule or NoExecute. Empty: all of them.
Toleration.tolerationSeconds How long the Pod stays on a node with such a taint of the effect NoExecute.
DeploymentSpec.replicas The wanted number of Pods. The default is 1.
DeploymentSpec.selector The labels by which the Deployment finds its Pods. It cannot be changed.
DeploymentSpec.template The Pods that are created. A change of the template begins a rollout.
DeploymentSpec.strategy How old Pods are replaced by new ones.
DeploymentSpec.revisionHistoryLimit How many old ReplicaSets are kept for kubectl rollout undo. The default is 10.
DeploymentSpec.progressDeadlineSeconds After so many seconds without progress a rollout counts as failed. The default is 600.
DeploymentSpec.minReadySeconds How long a new Pod must be ready before it counts as available.
DeploymentSpec.paused True: changes of the template wait until the rollout is resumed.
DeploymentStrategy.type RollingUpdate, the default, or Recreate, which stops all old Pods first.
DeploymentStrategy.rollingUpdate How many Pods may be missing, and how many may be added, during a rollout.
RollingUpdateDeployment.maxSurge How many Pods more than wanted there may be during a rollout: a number or a percentage. The default is 25%.
RollingUpdateDeployment.maxUnavailable How many of the wanted Pods may be missing during a rollout: a number or a percentage. The default is 25%.
StatefulSetSpec.serviceName The headless Service that gives each Pod its name in DNS.
StatefulSetSpec.volumeClaimTemplates Claims that each Pod gets a copy of. They stay when the Pod goes.
StatefulSetSpec.podManagementPolicy OrderedReady, one Pod after the other, or Parallel.
ServiceSpec.type ClusterIP, NodePort, LoadBalancer or ExternalName. The default is ClusterIP.
ServiceSpec.selector Requests go to Pods with all these labels. Without a selector you write the endpoints yourself.
ServiceSpec.ports The ports of the Service, and where each of them leads.
ServiceSpec.clusterIP The address of the Service in the cluster. None: DNS answers with the addresses of the Pods.
ServiceSpec.externalName The name that DNS answers with, for the type ExternalName.
ServiceSpec.externalTrafficPolicy Cluster, or Local: a node only passes requests from outside to its own Pods, which then see the client's address.
ServiceSpec.sessionAffinity ClientIP: requests of one client go to the same Pod. The default is None.
ServicePort.port The port at which clients reach the Service.
ServicePort.targetPort The port of the Pods, as a number or by its name. The default is the same as port.
ServicePort.nodePort A port that every node opens, from 30000 to 32767.
JobSpec.completions How many Pods must succeed. The default is 1.
JobSpec.parallelism How many Pods may run at the same time.
JobSpec.backoffLimit How often failed Pods are replaced before the Job has failed. The default is 6.
JobSpec.activeDeadlineSeconds The seconds after which the Job is stopped and has failed.
JobSpec.ttlSecondsAfterFinished The seconds after which a finished Job is deleted. Without it the Job stays.
CronJobSpec.schedule The times in the format of cron: minute, hour, day of the month, month, day of the week.
CronJobSpec.timeZone The time zone of the schedule, such as Europe/Berlin.
CronJobSpec.concurrencyPolicy Allow, Forbid or Replace: what happens if the last Job still runs.
CronJobSpec.suspend True: no new Jobs are created.
CronJobSpec.startingDeadlineSeconds How late a Job may still start after its time.
CronJobSpec.jobTemplate The Jobs that are created.
IngressSpec.ingressClassName The class of the controller that shall serve this Ingress.
IngressSpec.rules Which requests go to which Service, by host and path.
IngressSpec.tls Secrets with the certificates for hosts.
HTTPIngressPath.pathType Exact, Prefix or ImplementationSpecific.
NetworkPolicySpec.podSelector The Pods that this policy is for. Empty: all of the namespace.
NetworkPolicySpec.ingress Who may connect to the Pods. An empty list: nobody.
NetworkPolicySpec.egress Where the Pods may connect to. An empty list: nowhere.
NetworkPolicySpec.policyTypes Whether the policy is about Ingress, Egress or both.
PersistentVolumeClaimSpec.accessModes ReadWriteOnce, ReadOnlyMany, ReadWriteMany or ReadWriteOncePod.
PersistentVolumeClaimSpec.storageClassName The StorageClass. Absent: the default one. Empty: only volumes without a class.
PersistentVolumeClaimSpec.resources How much storage is wanted.
PersistentVolumeSpec.persistentVolumeReclaimPolicy Retain or Delete: what happens to the volume when its claim is gone.
StorageClass.volumeBindingMode Immediate, or WaitForFirstConsumer: the volume is created when a Pod needs it.
Secret.stringData Values as plain text. The server writes them to data.
Secret.data Values in base64.
Secret.type Says what the Secret is for, such as kubernetes.io/tls. The default is Opaque.
ConfigMap.data Names and texts.
ConfigMap.immutable True: the entries cannot be changed any more.
HorizontalPodAutoscalerSpec.minReplicas The smallest number of Pods. The default is 1.
HorizontalPodAutoscalerSpec.maxReplicas The largest number of Pods.
HorizontalPodAutoscalerSpec.metrics What is measured, and its target.
HorizontalPodAutoscalerSpec.scaleTargetRef The workload whose number of Pods is changed.
PodDisruptionBudgetSpec.minAvailable How many Pods must stay: a number or a percentage.
PodDisruptionBudgetSpec.maxUnavailable How many Pods may be missing: a number or a percentage.
PolicyRule.verbs What is allowed: get, list, watch, create, update, patch, delete, or * for all.
PolicyRule.apiGroups The API groups of the resources. The empty text is the group of Pods and Services.
PolicyRule.resources The resources, such as pods or pods/log.
PolicyRule.resourceNames Only objects with these names. Absent: all.
`

// cache: the sentences by type, or by type and field.
const BY_NAME: ReadonlyMap<string, string> = new Map(
  TEXTS.trim()
    .split('\n')
    .map((line) => [line.slice(0, line.indexOf(' ')), line.slice(line.indexOf(' ') + 1)]),
)

/** Fields that each kind has. */
const OF_EVERY_KIND: Readonly<Record<string, string>> = {
  apiVersion: 'The version of the API that this object is written for.',
  kind: 'The kind of the object.',
  metadata: 'The name, the labels and other data about the object.',
  spec: 'The state that you want.',
  status: 'The present state, which the cluster writes.',
}

/**
 * Undefined: nobody has written a sentence.
 * @param field absent: the type itself
 */
export function textOfField(type: string, field?: string): string | undefined {
  if (field === undefined) return BY_NAME.get(type)
  const own = BY_NAME.get(`${type}.${field}`)
  return own ?? (BY_NAME.has(type) && Object.hasOwn(OF_EVERY_KIND, field) ? OF_EVERY_KIND[field] : undefined)
}
