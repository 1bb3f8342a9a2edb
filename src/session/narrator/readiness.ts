// Finds the act behind the last change of a Pod. A kubelet that is back reports by its own clock, so the causes lead to no act.
import { registryKeyOf } from '../../projections/facts.ts'
import type { Pod } from '../../sim/api/objects.ts'
import { concerned, menderOf, originOf } from './credit.ts'
import { ownerKey } from './gaps.ts'
import { objectAt, objectsOf } from './scene.ts'
import type { Act, Scene, Story } from './story.ts'

/** @param pod `namespace/name` */
export function actBehindPodChange(pod: string, { story, events }: Scene): Act | undefined {
  const write = story.objects.get(registryKeyOf(`pods/${pod}`))
  if (write === undefined) return undefined
  const node = ((write.object ?? write.previous) as Pod | null)?.spec.nodeName ?? ''
  return originOf(story, write.seq, events).act ?? concerned(story, { about: [node] }, write.at)
}

/** True if the workload (`namespace/name`) owns the Pod, or the Pod's ReplicaSet. */
function belongsTo(pod: Pod, workload: string, story: Story): boolean {
  const owner = ownerKey(pod)
  return owner === workload || ownerKey(objectAt(story, `replicasets/${owner}`) ?? null) === workload
}

/** The repair that has made a Pod of this workload (`namespace/name`) ready, if the newest change of its Pods comes from one. */
export function repairBehindCount(workload: string, scene: Scene): Act | undefined {
  const { story } = scene
  const seqOf = (pod: string): number => story.objects.get(registryKeyOf(`pods/${pod}`))?.seq ?? 0
  const newest = objectsOf<Pod>(story, 'pods')
    .filter((pod) => belongsTo(pod, workload, story))
    .map(({ metadata }) => `${metadata.namespace}/${metadata.name}`)
    .toSorted((a, b) => seqOf(a) - seqOf(b))
    .at(-1)
  const act = newest === undefined ? undefined : menderOf(story, actBehindPodChange(newest, scene))
  return act?.what.kind === 'heal' ? act : undefined
}
