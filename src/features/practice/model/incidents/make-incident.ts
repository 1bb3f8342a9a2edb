// Builds the exercise for an incident number. The result is deterministic, so a whole class can work on the
// same incident.

import type { FolderFiles } from '../../../../session/protocol/calls.ts'
import type { IncidentRequest, IncidentVariations } from '../../../../session/protocol/incident-request.ts'
import { createSeededRandom } from '../../../../session/shared/seeded-random.ts'
import { combineIncidents } from './combine-incidents.ts'
import { applyVariations, decodeFile } from './variations.ts'

/** @param folders the files of each folder returned by `chooseIncident`, in the same order */
export function makeIncident(
  { order, number }: IncidentRequest,
  folders: readonly FolderFiles[],
): FolderFiles {
  const random = createSeededRandom(number)
  const sharedRandomValue = random()
  const [first = {}, second] = folders.map((files) => {
    // `varies` lists the incident's alternative values.
    const incidentVariations: IncidentVariations =
      JSON.parse(decodeFile(files['index.json'])).incident.varies ?? {}
    return applyVariations(
      applyVariations(files, incidentVariations, random()),
      order.varies,
      sharedRandomValue,
    )
  })
  return second === undefined ? first : combineIncidents(first, second)
}
