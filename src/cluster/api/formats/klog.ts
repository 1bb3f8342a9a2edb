// The beginning of a line in the log of a component, as klog writes it.
import { formatTime } from '../../../linux/encodings/time.ts'

/** Month and day, the time with six decimals, and the process: `0102 15:04:05.000000       1`. */
export function klogStamp(at: number, pid: number): string {
  const [date = '', time = ''] = formatTime(at).slice(0, -1).split('T')
  const fraction = String(at % 1_000_000).padStart(6, '0')
  return `${date.slice(5).replace('-', '')} ${time}.${fraction} ${String(pid).padStart(7)}`
}
