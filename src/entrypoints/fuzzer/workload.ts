// Generates the kubectl actions of a test case. They reuse a small set of names, so the same
// objects are created, updated, deleted and recreated while faults are active. An action's `recovery` runs at
// the end, so that the cluster can converge.

import type { Random } from '../../simulator/random-choices.ts'
import {
  buildAggregatedViewRole,
  buildCrd,
  buildCronJob,
  buildCustomResource,
  buildNetworkPolicy,
  buildPriorityPod,
  buildSigningRequest,
} from './extra-manifests.ts'
import type { WorkloadFeature, WorkloadKind, WorkloadSize } from './manifests.ts'
import {
  buildConfigMap,
  buildDeployment,
  buildFileAction,
  buildPod,
  buildReplicaSet,
  buildReplicationController,
  buildService,
  buildWorkload,
  chooseImage,
  omitFeature,
} from './manifests.ts'
import type { TestCaseAction, Topology } from './test-case.ts'

/** The generator's state: the test case's settings, and the names of the objects created so far. */
export interface GeneratorState {
  readonly random: Random
  readonly topology: Topology
  readonly features: readonly WorkloadFeature[]
  /**
   * The Deployments that use the Recreate strategy. A Deployment never changes strategy, because switching to
   * Recreate and scaling during a rollout would stall it forever, as it does in Kubernetes.
   */
  readonly recreateDeployments: readonly string[]
  /** The Deployments that the user has created and not deleted. */
  readonly deployments: Set<string>
  readonly replicaSets: Set<string>
  readonly pods: Set<string>
  readonly configMaps: Set<string>
  readonly services: Set<string>
}

type ActionGenerator = (state: GeneratorState) => TestCaseAction | undefined

const DEPLOYMENTS = ['web', 'api', 'db'] as const
const REPLICA_SETS = ['front', 'back'] as const
export const POD_NAMES = ['solo', 'tool', 'probe'] as const
const WORKLOAD_KINDS: readonly WorkloadKind[] = ['DaemonSet', 'Job', 'StatefulSet']
const CONFIG_MAPS = ['settings', 'flags'] as const

/** The actions by name, with their relative frequencies. */
const ACTIONS: Readonly<Record<string, { readonly weight: number; readonly action: ActionGenerator }>> = {
  'create-deployment': { weight: 6, action: createDeployment },
  'change-deployment': { weight: 4, action: changeDeployment },
  'scale-deployment': { weight: 6, action: scaleDeployment },
  'delete-deployment': { weight: 2, action: deleteDeployment },
  'undo-rollout': { weight: 1, action: undoRollout },
  'break-rollout': { weight: 1, action: breakRollout },
  'create-replica-set': { weight: 2, action: createReplicaSet },
  'scale-replica-set': { weight: 2, action: scaleReplicaSet },
  'delete-replica-set': { weight: 1, action: deleteReplicaSet },
  'create-set': { weight: 2, action: createOtherWorkload },
  'scale-set': { weight: 2, action: scaleStatefulSet },
  'delete-set': { weight: 1, action: deleteOtherWorkload },
  'replication-controller': { weight: 1, action: changeReplicationController },
  'cron-job': { weight: 1, action: createCronJob },
  autoscale: { weight: 1, action: autoscale },
  budget: { weight: 2, action: changeDisruptionBudget },
  'important-pod': { weight: 3, action: createPriorityPod },
  certificate: { weight: 2, action: changeSigningRequest },
  role: { weight: 1, action: changeRole },
  'custom-resource': { weight: 1, action: changeCustomResource },
  'network-policy': { weight: 1, action: changeNetworkPolicy },
  quota: { weight: 1, action: changeQuota },
  'create-pod': { weight: 3, action: createPod },
  'delete-pod': { weight: 2, action: deletePod },
  'delete-pods': { weight: 2, action: deletePods },
  'release-pods': { weight: 1, action: releasePods },
  'create-service': { weight: 3, action: createService },
  'delete-service': { weight: 1, action: deleteService },
  'write-config-map': { weight: 4, action: writeConfigMap },
  'delete-config-map': { weight: 2, action: deleteConfigMap },
  cordon: { weight: 1, action: cordon },
  drain: { weight: 1, action: drain },
  taint: { weight: 1, action: taint },
  read: { weight: 2, action: listResources },
  namespace: { weight: 1, action: changeNamespace },
}

export const listActionNames = (): readonly string[] => Object.keys(ACTIONS)

export const getActionWeights = (names: readonly string[]): ReadonlyMap<string, number> =>
  new Map(names.map((name) => [name, ACTIONS[name]?.weight ?? 0]))

