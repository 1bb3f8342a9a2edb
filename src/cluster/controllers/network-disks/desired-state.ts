// Determines the nodes to which a disk should be attached: those with a Pod that uses it. Models the desired
// state of the world in pkg/controller/volume/attachdetach, but recomputes it from the informers on each
// sync. A disk's key is its name in a Node's status.

import type { Task } from '../../../simulator/task.ts'
import type { Node, Pod } from '../../api/objects.ts'
import { buildObjectKey } from '../../api/objects.ts'
import { NODES, PODS } from '../../api/resources.ts'
import type { VolumeAttachment } from '../../api/volumes/disks.ts'
import {
  CSI_DRIVERS,
  CSI_PLUGIN,
  getUniqueVolumeName,
  needsAttachment,
  VOLUME_ATTACHMENTS,
} from '../../api/volumes/disks.ts'
import type { PersistentVolume, PersistentVolumeClaim } from '../../api/volumes/objects.ts'
import {
  getClaimNames,
  isVolumeBoundToClaim,
  PERSISTENT_VOLUME_CLAIMS,
  PERSISTENT_VOLUMES,
} from '../../api/volumes/objects.ts'
import type { Change, ChangeTools } from '../shared/controller.ts'
import { cache } from '../shared/effects.ts'
import { BY_NODE } from '../shared/informers.ts'
import { isTerminal } from '../shared/pod-state.ts'

/** A kubelet sets this on its Node to leave attaching and detaching to the controller. */
const CONTROLLER_MANAGED_ANNOTATION = 'volumes.kubernetes.io/controller-managed-attach-detach'

/** The key prefix, in the controller's in-memory store, for the last `volumesInUse` of a deleted Node. */
export const LAST_IN_USE_PREFIX = 'in-use/'

/**
 * Returns the node on which a Pod needs its disks, or an empty string if there is none. A terminating Pod
 * needs them while its status shows a running container. A failed node never updates that status, so its Pods
 * keep their disks until they are force-deleted.
 */
function getAttachNodeName(pod: Pod): string {
  const { containerStatuses = [], initContainerStatuses = [], ephemeralContainerStatuses = [] } = pod.status
  const hasStopped =
    pod.metadata.deletionTimestamp !== undefined &&
    [...containerStatuses, ...initContainerStatuses, ...ephemeralContainerStatuses].every(
      ({ state }) => state?.terminated !== undefined || state?.waiting !== undefined,
    )
  return hasStopped || isTerminal(pod) ? '' : (pod.spec.nodeName ?? '')
}

export interface DesiredAttachment {
  readonly volume: PersistentVolume
  readonly pods: Pod[]
}

/**
 * Returns the desired attachments by node name. Nodes with only terminating Pods come last, so that other
 * nodes take priority when the disk is unattached.
 * @param volumes all PersistentVolumes that refer to one disk
 */
export function* getDesiredAttachments(
  volumes: readonly PersistentVolume[],
): Task<ReadonlyMap<string, DesiredAttachment>> {
  const desiredByNode = new Map<string, DesiredAttachment>()
  for (const volume of volumes) {
    const driver = volume.spec.csi?.driver ?? ''
    if (!needsAttachment(driver, yield* cache.get(CSI_DRIVERS, driver))) continue
    for (const pod of yield* listConsumers(volume)) {
      const nodeName = getAttachNodeName(pod)
      const node = yield* cache.get(NODES, nodeName)
      if (node?.metadata.annotations?.[CONTROLLER_MANAGED_ANNOTATION] === undefined) continue
      const otherPods = desiredByNode.get(nodeName)?.pods ?? []
      desiredByNode.set(nodeName, { volume, pods: [...otherPods, pod] })
    }
  }
  return desiredByNode
}

