// Builds the contents of the volumes that the kubelet populates, and the volume mounts of containers. Models
// the configmap, secret, projected and downwardapi plugins of pkg/volume, and makeMounts of pkg/kubelet.

import { parseTime } from '../../../../linux/encodings/time.ts'
import { joinPath } from '../../../../linux/files/files.ts'
import { seconds } from '../../../../simulator/micros.ts'
import { unitValue } from '../../../api/formats/quantity.ts'
import type { Container, Labels, Pod, Volume } from '../../../api/objects.ts'
import { isServiceAccountVolume } from '../../../api/service-account.ts'
import { API_AUDIENCE, createBoundToken } from '../../../api/service-account-token.ts'
import type { ContainerMount } from '../../runtime/cri.ts'
import { expandVariables } from '../containers/container-environment.ts'
import type { DownwardApiInputs } from '../containers/downward-api.ts'
import { resolvePodField, resolveResourceField } from '../containers/downward-api.ts'
import type { ReferencedData } from '../pods/pod-dependencies.ts'

const DEFAULT_MODE = 0o644
const DEFAULT_TOKEN_TTL_SECONDS = 3_600

/** The runtime's name for a volume of a Pod. */
export const volumeIdOf = ({ metadata }: Pod, volume: string): string => `${metadata.uid}/${volume}`

export const isPopulatedByKubelet = ({ configMap, secret, projected, downwardAPI }: Volume): boolean =>
  configMap !== undefined || secret !== undefined || projected !== undefined || downwardAPI !== undefined

const defaultModeOf = ({ configMap, secret, projected, downwardAPI }: Volume): number =>
  (configMap ?? secret ?? projected ?? downwardAPI)?.defaultMode ?? DEFAULT_MODE

/** Returns the per-file mode overrides, keyed by path. */
function collectFileModes({
  configMap,
  secret,
  projected,
  downwardAPI,
}: Volume): Pick<VolumePayload, 'modes'> {
  const modes = (projected?.sources ?? [{ configMap, secret, downwardAPI }])
    .flatMap((source) => [...((source.configMap ?? source.secret ?? source.downwardAPI)?.items ?? [])])
    .flatMap(({ path, mode }) => (mode === undefined ? [] : [[`/${path}`, mode] as const]))
  return modes.length === 0 ? {} : { modes: Object.fromEntries(modes) }
}

/** The files that the runtime should write into a volume. */
export interface VolumePayload {
  readonly volume: string
  /** File contents, keyed by path within the volume. */
  readonly files: Labels
  readonly mode: number
  readonly modes?: Readonly<Record<string, number>>
  /** The Pod's `fsGroup`. */
  readonly group?: number
}

export function buildVolumePayload(
  pod: Pod,
  volume: Volume,
  data: ReferencedData,
  inputs: DownwardApiInputs,
  now: number,
): VolumePayload {
  const files = Object.fromEntries([
    ...collectFiles(pod, volume, data, inputs),
    ...buildTokenFiles(pod, volume, now),
  ])
  const group = pod.spec.securityContext?.fsGroup
  const payload = {
    volume: volumeIdOf(pod, volume.name),
    files,
    mode: defaultModeOf(volume),
    ...collectFileModes(volume),
  }
  return group === undefined ? payload : { ...payload, group }
}

type FileEntries = readonly (readonly [path: string, text: string])[]

function collectFiles(
  pod: Pod,
  { configMap, secret, projected, downwardAPI }: Volume,
  data: ReferencedData,
  inputs: DownwardApiInputs,
): FileEntries {
  const sources = projected?.sources ?? [
    ...(configMap === undefined ? [] : [{ configMap }]),
    ...(secret === undefined ? [] : [{ secret: { ...secret, name: secret.secretName } }]),
    ...(downwardAPI === undefined ? [] : [{ downwardAPI }]),
  ]
  return sources.flatMap((source): FileEntries => {
    if ('configMap' in source && source.configMap !== undefined)
      return selectItems(data.get(`configmap/${source.configMap.name}`), source.configMap.items)
    if ('secret' in source && source.secret !== undefined)
      return selectItems(data.get(`secret/${source.secret.name}`), source.secret.items)
    const { items = [] } = 'downwardAPI' in source ? (source.downwardAPI ?? {}) : {}
    return items.map(({ path, fieldRef, resourceFieldRef }) => {
      const [firstContainer] = pod.spec.containers
      if (fieldRef !== undefined) return [`/${path}`, resolvePodField(pod, fieldRef.fieldPath, inputs)]
      if (resourceFieldRef === undefined || firstContainer === undefined) return [`/${path}`, '']
      return [`/${path}`, resolveResourceField(pod, firstContainer, resourceFieldRef, inputs.allocatable)]
    })
  })
}

