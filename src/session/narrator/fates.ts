// Remembers the last write that created each object, changed its labels or its spec, or began to delete it. After a repair or a
// takeover, components list all objects again, so the trace names the repair as the cause of their work. If a later command asked
// for that work, the narrator credits the command instead.
import { parseRegistryKey } from '../../projections/facts.ts'
import type { CauseLookup } from '../../projections/lookup.ts'
import type { StorageEvent } from '../../projections/newest-writes.ts'
import { ELECTED } from '../../projections/standstill.ts'
import type { KubeObject } from '../../sim/api/objects.ts'
import { actBehind, menderOf, originOf, turnedTo } from './credit.ts'
import { requestOf } from './obstacles.ts'
import { beginsDeletion, ownerOf } from './scene.ts'
import type { Act, Story } from './story.ts'

export function noteFate(story: Story, event: StorageEvent, events: CauseLookup): Story {
  const now = event.op === 'put' ? (event.object as KubeObject) : null
  const before = (event.previous ?? null) as KubeObject | null
  const object = now ?? before
  const uid = object?.metadata?.uid
  if (object === null || uid === undefined || parseRegistryKey(event.key).resource === 'events') return story
  const isFate = before === null || beginsDeletion(event) || wishIn(now) !== wishIn(before)
  // A write to the owner explains why an object is created, changed or deleted. It doesn't explain a new status.
  const owner = isFate ? ownerOf(object)?.uid : undefined
  const fate = Math.max(story.fates.get(uid) ?? 0, story.fates.get(owner ?? '') ?? 0)
  const turned = fate === 0 ? story : turnedToLaterAct(story, event, fate, events)
  return isFate ? { ...turned, fates: turned.fates.put(uid, event.seq) } : turned
}

function turnedToLaterAct(story: Story, event: StorageEvent, fate: number, events: CauseLookup): Story {
  const act = menderOf(story, originOf(story, event.seq, events).act)
  if (act === undefined || !onlyPassesOn(act)) return story
  const asked = actBehind(story, fate, events)
  return asked > act.seq ? turnedTo(story, requestOf(event, events), asked) : story
}

const onlyPassesOn = ({ what, about }: Act): boolean =>
  what.kind === 'heal' || (what.kind === 'fault' && [...ELECTED].some((kind) => about.has(kind)))

/** A workload that wants no Pods asks for nothing new if its template changes. */
const wishIn = (object: (KubeObject & { readonly spec?: { readonly replicas?: number } }) | null): string =>
  JSON.stringify([object?.metadata.labels, object?.spec?.replicas === 0 || object?.metadata.generation])
