// Recognizes a Pod template that can't work. An old revision has no Pods to diagnose, so this reads only its spec.

import type { ConfigMap, Container, Node, Pod, ReplicaSet } from '../../../../cluster/api/objects.ts'
import { podRequests } from '../../../../cluster/api/quota/pod-requests.ts'
import { lookUpImage } from '../../../../cluster/images/index.ts'
import {
  listEnvironmentReferences,
  listVolumeReferences,
} from '../../../../cluster/node/kubelet/pods/pod-dependencies.ts'
import { claimNamesOf, containersOf } from '../../../projections/pod-references.ts'
import type { ClusterIndex } from '../cluster.ts'

function lacksReferencedObject(cluster: ClusterIndex, pod: Pod, containers: readonly Container[]): boolean {
  const { namespace } = pod.metadata
  const { volumes = [], serviceAccountName = 'default' } = pod.spec
  const references = [
    ...volumes.flatMap(listVolumeReferences),
    ...containers.flatMap(listEnvironmentReferences),
  ]
  return (
    references.some(({ kind, name, keys, optional }) => {
      const object = cluster.get<ConfigMap>(kind === 'secret' ? 'Secret' : 'ConfigMap', namespace, name)
      const data = { ...object?.data, ...object?.binaryData }
      return !optional && (object === undefined || keys.some((key) => !Object.hasOwn(data, key)))
    }) ||
    claimNamesOf(pod).some((name) => cluster.get('PersistentVolumeClaim', namespace, name) === undefined) ||
    cluster.get('ServiceAccount', namespace, serviceAccountName) === undefined
  )
}

function hasSuitableNode(cluster: ClusterIndex, pod: Pod): boolean {
  const { cpu, memory } = podRequests(pod)
  return cluster.all<Node>('Node').some(({ metadata: { name, labels = {} } }) => {
    const node = cluster.view.diagram.nodes.get(name)
    const isSelected = Object.entries(pod.spec.nodeSelector ?? {}).every(
      ([key, value]) => labels[key] === value,
    )
    return (
      isSelected && node !== undefined && cpu <= node.cpu.allocatable && memory <= node.memory.allocatable
    )
  })
}

/** True if the container exits by itself, or if a probe uses a port on which its server doesn't listen. */
function failsToRun(cluster: ClusterIndex, pod: Pod, container: Container): boolean {
  const { runSeconds, ready, pull, isProgram, ports } = cluster.behaviorOf(
    container,
    pod.metadata.annotations,
  )
  // A mounted configuration file or a sidecar can open other ports.
  const hasFixedPorts = !isProgram && container.volumeMounts === undefined && pod.spec.containers.length === 1
  const probesClosedPort = [container.startupProbe, container.readinessProbe, container.livenessProbe]
    .map((probe) => (probe?.httpGet ?? probe?.tcpSocket)?.port)
    .some((port) => typeof port === 'number' && ports?.includes(port) === false)
  return runSeconds !== null || !ready || pull === 'fail' || (hasFixedPorts && probesClosedPort)
}

/** @param currentImages the images of the current revision, which may have been loaded onto the nodes */
export function hasBrokenTemplate(
  cluster: ClusterIndex,
  { metadata, spec: { template } }: ReplicaSet,
  currentImages: readonly (string | undefined)[],
): boolean {
  const pod = { ...template, metadata: { ...template.metadata, namespace: metadata.namespace } } as Pod
  const containers = containersOf(pod)
  const isMissing = ({ image = '' }: Container): boolean =>
    !currentImages.includes(image) && lookUpImage(image, cluster.view.profile) !== 'found'
  return (
    containers.some(isMissing) ||
    pod.spec.containers.some((container) => failsToRun(cluster, pod, container)) ||
    lacksReferencedObject(cluster, pod, containers) ||
    !hasSuitableNode(cluster, pod)
  )
}
