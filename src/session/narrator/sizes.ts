// The size that each workload had before it was scaled to zero, for the offer to run it again.
import { parseRegistryKey } from '../../projections/facts.ts'
import type { StorageEvent } from '../../projections/newest-writes.ts'
import type { Story } from './story.ts'

const replicasOf = (object: unknown): number | undefined =>
  (object as { readonly spec?: { readonly replicas?: number } } | null | undefined)?.spec?.replicas

export function noteSize(story: Story, event: StorageEvent): Story {
  const before = replicasOf(event.previous) ?? 0
  if (event.op !== 'put' || before === 0 || replicasOf(event.object) !== 0) return story
  const { resource, object } = parseRegistryKey(event.key)
  return { ...story, sizes: new Map(story.sizes).set(`${resource}/${object}`, before) }
}

/** A workload that never had Pods is offered this many. */
const USUAL_REPLICAS = 3

/** @param workload `resource/namespace/name` */
export const formerSize = ({ sizes }: Pick<Story, 'sizes'>, workload: string): number =>
  sizes.get(workload) ?? USUAL_REPLICAS
