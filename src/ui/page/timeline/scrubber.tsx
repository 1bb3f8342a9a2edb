// The timeline's scrubber, with the request chart, cursor, markers and other branches. The cursor is updated
// on every animation frame during playback. Dragging or pressing the arrow keys seeks.

import type { KeyboardEvent } from 'react'
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react'
import { Button } from '../../design/controls/button.tsx'
import type { SliderMove } from '../../design/controls/seek-slider.tsx'
import { SeekSlider } from '../../design/controls/seek-slider.tsx'
import { formatClockTime, formatExactTime } from '../../design/format-time.ts'
import { useClockFormatter, useDurationFormatter } from '../../design/time-formatters.ts'
import { useTexts, useTranslate } from '../../i18n/use-texts.ts'
import { call, request } from '../../store/backend.ts'
import { useClockHold } from '../../store/clock-hold.ts'
import { useDiagnosis } from '../../store/diagnosis.ts'
import { usePaint } from '../../store/use-paint.ts'
import { estimateVirtualTime, isInPast, useView } from '../../store/view.ts'
import { step } from '../keyboard/actions.ts'
import type { Rail } from './axis.ts'
import { buildRail, fractionToTime, timeToFraction } from './axis.ts'
import { Markers, useVisibleMarkers } from './markers.tsx'
import { OtherBranches } from './other-branches.tsx'
import { TimelineRequests } from './requests.tsx'
import { throttleSeeks } from './seek-throttle.ts'

/** The shortcut for seeking to the head. */
const END_KEY = 'End'

/** The minimum distance between two time labels, in pixels. */
const MIN_LABEL_DISTANCE = 96
/** The minimum distance between a marker's center and the cursor's time label, in pixels. */
const MARKER_CLEARANCE = 12
/** The width in pixels that is assumed until the track has been measured. */
const DEFAULT_WIDTH = 800
const SLIDER_MAX = 1000

const MOVES: Readonly<Record<SliderMove, () => void>> = {
  forward: () => step(1),
  back: () => step(-1),
  pageForward: () => step(1, 'chapter'),
  pageBack: () => step(-1, 'chapter'),
  start: () => request('seek', { end: 'start' }),
  end: () => request('seek', { end: 'head' }),
}

function onMoveKey(move: SliderMove, event: KeyboardEvent): void {
  if (event.shiftKey || event.ctrlKey) return
  event.preventDefault()
  event.stopPropagation()
  MOVES[move]()
}

export function Scrubber() {
  const texts = useTexts().timeline
  const track = useRef<HTMLDivElement>(null)
  const start = useView((view) => view.timeline.start)
  const timeline = useView((view) => view.timeline)
  const rail = useMemo(() => buildRail(timeline), [timeline])
  const now = useView((view) => view.clock.now)
  const seekThrottle = useMemo(() => throttleSeeks((at) => call('seek', { at })), [])
  const milestone = useMilestoneTitle()
  const width = useWidth(track)
  // Shift the cursor's time label so that it doesn't cover the latest marker.
  const latestMarker = useVisibleMarkers().findLast(({ at }) => at <= now)
  const minLabelX =
    latestMarker === undefined
      ? -MARKER_CLEARANCE
      : Math.round(timeToFraction(rail, latestMarker.at) * width) + MARKER_CLEARANCE
  useLiveCursor(track)
  useLayoutEffect(() => track.current?.style.setProperty('--rail', `${width}px`), [width])
  const seekTo = (fraction: number): void =>
    seekThrottle.seekTo(fractionToTime(buildRail(useView.getState().timeline), fraction))
  return (
    <div className="scrubber" data-steady>
      <SeekSlider
        ref={track}
        className="track"
        label={texts.timeline}
        fraction={timeToFraction(rail, now)}
        max={SLIDER_MAX}
        valueText={texts.position(formatExactTime(now, start), milestone)}
        onSeek={seekTo}
        onMoveKey={onMoveKey}
      >
        <span className="rail" />
        <span
          className="rail rail-simulated"
          style={{ width: `${timeToFraction(rail, timeline.head) * 100}%` }}
        />
        <span className="rail rail-elapsed" />
        <TimelineRequests rail={rail} width={width} />
        <Chapters rail={rail} />
        <span className="cursor" />
        <output className="cursor-time" style={{ ['--clear' as string]: `${minLabelX}px` }} />
      </SeekSlider>
      <ForecastMarkers />
      <OtherBranches rail={rail} />
      <Markers rail={rail} width={width} cursor={timeToFraction(rail, now)} />
      <HeadButton rail={rail} width={width} />
      <StatusLine />
    </div>
  )
}

function useWidth(track: { readonly current: HTMLDivElement | null }): number {
  const [width, setWidth] = useState(DEFAULT_WIDTH)
  useEffect(() => {
    if (track.current === null) return
    const observer = new ResizeObserver(([entry]) =>
      setWidth(Math.round(entry?.contentRect.width ?? DEFAULT_WIDTH)),
    )
    observer.observe(track.current)
    return () => observer.disconnect()
  }, [track])
  return width
}

