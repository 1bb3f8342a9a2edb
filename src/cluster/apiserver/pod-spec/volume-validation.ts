// Validation of a Pod's volumes and of where containers mount them. Models ValidateVolumes and ValidateVolumeMounts of
// kubernetes/pkg/apis/core/validation.

import { isDNS1123Label, isDNS1123Subdomain } from '../../api/formats/name-formats.ts'
import type { Container, Volume } from '../../api/objects.ts'
import type { FieldError, FieldPath } from '../../api/schema/field-errors.ts'
import {
  addErrors,
  duplicate,
  forbidden,
  invalid,
  notFound,
  required,
} from '../../api/schema/field-errors.ts'
import { validateLabels } from '../../api/selectors/label-selector.ts'
import {
  validateEach,
  validateEnumIfSet,
  validateRequiredFields,
  validateRequiredFormat,
} from '../strategy/field-validators.ts'
import { isBlank, validateAnnotations } from '../strategy/object-meta.ts'
import { validateClaimSpec } from './claim-spec.ts'
import { validateFieldRef, validateResourceFieldRef } from './env-validation.ts'
import { validatePathNoBacksteps, validateStorageSource } from './storage-sources.ts'

type Mount = NonNullable<Container['volumeMounts']>[number]
type KeyToPath = NonNullable<NonNullable<Volume['configMap']>['items']>[number]

/**
 * Volume sources in the order in which upstream checks them. If several are set, only the first is validated.
 */
const VOLUME_SOURCES = [
  'emptyDir',
  'hostPath',
  'gitRepo',
  'gcePersistentDisk',
  'awsElasticBlockStore',
  'secret',
  'nfs',
  'iscsi',
  'glusterfs',
  'flocker',
  'persistentVolumeClaim',
  'rbd',
  'cinder',
  'cephfs',
  'quobyte',
  'downwardAPI',
  'fc',
  'flexVolume',
  'configMap',
  'azureFile',
  'vsphereVolume',
  'photonPersistentDisk',
  'portworxVolume',
  'azureDisk',
  'storageos',
  'projected',
  'scaleIO',
  'csi',
  'ephemeral',
  'image',
]
const MIN_TOKEN_SECONDS = 600
const MAX_TOKEN_SECONDS = 2 ** 32
const MAX_MODE = 0o777

/** Validates volumes and adds the valid ones to `validVolumes`. Only those can be mounted. */
export function validateVolumes(
  volumes: readonly Volume[],
  validVolumes: Map<string, Volume>,
  path: FieldPath,
): FieldError[] {
  return volumes.flatMap((volume, index) => {
    const volumePath = path.index(index)
    const { name } = volume
    const errors = validateSources(volume, volumePath)
    if (isBlank(name)) errors.push(required(volumePath.child('name')))
    else
      for (const message of isDNS1123Label(name))
        errors.push(invalid(volumePath.child('name'), name, message))
    if (validVolumes.has(name)) errors.push(duplicate(volumePath.child('name'), name))
    if (errors.length === 0) validVolumes.set(name, volume)
    return errors
  })
}

function validateSources(volume: Volume, path: FieldPath): FieldError[] {
  const [first, ...others] = VOLUME_SOURCES.filter((source) => Object.hasOwn(volume, source))
  if (first === undefined) return [required(path, 'must specify a volume type')]
  return [
    ...validateSource(volume, first, path.child(first)),
    ...others.map((source) => forbidden(path.child(source), 'may not specify more than 1 volume type')),
  ]
}

function validateSource(volume: Volume, source: string, path: FieldPath): FieldError[] {
  const { secret, configMap, emptyDir, downwardAPI, projected, ephemeral, gitRepo, csi } = volume
  if (source === 'emptyDir')
    return String(emptyDir?.sizeLimit).startsWith('-')
      ? [forbidden(path.child('sizeLimit'), 'SizeLimit field must be a valid resource quantity')]
      : []
  if (source === 'secret' && secret !== undefined)
    return validateKeyedSource('secretName', secret.secretName, secret, path)
  if (source === 'configMap' && configMap !== undefined)
    return validateKeyedSource('name', configMap.name, configMap, path)
  if (source === 'downwardAPI' && downwardAPI !== undefined)
    return [
      ...validateMode(downwardAPI.defaultMode, path.child('defaultMode')),
      ...validateDownwardAPIFiles(downwardAPI, path),
    ]
  if (source === 'projected' && projected !== undefined) return validateProjected(projected, path)
  if (source === 'ephemeral' && ephemeral !== undefined)
    return validateClaimTemplate(ephemeral, path.child('volumeClaimTemplate'))
  const errors = validateStorageSource(volume, source, path)
  if (source === 'gitRepo')
    addErrors(errors, validateLocalPath(gitRepo?.directory ?? '', path.child('directory')))
  if (source === 'csi' && csi?.nodePublishSecretRef !== undefined)
    addErrors(
      errors,
      validateRequiredFormat(
        csi.nodePublishSecretRef.name,
        isDNS1123Subdomain,
        path.child('nodePublishSecretRef', 'name'),
      ),
    )
  return errors
}

