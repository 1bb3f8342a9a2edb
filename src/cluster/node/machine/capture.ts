// Buffers a machine's packet captures. While tcpdump runs, the machine's network process sends every
// traversal (one packet's path through the machine) here. A `Capture` call long-polls for new traversals,
// returned as `passages`, and renews a lease on the capture, so a killed tcpdump needs no cleanup.

import { micros, seconds } from '../../../simulator/micros.ts'
import type { Context, ProcessId } from '../../../simulator/process.ts'
import type { CapturedTraversal, MachineResultMessage } from './machine-calls.ts'
import type { CaptureBuffer, SystemdState } from './machine-state.ts'

/** Must be shorter than the client's timeout for a `Capture` call. */
const POLL_TIMEOUT_MICROS = seconds(2)
const LEASE_MICROS = seconds(5)
const MAX_BUFFERED = 500

/**
 * Handles a `Capture` call. `from` is the sequence number of the first traversal to return, or null on the
 * first call.
 */
export function readCapture(
  { capture, disk }: SystemdState,
  client: ProcessId,
  id: number,
  from: number | null,
  context: Context,
): void {
  disk.capturesUntil = micros(context.now + LEASE_MICROS)
  const shouldWait = from === capture.next
  capture.readers.push({
    client,
    id,
    from: from ?? capture.next,
    deadline: context.now + (shouldWait ? POLL_TIMEOUT_MICROS : 0),
  })
  if (shouldWait) context.timer(POLL_TIMEOUT_MICROS, { type: 'capture-idle' })
  else flushCaptureReaders(capture, context)
}

export function bufferCapturedPacket(
  capture: CaptureBuffer,
  packet: CapturedTraversal,
  context: Context,
): void {
  capture.next++
  if (capture.traversals.push(packet) > MAX_BUFFERED) capture.traversals.shift()
  flushCaptureReaders(capture, context)
}

/** Responds to the `Capture` calls that have new packets or have timed out. */
export function flushCaptureReaders(capture: CaptureBuffer, context: Context): void {
  const { next, traversals, readers } = capture
  const dueReaders = readers.filter(({ from, deadline }) => from < next || deadline <= context.now)
  capture.readers = readers.filter((reader) => !dueReaders.includes(reader))
  for (const { client, id, from } of dueReaders) {
    // The negative index counts from the end, because older traversals may have been dropped.
    const result = { next, passages: from < next ? traversals.slice(from - next) : [] }
    const message: MachineResultMessage = { type: 'machine-result', id, result }
    context.send(client, message)
  }
}
