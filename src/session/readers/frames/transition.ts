// Detects a change in progress, which the diagnosis doesn't report because it isn't a problem.

import type { ProcessView } from '../../projections/diagram-state.ts'
import { isSystemPod } from '../../projections/diagram-storage.ts'
import type { DiagramTables } from '../../projections/diagram-tables.ts'
import { LEADER_ELECTED_KINDS } from '../../projections/outage.ts'
import type { ServiceRequests } from '../../projections/service-requests.ts'
import type { Transition } from '../../protocol/status-view.ts'
import { isStarting } from '../../shared/pod-status.ts'
import type { FleetFrameBuilder } from './fleet-frame-builder.ts'

/** A failed request counts as recent for this long. */
const RECENT_MICROS = 2_000_000

const isResuming = ({ kind, up, waitsFor }: ProcessView): boolean =>
  LEADER_ELECTED_KINDS.has(kind) && (!up || waitsFor === 'lease')

/** Runs for every frame, so in a large cluster it reads only the processes and Pods that the page has. */
export function detectTransition(
  diagram: DiagramTables,
  { latest, services }: ServiceRequests,
  now: number,
  fleet: FleetFrameBuilder | null,
): Transition | null {
  const isLosingRequests = latest.some(
    ({ service, end }) =>
      end?.ok === false && now - end.at < RECENT_MICROS && (services[service]?.successRate ?? 100) < 100,
  )
  if (isLosingRequests) return 'losing'
  const processes = fleet?.listSentClients().processes ?? diagram.processes.values()
  if (processes.some(isResuming)) return 'resuming'
  const pods = fleet?.listSentPods() ?? diagram.pods.values()
  const userPods = pods.filter((pod) => pod.existsInApi && !isSystemPod(pod))
  if (userPods.some(({ status, ready }) => isStarting(status) || (status === 'Running' && !ready)))
    return 'starting'
  return userPods.some(({ status }) => status === 'Terminating') ? 'stopping' : null
}
