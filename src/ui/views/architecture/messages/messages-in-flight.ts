// Lists the messages on the Architecture view's arrows (wires) at a given wall-clock time. They come from
// three sources: a walkthrough, a lesson's animation (a sequence of hops), and other messages in flight. A lesson's
// phase is `moving` during its animation and `words` while the learner reads.

import { useCallback } from 'react'
import type { AnimationHop } from '../../../../session/protocol/views.ts'
import type {
  MessageLabel,
  WalkthroughMessage,
  WalkthroughView,
} from '../../../../session/protocol/walkthrough-view.ts'
import type { LocalizedText } from '../../../../simulator/localized-text.ts'
import { getMotionMillis, useMotion } from '../../../store/motion-clock.ts'
import type { View } from '../../../store/view.ts'
import { estimateVirtualTime, getActiveLesson } from '../../../store/view.ts'
import { selectExplained } from '../followed-pod.ts'
import { clamp } from '../layout/geometry.ts'
import type { MessageEndpoints } from './routes.ts'

export interface VisibleMessage extends MessageEndpoints {
  readonly seq: number
  /** From 0 at the sender to 1 at the final position. */
  readonly progress: number
  /** An API verb and object, a plain-language description, or null to draw only a dot. */
  readonly label: MessageLabel | LocalizedText | null
  readonly step: string | null
  /** The number of its step. */
  readonly badge?: string | undefined
  /**
   * - `acts` (filled): the receiver acts on the message.
   * - `notes` (outlined): the message is informational, such as a cache update.
   * - `stranded` (crimson): the message is lost or blocked.
   * - `other` (gray dot): background traffic.
   */
  readonly appearance: 'acts' | 'notes' | 'stranded' | 'other'
}

/** More labels than this would obscure the figure. */
const MAX_LABELS = 4

const progressBetween = (from: number, to: number, now: number): number =>
  to <= from ? 1 : clamp((now - from) / (to - from), 0, 1)

/** False if `listVisibleMessages` can't change before the backend's next frame. */
export function mayMessagesMove(view: View): boolean {
  const { clock, flights } = view
  if (!clock.playing || clock.isSuspended) return false
  if (getActiveLesson(view) !== null) return true
  const isInFlight = flights.some(({ level }) => level === 'story')
  const isUnderway = selectExplained(view)?.messages.some(({ arrivesAt }) => arrivesAt > clock.now) === true
  return clock.rate !== 0 && (isInFlight || isUnderway)
}

export function listVisibleMessages(view: View, screenNow: number): readonly VisibleMessage[] {
  const walkthrough = selectExplained(view)
  const lesson = getActiveLesson(view)
  const { clock } = view
  const now = Math.min(
    Math.max(clock.until, clock.now),
    estimateVirtualTime(clock, view.receivedAt, screenNow) + (clock.fraction ?? 0),
  )
  const walkthroughMessages = (walkthrough?.messages ?? []).map((message) =>
    fromWalkthroughMessage(message, view, now),
  )
  if (lesson === null) {
    const isWalkthroughMessage = (seq: number): boolean =>
      walkthroughMessages.some((message) => message.seq === seq)
    return [
      ...listInFlightMessages(view, now, walkthrough).filter(({ seq }) => !isWalkthroughMessage(seq)),
      ...walkthroughMessages.filter(({ progress }) => progress > 0),
    ]
  }
  const millis = getMotionMillis(view, screenNow)
  const hops = lesson.animation.hops.filter(({ kind }) => kind === 'message')
  const findHop = (seq: number): AnimationHop | undefined =>
    hops.find(({ routes }) => routes.some((route) => route.seq === seq))
  const timedMessages = walkthroughMessages.map((message) => {
    const hop = findHop(message.seq)
    if (hop !== undefined) return { ...message, progress: progressBetween(hop.from, hop.to, millis) }
    return lesson.phase === 'moving' ? message : { ...message, progress: 1 }
  })
  // If there are no step badges to show the route, the last messages stay visible while the learner reads.
  const hop = hops.findLast(
    ({ from, to }) => from <= millis && (millis < to || (walkthrough === null && lesson.phase === 'words')),
  )
  const hopMessages =
    hop === undefined
      ? []
      : fromHop(hop, millis).filter(({ seq }) => !walkthroughMessages.some((message) => message.seq === seq))
  const isLearnerReading = lesson.phase === 'words'
  return [
    ...hopMessages.filter((message) => !(isLearnerReading && isWithinNode(message))),
    ...timedMessages.filter(({ progress }) => progress > 0),
  ]
}

