// A line of a machine's journal as `journalctl` and `/var/log/syslog` show it.
import type { Micros } from '../../../../simulator/micros.ts'
import { formatTime } from '../../../encodings/time.ts'
import { MONTHS } from './parts.ts'

interface Entry {
  readonly at: Micros
  readonly source: string
  /** 0 for messages from the Linux kernel. */
  readonly pid: number
  readonly text: string
}

/** Formats `%b %d %H:%M:%S`. `strftime` is too slow for this, because each snapshot of a machine has a syslog. */
function formatTimestamp(at: Micros): string {
  const time = formatTime(at)
  return `${MONTHS[Number(time.slice(5, 7)) - 1]?.slice(0, 3)} ${time.slice(8, 10)} ${time.slice(11, 19)}`
}

export const formatJournalLine = ({ at, source, pid, text }: Entry, hostname: string): string =>
  `${formatTimestamp(at)} ${hostname} ${source}${pid === 0 ? '' : `[${pid}]`}: ${text}`