const tokenSources = ({ projected }: Volume) =>
  (projected?.sources ?? []).flatMap(({ serviceAccountToken }) => serviceAccountToken ?? [])

/**
 * Returns true if the Pod spec explicitly projects service account tokens into this volume. The tokens
 * expire, so the kubelet must renew them.
 */
export const hasCustomTokens = (volume: Volume): boolean =>
  !isServiceAccountVolume(volume) && tokenSources(volume).length > 0

/** The kubelet renews a token after this fraction of its lifetime. */
const TOKEN_REFRESH_FRACTION = 0.8

/** Returns the time at which each of the volume's current tokens was issued, in microseconds. */
export const getTokenIssueTimes = (pod: Pod, volume: Volume, now: number): readonly number[] =>
  tokenSources(volume).map(({ expirationSeconds = DEFAULT_TOKEN_TTL_SECONDS }) => {
    const age = Math.max(0, now - (parseTime(pod.metadata.creationTimestamp ?? '') ?? 0))
    const renewalPeriod = seconds(Math.round(expirationSeconds * TOKEN_REFRESH_FRACTION))
    return now - (age % renewalPeriod)
  })

function buildTokenFiles(pod: Pod, volume: Volume, now: number): FileEntries {
  const { metadata, spec } = pod
  const times = getTokenIssueTimes(pod, volume, now)
  return tokenSources(volume).map(
    ({ path, audience, expirationSeconds = DEFAULT_TOKEN_TTL_SECONDS }, index) => [
      `/${path}`,
      createBoundToken({
        namespace: metadata.namespace,
        account: spec.serviceAccountName ?? 'default',
        pod: metadata,
        audiences: [audience || API_AUDIENCE],
        issuedAt: times[index] ?? now,
        expirationSeconds,
      }),
    ],
  )
}

const selectItems = (
  data: Labels | undefined,
  items: readonly { readonly key: string; readonly path: string }[] | undefined,
): FileEntries => {
  const entries = Object.entries(data ?? {})
  if (items === undefined) return entries.map(([key, text]) => [`/${key}`, text])
  return items.flatMap(({ key, path }) =>
    entries.filter(([name]) => name === key).map(([, text]) => [`/${path}`, text] as const),
  )
}

export function makeMounts(
  pod: Pod,
  { name: container, volumeMounts = [] }: Container,
  environment: ReadonlyMap<string, string>,
): readonly ContainerMount[] {
  return volumeMounts.flatMap(({ name, mountPath, subPath, subPathExpr, readOnly = false }) => {
    const volume = pod.spec.volumes?.find((candidate) => candidate.name === name)
    if (volume === undefined || isServiceAccountVolume(volume)) return []
    const resolvedSubPath =
      subPathExpr === undefined ? (subPath ?? '') : expandVariables(subPathExpr, environment)
    const volumeId = volumeIdOf(pod, name)
    const { medium, sizeLimit } = volume.emptyDir ?? {}
    return [
      {
        path: joinPath('/', mountPath),
        // The kubelet updates ConfigMap, Secret and similar volumes by replacing their files, so a `subPath`
        // bind mount keeps the old content. To model this, the container mounts a copy of the volume.
        ...(resolvedSubPath !== '' && isPopulatedByKubelet(volume)
          ? { volume: `${volumeId}:${container}`, copyOf: volumeId }
          : { volume: volumeId }),
        subPath: resolvedSubPath,
        readOnly: readOnly || isPopulatedByKubelet(volume) || volume.persistentVolumeClaim?.readOnly === true,
        ...(medium === 'Memory' && sizeLimit !== undefined && { capacity: unitValue(sizeLimit) }),
      },
    ]
  })
}