/** A message within a node has no wire, so its label would cover the kubelet if it stayed visible. */
const isWithinNode = ({ from, to }: MessageEndpoints): boolean =>
  from.includes('/') && from.split('/')[0] === to.split('/')[0]

function fromWalkthroughMessage(message: WalkthroughMessage, view: View, now: number): VisibleMessage {
  const walkthrough = selectExplained(view)
  const { seq, from, to, type, step, receiver, isLost, verb, kind, name } = message
  const { state, badge } = walkthrough?.steps.find(({ id }) => id === step) ?? {}
  const isUnanswered = type === 'vote' && view.diagram.members[to]?.up === false
  const isStranded = isLost || isUnanswered || (state === 'blocked' && now >= message.arrivesAt)
  const deliveredAppearance = receiver === 'notes' || step === null ? 'notes' : 'acts'
  return {
    seq,
    from,
    to,
    step,
    badge,
    isEvent: type === 'watch',
    progress: progressBetween(message.sentAt, message.arrivesAt, now),
    // Only a Pod's creation explains the watchers that merely cache an event.
    label:
      type === 'copy' || (receiver === 'notes' && walkthrough?.kind !== 'pod-creation')
        ? null
        : { verb, kind, name },
    appearance: isStranded ? 'stranded' : deliveredAppearance,
  }
}

function fromHop({ routes, from, to, label, lost }: AnimationHop, millis: number): readonly VisibleMessage[] {
  const progress = progressBetween(from, to, millis)
  return routes.map(({ seq, from, to, watchEvent, opensWatch }, index) => ({
    seq,
    from,
    to,
    progress,
    step: null,
    // The request that opens a watch draws that watch's line.
    isEvent: watchEvent !== undefined || opensWatch === true,
    label: watchEvent ?? (index < MAX_LABELS ? label : null),
    appearance: lost && progress === 1 ? 'stranded' : watchEvent === undefined ? 'acts' : 'notes',
  }))
}

/** The last frame of a walkthrough follows its last step within this time. */
const LAST_FRAME_MICROS = 10
/** How far a lost message travels before it is drawn as lost. */
const LOSS_PROGRESS = 0.6

/**
 * Lists the significant messages in flight (level `story`). They would distract from a walkthrough, so they are
 * hidden until it is over. Raft messages are shown only during an election, when they have a lane.
 */
function listInFlightMessages(
  { flights, diagram, etcd }: View,
  now: number,
  walkthrough: WalkthroughView | null,
): readonly VisibleMessage[] {
  if (walkthrough !== null && walkthrough.status !== 'over') return []
  // Messages that overlap the last step would stay frozen on the last frame.
  const lastStepEnd = walkthrough?.steps.at(-1)?.endsAt ?? Number.NEGATIVE_INFINITY
  if (now - lastStepEnd < LAST_FRAME_MICROS) return []
  let labelCount = 0
  return flights
    .filter(({ level, sentAt, deliveredAt }) => level === 'story' && sentAt < now && now < deliveredAt)
    .filter(({ from, to }) => !(from in diagram.members && to in diagram.members) || etcd.isElecting)
    .map(({ seq, from, to, sentAt, deliveredAt, watchEvent, shortLabel, isTracked, lost }) => {
      const isLabeled = isTracked && labelCount++ < MAX_LABELS
      const progress = progressBetween(sentAt, deliveredAt, now)
      const labeledAppearance = lost && progress > LOSS_PROGRESS ? 'stranded' : 'notes'
      return {
        seq,
        from,
        to,
        progress,
        step: null,
        isEvent: watchEvent !== undefined,
        label: isLabeled ? (watchEvent ?? shortLabel) : null,
        appearance: !isLabeled ? 'other' : labeledAppearance,
      }
    })
}

/** Returns true while the lesson's animation hasn't reached the point at which this client opens its watch. */
export function useIsWatchPending(client: string): boolean {
  const isPendingInLesson = useCallback(
    (millis: number, view: View): boolean =>
      getActiveLesson(view)?.animation.hops.some(
        ({ to, routes }) =>
          millis < to && routes.some(({ from, opensWatch }) => from === client && opensWatch),
      ) === true,
    [client],
  )
  return useMotion(isPendingInLesson)
}
