// Reads the position in a walkthrough, for a session link or a snapshot. `walkthrough-links/` restores it.

import type { Player } from '../../session/playback/player.ts'
import type { WalkthroughPosition } from '../../session/share-links/write-link.ts'

export function capturePosition({ follower, session }: Player): WalkthroughPosition {
  const { command, pod, showsCreation } = follower
  const at = session.cursor - session.bootedAt
  const showsEveryMessage = follower.view()?.walkthrough?.story?.showsEveryMessage || undefined
  if (command === null) {
    const story = follower.findNodeStory()
    return { at, showsCreation, showsEveryMessage, nodeStep: story?.outline.stops[story.index]?.id }
  }
  const { walkthrough, stops } = command.outline
  const step = stops[command.index]?.id ?? null
  return {
    at,
    showsCreation,
    showsEveryMessage,
    command: { seq: walkthrough.seq, step, pod: pod?.uid ?? null },
  }
}
