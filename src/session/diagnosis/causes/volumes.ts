// Why a Pod doesn't get its persistent volumes, and which nodes its volumes allow.
import type { KubeObject, NodeSelectorTerm, Pod } from '../../../cluster/api/objects.ts'
import type { RequiredAffinity } from '../../../cluster/api/selectors/node-affinity.ts'
import { requiredAffinity } from '../../../cluster/api/selectors/node-affinity.ts'
import type { Cluster } from '../cluster.ts'
import { SECOND } from '../cluster.ts'
import type { Findings } from '../finding.ts'
import { effect, firstOf, root } from '../finding.ts'
import { objectSubject, subjectOf } from '../subject.ts'
import { whyNoLeaderOf } from './control-plane.ts'

interface Claim extends KubeObject {
  readonly spec: { readonly volumeName?: string; readonly storageClassName?: string }
  readonly status?: { readonly phase?: string }
}

interface Volume extends KubeObject {
  readonly spec: {
    readonly storageClassName?: string
    readonly nodeAffinity?: {
      readonly required?: { readonly nodeSelectorTerms: readonly NodeSelectorTerm[] }
    }
  }
}

interface StorageClass extends KubeObject {
  readonly provisioner: string
  readonly volumeBindingMode?: string
}

const BINDING_MICROS = 20 * SECOND

export const claimNames = ({ spec }: Pod): readonly string[] =>
  (spec.volumes ?? []).flatMap(({ persistentVolumeClaim }) => persistentVolumeClaim?.claimName ?? [])

export function whyNoVolumes(cluster: Cluster, pod: Pod): Findings {
  const { namespace } = pod.metadata
  const pins = [subjectOf(pod)]
  return claimNames(pod).flatMap((name) => {
    const subject = objectSubject('PersistentVolumeClaim', namespace, name)
    const claim = cluster.get<Claim>('PersistentVolumeClaim', namespace, name)
    if (claim === undefined) return [root('object-missing', subject, {}, { pins })]
    if (claim.status?.phase === 'Bound') return []
    const { storageClassName = '' } = claim.spec
    const storageClass = cluster.get<StorageClass>('StorageClass', '', storageClassName)
    const waitsForNode =
      storageClass?.volumeBindingMode === 'WaitForFirstConsumer' &&
      !storageClass.provisioner.endsWith('no-provisioner')
    const isOverdue = cluster.since(claim.metadata.creationTimestamp) > BINDING_MICROS && !waitsForNode
    const hasStatic = cluster
      .all<Volume>('PersistentVolume')
      .some(({ spec }) => spec.storageClassName === storageClassName)
    const lacksClass = storageClassName !== '' && storageClass === undefined && !hasStatic
    const causes = firstOf(
      () => (lacksClass ? [root('object-missing', `StorageClass/${storageClassName}`, {}, { pins })] : []),
      () => whyNoLeaderOf(cluster, 'kube-controller-manager'),
      () => (isOverdue ? [root('no-volume', subject, {}, { pins })] : []),
    )
    return effect('claim-waits', subject, {}, causes)
  })
}

/** For each bound volume of a Pod, the nodes that can reach it. */
export const volumePlaces = (cluster: Cluster, pod: Pod): readonly (RequiredAffinity | null)[] =>
  claimNames(pod).map((name) => {
    const claim = cluster.get<Claim>('PersistentVolumeClaim', pod.metadata.namespace, name)
    const required = cluster.get<Volume>('PersistentVolume', '', claim?.spec.volumeName ?? '')?.spec
      .nodeAffinity?.required
    if (required === undefined) return null
    return requiredAffinity({
      containers: [],
      affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: required } },
    })
  })
