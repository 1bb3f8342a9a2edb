// Validation of a Pod's volumes and of where containers mount them. Models ValidateVolumes and ValidateVolumeMounts of
// kubernetes/pkg/apis/core/validation; of the sources it looks into those that need no storage system.

import { isDNS1123Label } from '../../api/formats/name-formats.ts'
import type { Container, Volume } from '../../api/objects.ts'
import type { FieldError, FieldPath } from '../../api/schema/field-errors.ts'
import {
  addErrors,
  duplicate,
  forbidden,
  invalid,
  notFound,
  notSupported,
  required,
} from '../../api/schema/field-errors.ts'
import { isBlank } from '../kinds/shared/object-meta.ts'

type Mount = NonNullable<Container['volumeMounts']>[number]
type Item = NonNullable<NonNullable<Volume['configMap']>['items']>[number]

/** Sources in the order in which upstream looks for them: where there are more, the first one counts. */
const SOURCES = [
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
const HOST_PATH_TYPES: readonly string[] = [
  '',
  'BlockDevice',
  'CharDevice',
  'Directory',
  'DirectoryOrCreate',
  'File',
  'FileOrCreate',
  'Socket',
]
const MAX_MODE = 0o777

/** Validates volumes, and adds the names of valid ones to `names`. Only those can be mounted. */
export function validateVolumes(
  volumes: readonly Volume[],
  names: Set<string>,
  path: FieldPath,
): FieldError[] {
  return volumes.flatMap((volume, index) => {
    const at = path.index(index)
    const { name } = volume
    const errors = validateSources(volume, at)
    if (isBlank(name)) errors.push(required(at.child('name')))
    else for (const message of isDNS1123Label(name)) errors.push(invalid(at.child('name'), name, message))
    if (names.has(name)) errors.push(duplicate(at.child('name'), name))
    if (errors.length === 0) names.add(name)
    return errors
  })
}

function validateSources(volume: Volume, path: FieldPath): FieldError[] {
  const [first, ...others] = SOURCES.filter((source) => Object.hasOwn(volume, source))
  if (first === undefined) return [required(path, 'must specify a volume type')]
  return [
    ...validateSource(volume, first, path.child(first)),
    ...others.map((source) => forbidden(path.child(source), 'may not specify more than 1 volume type')),
  ]
}

function validateSource(volume: Volume, source: string, path: FieldPath): FieldError[] {
  const { hostPath, secret, configMap, persistentVolumeClaim: claim } = volume
  if (source === 'hostPath' && hostPath !== undefined) {
    if (isBlank(hostPath.path)) return [required(path.child('path'))]
    const errors = backsteps(hostPath.path, path.child('path'))
    if (!HOST_PATH_TYPES.includes(hostPath.type ?? ''))
      errors.push(notSupported(path.child('type'), hostPath.type, HOST_PATH_TYPES))
    return errors
  }
  if (source === 'secret' && secret !== undefined)
    return validateFiles('secretName', secret.secretName, secret, path)
  if (source === 'configMap' && configMap !== undefined)
    return validateFiles('name', configMap.name, configMap, path)
  if (source === 'persistentVolumeClaim' && isBlank(claim?.claimName))
    return [required(path.child('claimName'))]
  return []
}

function validateFiles(
  field: string,
  name: string | undefined,
  { defaultMode, items = [] }: { readonly defaultMode?: number; readonly items?: readonly Item[] },
  path: FieldPath,
): FieldError[] {
  return [
    ...(isBlank(name) ? [required(path.child(field))] : []),
    ...validateMode(defaultMode, path.child('defaultMode')),
    ...items.flatMap((item, index) => validateItem(item, path.child('items').index(index))),
  ]
}

function validateItem({ key, path: file = '', mode }: Item, path: FieldPath): FieldError[] {
  const at = path.child('path')
  const errors: FieldError[] = isBlank(key) ? [required(path.child('key'))] : []
  if (file === '') errors.push(required(at))
  addErrors(errors, validateDescending(file, at))
  if (file.startsWith('..') && !file.startsWith('../'))
    errors.push(invalid(at, file, "must not start with '..'"))
  return [...errors, ...validateMode(mode, path.child('mode'))]
}

function validateMode(mode: number | undefined, path: FieldPath): FieldError[] {
  if (mode === undefined || (mode >= 0 && mode <= MAX_MODE)) return []
  return [invalid(path, mode, 'must be a number between 0 and 0777 (octal), both inclusive')]
}

export function validateVolumeMounts(
  mounts: readonly Mount[],
  volumes: ReadonlySet<string>,
  path: FieldPath,
): FieldError[] {
  const errors: FieldError[] = []
  const mountPaths = new Set<string>()
  mounts.forEach((mount, index) => {
    const at = path.index(index)
    const { name = '', mountPath = '', subPath = '', subPathExpr = '' } = mount
    if (name === '') errors.push(required(at.child('name')))
    if (!volumes.has(name)) errors.push(notFound(at.child('name'), name))
    if (mountPath === '') errors.push(required(at.child('mountPath')))
    if (mountPaths.has(mountPath)) errors.push(invalid(at.child('mountPath'), mountPath, 'must be unique'))
    mountPaths.add(mountPath)
    // Upstream names the list here, and not the mount.
    if (subPath !== '') addErrors(errors, validateDescending(subPath, path.child('subPath')))
    if (subPathExpr === '') return
    const expression = at.child('subPathExpr')
    if (subPath !== '')
      errors.push(invalid(expression, subPathExpr, 'subPathExpr and subPath are mutually exclusive'))
    addErrors(errors, validateDescending(subPathExpr, path.child('subPathExpr')))
  })
  return errors
}

function validateDescending(file: string, path: FieldPath): FieldError[] {
  const errors = file.startsWith('/') ? [invalid(path, file, 'must be a relative path')] : []
  return [...errors, ...backsteps(file, path)]
}

const backsteps = (file: string, path: FieldPath): FieldError[] =>
  file.split('/').includes('..') ? [invalid(path, file, "must not contain '..'")] : []
