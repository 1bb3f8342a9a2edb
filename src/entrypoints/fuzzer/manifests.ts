// Generates random but realistic manifests for the fuzzer. The cluster can satisfy their resource requests,
// because Pods that can never run would not test convergence. With the `heavy` feature, they may fit only
// after a final scale-down.
import { stringify } from 'yaml'
import type { Random } from '../../simulator/random-choices.ts'
import type { TestCaseAction } from './test-case.ts'

export type WorkloadFeature =
  | 'probes'
  | 'init-containers'
  | 'grace'
  | 'requests'
  | 'strategy'
  | 'host-port'
  | 'slow-start'
  | 'heavy'

export const WORKLOAD_FEATURES: readonly WorkloadFeature[] = [
  'probes',
  'init-containers',
  'grace',
  'requests',
  'strategy',
  'host-port',
  'slow-start',
  'heavy',
]

const SERVER_IMAGES = [
  'nginx:1.29',
  'nginx:1.28',
  'httpd:2.4',
  'redis:8',
  'registry.example/shop/cart:v1',
] as const

export const chooseImage = (random: Random): string => random.pick(SERVER_IMAGES)

/** Builds a Pod spec that uses a random subset of `features`. */
function buildPodSpec(random: Random, features: readonly WorkloadFeature[], cpuMilli: number): object {
  const shouldUse = (feature: WorkloadFeature): boolean => features.includes(feature) && random.chance(0.5)
  const spec: Record<string, unknown> = {}
  if (shouldUse('grace')) spec.terminationGracePeriodSeconds = random.pick([0, 1, 5, 30, 45] as const)
  if (shouldUse('init-containers'))
    spec.initContainers = [
      { name: 'prepare', image: 'busybox:1.37', command: ['sleep', String(random.integer(0, 4))] },
    ]
  const container: Record<string, unknown> = {
    name: 'main',
    image: chooseImage(random),
    ports: [
      { containerPort: 80, ...(shouldUse('host-port') ? { hostPort: random.integer(8080, 8082) } : {}) },
    ],
  }
  if (shouldUse('requests') || features.includes('heavy'))
    container.resources = { requests: { cpu: `${cpuMilli}m`, memory: `${random.integer(1, 8) * 16}Mi` } }
  if (shouldUse('probes'))
    container.readinessProbe = {
      tcpSocket: { port: 80 },
      periodSeconds: random.integer(1, 5),
      initialDelaySeconds: random.integer(0, 3),
    }
  return { ...spec, containers: [container] }
}

const buildPodTemplate = (
  random: Random,
  app: string,
  features: readonly WorkloadFeature[],
  cpuMilli: number,
): object => ({
  metadata: {
    labels: { app },
    ...(features.includes('slow-start') && random.chance(0.5)
      ? { annotations: { 'vitrine.sim/start-seconds': String(random.integer(1, 8)) } }
      : {}),
  },
  spec: buildPodSpec(random, features, cpuMilli),
})

function buildRollingUpdate(random: Random): object {
  const maxSurge = random.pick([0, 1, 2, '25%', '50%'] as const)
  const maxUnavailable =
    maxSurge === 0 ? random.pick([1, 2] as const) : random.pick([0, 1, '25%', '50%'] as const)
  return { type: 'RollingUpdate', rollingUpdate: { maxSurge, maxUnavailable } }
}

export interface WorkloadSize {
  readonly replicas: number
  readonly cpuMilli: number
}

export function buildDeployment(
  random: Random,
  name: string,
  features: readonly WorkloadFeature[],
  size: WorkloadSize,
  usesRecreate: boolean,
): object {
  const strategy = usesRecreate ? { type: 'Recreate' } : buildRollingUpdate(random)
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name },
    spec: {
      replicas: size.replicas,
      selector: { matchLabels: { app: name } },
      ...(features.includes('strategy') ? { strategy } : {}),
      ...(random.chance(0.2) ? { minReadySeconds: random.integer(1, 5) } : {}),
      ...(random.chance(0.2) ? { revisionHistoryLimit: random.integer(0, 2) } : {}),
      template: buildPodTemplate(random, name, omitFeature(features, 'host-port'), size.cpuMilli),
    },
  }
}

