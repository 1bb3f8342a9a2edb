// A fake cloud CSI driver for the real control plane. It provisions volumes in the zone of the node that the
// scheduler selected, and accepts every VolumeAttachment. This file also fakes the kubelets' volume handling.
// The real controllers decide on binding, attaching and detaching.

import type { Node, Pod } from '../../cluster/api/objects.ts'
import type { CSIDriver, VolumeAttachment } from '../../cluster/api/volumes/disks.ts'
import {
  DISK_CLASS,
  getUniqueVolumeName,
  isMultiAttachAllowed,
  needsAttachment,
} from '../../cluster/api/volumes/disks.ts'
import type { PersistentVolume, PersistentVolumeClaim } from '../../cluster/api/volumes/objects.ts'
import { PROVISIONED_BY, SELECTED_NODE, STORAGE_PROVISIONER } from '../../cluster/api/volumes/objects.ts'
import { ZONE_LABEL } from '../../cluster/api/zones.ts'
import type { ApiClient } from './api-client.ts'

const DRIVER = DISK_CLASS.provisioner
const ATTACHMENTS_PATH = '/apis/storage.k8s.io/v1/volumeattachments'
const FINALIZER = `external-attacher/${DRIVER.replaceAll('.', '-')}`
const MERGE_PATCH_TYPE = 'application/merge-patch+json'

async function provision(api: ApiClient, claim: PersistentVolumeClaim): Promise<void> {
  const { name, namespace, uid, resourceVersion, annotations = {} } = claim.metadata
  const { accessModes, resources, storageClassName, volumeName } = claim.spec
  if (annotations[STORAGE_PROVISIONER] !== DRIVER || volumeName !== undefined) return
  const node = await api.requestOrThrow<Node>('GET', `/api/v1/nodes/${annotations[SELECTED_NODE]}`)
  const zoneRequirement = { key: ZONE_LABEL, operator: 'In', values: [node.metadata.labels?.[ZONE_LABEL]] }
  const spec = {
    accessModes,
    capacity: resources?.requests,
    claimRef: { apiVersion: 'v1', kind: 'PersistentVolumeClaim', name, namespace, uid, resourceVersion },
    csi: { driver: DRIVER, volumeHandle: `vol-${uid}` },
    ...(!isMultiAttachAllowed(claim) && {
      nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [zoneRequirement] }] } },
    }),
    persistentVolumeReclaimPolicy: 'Delete',
    storageClassName,
  }
  const metadata = { name: `pvc-${uid}`, annotations: { [PROVISIONED_BY]: DRIVER } }
  // Ignore the status, because an earlier event for the same claim may already have created the volume.
  await api.request('POST', '/api/v1/persistentvolumes', { body: { metadata, spec } })
}

async function attach(api: ApiClient, { metadata, status }: VolumeAttachment): Promise<void> {
  const patch = (subresource: string, body: object) =>
    api.request('PATCH', `${ATTACHMENTS_PATH}/${metadata.name}${subresource}`, {
      body,
      contentType: MERGE_PATCH_TYPE,
    })
  if (metadata.deletionTimestamp !== undefined) await patch('', { metadata: { finalizers: null } })
  else if (metadata.finalizers === undefined) await patch('', { metadata: { finalizers: [FINALIZER] } })
  else if (status?.attached !== true) await patch('/status', { status: { attached: true } })
}

/** Runs the driver. Rejects when `signal` aborts or a request fails. */
export const runFakeDriver = (api: ApiClient, signal: AbortSignal): Promise<unknown> =>
  Promise.all([
    api.watchObjects<PersistentVolumeClaim>('/api/v1/persistentvolumeclaims', signal, (claim) =>
      provision(api, claim),
    ),
    api.watchObjects<VolumeAttachment>(ATTACHMENTS_PATH, signal, (attachment) => attach(api, attachment)),
  ])

/** Reports the disks that each node's Pods use, so that the real controller leaves them attached. */
export class FakeMounts {
  private readonly api: ApiClient
  private readonly mountsByPodUid = new Map<
    string,
    { readonly node: string; readonly disks: readonly string[] }
  >()
  private lastReport: Promise<unknown> = Promise.resolve()

  constructor(api: ApiClient) {
    this.api = api
  }

  /** Marks the Pod's disks as in use. Returns false if any of them is not attached to the Pod's node. */
  async mount(pod: Pod): Promise<boolean> {
    const disks = await this.listAttachableDisks(pod)
    if (disks.length === 0) return true
    const node = pod.spec.nodeName ?? ''
    this.mountsByPodUid.set(pod.metadata.uid, { node, disks })
    await this.reportVolumesInUse(node)
    const { status } = await this.api.requestOrThrow<Node>('GET', `/api/v1/nodes/${node}`)
    const { volumesAttached = [] } = status
    return disks.every((disk) => volumesAttached.some(({ name }) => name === disk))
  }

  async unmount({ metadata, spec }: Pod): Promise<void> {
    if (this.mountsByPodUid.delete(metadata.uid)) await this.reportVolumesInUse(spec.nodeName ?? '')
  }

  /** Serializes the updates so that a stale list never overwrites a newer one. */
  private reportVolumesInUse(name: string): Promise<unknown> {
    this.lastReport = this.lastReport.then(() => {
      const disks = [...this.mountsByPodUid.values()].flatMap(({ node, disks }) =>
        node === name ? disks : [],
      )
      const body = { status: { volumesInUse: [...new Set(disks)].sort() } }
      return this.api.requestOrThrow('PATCH', `/api/v1/nodes/${name}/status`, {
        body,
        contentType: MERGE_PATCH_TYPE,
      })
    })
    return this.lastReport
  }

  private async listAttachableDisks({ metadata, spec }: Pod): Promise<readonly string[]> {
    const get = async <T>(path: string): Promise<T | undefined> => {
      const { status, body } = await this.api.request<T>('GET', path)
      return status === 200 ? body : undefined
    }
    const disks: string[] = []
    const claimSources = (spec.volumes ?? []).flatMap((podVolume) => podVolume.persistentVolumeClaim ?? [])
    for (const { claimName } of claimSources) {
      const claim = await get<PersistentVolumeClaim>(
        `/api/v1/namespaces/${metadata.namespace}/persistentvolumeclaims/${claimName}`,
      )
      const volume = await get<PersistentVolume>(`/api/v1/persistentvolumes/${claim?.spec.volumeName}`)
      const disk = volume && getUniqueVolumeName(volume)
      if (disk === undefined) continue
      const driver = await get<CSIDriver>(`/apis/storage.k8s.io/v1/csidrivers/${volume?.spec.csi?.driver}`)
      if (needsAttachment(volume?.spec.csi?.driver ?? '', driver)) disks.push(disk)
    }
    return disks
  }
}
