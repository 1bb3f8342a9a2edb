// The active component, the only one drawn in the `--now` colour. In a lesson it holds the message that the step follows.
// Otherwise it is where the newest event at the cursor happened.

import { create } from 'zustand'
import type { LocalizedText } from '../../kernel/localized-text.ts'
import type { Hop, StageView } from '../../session/protocol/views.ts'
import { useFollowed } from '../store/lesson.ts'
import { followed, useView } from '../store/view.ts'

interface Holders {
  readonly ids: readonly string[]
  /** The number of finished hops of the motion. */
  readonly hops: number
}

const useHolders = create<Holders>(() => ({ ids: [], hops: 0 }))

export function setHolders(ids: readonly string[], hops: number): void {
  const known = useHolders.getState()
  const isSame = known.ids.length === ids.length && ids.every((id, index) => id === known.ids[index])
  if (!isSame || known.hops !== hops) useHolders.setState({ ids: isSame ? known.ids : ids, hops })
}

export function useIsNow(id: string): boolean {
  const isHolder = useHolders(({ ids }) => ids.includes(id))
  const isTaught = useFollowed() !== null
  const isNewest = useView(({ current, stage }) => {
    const row = current.at(-1)
    // The balancer's events are recorded outside the cluster, but they aren't the reader's.
    if (row?.type === 'network' && row.process === 'kubectl') return false
    // A stopped program receives no messages, so it doesn't light up.
    return row !== undefined && (row.to ?? row.process) === id && stage.processes[id]?.up !== false
  })
  return isTaught ? isHolder : isNewest
}

/** The motion's short label for a component that works alone in this step. */
export function useWorkSaid(id: string): LocalizedText | null {
  const over = useHolders(({ hops }) => hops)
  const isOwn = ({ kind, ways }: Hop): boolean => kind === 'work' && ways.some(({ from }) => from === id)
  return useFollowed()?.motion.hops.slice(0, over).findLast(isOwn)?.label ?? null
}

/** True if the members' copies matter now: in a lesson that shows how etcd makes them, and in free play. */
export const useShowsCopies = (): boolean =>
  useView((view) => {
    const lesson = followed(view)
    const copies = ({ ways }: Hop): boolean =>
      ways.some(({ from, to }) => from !== to && isPair(view.stage, from, to))
    return lesson === null || lesson.motion.hops.some(copies)
  })

const isPair = ({ members }: StageView, from: string, to: string): boolean =>
  members[from] !== undefined && members[to] !== undefined
