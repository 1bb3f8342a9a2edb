// Objects that wait for something and retry by themselves, such as a controller whose Pods a quota refuses. The causes of the
// successful retry lead back to the first request. But the credit belongs to the act that removed the obstacle.
import { registryKeyOf } from '../../projections/facts.ts'
import type { CauseLookup } from '../../projections/lookup.ts'
import { causesOf } from '../../projections/lookup.ts'
import type { StorageEvent } from '../../projections/newest-writes.ts'
import { quantity } from '../../sim/api/formats/quantity.ts'
import { isRequest } from '../../sim/api/messages.ts'
import type { Pod } from '../../sim/api/objects.ts'
import type { ResourceQuota } from '../../sim/api/quota/resource-quota.ts'
import type { TraceEvent } from '../../sim/kernel/trace.ts'
import { originOf, turnedTo } from './credit.ts'
import { beginsDeletion, ownerOf } from './scene.ts'
import type { Story, Waiting } from './story.ts'

export function noteWaiting(story: Story, waits: Waiting): Story {
  const others = story.obstacles.filter(
    ({ object, obstacle }) => object !== waits.object || obstacle !== waits.obstacle,
  )
  return { ...story, obstacles: [...others, { ...waits, removedBy: null }] }
}

/** @param obstacle the `seq` of the fault that has ended */
export function noteHealed(story: Story, obstacle: number | undefined, removedBy: number): Story {
  if (!story.obstacles.some((one) => one.obstacle === obstacle)) return story
  return {
    ...story,
    obstacles: story.obstacles.map((one) => (one.obstacle === obstacle ? { ...one, removedBy } : one)),
  }
}

/** A write can remove an obstacle, or be the result of a successful retry. */
export function noteWrite(story: Story, event: StorageEvent, events: CauseLookup): Story {
  if (story.obstacles.length === 0) return story
  const isRemoved = ({ obstacle }: Waiting): boolean =>
    typeof obstacle === 'string' && event.key.startsWith(registryKeyOf(obstacle)) && givesWay(event)
  const act = story.obstacles.some(isRemoved) ? originOf(story, event.seq, events).act : undefined
  const changed =
    act === undefined
      ? story
      : {
          ...story,
          obstacles: story.obstacles.map((one) => (isRemoved(one) ? { ...one, removedBy: act.seq } : one)),
        }
  return turned(changed, event, events)
}

/** Gives the credit for a retry to the act that removed the obstacle. */
function turned(story: Story, event: StorageEvent, events: CauseLookup): Story {
  const freed = story.obstacles.findLast(
    ({ object, removedBy }) => removedBy !== null && concerns(event, object),
  )
  if (freed === undefined || freed.removedBy === null) return story
  const { root, act } = originOf(story, event.seq, events)
  if (Math.max(root, act?.seq ?? 0) >= freed.removedBy) return story
  return turnedTo(story, requestOf(event, events), freed.removedBy)
}

/** True for the waiting Pod itself, and for a new Pod of the waiting owner. Deleting the Pod needs no retry. */
function concerns(event: StorageEvent, object: string): boolean {
  if (event.key === registryKeyOf(object)) return event.previous != null && !beginsDeletion(event)
  if (event.op !== 'put' || event.previous != null || !event.key.startsWith(registryKeyOf('pods/')))
    return false
  const pod = event.object as Pod
  const owner = ownerOf(pod)
  return owner !== undefined && object.endsWith(`/${pod.metadata.namespace}/${owner.name}`)
}

/** The request behind an event. All its consequences, including this write, descend from it. */
export function requestOf(event: TraceEvent, events: CauseLookup): number {
  for (const one of causesOf(events, event)) if (isRequest(one)) return one.seq
  return event.seq
}

/** The status of a quota changes with each use. Only a quota with more room removes the obstacle. */
function givesWay({ op, object, previous, key }: StorageEvent): boolean {
  if (op !== 'put' || previous == null || !key.startsWith(registryKeyOf('resourcequotas/'))) return true
  const [now, before] = [roomIn(object as ResourceQuota), roomIn(previous as ResourceQuota)]
  return Object.entries(now).some(([resource, room]) => room > (before[resource] ?? room))
}

const roomIn = ({ spec, status }: ResourceQuota): Readonly<Record<string, bigint>> =>
  Object.fromEntries(
    Object.entries(spec.hard ?? {}).map(([resource, hard]) => [
      resource,
      quantity(hard).nano - quantity(status.used?.[resource] ?? '0').nano,
    ]),
  )
