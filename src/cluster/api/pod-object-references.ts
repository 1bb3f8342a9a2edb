// Finds the API objects that a Pod refers to. Static Pods may refer to none, because they must run without the
// apiserver. Models HasAPIObjectReference of pkg/api/pod.
import type { Container, Pod, PodSpec, Volume } from './objects.ts'

const listContainers = ({ containers, initContainers = [] }: PodSpec): readonly Container[] => [
  ...initContainers,
  ...containers,
]

const listProjections = ({ projected }: Volume) => projected?.sources ?? []

function usesSecret(volume: Volume): boolean {
  const { secret, azureFile, csi, cephfs, cinder, flexVolume, iscsi, rbd, scaleIO, storageos } = volume
  const credentials = [cephfs, cinder, flexVolume, iscsi, rbd, scaleIO, storageos].map(
    (disk) => disk?.secretRef,
  )
  const projections = listProjections(volume).map((source) => source.secret)
  return [secret, azureFile, csi?.nodePublishSecretRef, ...credentials, ...projections].some(Boolean)
}

export const referencesSecrets = ({ spec }: Pod): boolean =>
  (spec.imagePullSecrets ?? []).length > 0 ||
  (spec.volumes ?? []).some(usesSecret) ||
  listContainers(spec).some(
    ({ env = [], envFrom = [] }) =>
      env.some(({ valueFrom }) => valueFrom?.secretKeyRef) || envFrom.some(({ secretRef }) => secretRef),
  )

const referencesConfigMaps = ({ spec }: Pod): boolean =>
  (spec.volumes ?? [])
    .flatMap((volume) => [volume, ...listProjections(volume)])
    .some(({ configMap }) => configMap) ||
  listContainers(spec).some(
    ({ env = [], envFrom = [] }) =>
      env.some(({ valueFrom }) => valueFrom?.configMapKeyRef) ||
      envFrom.some(({ configMapRef }) => configMapRef),
  )

export const projectsServiceAccountToken = ({ spec }: Pod): boolean =>
  (spec.volumes ?? []).flatMap(listProjections).some(({ serviceAccountToken }) => serviceAccountToken)

/** Keyed by the field of a volume or of a projected source. The values are upstream's descriptions. */
const RESOURCE_BY_VOLUME_SOURCE = Object.entries({
  csi: 'csidrivers (via CSI volumes)',
  glusterfs: 'endpoints (via glusterFS volumes)',
  persistentVolumeClaim: 'persistentvolumeclaims',
  ephemeral: 'persistentvolumeclaims (via ephemeral volumes)',
  serviceAccountToken: 'serviceaccounts (via projected volumes)',
  clusterTrustBundle: 'clustertrustbundles',
  podCertificate: 'podcertificates',
})

/** Returns the resource of the first referenced object, such as `secrets`, or undefined if there is none. */
export function findReferencedResource(pod: Pod): string | undefined {
  const { serviceAccountName = '', resourceClaims = [], volumes = [] } = pod.spec
  if (serviceAccountName !== '') return 'serviceaccounts'
  if (referencesSecrets(pod)) return 'secrets'
  if (referencesConfigMaps(pod)) return 'configmaps'
  if (resourceClaims.length > 0) return 'resourceclaims'
  for (const source of volumes.flatMap((volume) => [volume, ...listProjections(volume)]))
    for (const [field, resource] of RESOURCE_BY_VOLUME_SOURCE)
      if (Object.hasOwn(source, field)) return resource
  return undefined
}
