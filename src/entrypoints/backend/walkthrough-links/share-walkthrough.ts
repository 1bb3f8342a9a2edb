// Creates a link to the current step of a walkthrough. Pod names depend on when each action happened, so a readable
// link is first run in a separate session, and is used only if that shows the same Pods and rows.

import { LIMITS } from '../../../session/input/limits.ts'
import { Player } from '../../../session/playback/player.ts'
import type { SharedWalkthrough, WalkthroughLink } from '../../../session/protocol/walkthrough-link.ts'
import { START_SCENARIO } from '../../../session/protocol/walkthrough-link.ts'
import type { Session } from '../../../session/session.ts'
import { countActions } from '../../../session/share-links/link-actions.ts'
import type { WalkthroughPosition } from '../../../session/share-links/write-link.ts'
import { capturePosition } from '../capture-position.ts'
import { listLinkActions } from './link-sources.ts'
import { openLink } from './open-link.ts'
import { findStepMoment, findStepNumber, listLinkCommands, withCursorAt } from './step-numbers.ts'

/** This lazy module receives the start page's cluster, because the build's first frames can't bundle the scenarios. */
export interface StartCluster {
  getDefaultSeed(): number
  /** Opens a separate session of the start page's cluster, with the link's seed and profile. */
  open(link: WalkthroughLink): Session
}

/** Describes the rail and the Pods, `elapsed` microseconds after the latest action. */
function describeWalkthrough(player: Player, elapsed: number): string {
  const { session, follower } = player
  const story = follower.command ?? follower.findNodeStory(true)
  story?.finishLookAhead()
  const at = (listLinkCommands(session).at(-1)?.at ?? session.start) + elapsed
  session.simulate(at)
  const { pods } = session.branch.diagram.at(session.branch.lengthAt(at))
  const podLines = pods.values().map(({ namespace, name, node }) => `${namespace}/${name} ${node}`)
  const steps =
    story?.outline.steps.map(({ heading }) => heading.en) ??
    follower
      .snapshotAt(at)
      .walkthroughs[0]?.steps.map(({ id, round, object }) => [id, round.title.en, object?.name])
  return JSON.stringify([podLines.toSorted(), steps])
}

/** Returns null unless a link can express all actions of the session and, with `keepsTiming`, their times. */
export function toLink(session: Session, start: StartCluster, keepsTiming = false): WalkthroughLink | null {
  const { scenario, seed } = session
  const actions = scenario.name === START_SCENARIO ? listLinkActions(session, keepsTiming) : null
  if (actions === null || countActions(actions) > LIMITS.linkActions) return null
  const { profile } = scenario.topology
  return {
    actions,
    ...(seed === start.getDefaultSeed() ? {} : { seed }),
    ...(profile === undefined ? {} : { profile }),
  }
}

function findReadableLink(player: Player, start: StartCluster): WalkthroughLink | null {
  const { cursor } = player.session
  const actionsLink = player.isGuided ? toLink(player.session, start) : null
  const step = actionsLink === null ? null : findStepNumber(player)
  if (actionsLink === null || step === null) return null
  const at = findStepMoment(player, step)
  const link = { ...actionsLink, ...(at === null ? { step: 'end' } : { at }) }
  const linkPlayer = new Player(start.open(link), 'teaching', true)
  if (openLink(linkPlayer, link).error !== null) return null
  // Several steps can have the same moment, which opens the first of them.
  if (at !== null && findStepNumber(linkPlayer) !== step) return null
  const elapsed = cursor - (listLinkCommands(player.session).at(-1)?.at ?? cursor)
  return describeWalkthrough(linkPlayer, elapsed) === describeWalkthrough(player, elapsed) ? link : null
}

/** A replay has moved the cursor back, but its later steps depend on the actions after the cursor. */
export function withLinkedActions<Result>(session: Session, player: Player, read: () => Result): Result {
  const { cursor, branch } = session
  return withCursorAt(
    session,
    player.session === session ? Math.max(cursor, branch.viewedUntil) : cursor,
    read,
  )
}

/**
 * @param player The player that the page displays, which in a lesson runs a fork of the session.
 * @param shareSession Returns the fragment of a link to `session` at its cursor.
 * @param hidesSecrets Returns true if the commands can't appear in a readable link.
 */
export function shareWalkthrough(
  session: Session,
  player: Player,
  start: StartCluster,
  shareSession: (position: WalkthroughPosition) => string,
  hidesSecrets: () => boolean,
): SharedWalkthrough {
  const link = withLinkedActions(session, player, hidesSecrets) ? null : findReadableLink(player, start)
  if (link !== null) return { link }
  const position = capturePosition(player)
  return { session: withLinkedActions(session, player, () => shareSession(position)) }
}
