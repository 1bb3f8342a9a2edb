// Finds the act that stopped a Pod. If the trace names a repair, the narrator blames the earlier fault or command, because the
// repair only let a kubelet or a controller continue.
import { parseRegistryKey, registryKeyOf } from '../../projections/facts.ts'
import type { StorageEvent } from '../../projections/newest-writes.ts'
import type { Deployment, KubeObject, Pod, Service } from '../../sim/api/objects.ts'
import { actBehind, originOf, wishFor } from './credit.ts'
import { ownerKey } from './gaps.ts'
import { selects } from './outages.ts'
import { objectAt } from './scene.ts'
import type { Scene } from './story.ts'

/** The object of a write, also if the write has deleted it. */
const lastKnown = <T extends KubeObject>(write: StorageEvent | undefined): T | null =>
  (write?.object ?? write?.previous ?? null) as T | null

/**
 * @param pod `namespace/name`
 * @returns the act's `seq`; 0: none
 */
export function actBehindStoppedPod(pod: string, { story, events }: Scene): number {
  const change = story.objects.get(registryKeyOf(`pods/${pod}`))
  const stopped = lastKnown<Pod>(change)
  // A Pod on a silent machine is written again after its deletion has begun.
  const fate =
    stopped?.metadata.deletionTimestamp === undefined
      ? undefined
      : story.fates.get(stopped.metadata.uid ?? '')
  const act = originOf(story, fate ?? change?.seq ?? 0, events).act
  if (act?.what.kind !== 'heal') return act?.seq ?? 0
  const node = stopped?.spec.nodeName ?? ''
  const fault = story.acts.find(({ endedAt }) => endedAt === act.at)
  if (fault?.about.has(node) === true) return fault.seq
  const owner =
    ownerKey(lastKnown(story.objects.get(registryKeyOf(`replicasets/${ownerKey(stopped)}`)))) ?? ''
  const workload = `deployments/${owner}`
  const wantsNone = (objectAt<Deployment>(story, workload)?.spec.replicas ?? 0) === 0
  const wish = wantsNone ? wishFor(story, { workload, field: 'replicas' }) : undefined
  const asked = wish?.seq ?? actBehind(story, story.gaps.get(owner) ?? 0, events)
  const tainted = story.acts.findLast(({ what, about }) => what.kind === 'command' && about.has(node))
  return isEvicted(stopped) ? (tainted?.seq ?? 0) : asked
}

const isEvicted = (pod: Pod | null): boolean =>
  pod?.status.conditions?.some(({ reason }) => reason === 'DeletionByTaintManager') === true

/** The same for the Pod of a Service (`namespace/name`) that has changed last. */
export function actBehindLastPod(name: string, scene: Scene): number {
  const service = objectAt<Service>(scene.story, `services/${name}`)
  const isOwn = (write: StorageEvent): boolean => {
    const pod = write.key.startsWith(registryKeyOf('pods/')) ? lastKnown<Pod>(write) : null
    return service !== undefined && pod?.spec.nodeName !== undefined && selects(service, pod)
  }
  const last = scene.story.objects
    .values()
    .filter(isOwn)
    .toSorted((a, b) => a.seq - b.seq)
    .at(-1)
  return last === undefined ? 0 : actBehindStoppedPod(parseRegistryKey(last.key).object, scene)
}