export function buildReplicaSet(
  random: Random,
  name: string,
  features: readonly WorkloadFeature[],
  size: WorkloadSize,
): object {
  return {
    apiVersion: 'apps/v1',
    kind: 'ReplicaSet',
    metadata: { name },
    spec: {
      replicas: size.replicas,
      selector: { matchLabels: { app: name } },
      template: buildPodTemplate(random, name, omitFeature(features, 'host-port'), size.cpuMilli),
    },
  }
}

export function buildReplicationController(
  random: Random,
  name: string,
  features: readonly WorkloadFeature[],
  { replicas, cpuMilli }: WorkloadSize,
): object {
  const spec = {
    replicas,
    template: buildPodTemplate(random, name, omitFeature(features, 'host-port'), cpuMilli),
  }
  return { apiVersion: 'v1', kind: 'ReplicationController', metadata: { name }, spec }
}

/** Builds the manifest of a StatefulSet, a DaemonSet or a Job. */
export function buildWorkload(
  random: Random,
  kind: WorkloadKind,
  features: readonly WorkloadFeature[],
  size: WorkloadSize,
): object {
  const name = kind.toLowerCase()
  const { replicas, cpuMilli } = size
  if (kind === 'Job') {
    const containers = [
      { name: 'main', image: 'busybox:1.37', command: ['sleep', String(random.integer(0, 9))] },
    ]
    const spec = { template: { spec: { restartPolicy: 'OnFailure', containers } } }
    const counts = { completions: Math.max(1, replicas), parallelism: random.integer(1, 3) }
    return { apiVersion: 'batch/v1', kind, metadata: { name }, spec: { ...counts, ...spec } }
  }
  return {
    apiVersion: 'apps/v1',
    kind,
    metadata: { name },
    spec: {
      ...(kind === 'StatefulSet' ? { replicas, serviceName: name, ...buildClaimTemplates(replicas) } : {}),
      selector: { matchLabels: { app: name } },
      template: buildPodTemplate(random, name, omitFeature(features, 'host-port'), cpuMilli),
    },
  }
}

/** Adds a volume claim template if the replica count is odd. */
function buildClaimTemplates(replicas: number): object {
  if (replicas % 2 === 0) return {}
  const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } }
  return { volumeClaimTemplates: [{ metadata: { name: 'data' }, spec }] }
}

export type WorkloadKind = 'DaemonSet' | 'Job' | 'StatefulSet'

export function buildPod(
  random: Random,
  name: string,
  features: readonly WorkloadFeature[],
  cpuMilli: number,
): object {
  const metadata = { name, labels: { app: name } }
  if (random.chance(0.3)) {
    const line = random.pick(['true', 'sleep 3', 'sleep 20; exit 1'] as const)
    const containers = [{ name: 'main', image: 'busybox:1.37', command: ['sh', '-c', line] }]
    return { apiVersion: 'v1', kind: 'Pod', metadata, spec: { restartPolicy: 'Never', containers } }
  }
  return { apiVersion: 'v1', kind: 'Pod', metadata, spec: buildPodSpec(random, features, cpuMilli) }
}

function chooseServiceType(random: Random): object {
  if (random.chance(0.2)) return { clusterIP: 'None' }
  return random.chance(0.3) ? { type: 'NodePort' } : {}
}

export function buildService(name: string, app: string, random: Random): object {
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name },
    spec: {
      selector: { app },
      ports: [{ port: 80 }],
      ...chooseServiceType(random),
    },
  }
}

export const buildConfigMap = (name: string, value: number, finalizers: readonly string[]): object => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name, ...(finalizers.length > 0 ? { finalizers } : {}) },
  data: { value: String(value) },
})

/** Returns the action `kubectl VERB -f FILE` for a file containing one object. */
export function buildFileAction(verb: string, name: string, object: object): TestCaseAction {
  const file = `${name}.yaml`
  return { kubectl: `${verb} -f ${file}`, files: { [file]: stringify(object) } }
}

export const omitFeature = (
  features: readonly WorkloadFeature[],
  excluded: WorkloadFeature,
): readonly WorkloadFeature[] => features.filter((feature) => feature !== excluded)