function useMilestoneTitle(): string {
  const translate = useTranslate()
  const title = useView(({ scenario, scenarioProgress }) => {
    for (const chapter of scenario?.chapters ?? [])
      for (const milestone of chapter.milestones)
        if (milestone.id === scenarioProgress.milestone) return milestone.title
    return null
  })
  return title === null ? '' : translate(title)
}

/**
 * Moves the cursor without rerendering, by directly updating the label's text and `--share`, the cursor's
 * position from 0 to 1.
 */
function useLiveCursor(track: { readonly current: HTMLDivElement | null }): void {
  const lastDrawKey = useRef('')
  usePaint((screenNow) => {
    const { clock, receivedAt, timeline } = useView.getState()
    const at = estimateVirtualTime(clock, receivedAt, screenNow)
    const fraction = timeToFraction(buildRail(timeline), at)
    // Omit milliseconds during real-time playback, where they change too fast to read.
    const isRunning = clock.mode === 'real' && clock.playing
    const drawKey = `${fraction} ${at} ${isRunning}`
    if (drawKey !== lastDrawKey.current && track.current !== null) {
      lastDrawKey.current = drawKey
      track.current.style.setProperty('--share', fraction.toFixed(5))
      const time = track.current.querySelector('output')
      const text = (isRunning ? formatClockTime : formatExactTime)(at, timeline.start)
      if (time !== null && time.textContent !== text) time.textContent = text
    }
    // In real time, the backend's frames move the cursor often enough.
    return clock.rate !== 0 && !isRunning ? 0 : null
  })
}

/** Marks the beginning of each chapter of a lesson. */
function Chapters({ rail }: { readonly rail: Rail }) {
  const markers = useView((view) => view.timeline.markers)
  return markers
    .filter(({ kind }) => kind === 'chapter')
    .map(({ id, seq, at }) => (
      <i
        key={`${id} ${seq}`}
        className="chapter-tick"
        style={{ left: `${timeToFraction(rail, at) * 100}%` }}
      />
    ))
}

/** Shows the time of the head at the end of the simulated range. Clicking it seeks there. */
function HeadButton({ rail, width }: { readonly rail: Rail; readonly width: number }) {
  const texts = useTexts().timeline
  const formatClock = useClockFormatter()
  const head = useView(({ timeline }) => timeline.head)
  const fraction = timeToFraction(rail, head)
  // Hide the button if it would collide with the cursor's time label.
  const hasSpace = useView(
    ({ clock: { now } }) => (fraction - timeToFraction(rail, now)) * width > MIN_LABEL_DISTANCE,
  )
  return hasSpace ? (
    <Button
      variant="plain"
      className="head-button"
      style={{ left: `${fraction * 100}%` }}
      aria-label={texts.toHead}
      title={`${texts.toHead} (${END_KEY})`}
      onClick={() => request('seek', { end: 'head' })}
    >
      {formatClock(head)}
    </Button>
  ) : null
}

function StatusLine() {
  const texts = useTexts().timeline
  const formatDuration = useDurationFormatter()
  const skipping = useView((view) => view.clock.skipping)
  const stopped = useView(({ clock }) => (clock.playing ? null : clock.stopped))
  const isHeld = useView(({ clock }) => clock.isSuspended)
  const isTyping = useClockHold(({ isTyping }) => isTyping)
  return (
    <p className="timeline-status">
      <span role="status">
        {isHeld ? (isTyping ? texts.pausedWhileTyping : texts.pausedUntilClick) : null}
      </span>
      {skipping === null ? null : (
        <span className="skipping">
          <svg viewBox="0 0 16 16" width="12" height="12" aria-hidden="true">
            <path d="M2 3 8 8 2 13ZM8 3 14 8 8 13Z" />
          </svg>
          {texts.skipping(formatDuration(skipping.to - skipping.from))}
        </span>
      )}
      {stopped === null || skipping !== null ? null : <span>{texts.stopped[stopped]}</span>}
    </p>
  )
}

const MAX_FORECAST_MARKERS = 2

/** The next forecast events, on the dashed end of the timeline. They are in order but not to scale. */
function ForecastMarkers() {
  const texts = useTexts().timeline
  const translate = useTranslate()
  const forecast = useDiagnosis((diagnosis) => diagnosis.forecast)
  // When the cursor is in the past, the timeline already shows what happens next.
  const isPast = useView(isInPast)
  const names = [...new Set(forecast.flatMap(({ short }) => (short === null ? [] : [translate(short)])))]
  return isPast || names.length === 0 ? null : (
    <ol className="future" aria-label={texts.future}>
      {names.slice(0, MAX_FORECAST_MARKERS).map((name) => (
        <li key={name}>
          <span title={name}>{name}</span>
        </li>
      ))}
    </ol>
  )
}
