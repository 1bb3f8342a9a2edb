// Describes the volumes of Pods and Pod templates. Models describeVolumes in kubectl/pkg/describe. Of the
// external storage types, only claims, NFS and CSI are described in detail.
import type { Json, JsonObject } from '../../../simulator/json.ts'
import { getArray, getField, getMap, getString } from '../../shared/fields.ts'
import { formatAnnotationLines, formatLabelLines, line } from './formatting.ts'

/**
 * Formats the `Volumes` section.
 * @param level 0 for a Pod, or 1 for a Pod template, whose volume names are indented by an extra space.
 */
export function describeVolumes(spec: JsonObject, level = 0): string {
  const volumes = getArray(spec, 'volumes')
  if (volumes.length === 0) return line(level, 'Volumes:\t<none>')
  const indent = level === 0 ? '' : ' '
  return (
    line(level, 'Volumes:') +
    volumes
      .map((volume) => line(1, `${indent}${getString(volume, 'name')}:`) + describeVolumeSource(volume))
      .join('')
  )
}

const formatBool = (value: Json | undefined): string => String(value === true)

const formatOptional = (source: Json | undefined): string =>
  line(2, `Optional:\t${formatBool(getField(source, 'optional'))}`)

export function describeVolumeSource(volume: Json): string {
  const sourceOf = (type: string): Json | undefined => getField(volume, type)
  const typeLine = (text: string): string => line(2, `Type:\t${text}`)
  if (sourceOf('hostPath') !== undefined)
    return (
      typeLine('HostPath (bare host directory volume)') +
      line(2, `Path:\t${getString(volume, 'hostPath', 'path')}`) +
      line(
        2,
        `HostPathType:\t${getField(volume, 'hostPath', 'type') === undefined ? '<none>' : getString(volume, 'hostPath', 'type')}`,
      )
    )
  if (sourceOf('local') !== undefined)
    return (
      typeLine('LocalVolume (a persistent volume backed by local storage on a node)') +
      line(2, `Path:\t${getString(volume, 'local', 'path')}`)
    )
  if (sourceOf('nfs') !== undefined)
    return (
      typeLine('NFS (an NFS mount that lasts the lifetime of a pod)') +
      line(2, `Server:\t${getString(volume, 'nfs', 'server')}`) +
      line(2, `Path:\t${getString(volume, 'nfs', 'path')}`) +
      line(2, `ReadOnly:\t${formatBool(getField(volume, 'nfs', 'readOnly'))}`)
    )
  if (sourceOf('csi') !== undefined)
    return (
      typeLine('CSI (a Container Storage Interface (CSI) volume source)') +
      line(2, `Driver:\t${getString(volume, 'csi', 'driver')}`) +
      line(2, `FSType:\t${getString(volume, 'csi', 'fsType')}`) +
      // An inline CSI volume has no volume handle.
      (getField(volume, 'csi', 'volumeHandle') === undefined
        ? ''
        : line(2, `VolumeHandle:\t${getString(volume, 'csi', 'volumeHandle')}`)) +
      line(2, `ReadOnly:\t${formatBool(getField(volume, 'csi', 'readOnly'))}`) +
      formatVolumeAttributes(getMap(volume, 'csi', 'volumeAttributes'))
    )
  if (sourceOf('emptyDir') !== undefined)
    return (
      typeLine("EmptyDir (a temporary directory that shares a pod's lifetime)") +
      line(2, `Medium:\t${getString(volume, 'emptyDir', 'medium')}`) +
      line(2, `SizeLimit:\t${getString(volume, 'emptyDir', 'sizeLimit') || '<unset>'}`)
    )
  if (sourceOf('secret') !== undefined)
    return (
      typeLine('Secret (a volume populated by a Secret)') +
      line(2, `SecretName:\t${getString(volume, 'secret', 'secretName')}`) +
      formatOptional(sourceOf('secret'))
    )
  if (sourceOf('configMap') !== undefined)
    return (
      typeLine('ConfigMap (a volume populated by a ConfigMap)') +
      line(2, `Name:\t${getString(volume, 'configMap', 'name')}`) +
      formatOptional(sourceOf('configMap'))
    )
  if (sourceOf('persistentVolumeClaim') !== undefined)
    return (
      typeLine('PersistentVolumeClaim (a reference to a PersistentVolumeClaim in the same namespace)') +
      line(2, `ClaimName:\t${getString(volume, 'persistentVolumeClaim', 'claimName')}`) +
      line(2, `ReadOnly:\t${formatBool(getField(volume, 'persistentVolumeClaim', 'readOnly'))}`)
    )
  if (sourceOf('downwardAPI') !== undefined)
    return (
      typeLine('DownwardAPI (a volume populated by information about the pod)') +
      line(2, 'Items:') +
      getArray(volume, 'downwardAPI', 'items').map(formatDownwardApiItem).join('')
    )
  if (sourceOf('projected') !== undefined)
    return (
      typeLine('Projected (a volume that contains injected data from multiple sources)') +
      getArray(volume, 'projected', 'sources').map(describeProjection).join('')
    )
  if (sourceOf('image') !== undefined)
    return (
      typeLine('Image (a container image or OCI artifact)') +
      line(2, `Reference:\t${getString(volume, 'image', 'reference')}`) +
      line(2, `PullPolicy:\t${getString(volume, 'image', 'pullPolicy')}`)
    )
  if (sourceOf('ephemeral') !== undefined)
    return (
      typeLine(
        'EphemeralVolume (an inline specification for a volume that gets created and deleted with the pod)',
      ) + describeClaimTemplate(getMap(volume, 'ephemeral', 'volumeClaimTemplate'))
    )
  return UNKNOWN_VOLUME_SOURCE
}