function validateClaimTemplate(
  { volumeClaimTemplate: template }: NonNullable<Volume['ephemeral']>,
  path: FieldPath,
): FieldError[] {
  if (template === undefined) return [required(path)]
  const { labels, annotations, ...others } = template.metadata ?? {}
  const metadataPath = path.child('metadata')
  return [
    ...validateAnnotations(annotations, metadataPath.child('annotations')),
    ...validateLabels(labels, metadataPath.child('labels')),
    ...Object.keys(others).map((field) => forbidden(metadataPath.child(field), 'cannot be set')),
    ...validateClaimSpec(template.spec ?? {}, path.child('spec')),
  ]
}

/** Like upstream, reports errors at the path of the volume source instead of the item. */
function validateDownwardAPIFiles(
  { items = [] }: NonNullable<Volume['downwardAPI']>,
  path: FieldPath,
): FieldError[] {
  return items.flatMap(({ path: file, mode, fieldRef, resourceFieldRef }) => {
    const errors = [...validateFileName(file, path.child('path')), ...validateMode(mode, path.child('mode'))]
    if (fieldRef !== undefined) {
      if (resourceFieldRef !== undefined)
        errors.push(
          invalid(path, 'resource', 'fieldRef and resourceFieldRef can not be specified simultaneously'),
        )
      return [...errors, ...validateFieldRef(fieldRef, path.child('fieldRef'), DOWNWARD_API_FILE_FIELDS)]
    }
    if (resourceFieldRef === undefined)
      return [...errors, required(path, 'one of fieldRef and resourceFieldRef is required')]
    const refPath = path.child('resourceFieldRef')
    return [
      ...errors,
      ...validateRequiredFields(resourceFieldRef, ['containerName'], refPath),
      ...validateResourceFieldRef(resourceFieldRef, refPath),
    ]
  })
}

const DOWNWARD_API_FILE_FIELDS = ['annotations', 'labels', 'name', 'namespace', 'uid'].map(
  (field) => `metadata.${field}`,
)

function validateProjected(
  { defaultMode, sources }: NonNullable<Volume['projected']>,
  path: FieldPath,
): FieldError[] {
  const files = new Set<string>()
  const errors = validateEach(sources, path.child('sources'), (source, sourcePath) => {
    const { secret, configMap, downwardAPI, serviceAccountToken: token } = source
    const sourceErrors =
      Object.keys(source).length > 1
        ? [forbidden(sourcePath, 'may not specify more than 1 volume type per source')]
        : []
    for (const [field, object] of Object.entries({ secret, configMap }))
      if (object !== undefined)
        addErrors(sourceErrors, validateKeyedSource('name', object.name, object, sourcePath.child(field)))
    if (downwardAPI !== undefined)
      addErrors(sourceErrors, validateDownwardAPIFiles(downwardAPI, sourcePath.child('downwardAPI')))
    for (const { path: file } of (secret ?? configMap ?? downwardAPI)?.items ?? []) {
      if (isBlank(file)) continue
      if (files.has(file))
        sourceErrors.push(invalid(path, (secret ?? configMap)?.name ?? file, 'conflicting duplicate paths'))
      files.add(file)
    }
    if (token === undefined) return sourceErrors
    const { expirationSeconds: seconds = 0 } = token
    const expirationPath = sourcePath.child('serviceAccountToken', 'expirationSeconds')
    if (seconds < MIN_TOKEN_SECONDS)
      sourceErrors.push(invalid(expirationPath, seconds, 'may not specify a duration less than 10 minutes'))
    if (seconds > MAX_TOKEN_SECONDS)
      sourceErrors.push(
        invalid(expirationPath, seconds, 'may not specify a duration larger than 2^32 seconds'),
      )
    return [...sourceErrors, ...validateFileName(token.path, path.child('path'))]
  })
  return [...validateMode(defaultMode, path.child('defaultMode')), ...errors]
}

/**
 * Validates a Secret or ConfigMap source: the object's name (stored in `nameField`), the file mode and the
 * key-to-path items.
 */
function validateKeyedSource(
  nameField: string,
  name: string | undefined,
  { defaultMode, items = [] }: { readonly defaultMode?: number; readonly items?: readonly KeyToPath[] },
  path: FieldPath,
): FieldError[] {
  return [
    ...(isBlank(name) ? [required(path.child(nameField))] : []),
    ...validateMode(defaultMode, path.child('defaultMode')),
    ...items.flatMap((item, index) => validateKeyToPath(item, path.child('items').index(index))),
  ]
}

const validateKeyToPath = (item: KeyToPath, path: FieldPath): FieldError[] => [
  ...validateRequiredFields(item, ['key'], path),
  ...validateFileName(item.path, path.child('path')),
  ...validateMode(item.mode, path.child('mode')),
]