/** Returns the Pods that use a volume through its bound claim, with terminating Pods last. */
function* listConsumers(volume: PersistentVolume): Task<readonly Pod[]> {
  const { namespace = '', name = '' } = volume.spec.claimRef ?? {}
  const claim = yield* cache.get(PERSISTENT_VOLUME_CLAIMS, buildObjectKey(namespace, name))
  if (claim?.status.phase !== 'Bound') return []
  if (claim.spec.volumeName !== volume.metadata.name || !isVolumeBoundToClaim(volume, claim)) return []
  const pods = (yield* cache.list(PODS)).filter(
    (pod) => pod.metadata.namespace === namespace && getClaimNames(pod).includes(name),
  )
  const isTerminating = ({ metadata }: Pod): boolean => metadata.deletionTimestamp !== undefined
  return [...pods.filter((pod) => !isTerminating(pod)), ...pods.filter(isTerminating)]
}

export function enqueueDisks(change: Change, tools: ChangeTools): void {
  if (change.ref === NODES) saveVolumesInUse(change, tools)
  for (const disk of findAffectedDisks(change, tools)) if (disk?.startsWith(CSI_PLUGIN)) tools.enqueue(disk)
}

/** Deleting a Node object doesn't unmount its volumes, so its last reported `volumesInUse` still applies. */
function saveVolumesInUse({ type, object }: Change, { memory }: ChangeTools): void {
  const { metadata, status } = object as Node
  if (type === 'delete' && status.volumesInUse !== undefined)
    memory.set(LAST_IN_USE_PREFIX + metadata.name, status.volumesInUse)
  else memory.delete(LAST_IN_USE_PREFIX + metadata.name)
}

/** Compares UIDs too, because after a relist, a Pod that was recreated looks like an update. */
function needSameAttachments(pod: Pod | undefined, oldPod: Pod | undefined): boolean {
  if (pod === undefined || oldPod === undefined) return false
  return pod.metadata.uid === oldPod.metadata.uid && getAttachNodeName(pod) === getAttachNodeName(oldPod)
}

/** Returns unique volume names, with undefined for each volume that is missing or isn't a CSI volume. */
function findAffectedDisks(
  { ref, type, object, previous }: Change,
  tools: ChangeTools,
): (string | undefined)[] {
  const diskForVolume = (name = ''): string | undefined => {
    const volume = tools.get(PERSISTENT_VOLUMES, name)
    return volume && getUniqueVolumeName(volume)
  }
  const disksForPod = (pod: Pod) =>
    getClaimNames(pod).map((name) => {
      const claim = tools.get(PERSISTENT_VOLUME_CLAIMS, buildObjectKey(pod.metadata.namespace, name))
      return diskForVolume(claim?.spec.volumeName)
    })
  const versions = previous === undefined ? [object] : [object, previous]
  switch (ref.resource) {
    case PODS.resource: {
      const pods = (versions as Pod[]).filter((pod) => getClaimNames(pod).length > 0)
      const isUnchanged = type === 'update' && needSameAttachments(pods[0], pods[1])
      return isUnchanged ? [] : pods.flatMap(disksForPod)
    }
    case NODES.resource:
      return [
        ...(versions as Node[]).flatMap(({ status }) =>
          (status.volumesAttached ?? []).map(({ name }) => name),
        ),
        ...tools.byIndex(PODS, BY_NODE, object.metadata.name).flatMap(disksForPod),
      ]
    case PERSISTENT_VOLUMES.resource:
      return [getUniqueVolumeName(object as PersistentVolume)]
    case PERSISTENT_VOLUME_CLAIMS.resource:
      return [diskForVolume((object as PersistentVolumeClaim).spec.volumeName)]
    case VOLUME_ATTACHMENTS.resource:
      return [diskForVolume((object as VolumeAttachment).spec.source.persistentVolumeName)]
    default:
      // A CSIDriver changed, which determines whether its volumes need attaching.
      return tools.list(PERSISTENT_VOLUMES).map(getUniqueVolumeName)
  }
}
