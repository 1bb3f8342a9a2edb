// The way to start more workers, beside the session's own. main.tsx hands it in.

import type { MessageEnd } from './host-connection.ts'

export type SideWorker = MessageEnd & { terminate(): void }

let start: (() => SideWorker) | undefined

export function provideWorkers(given: () => SideWorker): void {
  start = given
}

export function startSideWorker(): SideWorker {
  if (start === undefined) throw new Error('No workers are provided.')
  return start()
}
