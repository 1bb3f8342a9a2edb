// Tracks the latest state of each container probe. `question` is the probe's request, such as `GET /`, and
// `answer` is the response. A probe is `held` until the startup probe succeeds, and then `planned` until it
// runs.
import type { RecordedEvent } from '../../simulator/trace.ts'
import type { ProbeState, ProbeView } from './diagram-state.ts'
import type { DiagramTables } from './diagram-tables.ts'
import { updateContainerView } from './diagram-usage.ts'

/** In the order in which they become relevant to a new container. */
const PROBE_KINDS = ['startup', 'readiness', 'liveness'] as const

export function reduceProbe(
  diagram: DiagramTables,
  event: RecordedEvent & { readonly type: 'probe' },
): DiagramTables {
  const { probe: kind, step, question, answer, failures, threshold, result, seq } = event
  const state = getProbeState(event)
  const latestProbe: ProbeView = { kind, state, step, question, answer, failures, threshold, result, seq }
  const hasStarted = kind === 'startup' && result === 'success'
  const unblockAfterStartup = (probe: ProbeView): ProbeView =>
    hasStarted && probe.step === 'held'
      ? { ...probe, step: 'planned', state: probe.state === 'held' ? 'idle' : probe.state }
      : probe
  return updateContainerView(diagram, event, ({ probes = [] }) => ({
    probes: PROBE_KINDS.flatMap((probeKind) =>
      probeKind === kind
        ? [latestProbe]
        : probes.filter((probe) => probe.kind === probeKind).map(unblockAfterStartup),
    ),
  }))
}

type ProbeOutcome = Pick<ProbeView, 'step' | 'result'> & { readonly probe: ProbeView['kind'] }

export function getProbeState({ probe, step, result }: ProbeOutcome): ProbeState {
  // Check the result first, because a readiness probe may need several successes to recover.
  if (result === 'failure') return 'failed'
  if (step === 'planned') return 'idle'
  if (step === 'held') return 'held'
  if (step === 'failed') return 'failing'
  return probe === 'startup' ? 'done' : 'passing'
}
