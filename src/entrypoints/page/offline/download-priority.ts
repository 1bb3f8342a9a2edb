// Makes background downloads yield to those that a user waits for, in any tab or worker. Browsers have no Web
// Locks over plain HTTP or with storage blocked, in which case nothing waits.

import { DOWNLOAD_LOCK } from '../../../session/protocol/download-lock.ts'

/** Keeps a stuck tab from blocking the others. */
const MAX_WAIT_MILLIS = 15_000

export function markUrgent(work: Promise<unknown>): void {
  navigator.locks?.request(DOWNLOAD_LOCK, { mode: 'shared' }, () => work).catch(() => {})
}

export async function waitForUrgentDownloads(): Promise<void> {
  const signal = AbortSignal.timeout(MAX_WAIT_MILLIS)
  await navigator.locks?.request(DOWNLOAD_LOCK, { signal }, () => {}).catch(() => {})
}
