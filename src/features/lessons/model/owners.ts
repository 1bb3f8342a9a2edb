// The owners in a lesson step with their Pods, read ahead for the whole step. So each Pod has its own slot before anything
// moves, including the Pods that will be created or deleted.

import type { Pod } from '../../../cluster/api/objects.ts'
import { registryKeyOf } from '../../../session/projections/facts.ts'
import type { WorkloadView } from '../../../session/projections/stage-view.ts'
import type { OwnedPod, OwnerView } from '../../../session/protocol/owner-view.ts'
import type { Session } from '../../../session/session.ts'

interface Draft extends Omit<OwnerView, 'pods' | 'disks'> {
  readonly pods: Map<string, OwnedPod>
  readonly disks: Map<string, { readonly name: string; readonly pods: Set<string> }>
}

/** The order of the rows. Other kinds come last. */
const ORDER = ['', 'Deployment', 'ReplicaSet', 'StatefulSet', 'DaemonSet', 'Job', 'CronJob']
const rankOf = ({ kind }: Pick<OwnerView, 'kind'>): number =>
  ORDER.includes(kind) ? ORDER.indexOf(kind) : ORDER.length

/** @param moments the times that the step shows, in microseconds, starting with the first */
export function ownersIn({ branch }: Session, moments: readonly number[]): readonly OwnerView[] {
  const drafts = new Map<string, Draft>()
  let isNew = false
  const draftOf = (namespace: string, kind: string, name: string): Draft => {
    const key = `${namespace}/${kind}/${name}`
    const draft = drafts.get(key) ?? { namespace, kind, name, isNew, pods: new Map(), disks: new Map() }
    drafts.set(key, draft)
    return draft
  }
  // A Pod outlives the ReplicaSet between it and its Deployment.
  const above = new Map<string, string>()
  const times = [...new Set(moments)].sort((a, b) => a - b)
  const last = branch.stage.at(branch.lengthAt(times.at(-1) ?? 0)).pods
  for (const [index, at] of times.entries()) {
    isNew = index > 0
    const length = branch.lengthAt(at)
    const { workloads, pods } = branch.stage.at(length)
    const objects = branch.projections.objects.at(length)
    for (const workload of workloads.values()) {
      const { namespace, kind, name, owner } = workload
      if (owner !== null) above.set(`${namespace}/${kind}/${name}`, owner)
      else if (ownsPods(workload)) draftOf(namespace, kind, name)
    }
    for (const { uid, namespace, name, node, owner } of pods.values()) {
      if (namespace.startsWith('kube-')) continue
      let root = owner ?? '/'
      while (above.has(`${namespace}/${root}`)) root = above.get(`${namespace}/${root}`) ?? root
      const [kind = '', own = ''] = root.split('/')
      const draft = draftOf(namespace, kind, own)
      const known = draft.pods.get(uid)
      const isNew =
        known?.isNew === true || (index > 0 && (known === undefined || (known.node ?? node) !== known.node))
      draft.pods.set(uid, { uid, name, node: node ?? known?.node ?? null, isNew, goes: !last.has(uid) })
      const pod = objects.get(registryKeyOf(`pods/${namespace}/${name}`))?.object as Pod | null | undefined
      for (const claim of pod?.metadata.uid === uid ? claimsOf(pod) : []) {
        const disk = draft.disks.get(claim) ?? { name: claim, pods: new Set() }
        draft.disks.set(claim, disk)
        disk.pods.add(uid)
      }
    }
  }
  return [...drafts.values()]
    .map(({ pods, disks, ...owner }) => ({
      ...owner,
      pods: [...pods.values()],
      disks: [...disks.values()]
        .map(({ name, pods: users }) => ({
          key: `persistentvolumeclaims/${owner.namespace}/${name}`,
          name,
          pods: [...users],
        }))
        .sort((a, b) => (a.name < b.name ? -1 : 1)),
    }))
    .sort((a, b) => compare(a.namespace, b.namespace) || rankOf(a) - rankOf(b) || compare(a.name, b.name))
}

const compare = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0)

/** An object that has Pods, or creates an object that has some. */
const ownsPods = ({ kind, namespace, progress }: WorkloadView): boolean =>
  !namespace.startsWith('kube-') && (progress !== null || kind === 'CronJob')

const claimsOf = ({ spec }: Pod): readonly string[] =>
  (spec.volumes ?? []).flatMap(({ persistentVolumeClaim }) => persistentVolumeClaim?.claimName ?? [])
