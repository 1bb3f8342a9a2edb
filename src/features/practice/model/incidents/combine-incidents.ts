// Combines two incidents into one: the second fault begins two minutes after the first.

import type { FolderFiles } from '../../../../session/protocol/calls.ts'
import { decodeFile } from './variations.ts'

const INDEX = 'index.json'
const FAULT_SCRIPT = 'accident.sh'
const SOLUTION = 'solution/1.sh'
const SECOND_FAULT_DELAY_SECONDS = 120

/** Both incidents must have the same setup. */
export function combineIncidents(first: FolderFiles, second: FolderFiles): FolderFiles {
  const index = JSON.parse(decodeFile(first[INDEX]))
  const { service: _service, ...secondCause } = JSON.parse(decodeFile(second[INDEX])).incident
  return {
    ...first,
    [INDEX]: JSON.stringify({
      ...index,
      incident: { ...index.incident, second: { ...secondCause, after: SECOND_FAULT_DELAY_SECONDS } },
    }),
    // Run the second fault in a background subshell, so that the script exits without waiting for it and only
    // the first fault triggers the alarm.
    [FAULT_SCRIPT]: `(\nsleep ${SECOND_FAULT_DELAY_SECONDS}\n${decodeFile(second[FAULT_SCRIPT])}\n) &\n${decodeFile(first[FAULT_SCRIPT])}`,
    [SOLUTION]: decodeFile(first[SOLUTION]) + decodeFile(second[SOLUTION]),
  }
}