function validateFileName(file: string | undefined, path: FieldPath): FieldError[] {
  if (isBlank(file)) return [required(path)]
  const errors = validateLocalPath(file, path)
  if (file.startsWith('..') && !file.startsWith('../'))
    errors.push(invalid(path, file, "must not start with '..'"))
  return errors
}

function validateMode(mode: number | undefined, path: FieldPath): FieldError[] {
  if (mode === undefined || (mode >= 0 && mode <= MAX_MODE)) return []
  return [invalid(path, mode, 'must be a number between 0 and 0777 (octal), both inclusive')]
}

export function validateVolumeMounts(
  { volumeMounts: mounts = [], securityContext }: Container,
  volumes: ReadonlyMap<string, Volume>,
  path: FieldPath,
): FieldError[] {
  const errors: FieldError[] = []
  const mountPaths = new Set<string>()
  mounts.forEach((mount, index) => {
    const itemPath = path.index(index)
    const { name = '', mountPath = '', subPath = '', subPathExpr = '' } = mount
    if (name === '') errors.push(required(itemPath.child('name')))
    if (!volumes.has(name)) errors.push(notFound(itemPath.child('name'), name))
    if (mountPath === '') errors.push(required(itemPath.child('mountPath')))
    if (mountPaths.has(mountPath))
      errors.push(invalid(itemPath.child('mountPath'), mountPath, 'must be unique'))
    mountPaths.add(mountPath)
    // Upstream reports this error at the path of the list instead of the mount.
    if (subPath !== '') addErrors(errors, validateLocalPath(subPath, path.child('subPath')))
    addErrors(errors, validatePropagation(mount, securityContext?.privileged === true, path))
    if (subPathExpr === '') return
    const expressionPath = itemPath.child('subPathExpr')
    if (subPath !== '')
      errors.push(invalid(expressionPath, subPathExpr, 'subPathExpr and subPath are mutually exclusive'))
    addErrors(errors, validateLocalPath(subPathExpr, path.child('subPathExpr')))
  })
  return errors
}

export function validateLocalPath(file: string, path: FieldPath): FieldError[] {
  const errors = file.startsWith('/') ? [invalid(path, file, 'must be a relative path')] : []
  return [...errors, ...validatePathNoBacksteps(file, path)]
}

function validatePropagation(
  { mountPropagation, recursiveReadOnly, readOnly }: Mount,
  isPrivileged: boolean,
  path: FieldPath,
): FieldError[] {
  if (mountPropagation === undefined && recursiveReadOnly === undefined) return []
  const [propagationPath, readOnlyPath] = [path.child('mountPropagation'), path.child('recursiveReadOnly')]
  const errors = [
    ...validateEnumIfSet(mountPropagation, ['Bidirectional', 'HostToContainer', 'None'], propagationPath),
    ...validateEnumIfSet(recursiveReadOnly, ['Disabled', 'Enabled', 'IfPossible'], readOnlyPath),
  ]
  if (mountPropagation === 'Bidirectional' && !isPrivileged)
    errors.push(
      forbidden(
        propagationPath,
        'Bidirectional mount propagation is available only to privileged containers',
      ),
    )
  if (recursiveReadOnly !== 'Enabled' && recursiveReadOnly !== 'IfPossible') return errors
  if (readOnly !== true) errors.push(forbidden(readOnlyPath, 'may only be specified when readOnly is true'))
  if ((mountPropagation ?? 'None') !== 'None')
    errors.push(
      forbidden(readOnlyPath, 'may only be specified when mountPropagation is None or not specified'),
    )
  return errors
}

export function validateVolumeDevices(
  { volumeDevices: devices = [], volumeMounts: mounts = [] }: Container,
  volumes: ReadonlyMap<string, Volume>,
  path: FieldPath,
): FieldError[] {
  return validateEach(devices, path, (device, itemPath, index) => {
    const { name = '', devicePath = '' } = device
    const errors = [
      ...validateRequiredFields(device, ['name', 'devicePath'], itemPath),
      ...validatePathNoBacksteps(devicePath, itemPath.child('devicePath')),
    ]
    const volume = volumes.get(name)
    if (volume === undefined) errors.push(notFound(itemPath.child('name'), name))
    else if ((volume.persistentVolumeClaim ?? volume.ephemeral) === undefined)
      errors.push(
        invalid(
          itemPath.child('name'),
          name,
          'can only use volume source type of PersistentVolumeClaim or Ephemeral for block mode',
        ),
      )
    for (const [field, mountField] of [
      ['name', 'name'],
      ['devicePath', 'mountPath'],
    ] as const) {
      const value = device[field]
      if (devices.findIndex((other) => other[field] === value) < index)
        errors.push(invalid(itemPath.child(field), value, 'must be unique'))
      if (mounts.some((mount) => mount[mountField] === value))
        errors.push(invalid(itemPath.child(field), value, 'must not already exist in volumeMounts'))
    }
    return errors
  })
}
