// The acts that the narrator links to lost requests. The floor names the same ones, so that text and graph tell one story.

import { create } from 'zustand'
import type { NarrationCard } from '../../protocol/views.ts'

/** Each act's part by its time, in the scope of the view that it was told for. */
export const useBlame = create<{
  readonly scope: string | null
  readonly parts: ReadonlyMap<number, NarrationCard['losses']>
}>(() => ({ scope: null, parts: new Map() }))

export function noteBlame(scope: string, cards: readonly NarrationCard[]): void {
  const parts = new Map(cards.flatMap(({ at, losses }) => (losses === null ? [] : [[at, losses] as const])))
  const known = useBlame.getState()
  if (known.scope !== scope || JSON.stringify([...parts]) !== JSON.stringify([...known.parts]))
    useBlame.setState({ scope, parts })
}
