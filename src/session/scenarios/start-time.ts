// The moment at which a cluster's clock begins, as a caller gives it.
import { formatTime, parseTime } from '../../linux/encodings/time.ts'
import { CommandError } from '../input/command-error.ts'

/** The cluster needs time to come up after the first moment that can be simulated. */
const EARLIEST_MICROS = 86_400_000_000
const LATEST_START = '2199-01-01T00:00:00Z'

/** Microseconds of virtual time. Throws `CommandError` if no cluster can begin there. */
export function startIn(text: string): number {
  const at = parseTime(text)
  const isPossible = at !== undefined && at >= EARLIEST_MICROS && formatTime(at) <= LATEST_START
  if (isPossible) return at
  throw new CommandError(
    'BadArguments',
    `startTime ${JSON.stringify(text)}: expected a time from ${formatTime(EARLIEST_MICROS)} to ${LATEST_START}`,
  )
}
