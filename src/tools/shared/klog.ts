// Prints a log line as the Kubernetes clients do. Models k8s.io/klog.

import { formatMicroTime } from '../../linux/encodings/time.ts'
import type { Task } from '../../simulator/task.ts'
import { now, printError } from './effects.ts'

/** @param location The upstream file and line, such as `prune.go:71`. */
export function* klog(severity: 'I' | 'W' | 'E', location: string, message: string): Task<void> {
  // klog's format is `MMDD hh:mm:ss.uuuuuu`.
  const timestamp = formatMicroTime(yield* now()).replace(/^\d+-(\d+)-(\d+)T(.*)Z$/, '$1$2 $3')
  yield* printError(`${severity}${timestamp}       1 ${location}] ${message}\n`)
}
