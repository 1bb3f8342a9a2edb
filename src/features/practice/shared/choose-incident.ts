// Maps an incident number to an exercise. Each difficulty level has a separate set of incidents, which
// repeats in shuffled order once it is exhausted.

import type { IncidentItem, IncidentRequest } from '../../../session/protocol/incident-request.ts'
import { createSeededRandom } from '../../../session/shared/seeded-random.ts'

/** The last level combines two faults. */
const DOUBLE_FAULT_LEVEL = 4

/** Returns the incident's folders, in the order in which their faults start. */
export const chooseIncident = ({ order: { items }, level, number }: IncidentRequest): readonly string[] =>
  pickInRotation(
    level === DOUBLE_FAULT_LEVEL ? listIncidentPairs(items) : listSingleIncidents(items, level),
    number,
  )

const listSingleIncidents = (
  incidents: readonly IncidentItem[],
  level: number,
): readonly (readonly string[])[] =>
  incidents.filter((incident) => incident.level === level).map(({ path }) => [path])

/** Pairs only incidents with different symptoms (`loses`), so that the effect of each fix is visible. */
const listIncidentPairs = (incidents: readonly IncidentItem[]): readonly (readonly string[])[] =>
  incidents.flatMap(({ path, loses }) =>
    incidents
      .filter((other) => loses !== undefined && other.loses !== undefined && other.loses !== loses)
      .map((other) => [path, other.path]),
  )

function pickInRotation(incidents: readonly (readonly string[])[], number: number): readonly string[] {
  const index = Math.max(0, number - 1)
  const round = Math.floor(index / incidents.length)
  const order = [...incidents]
  const random = createSeededRandom(round)
  // The first round keeps the authored order. Later rounds use a Fisher-Yates shuffle.
  for (let last = order.length - 1; round > 0 && last > 0; last--) {
    const swapIndex = Math.floor(random() * (last + 1))
    const swapped = order[last] ?? []
    order[last] = order[swapIndex] ?? []
    order[swapIndex] = swapped
  }
  return order[index % incidents.length] ?? []
}