/** Generates the named action. Returns undefined if there is no object to apply it to. */
export const generateAction = (name: string, state: GeneratorState): TestCaseAction | undefined =>
  ACTIONS[name]?.action(state)

export const createGeneratorState = (
  random: Random,
  topology: Topology,
  features: readonly WorkloadFeature[],
): GeneratorState => ({
  random,
  topology,
  features,
  recreateDeployments: random.subset(DEPLOYMENTS, 0.25),
  deployments: new Set(),
  replicaSets: new Set(),
  pods: new Set(),
  configMaps: new Set(),
  services: new Set(),
})

/**
 * Chooses a replica count and CPU request such that five workloads can roll out on the remaining nodes after
 * some have failed. Heavy workloads fit only after they are scaled down at the end.
 */
function chooseSize({ random, topology, features }: GeneratorState): WorkloadSize {
  const replicas = random.integer(0, 2 + topology.nodes)
  return {
    replicas,
    cpuMilli: features.includes('heavy') ? random.integer(10, 33) * 10 : random.integer(1, 6) * 10,
  }
}

function getScaleDownRecovery(
  { features }: GeneratorState,
  target: string,
): Pick<TestCaseAction, 'recovery'> {
  return features.includes('heavy') ? { recovery: { kubectl: `scale ${target} --replicas=1` } } : {}
}

function createDeployment(state: GeneratorState): TestCaseAction {
  const name = state.random.pick(DEPLOYMENTS)
  const verb = state.random.chance(0.3) ? 'create' : 'apply'
  state.deployments.add(name)
  const usesRecreate = state.recreateDeployments.includes(name)
  const object = buildDeployment(state.random, name, state.features, chooseSize(state), usesRecreate)
  return { ...buildFileAction(verb, name, object), ...getScaleDownRecovery(state, `deployment ${name}`) }
}

function changeDeployment({ random, deployments }: GeneratorState): TestCaseAction | undefined {
  const name = random.pick([...deployments])
  return name === undefined
    ? undefined
    : { kubectl: `set image deployment/${name} main=${chooseImage(random)}` }
}

function scaleDeployment(state: GeneratorState): TestCaseAction | undefined {
  const name = state.random.pick([...state.deployments])
  if (name === undefined) return undefined
  const kubectl = `scale deployment ${name} --replicas=${chooseSize(state).replicas}`
  return { kubectl, ...getScaleDownRecovery(state, `deployment ${name}`) }
}

const chooseCascadeFlag = (random: Random): string =>
  random.pick(['', '', ' --cascade=foreground', ' --cascade=orphan'] as const)

function deleteDeployment({ random, deployments }: GeneratorState): TestCaseAction | undefined {
  const name = random.pick([...deployments])
  if (name === undefined) return undefined
  deployments.delete(name)
  return { kubectl: `delete deployment ${name}${chooseCascadeFlag(random)}` }
}

function undoRollout({ random, deployments }: GeneratorState): TestCaseAction | undefined {
  const name = random.pick([...deployments])
  return name === undefined ? undefined : { kubectl: `rollout undo deployment/${name}` }
}

function breakRollout({ random, deployments }: GeneratorState): TestCaseAction | undefined {
  const name = random.pick([...deployments])
  if (name === undefined) return undefined
  const line = `set image deployment/${name} main=`
  return { kubectl: `${line}registry.invalid/none:1`, recovery: { kubectl: `${line}nginx:1.29` } }
}

function createReplicaSet(state: GeneratorState): TestCaseAction {
  const name = state.random.pick(REPLICA_SETS)
  state.replicaSets.add(name)
  const object = buildReplicaSet(state.random, name, state.features, chooseSize(state))
  return {
    ...buildFileAction('create', name, object),
    ...getScaleDownRecovery(state, `replicaset ${name}`),
  }
}

function scaleReplicaSet(state: GeneratorState): TestCaseAction | undefined {
  const name = state.random.pick([...state.replicaSets])
  if (name === undefined) return undefined
  const kubectl = `scale replicaset ${name} --replicas=${chooseSize(state).replicas}`
  return { kubectl, ...getScaleDownRecovery(state, `replicaset ${name}`) }
}

function deleteReplicaSet({ random, replicaSets }: GeneratorState): TestCaseAction | undefined {
  const name = random.pick([...replicaSets])
  if (name === undefined) return undefined
  replicaSets.delete(name)
  return { kubectl: `delete replicaset ${name}${chooseCascadeFlag(random)}` }
}

/** Creates a DaemonSet, a Job or a StatefulSet. */
function createOtherWorkload(state: GeneratorState): TestCaseAction {
  const kind = state.random.pick(WORKLOAD_KINDS) ?? 'StatefulSet'
  const name = kind.toLowerCase()
  const object = buildWorkload(state.random, kind, omitFeature(state.features, 'heavy'), chooseSize(state))
  return buildFileAction('create', name, object)
}

