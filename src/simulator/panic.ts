// A panic is an exception in a process, which indicates a bug in Vitrine. By default it stops the simulation,
// so that tests fail. User-facing backends pass `onPanic` instead. The panic then aborts only the task that
// threw or, if the task cannot recover, restarts its process.
import { seconds } from './micros.ts'
import type { ProcessId } from './process.ts'

export interface Panic {
  readonly process: ProcessId
  /** The operation that failed, such as `POST /api/v1/namespaces`. */
  readonly during: string
  readonly error: unknown
}

/** Matches the kubelet's initial backoff before it restarts a crashed container. */
export const PANIC_RESTART_MICROS = seconds(10)

/**
 * Returns the error's message. Its text differs between JavaScript engines, so it must not be sent to another
 * process or stored in process state.
 */
export const getPanicMessage = (error: unknown): string =>
  error instanceof Error ? error.message : String(error)
