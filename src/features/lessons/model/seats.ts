// Slots for Pods on each machine, read ahead for a whole step, so that the stage makes room once, before anything moves.

import type { LessonView, Proof } from '../../../session/protocol/lesson-view.ts'
import { MAX_CARDS } from '../../../session/scale.ts'
import type { Session } from '../../../session/session.ts'

/** @param moments the times that the step shows, in microseconds */
export const roomNeeded = (
  session: Session,
  look: readonly string[],
  proof: Proof,
  moments: readonly number[],
): Pick<LessonView, 'look' | 'seats' | 'beganAt' | 'opened'> => ({
  look,
  seats: seatsNeeded(session, moments),
  beganAt: Math.min(...moments),
  opened: proof.kind === 'pod' ? openedIn(session, proof.pod, moments) : null,
})

/** The Pod may be created or deleted during the step. */
function openedIn({ branch }: Session, pod: string, moments: readonly number[]): LessonView['opened'] {
  for (const at of new Set(moments))
    for (const { namespace, name, node } of branch.stage.at(branch.lengthAt(at)).pods.values())
      if (node !== null && `${namespace}/${name}` === pod) return { pod, node }
  return null
}

function seatsNeeded({ branch, scenario }: Session, moments: readonly number[]): number {
  if (scenario.topology.nodes > MAX_CARDS) return 0
  let most = 0
  for (const at of new Set(moments))
    for (const { seat, namespace } of branch.stage.at(branch.lengthAt(at)).pods.values())
      if (seat !== null && !namespace.startsWith('kube-')) most = Math.max(most, seat + 1)
  return most
}