function deleteOtherWorkload({ random }: GeneratorState): TestCaseAction {
  const name = (random.pick(WORKLOAD_KINDS) ?? 'StatefulSet').toLowerCase()
  return { kubectl: `delete ${name} ${name}${chooseCascadeFlag(random)}` }
}

function scaleStatefulSet({ random }: GeneratorState): TestCaseAction {
  return { kubectl: `scale statefulset statefulset --replicas=${random.integer(0, 4)}` }
}

function changeReplicationController(state: GeneratorState): TestCaseAction {
  const { random } = state
  const name = 'classic'
  if (random.chance(0.3)) return { kubectl: `delete rc ${name}${chooseCascadeFlag(random)}` }
  const replicas = random.integer(0, 3)
  if (random.chance(0.4)) return { kubectl: `scale rc ${name} --replicas=${replicas}` }
  const size = { replicas, cpuMilli: 20 }
  return buildFileAction(
    'create',
    name,
    buildReplicationController(random, name, omitFeature(state.features, 'heavy'), size),
  )
}

/** Creates a CronJob that runs every minute. Its Jobs may take longer than that. */
function createCronJob({ random }: GeneratorState): TestCaseAction {
  const recovery = { kubectl: 'delete cronjob tick --ignore-not-found' }
  return { ...buildFileAction('create', 'tick', buildCronJob(random, 'tick')), recovery }
}

function autoscale({ random, deployments }: GeneratorState): TestCaseAction | undefined {
  const name = random.pick([...deployments])
  if (name === undefined) return undefined
  const kubectl = `autoscale deployment ${name} --min=1 --max=${random.integer(1, 3)} --cpu-percent=80`
  return { kubectl, recovery: { kubectl: 'delete hpa --all' } }
}

function changeDisruptionBudget({
  random,
  deployments,
  replicaSets,
}: GeneratorState): TestCaseAction | undefined {
  const app = random.pick([...deployments, ...replicaSets])
  if (app === undefined) return undefined
  if (random.chance(0.2)) return { kubectl: `delete pdb ${app}` }
  const limit = random.pick(['--min-available=1', '--max-unavailable=1', '--min-available=50%'] as const)
  return { kubectl: `create pdb ${app} --selector=app=${app} ${limit}` }
}

/** Creates a Pod that requests most of a node, which forces the scheduler to preempt other Pods. */
function createPriorityPod({ random }: GeneratorState): TestCaseAction {
  const name = random.pick(['urgent', 'important-1', 'important-2', 'important-3'] as const)
  const recovery = { kubectl: `delete pod ${name} --wait=false --ignore-not-found` }
  return { ...buildFileAction('apply', name, buildPriorityPod(random, name)), recovery }
}

function changeSigningRequest({ random }: GeneratorState): TestCaseAction {
  const name = random.pick(['ann', 'bob'] as const)
  const verb = random.pick(['create', 'create', 'approve', 'approve', 'deny', 'delete'] as const)
  if (verb === 'create') return buildFileAction('create', name, buildSigningRequest(name))
  return { kubectl: verb === 'delete' ? `delete csr ${name}` : `certificate ${verb} ${name}` }
}

/** Changes a ClusterRole that is aggregated into `view`, and therefore into `edit` and `admin`. */
function changeRole({ random }: GeneratorState): TestCaseAction {
  if (random.chance(0.3)) return { kubectl: 'delete clusterrole more-to-view' }
  return buildFileAction(
    'apply',
    'role',
    buildAggregatedViewRole('more-to-view', random.pick(['leases', 'secrets'] as const)),
  )
}

function changeCustomResource({ random }: GeneratorState): TestCaseAction {
  if (random.chance(0.3)) return { kubectl: 'delete crd crontabs.stable.example.com --wait=false' }
  if (random.chance(0.5)) return buildFileAction('apply', 'crontab-kind', buildCrd())
  return buildFileAction('apply', 'crontab', buildCustomResource(random))
}

function changeNetworkPolicy({ random }: GeneratorState): TestCaseAction {
  if (random.chance(0.3)) return { kubectl: 'delete networkpolicy closed' }
  return buildFileAction('apply', 'closed', buildNetworkPolicy(random.pick(DEPLOYMENTS)))
}

/** Creates or deletes a quota that tracks usage but is too large to ever reject a request. */
function changeQuota({ random }: GeneratorState): TestCaseAction {
  if (random.chance(0.3)) return { kubectl: 'delete quota room' }
  return { kubectl: 'create quota room --hard=pods=500,count/configmaps=100,count/deployments.apps=100' }
}