/** Printed for legacy types, such as `iscsi`, which the real kubectl describes. */
export const UNKNOWN_VOLUME_SOURCE = line(1, '<unknown>')

/** Upstream writes a title and its value separately, and indents both. */
const indentValues = (lines: string): string => lines.replaceAll('\t', '\t    ')

function formatVolumeAttributes(attributes: JsonObject): string {
  const lines = formatLabelLines('VolumeAttributes', attributes, 2)
  return Object.keys(attributes).length === 0 ? lines : indentValues(lines)
}

const describeClaimTemplate = (claim: JsonObject): string =>
  [
    line(2, `StorageClass:\t${getString(claim, 'spec', 'storageClassName')}`),
    line(2, `Volume:\t${getString(claim, 'spec', 'volumeName')}`),
    indentValues(formatLabelLines('Labels', getMap(claim, 'metadata', 'labels'), 2)),
    indentValues(formatAnnotationLines('Annotations', getMap(claim, 'metadata', 'annotations'), 2)),
    line(2, 'Capacity:\t'),
    line(2, 'Access Modes:\t'),
    line(2, `VolumeMode:\t${getString(claim, 'spec', 'volumeMode')}`),
  ].join('')

const formatDownwardApiItem = (item: Json): string =>
  line(
    3,
    `${getString(item, 'fieldRef', 'fieldPath') || getString(item, 'resourceFieldRef', 'resource')} -> ${getString(item, 'path')}`,
  )

function describeProjection(source: Json): string {
  const [secret, configMap] = [getField(source, 'secret'), getField(source, 'configMap')]
  if (secret !== undefined)
    return line(2, `SecretName:\t${getString(secret, 'name')}`) + formatOptional(secret)
  if (getField(source, 'downwardAPI') !== undefined) return line(2, 'DownwardAPI:\ttrue')
  if (configMap !== undefined)
    return line(2, `ConfigMapName:\t${getString(configMap, 'name')}`) + formatOptional(configMap)
  const seconds = getString(source, 'serviceAccountToken', 'expirationSeconds')
  return seconds === '' ? '' : line(2, `TokenExpirationSeconds:\t${seconds}`)
}
