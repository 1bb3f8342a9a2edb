// Reads a container's termination message from the file that the kubelet mounts for it, so that its status can show it.
import type { Micros } from '../../../../kernel/micros.ts'
import { TERMINATION_LOG } from '../../../images/index.ts'
import type { ContainerdState } from '../runtime-state.ts'
import type { ContainerRecord } from '../store.ts'
import { filesOf } from './container-system.ts'

/** The kubelet reads no more of it. */
const MAX_TEXT = 4096

export function terminationMessageOf(
  state: ContainerdState,
  container: ContainerRecord,
  now: Micros,
): string {
  // Without any files written by programs, there is nothing to look up.
  if (state.disk.programs?.files.has(container.status.id) !== true) return ''
  const path = container.config?.terminationMessagePath ?? TERMINATION_LOG
  const entry = filesOf(state, container, now).find(path)
  return entry?.kind === 'file' ? entry.text.slice(0, MAX_TEXT) : ''
}