function createPod({ random, pods, features }: GeneratorState): TestCaseAction {
  const name = random.pick(POD_NAMES)
  pods.add(name)
  return buildFileAction('create', name, buildPod(random, name, features, random.integer(1, 6) * 10))
}

const chooseGraceFlags = (random: Random): string =>
  random.pick(['', '', ' --grace-period=3', ' --now', ' --force', ' --grace-period=0 --force'] as const)

function deletePod({ random, pods }: GeneratorState): TestCaseAction | undefined {
  const name = random.pick([...pods])
  if (name === undefined) return undefined
  pods.delete(name)
  return { kubectl: `delete pod ${name}${chooseGraceFlags(random)}` }
}

function deletePods({ random, deployments, replicaSets }: GeneratorState): TestCaseAction | undefined {
  const app = random.pick([...deployments, ...replicaSets])
  return app === undefined ? undefined : { kubectl: `delete pods -l app=${app}${chooseGraceFlags(random)}` }
}

/**
 * Relabels a workload's Pods, so that its controller releases and replaces them. The released Pods are
 * deleted at the end.
 */
function releasePods({ random, deployments, replicaSets }: GeneratorState): TestCaseAction | undefined {
  const app = random.pick([...deployments, ...replicaSets])
  if (app === undefined) return undefined
  const recovery = { kubectl: 'delete pods -l app=released --wait=false' }
  return { kubectl: `label pods -l app=${app} app=released --overwrite`, recovery }
}

function createService({
  random,
  services,
  deployments,
  replicaSets,
}: GeneratorState): TestCaseAction | undefined {
  const app = random.pick([...deployments, ...replicaSets])
  if (app === undefined) return undefined
  services.add(app)
  return buildFileAction('create', `service-${app}`, buildService(app, app, random))
}

function deleteService({ random, services }: GeneratorState): TestCaseAction | undefined {
  const name = random.pick([...services])
  if (name === undefined) return undefined
  services.delete(name)
  return { kubectl: `delete service ${name}` }
}

function writeConfigMap({ random, configMaps }: GeneratorState): TestCaseAction {
  const name = random.pick(CONFIG_MAPS)
  configMaps.add(name)
  const value = random.integer(1, 1_000_000)
  if (!random.chance(0.15)) return buildFileAction('apply', name, buildConfigMap(name, value, []))
  const kubectl = `patch configmap ${name} --type=merge -p '{"metadata":{"finalizers":null}}'`
  return {
    ...buildFileAction('apply', name, buildConfigMap(name, value, ['vitrine.sim/kept'])),
    recovery: { kubectl },
  }
}

function deleteConfigMap({ random, configMaps }: GeneratorState): TestCaseAction | undefined {
  const name = random.pick([...configMaps])
  if (name === undefined) return undefined
  configMaps.delete(name)
  return { kubectl: `delete configmap ${name}` }
}

const chooseNode = ({ random, topology }: GeneratorState): string =>
  `node-${random.integer(1, topology.nodes)}`

function cordon(state: GeneratorState): TestCaseAction {
  const node = chooseNode(state)
  const recovery = { kubectl: `uncordon ${node}` }
  return state.random.chance(0.5) ? { kubectl: `cordon ${node}`, recovery } : recovery
}

function drain(state: GeneratorState): TestCaseAction {
  const node = chooseNode(state)
  const kubectl = `drain ${node} --ignore-daemonsets --force --delete-emptydir-data --timeout=60s`
  return { kubectl, recovery: { kubectl: `uncordon ${node}` } }
}

function taint(state: GeneratorState): TestCaseAction {
  const node = chooseNode(state)
  const effect = state.random.pick(['NoSchedule', 'PreferNoSchedule', 'NoExecute'] as const)
  const kubectl = `taint node ${node} maintenance=yes:${effect} --overwrite`
  return { kubectl, recovery: { kubectl: `taint node ${node} maintenance-` } }
}

function listResources({ random }: GeneratorState): TestCaseAction {
  const kind = random.pick([
    'pods',
    'nodes',
    'deployments',
    'events',
    'endpointslices',
    'configmaps',
  ] as const)
  return { kubectl: `get ${kind}${random.chance(0.3) ? ' -o yaml' : ''}` }
}

/** Creates or deletes a namespace, or applies a Deployment in it. */
function changeNamespace({ random, features, topology }: GeneratorState): TestCaseAction {
  const name = 'team'
  if (random.chance(0.4)) return { kubectl: `delete namespace ${name}` }
  if (random.chance(0.5)) return { kubectl: `create namespace ${name}` }
  const size = { replicas: random.integer(1, topology.nodes), cpuMilli: 20 }
  return buildFileAction(`apply -n ${name}`, name, buildDeployment(random, 'inner', features, size, false))
}
