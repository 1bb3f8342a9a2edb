// Takes the snapshot of a Pod's state that a sync works from. Later changes are picked up by the next sync.
import { deepFreeze } from '../../../../simulator/plain-data.ts'
import type { Context } from '../../../../simulator/process.ts'
import { getNodeModule } from '../../lazy.ts'
import { collectProbeFindings } from '../containers/prober.ts'
import type { PodSnapshot } from '../effects.ts'
import type { KubeletState, PodWorker } from '../kubelet-state.ts'

/** A container gets at least this long to exit, even if a shorter grace period was requested. */
const MIN_GRACE_SECONDS = 2
const DEFAULT_GRACE_SECONDS = 30
const NO_RESIZES: PodSnapshot['actualResources'] = Object.freeze({})

export function takePodSnapshot(state: KubeletState, worker: PodWorker, context: Context): PodSnapshot {
  return Object.freeze({
    pod: worker.pod,
    runtime: worker.runtime,
    probes: deepFreeze(collectProbeFindings(worker)),
    waitingReasons: worker.waitingReasons,
    networkReady: state.networkReady,
    networkMessage: state.networkMessage,
    graceSeconds: getGracePeriodSeconds(worker),
    actualResources: worker.resize?.actual ?? NO_RESIZES,
    resizeError:
      worker.resize === null ? '' : getNodeModule(context).resizing.validateMemoryResize(worker, context),
  })
}

/** Returns the time that the Pod's containers get to exit gracefully. */
function getGracePeriodSeconds(worker: PodWorker): number {
  const { metadata, spec } = worker.pod
  const podGraceSeconds = metadata.deletionGracePeriodSeconds ?? spec.terminationGracePeriodSeconds
  return Math.max(MIN_GRACE_SECONDS, worker.graceSeconds ?? podGraceSeconds ?? DEFAULT_GRACE_SECONDS)
}
