// Tracks the last standstill: a time without kube-apiserver or without a majority in etcd. If the user repairs a node during a
// standstill, the node must wait for the cluster. So the narrator credits its recovery to the repair that ended the standstill.
import { missingIn } from '../../projections/standstill.ts'
import type { Act, Story } from './story.ts'

/** Call it after an event that has started or stopped a process. */
export function noteStandstill(story: Story, seq: number): Story {
  const { standstill, acts } = story
  const stands = missingIn(story.stage) !== null
  if (stands === (standstill?.endedBy === null)) return story
  const endedBy = acts.findLast(({ what }) => what.kind === 'heal')?.seq ?? 0
  return {
    ...story,
    standstill: stands ? { since: seq, endedBy: null } : { since: standstill?.since ?? seq, endedBy },
  }
}

/** The repair that has ended the standstill, if this act is a repair that had to wait for it. Otherwise the act itself. */
export function reviverOf({ standstill, acts }: Story, act: Act): Act {
  if (standstill?.endedBy == null || act.what.kind !== 'heal') return act
  const { since, endedBy } = standstill
  return (act.seq > since && act.seq < endedBy ? acts.find(({ seq }) => seq === endedBy) : undefined) ?? act
}
