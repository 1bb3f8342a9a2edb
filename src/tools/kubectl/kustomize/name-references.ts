// Renames objects and updates references to their old names. Models kustomize's nameReference transformer,
// but recognizes references by field name.
import type { Json, JsonObject } from '../../../simulator/json.ts'
import { getOwn, isJsonArray, isJsonObject } from '../../../simulator/json.ts'
import { getString, nameOf } from '../../shared/fields.ts'
import type { Resource } from './resource.ts'
import { kindOf, withMetadata } from './resource.ts'

/** Fields whose value is an object name, mapped to the kind that they refer to. */
const KIND_BY_NAME_FIELD: Readonly<Record<string, string>> = {
  claimName: 'PersistentVolumeClaim',
  priorityClassName: 'PriorityClass',
  secretName: 'Secret',
  serviceAccountName: 'ServiceAccount',
  serviceName: 'Service',
  storageClassName: 'StorageClass',
}
/** Fields whose value is a `{ name }` reference or a list of them, mapped to the kind that they refer to. */
const KIND_BY_REFERENCE_FIELD: Readonly<Record<string, string>> = {
  configMap: 'ConfigMap',
  configMapKeyRef: 'ConfigMap',
  configMapRef: 'ConfigMap',
  imagePullSecrets: 'Secret',
  secret: 'Secret',
  secretKeyRef: 'Secret',
  secretRef: 'Secret',
  service: 'Service',
}
/** Fields whose references specify both `kind` and `name`. */
const TYPED_REFERENCE_FIELDS: readonly string[] = ['roleRef', 'scaleTargetRef', 'subjects']

type NameResolver = (kind: string, name: string) => string

export function renameResources(
  resources: readonly Resource[],
  getNewName: (resource: Resource) => string,
): readonly Resource[] {
  const newNames = new Map(
    resources.map((resource) => [`${kindOf(resource)}/${nameOf(resource.object)}`, getNewName(resource)]),
  )
  const resolveName: NameResolver = (kind, name) => newNames.get(`${kind}/${name}`) ?? name
  return resources.map((resource) => {
    const oldName = nameOf(resource.object)
    const name = getNewName(resource)
    const object = updateReferences(resource.object, '', resolveName) as JsonObject
    const previousNames = name === oldName ? resource.previousNames : [...resource.previousNames, oldName]
    return withMetadata({ ...resource, object, previousNames }, { name })
  })
}

function updateReferences(value: Json, field: string, resolveName: NameResolver): Json {
  if (isJsonArray(value)) return value.map((item) => updateReferences(item, field, resolveName))
  if (!isJsonObject(value)) {
    const kind = getOwn(KIND_BY_NAME_FIELD, field)
    return kind === undefined || typeof value !== 'string' ? value : resolveName(kind, value)
  }
  const impliedKind = getOwn(KIND_BY_REFERENCE_FIELD, field)
  const kind = impliedKind ?? (TYPED_REFERENCE_FIELDS.includes(field) ? getString(value, 'kind') : undefined)
  return Object.fromEntries(
    Object.entries(value).map(([key, child]) => [
      key,
      key === 'name' && kind !== undefined && typeof child === 'string'
        ? resolveName(kind, child)
        : updateReferences(child, key, resolveName),
    ]),
  )
}
