// Generates the cloud-specific parts of a test case: zones, zone-wide faults, and user
// actions that move Pods with network disks between nodes.
import { OUT_OF_SERVICE_TAINT } from '../../cluster/api/volumes/disks.ts'
import { getNodeZone } from '../../cluster/api/zones.ts'
import type { FaultSpec } from '../../session/protocol/views.ts'
import type { Random } from '../../simulator/random-choices.ts'
import { buildFileAction, chooseImage } from './manifests.ts'
import type { Step, TestCaseAction, Topology } from './test-case.ts'

/** Nodes keep their default size so that heavy workloads can still fill them. */
export const toCloudTopology = (random: Random, topology: Topology): Topology => ({
  ...topology,
  profile: 'cloud',
  zones: random.integer(1, Math.min(3, topology.nodes)),
  nodeCpu: 2,
  nodeMemory: '4Gi',
  startSeconds: random.integer(0, 10),
})

/**
 * Randomly widens a fault to a whole zone if it targets a node, or a network link whose first host is a node.
 */
export function widenToZone(random: Random, { zones }: Topology, fault: FaultSpec): FaultSpec {
  const nodeNumber = /^node-(\d+)(?:$|[,~])/.exec(fault.target)?.[1]
  if (zones === undefined || nodeNumber === undefined || !random.chance(0.4)) return fault
  return { ...fault, target: getNodeZone(Number(nodeNumber), zones) }
}

/** Each store is a Deployment with a PersistentVolumeClaim of the same name. */
const STORES = {
  orders: { accessModes: ['ReadWriteOnce'] },
  stock: { accessModes: ['ReadWriteOnce'], storageClassName: 'undefined-class' },
  pictures: { accessModes: ['ReadWriteMany'] },
} as const
type Store = keyof typeof STORES

/** Uses the Recreate strategy, because a rolling update can wait forever for the disk. */
function buildStoreManifest(random: Random, name: Store): object {
  const metadata = { name, labels: { app: name } }
  const claim = { ...STORES[name], resources: { requests: { storage: '1Gi' } } }
  const container = { name: 'main', image: chooseImage(random), volumeMounts: [{ name, mountPath: '/data' }] }
  const spec = {
    replicas: random.integer(1, 3),
    strategy: { type: 'Recreate' },
    selector: { matchLabels: metadata.labels },
    template: {
      metadata: { labels: metadata.labels },
      spec: { containers: [container], volumes: [{ name, persistentVolumeClaim: { claimName: name } }] },
    },
  }
  const items = [
    { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata, spec: claim },
    { apiVersion: 'apps/v1', kind: 'Deployment', metadata, spec },
  ]
  return { apiVersion: 'v1', kind: 'List', items }
}

/** Replicas on different nodes can't share the disk, so recovery scales down to one. */
const createStoreAction = (random: Random, name: Store): TestCaseAction => ({
  ...buildFileAction('apply', name, buildStoreManifest(random, name)),
  recovery: { kubectl: `scale deployment ${name} --replicas=1` },
})

function chooseDisruption(random: Random, name: Store, node: string): TestCaseAction {
  return random.pick<TestCaseAction>([
    createStoreAction(random, name),
    { kubectl: `rollout restart deployment ${name}` },
    { kubectl: `delete pods -l app=${name} --wait=false` },
    { kubectl: `delete pods -l app=${name} --force` },
    { kubectl: 'delete volumeattachments --all --wait=false' },
    // The kubelet doesn't start a Pod whose claim is being deleted.
    {
      kubectl: `delete deployment,pvc ${name} --wait=false`,
      recovery: { kubectl: `delete deployment ${name} --wait=false --ignore-not-found` },
    },
    { kubectl: `cordon ${node}`, recovery: { kubectl: `uncordon ${node}` } },
    {
      kubectl: `taint node ${node} ${OUT_OF_SERVICE_TAINT}=nodeshutdown:NoExecute --overwrite`,
      recovery: { kubectl: `taint node ${node} ${OUT_OF_SERVICE_TAINT}-` },
    },
  ])
}

/** @param activeMillis the length of the period in which actions occur */
export function generateDiskSteps(
  random: Random,
  { nodes }: Topology,
  activeMillis: number,
): readonly Step[] {
  const names: [Store, ...Store[]] = ['orders', ...random.subset(['stock', 'pictures'] as const, 0.5)]
  const disruptionSteps = Array.from({ length: random.integer(2, 10) }, () => ({
    at: random.integer(1_000, activeMillis - 1),
    action: chooseDisruption(random, random.pick(names), `node-${random.integer(1, nodes)}`),
  }))
  return [
    ...names.map((name, index) => ({ at: 200 + index, action: createStoreAction(random, name) })),
    ...disruptionSteps,
  ]
}
