// The journey that the Packet view shows, and the reader's step in it. The picture and the column both read it.

import { useEffect, useRef, useState } from 'react'
import { create } from 'zustand'
import type { PacketJourney, RequestSummary } from '../../session/protocol/views.ts'
import { call } from '../store/host.ts'
import { usePacketChoice } from '../store/packet-choice.ts'
import { useAnswer } from '../store/use-answer.ts'
import { followed, useView } from '../store/view.ts'

interface JourneyState {
  /** Null until the host has answered. */
  readonly requests: readonly RequestSummary[] | null
  /** Undefined until the host has answered. Null: no machine has seen the request. */
  readonly journey: PacketJourney | null | undefined
  /** The index of the step. */
  readonly step: number
  /** The envelope's way to this step, in milliseconds of the screen. Null: it stands there at once. */
  readonly travel: { readonly since: number; readonly millis: number } | null
}

export const useJourney = create<JourneyState>(() => ({
  requests: null,
  journey: undefined,
  step: 0,
  travel: null,
}))

const TRAVEL_MILLIS = { least: 500, perHop: 200, most: 2_200 }
/** The end of a lesson's motion is left for the deciding line and the field that changes. */
const ARRIVAL_MILLIS = 800

/** Only a single step forward is animated. */
export function goToStep(step: number): void {
  const { journey, step: before } = useJourney.getState()
  const { from = 0, to = 0 } = journey?.steps[step] ?? {}
  const moves = step === before + 1 && !window.matchMedia('(prefers-reduced-motion: reduce)').matches
  const millis = Math.min(TRAVEL_MILLIS.most, TRAVEL_MILLIS.least + TRAVEL_MILLIS.perHop * (to - from))
  useJourney.setState({ step, travel: moves ? { since: performance.now(), millis } : null })
}

/** The same request keeps the envelope's place. Another one begins at its start, and a lost visitor where it was lost. */
function show(journey: PacketJourney | null, startsAtEnd: boolean): void {
  const before = useJourney.getState()
  const kept =
    before.journey?.request === journey?.request ? before.journey?.steps[before.step]?.to : undefined
  const hop = kept ?? (startsAtEnd ? Number.POSITIVE_INFINITY : 0)
  const lesson = followed(useView.getState())
  const isMoving = lesson?.phase === 'moving' && journey?.steps[0]?.from !== journey?.steps[0]?.to
  useJourney.setState({
    journey,
    step: Math.max(0, journey?.steps.findLastIndex(({ to }) => to <= hop) ?? 0),
    travel: isMoving ? { since: performance.now(), millis: lesson.motion.millis - ARRIVAL_MILLIS } : null,
  })
}

const askRequests = () => call('packetRequests').catch(() => null)

/** Keeps the chosen request while visitors come and go. A new request of the reader's own replaces it. */
function useChosenRequest(): RequestSummary | null {
  const requests = useAnswer({ ask: askRequests, pauseMillis: 400 })
  const choice = usePacketChoice((state) => state.choice)
  const newestOwn = useRef<number | undefined>(undefined)
  useEffect(() => {
    if (requests === null) return
    const own = requests.find(({ origin }) => origin === 'own')
    const lost = requests.filter(({ outcome }) => outcome === 'lost')
    const choose = (): RequestSummary | undefined => {
      if (choice === 'lost') return lost.find(({ passages }) => passages > 0) ?? lost[0]
      if (choice === null || own?.seq !== newestOwn.current || choice.at > useView.getState().clock.now)
        return own
      return requests.find(({ seq }) => seq === choice.seq) ?? choice
    }
    const chosen = choose() ?? requests[0] ?? null
    newestOwn.current = own?.seq
    usePacketChoice.setState({ choice: chosen })
    useJourney.setState({ requests })
  }, [requests, choice])
  return choice === 'lost' ? null : choice
}

/** Each answer of the host has new objects. This keeps the old one while its content is the same. */
function useStable<T>(value: T): T {
  const [kept, keep] = useState(value)
  if (JSON.stringify(kept) !== JSON.stringify(value)) keep(value)
  return kept
}

/** Fills the store while the view is open: with the lesson's stop, or else with the chosen request. */
export function useJourneySource(): void {
  const chosen = useChosenRequest()
  const stop = useView((view) => followed(view)?.packet ?? null)
  const isMoving = useView((view) => followed(view)?.phase === 'moving')
  const subject = useStable(stop ?? chosen)
  useEffect(() => {
    if (subject === null) return useJourney.setState({ journey: undefined })
    const startsAtEnd = 'seq' in subject && subject.origin === 'other' && subject.outcome === 'lost'
    let isCurrent = true
    void call('packetJourney', 'seq' in subject ? subject.seq : subject)
      .catch(() => null)
      .then((journey) => isCurrent && show(journey, startsAtEnd))
    return () => {
      isCurrent = false
    }
  }, [subject])
  useEffect(() => {
    if (!isMoving) useJourney.setState({ travel: null })
  }, [isMoving])
  useEffect(
    () => () => {
      useJourney.setState(useJourney.getInitialState())
      usePacketChoice.setState(({ choice }) => ({ choice: choice === 'lost' ? choice : null }))
    },
    [],
  )
}
