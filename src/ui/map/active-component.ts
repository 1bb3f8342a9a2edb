// The active component, the only one drawn in the `--now` colour. It holds the message that a lesson's step follows.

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

export const useIsNow = (id: string): boolean => useHolders(({ ids }) => ids.includes(id))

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
