// The probes of one container. Each has a box for every failure that it allows, and says what follows when they are full.

import type { ProbeView } from '../../../session/protocol/views.ts'
import { useLateTexts } from '../../i18n/use-texts.ts'
import { probeState } from './probe-state.ts'

/** More boxes couldn't be told apart. */
const MAX_BOXES = 12

export function ProbeRow({ probe, isRunning }: { readonly probe: ProbeView; readonly isRunning: boolean }) {
  const texts = useLateTexts().vitals
  const { kind, question, answer, threshold, seq } = probe
  const { state, failures } = probeState(probe, isRunning)
  const boxes = Math.min(threshold, MAX_BOXES)
  const filled = Math.floor((failures * boxes) / threshold)
  const says =
    state === 'failed'
      ? texts.consequences[kind]
      : state === 'failing'
        ? `${failures} / ${threshold}`
        : texts.probeStates[state]
  const exchange =
    state === 'failing' || state === 'failed' || state === 'passing' ? `${question} → ${answer}` : question
  const name = `${texts.probeName(texts.probes[kind])}: ${exchange}, ${state === 'failing' ? texts.failures(failures, threshold) : says}`
  return (
    <span className={`probe is-${state}`} role="img" aria-label={name} title={name}>
      {/* Each turn makes a new element, which blinks once. */}
      <span key={seq} className="probe-name" data-initial={texts.probes[kind].slice(0, 1)}>
        <span>{texts.probes[kind]}</span>
      </span>
      <span className="probe-boxes">
        {Array.from({ length: boxes }, (_, place) => place).map((place) => (
          <i key={place} className={place < filled ? 'is-full' : ''} />
        ))}
      </span>
      <span className="probe-exchange">{exchange}</span>
      <span className="probe-says">{says}</span>
    </span>
  )
}
