// Restores the position in a walkthrough after a session has been replayed.

import { CommandError } from '../../../session/input/command-error.ts'
import { explainPod } from '../../../session/playback/explain.ts'
import type { Player } from '../../../session/playback/player.ts'
import type { WalkthroughPosition } from '../../../session/share-links/write-link.ts'

interface PlaybackControls {
  readonly player: Player
  explain(seq: number): void
}

function restoreCommand(
  controls: PlaybackControls,
  { seq, step, pod }: NonNullable<WalkthroughPosition['command']>,
  at: number,
  showsEveryMessage: boolean,
): void {
  controls.explain(seq)
  const { player } = controls
  const { playhead } = player.follower
  if (playhead === null) return
  playhead.showEveryMessage(showsEveryMessage)
  if (step === null) playhead.begin(playhead.outline.stops.length, playhead.endsLive ? at : 0)
  else if (!playhead.seek({ step })) playhead.seek({ at })
  if (pod === null) return
  explainPod(player, pod)
  player.session.goTo(at)
}

function restoreNodeStep({ follower, session }: Player, step: string): void {
  const story = follower.findNodeStory(true)
  story?.settleLookAhead()
  const index = story?.outline.stops.findIndex(({ id, at }) => id === step && at === session.cursor) ?? -1
  // Between two steps, the time alone identifies the position.
  if (index >= 0) story?.show(index)
}

/** Pauses at the position. If another release wrote the link, the command may not be found, and is then skipped. */
export function restorePosition(controls: PlaybackControls, position: WalkthroughPosition): void {
  const { session, follower, isGuided } = controls.player
  const at = position.at + session.bootedAt
  const { showsCreation, showsEveryMessage = false } = position
  follower.showCreation(showsCreation)
  follower.showEveryMessage(showsEveryMessage)
  if (position.command === undefined) {
    // Outside the start page, only a replay shows the steps.
    if (!isGuided) controls.player.beginReplay(at)
    session.goTo(at)
    if (position.nodeStep !== undefined) restoreNodeStep(controls.player, position.nodeStep)
  } else {
    try {
      restoreCommand(controls, position.command, at, showsEveryMessage)
    } catch (error) {
      if (!(error instanceof CommandError)) throw error
    }
  }
  controls.player.onCursorMoved()
}
