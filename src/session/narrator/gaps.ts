// The act behind each missing Pod: it deleted one, or asked for more. A controller that didn't work at that time creates the Pod
// after a repair, and the causes lead to the repair. A repair can't cause what a later act asked for.
import { parseRegistryKey } from '../../projections/facts.ts'
import type { CauseLookup } from '../../projections/lookup.ts'
import type { StorageEvent } from '../../projections/newest-writes.ts'
import type { KubeObject, Pod } from '../../sim/api/objects.ts'
import { actBehind, originOf, turnedTo } from './credit.ts'
import { requestOf } from './obstacles.ts'
import { objectAt, ownerOf } from './scene.ts'
import type { Act, Story } from './story.ts'

interface Scaled extends KubeObject {
  readonly spec?: { readonly replicas?: number }
}

export function noteGap(story: Story, event: StorageEvent, events: CauseLookup): Story {
  const { resource, object: key } = parseRegistryKey(event.key)
  const now = event.op === 'put' ? (event.object as Scaled) : null
  const before = (event.previous ?? null) as Scaled | null
  if (resource === 'pods') return notePod(story, event, now as Pod | null, before as Pod | null, events)
  if (now?.spec?.replicas === undefined || now.metadata.generation === before?.metadata.generation)
    return story
  // A new template for a workload without Pods asks for none.
  if (now.spec.replicas === 0 && before?.spec?.replicas === 0) return story
  const owner = ownerKey(now) ?? ''
  const turned = withReason(story, event, owner, events)
  const asked = wasMissing(turned, event, owner, events) ? story.gaps.get(owner) : undefined
  return withGap(turned, key, asked ?? event.seq)
}

function notePod(
  story: Story,
  event: StorageEvent,
  now: Pod | null,
  before: Pod | null,
  events: CauseLookup,
): Story {
  const owner = ownerKey(now) ?? ownerKey(before)
  if (owner === undefined) return story
  if (before === null) return withReason(story, event, owner, events)
  return counts(before) && (!counts(now) || ownerKey(now) === undefined)
    ? withGap(story, owner, event.seq)
    : story
}

/** Controllers replace Pods that don't count. */
const counts = (pod: Pod | null): boolean =>
  pod !== null && pod.metadata.deletionTimestamp === undefined && pod.status.phase !== 'Failed'

/** `namespace/name` of the owner. */
export function ownerKey(object: KubeObject | null): string | undefined {
  const owner = object === null ? undefined : ownerOf(object)
  return owner && `${object?.metadata.namespace}/${owner.name}`
}

const withGap = (story: Story, owner: string, seq: number): Story => ({
  ...story,
  gaps: new Map(story.gaps).set(owner, seq),
})

/** Turns the credit for a write to the act that asked for it, if the causes lead to an earlier act or to none. */
function withReason(story: Story, event: StorageEvent, owner: string, events: CauseLookup): Story {
  const asked = actBehind(story, story.gaps.get(owner) ?? 0, events)
  if (asked <= actBehind(story, event.seq, events)) return story
  return turnedTo(story, requestOf(event, events), asked)
}

/** True if the act behind the event only let a controller create what an earlier act had asked for. */
export function wasMissing(story: Story, event: StorageEvent, owner: string, events: CauseLookup): boolean {
  const asked = actBehind(story, story.gaps.get(owner) ?? 0, events)
  return asked > 0 && asked < actBehind(story, event.seq, events)
}

/** The command that asked for a Pod (`namespace/name`), by itself or through its owner. */
export function commandBehind(story: Story, pod: string, events: CauseLookup): Act | undefined {
  const owner = ownerKey(objectAt(story, `pods/${pod}`) ?? null)
  if (owner === undefined) return story.acts.findLast((act) => hasCreated(act, pod))
  const { act } = originOf(story, story.gaps.get(owner) ?? 0, events)
  return act?.what.kind === 'command' ? act : undefined
}

export const hasCreated = ({ what, refused }: Act, pod: string): boolean =>
  what.kind === 'command' &&
  !refused &&
  what.written.some(
    ({ method, resource, object }) => method === 'POST' && resource === 'pods' && object === pod,
  )
