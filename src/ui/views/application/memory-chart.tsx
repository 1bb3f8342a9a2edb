// Charts a container's memory usage over the last minute against its limit.

import './vitals.css'
import { formatMemory } from '../../drawing/cluster-state/gauges.ts'
import { useLazyTexts } from '../../i18n/use-texts.ts'
import { useView } from '../../store/view.ts'

const WINDOW_MICROS = 60_000_000
/** The size of the chart's viewBox. The memory limit is at y = 0. */
const [WIDTH, HEIGHT] = [100, 40]
/** Narrower cards omit the title and show only the limit. */
const MIN_TITLED_WIDTH = 136

export function MemoryChart({ uid, width }: { readonly uid: string; readonly width: number }) {
  const texts = useLazyTexts().vitals
  const containers = useView(({ diagram }) => diagram.pods[uid]?.containers) ?? []
  // Round down to whole seconds, so that the chart doesn't render on every frame.
  const now = useView(({ clock }) => clock.now - (clock.now % 1_000_000))
  const containersWithLimit = containers.filter(({ usage }) => (usage?.memory.limit ?? 0) > 0)
  const container =
    containersWithLimit.find(({ endReason }) => endReason === 'OOMKilled') ?? containersWithLimit[0]
  if (container?.usage === undefined) return null
  const { state, endReason, oomKillBytes, runIntervals, usage } = container
  const { limit, used } = usage.memory
  const isKilled = state === 'exited' && endReason === 'OOMKilled'
  // For a terminated container, the chart ends at its exit, so that a long backoff doesn't scroll the OOM
  // kill out of view.
  const end =
    state === 'running' ? Math.max(now, usage.samples.at(-1)?.at ?? 0) : (runIntervals.at(-1) ?? now)
  // `runIntervals` alternates between start and end times.
  const startedAt = runIntervals.at(state === 'running' ? -1 : -2) ?? 0
  // The range must not be empty, because `timeToX` divides by its length.
  const start = Math.min(end - 1, Math.max(end - WINDOW_MICROS, startedAt))
  const timeToX = (at: number): number => (Math.max(0, at - start) / (end - start)) * WIDTH
  const bytesToY = (bytes: number): number => HEIGHT * (1 - Math.min(1, bytes / limit))
  const samples = usage.samples.filter(({ at }) => at >= start && at <= end)
  const points = [
    `0 ${bytesToY(samples[0]?.memory ?? (isKilled ? 0 : used))}`,
    ...samples.map(({ at, memory }) => `${timeToX(at)} ${bytesToY(memory)}`),
    `${WIDTH} ${bytesToY(isKilled ? (oomKillBytes ?? used) : used)}`,
  ].join('L')
  const usedText = state === 'running' ? formatMemory(used) : '–'
  const usageText = isKilled ? 'OOMKilled' : usedText
  const limitText = `${texts.limit} ${formatMemory(limit)}`
  const accessibleName = `${texts.resources.memory} ${usageText}, ${limitText}`
  return (
    <span
      id={`vitals-${uid}`}
      className="grid-memory"
      role="img"
      aria-label={accessibleName}
      title={accessibleName}
    >
      {width < MIN_TITLED_WIDTH ? null : <b>{texts.resources.memory}</b>}
      <em>{limitText}</em>
      <svg viewBox={`0 0 ${WIDTH} ${HEIGHT}`} preserveAspectRatio="none" aria-hidden="true">
        <path className="grid-memory-area" d={`M0 ${HEIGHT}L${points}V${HEIGHT}z`} />
        <path className="grid-memory-usage" d={`M${points}`} />
        <path className="grid-memory-limit" d={`M0 0H${WIDTH}`} />
      </svg>
      <span className="grid-memory-value" data-tone={isKilled ? 'bad' : 'plain'}>
        {usageText}
      </span>
    </span>
  )
}
