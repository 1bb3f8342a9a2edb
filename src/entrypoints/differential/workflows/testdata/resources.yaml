# The resources that workflows write and compare. `workflow.ts` explains the fields.
namespaces: { apiVersion: v1, kind: Namespace, isClusterWide: true }
nodes: { apiVersion: v1, kind: Node, isClusterWide: true }
events: { apiVersion: v1, kind: Event }
configmaps: { apiVersion: v1, kind: ConfigMap }
secrets: { apiVersion: v1, kind: Secret }
serviceaccounts: { apiVersion: v1, kind: ServiceAccount }
resourcequotas: { apiVersion: v1, kind: ResourceQuota }
limitranges: { apiVersion: v1, kind: LimitRange }
endpoints: { apiVersion: v1, kind: Endpoints }
endpointslices: { apiVersion: discovery.k8s.io/v1, kind: EndpointSlice }
controllerrevisions: { apiVersion: apps/v1, kind: ControllerRevision }
priorityclasses: { apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, isClusterWide: true }
clusterroles: { apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, isClusterWide: true }
pods: { apiVersion: v1, kind: Pod, podAt: spec, usual: { metadata: { labels: { app: $NAME } } } }
deployments: &workload
  apiVersion: apps/v1
  kind: Deployment
  podAt: spec.template.spec
  usual:
    spec:
      selector: { matchLabels: { app: $NAME } }
      template: { metadata: { labels: { app: $NAME } } }
replicasets: { <<: *workload, kind: ReplicaSet }
statefulsets: { <<: *workload, kind: StatefulSet }
daemonsets: { <<: *workload, kind: DaemonSet }
replicationcontrollers:
  apiVersion: v1
  kind: ReplicationController
  podAt: spec.template.spec
  usual: { spec: { template: { metadata: { labels: { app: $NAME } } } } }
jobs:
  apiVersion: batch/v1
  kind: Job
  podAt: spec.template.spec
  usual: &job { spec: { template: { spec: { restartPolicy: Never } } } }
cronjobs:
  apiVersion: batch/v1
  kind: CronJob
  podAt: spec.jobTemplate.spec.template.spec
  usual: { spec: { jobTemplate: *job } }
services:
  apiVersion: v1
  kind: Service
  usual: { spec: { selector: { app: $NAME }, ports: [{ port: 80 }] } }
poddisruptionbudgets:
  apiVersion: policy/v1
  kind: PodDisruptionBudget
  usual: { spec: { selector: { matchLabels: { app: $NAME } } } }
storageclasses:
  apiVersion: storage.k8s.io/v1
  kind: StorageClass
  isClusterWide: true
  usual: { provisioner: kubernetes.io/no-provisioner }
persistentvolumes:
  apiVersion: v1
  kind: PersistentVolume
  isClusterWide: true
  usual:
    spec: { accessModes: [ReadWriteOnce], capacity: { storage: 1Gi }, hostPath: { path: /mnt/$NAME } }
persistentvolumeclaims:
  apiVersion: v1
  kind: PersistentVolumeClaim
  usual: { spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } } }
customresourcedefinitions:
  apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  isClusterWide: true
  usual:
    spec:
      scope: Namespaced
      names: { plural: widgets, kind: Widget }
      versions:
        - name: v1
          served: true
          storage: true
          schema: { openAPIV3Schema: { type: object, x-kubernetes-preserve-unknown-fields: true } }
widgets: { apiVersion: $NS.example.com/v1, kind: Widget, isCustom: true }
horizontalpodautoscalers:
  apiVersion: autoscaling/v2
  kind: HorizontalPodAutoscaler
  usual:
    spec:
      scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: $NAME }
      metrics: [{ type: Resource, resource: { name: cpu, target: { type: Utilization, averageUtilization: 50 } } }]
podmetrics: { apiVersion: metrics.k8s.io/v1beta1, kind: PodMetrics, plural: pods, isCompared: false }
csidrivers: { apiVersion: storage.k8s.io/v1, kind: CSIDriver, isClusterWide: true }
volumeattachments: { apiVersion: storage.k8s.io/v1, kind: VolumeAttachment, isClusterWide: true }
