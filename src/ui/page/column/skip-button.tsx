// The button that skips to the next forecast event, also triggered by the right arrow key. It ignores a press
// if the target changed just before it, or after the pointer went down. skip-state.ts defines the phases.

import { useEffect, useRef, useState } from 'react'
import type { LogView } from '../../../session/protocol/views.ts'
import { Button } from '../../design/controls/button.tsx'
import { Sentence } from '../../design/sentence.tsx'
import { useRoundedDurationFormatter } from '../../design/time-formatters.ts'
import { useLazyTexts, useTranslate } from '../../i18n/use-texts.ts'
import { call } from '../../store/backend.ts'
import { holdForPresenter } from '../../store/click-guard.ts'
import { getErrorMessage } from '../../store/error-message.ts'
import type { Moment } from '../../store/log-moments.ts'
import { findNextMoment, floorToTenths, hasProblemMomentEnded } from '../../store/log-moments.ts'
import { useMode } from '../../store/mode.ts'
import { notify } from '../../store/notices.ts'
import { recordSkip } from '../../store/recent-skip.ts'
import { useView } from '../../store/view.ts'
import type { SkipState } from './skip-state.ts'
import { getPhaseDurationMillis, updateSkipState } from './skip-state.ts'

/**
 * In presentation mode, the clock pauses if the target is further away than this, so that the target doesn't
 * change while the teacher talks.
 */
const LONG_SKIP_MICROS = 10_000_000

function usePresentationPause(shouldPause: boolean): void {
  const isPresenting = useMode(({ present }) => present)
  const isPaused = isPresenting && shouldPause
  useEffect(() => {
    if (!isPaused) return
    holdForPresenter(true)
    return () => holdForPresenter(false)
  }, [isPaused])
}

/**
 * In presentation mode, a skip overshoots by this much unless it would pass another event, so that the paused
 * view shows Service rules that are in sync with the endpoints.
 */
const RULE_SYNC_MICROS = 1_100_000

/**
 * Resolves when the clock reaches the target. This can take seconds if minutes of client traffic must be
 * simulated.
 */
function skip({ at }: Moment, forecast: LogView['next']): Promise<unknown> {
  // Keep playing after a skip, or the cluster would look stuck. In presentation mode, pause so that the
  // teacher can talk.
  const resumesPlayback = !useMode.getState().present
  const hasNearbyEvent = forecast.some((line) => line.at > at && line.at <= at + RULE_SYNC_MICROS)
  return call('seek', {
    at: resumesPlayback || hasNearbyEvent ? at : at + RULE_SYNC_MICROS,
    rest: true,
    playsOn: resumesPlayback,
  }).catch((error: unknown) => notify(getErrorMessage(error)))
}

export function SkipButton({ view: { lines, next: forecast } }: { readonly view: LogView }) {
  const texts = useLazyTexts().column
  const translate = useTranslate()
  const formatDuration = useRoundedDurationFormatter()
  const now = useView(({ clock }) => floorToTenths(clock.now))
  const next = findNextMoment(forecast, now)
  // The forecast may still contain a moment that the clock has just reached.
  const isAhead = next !== undefined && floorToTenths(next.labelAt) > now
  const [skipState, setSkipState] = useSkipState(
    isAhead ? next : undefined,
    now,
    lines.findLast(({ action }) => action !== null)?.seq,
  )
  const stateAtPointerDown = useRef<SkipState<Moment> | null>(null)
  /**
   * True if the key was pressed during the `appearing` phase. The press is applied when the button becomes
   * enabled.
   */
  const hasQueuedPress = useRef(false)
  const [isBusy, setBusy] = useState(false)
  const { target } = skipState
  const phase = isBusy ? 'seeking' : skipState.phase
  const isLongSkip = target !== undefined && phase === 'open' && target.at - now > LONG_SKIP_MICROS
  const isAfterProblem =
    target !== undefined && phase !== 'seeking' && hasProblemMomentEnded(lines, forecast, now)
  usePresentationPause(isLongSkip || isAfterProblem)
  const skipTo = (moment: Moment): void => {
    recordSkip()
    setSkipState({ ...skipState, phase: 'seeking' })
    setBusy(true)
    void skip(moment, forecast).finally(() => setBusy(false))
  }
  useEffect(() => {
    if (phase === 'appearing' || !hasQueuedPress.current) return
    hasQueuedPress.current = false
    if (target !== undefined && phase === 'open') skipTo(target)
  })
  if (target === undefined) return null
  const name = target.short === null ? null : translate(target.short)
  const waitText = formatDuration(target.labelAt - now)
  const isReached = now >= floorToTenths(target.labelAt)
  const label = name === null ? texts.skipOnly(waitText) : texts.skip(waitText, name)
  const disabledMillis = phase === 'seeking' ? null : getPhaseDurationMillis(skipState)
  const handlePress = (isKeyboard: boolean): void => {
    if (phase === 'appearing' && isKeyboard) hasQueuedPress.current = true
    if (phase === 'open' && (isKeyboard || stateAtPointerDown.current === skipState)) skipTo(target)
  }
  return (
    <Button
      variant="primary"
      size="large"
      className="next-button next-skip"
      data-steady
      aria-keyshortcuts="ArrowRight"
      // A `disabled` button would lose the focus.
      aria-disabled={phase !== 'open'}
      onPointerDown={() => {
        stateAtPointerDown.current = skipState
      }}
      // `detail` is the click count, which is 0 unless a pointer caused the click.
      onClick={({ detail }) => handlePress(detail === 0)}
    >
      {disabledMillis === null ? null : (
        <i key={target.at} className="next-cooldown" style={{ animationDuration: `${disabledMillis}ms` }} />
      )}
      <span>
        <Sentence text={isBusy || isReached ? texts.skipping : label} />
      </span>
      <span className="next-shortcut" aria-hidden="true">
        →
      </span>
    </Button>
  )
}

/** @param actionSeq the `seq` of the latest action */
function useSkipState(next: Moment | undefined, now: number, actionSeq: number | undefined) {
  const [storedState, setStoredState] = useState<SkipState<Moment>>({
    target: next,
    phase: 'appearing',
    actionSeq,
    createdAt: now,
  })
  const skipState = updateSkipState(storedState, { next, now, actionSeq })
  if (skipState !== storedState) setStoredState(skipState)
  useEffect(() => {
    const millis = getPhaseDurationMillis(skipState)
    if (millis === null) return
    const timer = setTimeout(setStoredState, millis, { ...skipState, phase: 'open' })
    return () => clearTimeout(timer)
  }, [skipState])
  return [skipState, setStoredState] as const
}
