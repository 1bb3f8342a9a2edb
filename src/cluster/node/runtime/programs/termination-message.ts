// Reads the termination message for a container's status, from the file that the kubelet mounts or from the
// container's log.
import type { Context } from '../../../../simulator/process.ts'
import { TERMINATION_LOG } from '../../../images/index.ts'
import type { ContainerdState } from '../runtime-state.ts'
import type { ContainerRecord } from '../store.ts'
import { openContainerFiles } from './container-system.ts'
import { readContainerLog } from './exec.ts'

/** The kubelet keeps the end of a longer file, where the cause of a failure is most likely to be. */
const MAX_MESSAGE_LENGTH = 4096
const LOG_FALLBACK_LIMITS = { tailLines: 80, bytes: 2048 }

export function readTerminationMessage(
  state: ContainerdState,
  container: ContainerRecord,
  context: Context,
): string {
  const { status, config, exitCode } = container
  // Without any files written by programs, there is nothing to look up.
  const entry =
    state.disk.programs?.files.has(status.id) === true
      ? openContainerFiles(state, container, context.now).find(
          config?.terminationMessagePath ?? TERMINATION_LOG,
        )
      : undefined
  const message = entry?.kind === 'file' ? entry.text.slice(-MAX_MESSAGE_LENGTH) : ''
  if (message !== '' || config?.fallsBackToLog !== true || exitCode === 0) return message
  return readContainerLog(state, container, context, LOG_FALLBACK_LIMITS).slice(-LOG_FALLBACK_LIMITS.bytes)
}
