// Finds the ports whose success is a guess. A program that isn't simulated answers on every port, so a probe or a
// Service succeeds even if its port contradicts those that the container declares. That is no fault in itself,
// because a program may listen on a port that it doesn't declare.

import type { Container, Pod, Service } from '../../../cluster/api/objects.ts'
import { imageProfile } from '../../../cluster/images/image-catalog.ts'
import type { ImageOverrides } from '../../../cluster/images/image-overrides.ts'
import { findImageOverride } from '../../../cluster/images/image-overrides.ts'
import { groupBy } from '../../shared/group-by.ts'
import { selectsPod } from './causes/endpoints.ts'
import { ClusterIndex } from './cluster.ts'
import type { ClusterView } from './cluster-view.ts'
import { subjectOf } from './subject.ts'

/** Vitrine simulates these programs, whose manifests probe ports that they don't declare. */
const MODELED_CONTROLLER = /ingress-nginx\/|nginx-gateway-fabric|traefik/

interface PortUse {
  readonly port: number | string | undefined
  /** A probe, or the subject of a Service. */
  readonly user: string
}

const listProbeUses = (container: Container): readonly PortUse[] =>
  (['startupProbe', 'readinessProbe', 'livenessProbe'] as const).map((user) => {
    const { httpGet, tcpSocket, grpc } = container[user] ?? {}
    return { port: (httpGet ?? tcpSocket ?? grpc)?.port, user }
  })

/** A headless Service forwards nothing, so its ports have no effect. */
const listServiceUses = (cluster: ClusterIndex, pod: Pod): readonly PortUse[] =>
  cluster.inNamespace<Service>('Service', pod.metadata.namespace).flatMap((service) => {
    const { clusterIP, ports = [] } = service.spec
    if (!selectsPod(service, pod) || clusterIP === 'None') return []
    return ports.map(({ port, targetPort = port }) => ({ port: targetPort, user: subjectOf(service) }))
  })

function describeGuesses(
  cluster: ClusterIndex,
  pod: Pod,
  images: ImageOverrides | undefined,
): readonly string[] {
  const sidecars = (pod.spec.initContainers ?? []).filter(({ restartPolicy }) => restartPolicy === 'Always')
  const containers = [...pod.spec.containers, ...sidecars].map((container) => {
    const { stub, isProgram, ports } = cluster.behaviorOf(container, pod.metadata.annotations)
    const answers = findImageOverride(images, container)?.answers
    const { image = '' } = container
    const runsUnknownProgram =
      isProgram && imageProfile(image).role === 'server' && !imageProfile(image).ports
    const isGuess = stub !== undefined || ports === undefined || runsUnknownProgram
    return {
      container,
      declared: (container.ports ?? []).map(({ containerPort }) => containerPort),
      known: answers === undefined ? (ports ?? []) : Object.keys(answers).map(Number),
      isGuess: isGuess && answers === undefined && !MODELED_CONTROLLER.test(image),
    }
  })
  const accountedPorts = containers.flatMap(({ declared, known }) => [...declared, ...known])
  return containers
    .filter(({ isGuess, declared }) => isGuess && declared.length > 0)
    .flatMap(({ container, declared }) => {
      // A named port that doesn't exist really fails.
      const uses = [...listProbeUses(container), ...listServiceUses(cluster, pod)].filter(
        ({ port }) => typeof port === 'number' && !accountedPorts.includes(port),
      )
      if (uses.length === 0) return []
      const usesByPort = groupBy(uses, ({ port }) => String(port))
      const list = [...usesByPort].map(
        ([port, group]) => `${port} (${group.map(({ user }) => user).join(', ')})`,
      )
      const answers = [...new Set(declared), ...usesByPort.keys()].map((port) => `${port}: ok`).join(', ')
      return [
        `${subjectOf(cluster.workloadOf(pod))}: can't verify port ${list.join(' or ')}, because container ` +
          `${container.name} declares only ${declared.join(', ')} and its program isn't simulated. Correct or declare ` +
          `the port. If the program does listen there, add this line to the images file: ` +
          `${container.image}: { answers: { ${answers} } }`,
      ]
    })
}

/** Returns an English message for each container of a workload that only passes because it answers on every port. */
export function listUnverifiedPorts(view: ClusterView, images?: ImageOverrides): readonly string[] {
  const cluster = new ClusterIndex(view, () => [])
  const pods = cluster
    .all<Pod>('Pod')
    .filter(({ metadata, status }) => metadata.namespace !== 'kube-system' && status.phase === 'Running')
  return [...new Set(pods.flatMap((pod) => describeGuesses(cluster, pod, images)))]
}
