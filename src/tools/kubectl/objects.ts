// Resolves command-line arguments to API objects of any type, and sends requests for them.

import type { CONTENT_MERGE_PATCH, HttpMethod } from '../../cluster/api/http.ts'
import { CONTENT_JSON, CONTENT_STRATEGIC_MERGE_PATCH } from '../../cluster/api/http.ts'
import { applyMergePatch } from '../../cluster/api/patches/merge-patch.ts'
import { applyStrategicMergePatch } from '../../cluster/api/patches/strategic-merge-patch.ts'
import { resourcePath } from '../../cluster/api/resources.ts'
import type { ApiResult } from '../../cluster/client/index.ts'
import { api } from '../../cluster/client/index.ts'
import type { Json, JsonObject } from '../../simulator/json.ts'
import type { Task } from '../../simulator/task.ts'
import type { Selectors } from '../shared/failure.ts'
import { apiFailure, failure, listFailure, visitAll } from '../shared/failure.ts'
import { asJsonObject, getField, getMap, getString, nameOf, namespaceOf } from '../shared/fields.ts'
import { hasFilenameFlags } from '../shared/flags.ts'
import type { Invocation } from './command.ts'
import { buildWriteQuery } from './dry-run.ts'
import type { Manifest } from './manifests/manifest-files.ts'
import { readManifests } from './manifests/manifest-files.ts'
import { withZeroValues } from './print/zero-values.ts'
import type { ResourceType } from './resource-types.ts'
import { findType, findTypeByKind, findTypes } from './resource-types.ts'

/** An API object as JSON, together with its resource type. */
export interface ResourceInfo {
  readonly type: ResourceType
  readonly object: JsonObject
}

export interface Target {
  readonly type: ResourceType
  readonly namespace: string | null
  readonly name: string
  /** The path of the manifest that defines the object, if any. */
  readonly source?: string
}

// ── targets ───────────────────────────────────────────────────────────────────────────────────────────────────────

export function scopeOf(type: ResourceType, namespace: string): string | null {
  return type.namespaced ? namespace : null
}

const MISSING_RESOURCE =
  "You must provide one or more resources by argument or filename.\nExample resource specifications include:\n   '-f rsrc.yaml'\n   '--filename=rsrc.json'\n   '<resource> <name>'\n   '<resource>'"
const NO_SEPARATE_TYPE =
  "there is no need to specify a resource type as a separate argument when passing arguments in resource/name form (e.g. 'kubectl get resource/<resource_name>' instead of 'kubectl get resource resource/<resource_name>'"
/** The error that `label`, `annotate` and `set` print if no resource is specified. */
export const NO_RESOURCE = 'one or more resources must be specified as <resource> <name> or <resource>/<name>'

/**
 * Parses arguments such as `pod web`, `pod/web`, `pods a b` or `deploy/a svc/b`, without fetching the
 * objects.
 */
export function* parseTargets(invocation: Invocation, args = invocation.args): Task<readonly Target[]> {
  const { namespace } = invocation
  const [first, ...rest] = args
  if (first === undefined) throw failure(MISSING_RESOURCE)
  const toTarget = (type: ResourceType, name: string): Target => ({
    type,
    namespace: scopeOf(type, namespace),
    name,
  })
  if (args.some((arg) => arg.includes('/'))) {
    const targets: Target[] = []
    for (const arg of args) {
      if (!arg.includes('/')) throw failure(NO_SEPARATE_TYPE)
      const [kind = '', name = '', ...extraParts] = arg.split('/')
      if (extraParts.length > 0)
        throw failure('arguments in resource/name form may not have more than one slash')
      if (kind === '' || name === '' || kind.includes(','))
        throw failure('arguments in resource/name form must have a single resource and name')
      targets.push(toTarget(yield* findType(kind), name))
    }
    return targets
  }
  const types = yield* findTypes(first)
  return types.flatMap((type) => rest.map((name) => toTarget(type, name)))
}

/** Throws if there are resource arguments, which cannot be combined with manifest files. */
export function assertNoResourceArgs([first]: readonly string[]): void {
  if (first !== undefined)
    throw failure(
      first.includes('/')
        ? 'resource/name arguments cannot be provided when a path is specified'
        : 'when paths, URLs, or stdin is provided as input, you may not specify resource arguments as well',
    )
}

/** Whether the command only modifies its input manifests instead of the objects on the server. */
const isLocal = ({ flags }: Invocation): boolean => flags.bool('local')

/** These commands use a manifest as it is, so `expose -f` works before the object exists. */
const COMMANDS_WITHOUT_FETCH = ['kubectl autoscale', 'kubectl expose', 'kubectl scale']

/** An object that is already loaded, or a reference that must still be fetched. */
type SelectedResource = ResourceInfo | Target

/**
 * Resolves the objects selected by `-f`, names, `-l` or `--all`. Models cli-runtime/pkg/resource/builder.go.
 * @param allowBareType Whether a type without a name selects all objects of that type.
 */
function* select(
  invocation: Invocation,
  args: readonly string[],
  allowBareType: boolean,
): Task<readonly SelectedResource[]> {
  const { flags } = invocation
  const [first = ''] = args
  if (isLocal(invocation) && !hasFilenameFlags(flags))
    throw failure('--local changes objects of files: name one with -f')
  if (hasFilenameFlags(flags)) {
    const manifests = readManifests(invocation)
    assertNoResourceArgs(args)
    const selected: SelectedResource[] = []
    for (const manifest of manifests) {
      const target = yield* resolveManifestTarget(manifest, invocation)
      const { type, namespace } = target
      if (isLocal(invocation)) selected.push({ type, object: manifest.object })
      else if (COMMANDS_WITHOUT_FETCH.includes(invocation.command)) {
        checkName(target)
        selected.push({ type, object: withNamespace(manifest.object, namespace) })
      } else selected.push(target)
    }
    return selected
  }
  const selectorFlag = ['selector', 'field-selector'].find((name) => flags.text(name) !== '')
  if (flags.bool('all') && selectorFlag !== undefined)
    throw failure(`cannot set --all and --${selectorFlag} at the same time`)
  const selectsMany = flags.bool('all') || selectorFlag !== undefined
  const isBareType = allowBareType && args.length === 1 && !first.includes('/')
  if (!selectsMany && !isBareType) {
    const targets = yield* parseTargets(invocation, args)
    if (targets.length === 0) throw failure('resource(s) were provided, but no name was specified')
    return targets
  }
  if (first === '') throw failure('at least one resource must be specified to use a selector')
  if (first.includes('/'))
    throw failure('selectors and the all flag cannot be used when passing resource/name arguments')
  if (args.length > 1) throw failure('name cannot be provided when a selector is specified')
  const infos: ResourceInfo[] = []
  for (const type of yield* findTypes(first)) infos.push(...(yield* listResourceInfos(type, invocation)))
  return infos
}

/** Reads the selected objects from the server or, with `--local`, from their manifests. */
export function* findObjects(
  invocation: Invocation,
  args = invocation.args,
  { allowBareType = false } = {},
): Task<readonly ResourceInfo[]> {
  const infos: ResourceInfo[] = []
  for (const selected of yield* select(invocation, args, allowBareType)) infos.push(yield* load(selected))
  return infos
}

/**
 * Resolves the selected objects to references. Objects that are specified by name are not fetched.
 * @param action The verb for error messages about a manifest, such as `deleting`.
 */
export function* findTargets(invocation: Invocation, action = ''): Task<readonly Target[]> {
  const selected = yield* select(invocation, invocation.args, false)
  const targets = selected.map((resource) => ('object' in resource ? toObjectTarget(resource) : resource))
  for (const target of targets) checkName(target, action)
  return targets
}

/** Throws if the name is empty, because the request would then address the whole collection. */
export function checkName({ name, source = '' }: Target, action = ''): void {
  if (name !== '') return
  const prefix = action === '' || source === '' ? '' : `error when ${action} "${source}": `
  throw failure(`${prefix}resource name may not be empty`)
}

/**
 * Loads and visits each selected object in turn. Errors are handled as in `visitAll`.
 * @returns the number of selected objects
 */
export function* forEachObject(
  invocation: Invocation,
  visit: (info: ResourceInfo) => Task<void>,
  args = invocation.args,
  { allowBareType = false } = {},
): Task<number> {
  const selected = yield* select(invocation, args, allowBareType)
  yield* visitAll(selected, function* (resource) {
    yield* visit(yield* load(resource))
  })
  return selected.length
}

export function* readSubresource(info: ResourceInfo, subresource: string): Task<JsonObject> {
  const path = pathOf(toObjectTarget(info), subresource)
  const result = yield* api.raw({ method: 'GET', path, query: {}, headers: { accept: CONTENT_JSON } })
  if (!result.ok) throw apiFailure(result.status)
  return asJsonObject(result.object)
}

function* load(selected: SelectedResource): Task<ResourceInfo> {
  if ('object' in selected) return selected
  checkName(selected)
  const { type, namespace, name } = selected
  const result = yield* api.get(type, namespace, name)
  if (!result.ok) throw apiFailure(result.status)
  return { type, object: withTypeMeta(type, asJsonObject(result.object)) }
}

type TypeName = Pick<ResourceType, 'group' | 'version' | 'kind'>

/** Adds `apiVersion` and `kind`, which list items omit. */
export const withTypeMeta = (type: TypeName, object: JsonObject): JsonObject => ({
  ...object,
  apiVersion: apiVersionOf(type),
  kind: type.kind,
})

export const selectorsOf = ({ flags }: Invocation): Selectors => ({
  ...(flags.has('selector') ? { labelSelector: flags.text('selector') } : {}),
  ...(flags.has('field-selector') ? { fieldSelector: flags.text('field-selector') } : {}),
})

function* listResourceInfos(type: ResourceType, invocation: Invocation): Task<readonly ResourceInfo[]> {
  const { flags, namespace } = invocation
  const scope = flags.bool('all-namespaces') ? null : scopeOf(type, namespace)
  const selectors = selectorsOf(invocation)
  const result = yield* api.list(type, scope, selectors)
  if (!result.ok) throw apiFailure(listFailure(result.status, type, selectors))
  return result.object.items.map((object) => ({ type, object: withTypeMeta(type, asJsonObject(object)) }))
}

export const apiVersionOf = (type: Pick<ResourceType, 'group' | 'version'>): string =>
  type.group === '' ? type.version : `${type.group}/${type.version}`

/** Finds the type and the namespace for a manifest's object. */
export function* resolveManifestTarget(
  { object, source }: Manifest,
  { flags, namespace }: Invocation,
): Task<Target> {
  const [version, kind] = [getString(object, 'apiVersion'), getString(object, 'kind')]
  const type = yield* findTypeByKind(version, kind)
  if (type === undefined)
    throw failure(
      `resource mapping not found for name: "${nameOf(object)}" namespace: "${namespaceOf(object) ?? ''}" from "${source}": no matches for kind "${kind}" in version "${version}"\nensure CRDs are installed first`,
    )
  const manifestNamespace = namespaceOf(object)
  if (
    type.namespaced &&
    manifestNamespace !== null &&
    flags.has('namespace') &&
    manifestNamespace !== namespace
  )
    throw failure(
      `the namespace from the provided object "${manifestNamespace}" does not match the namespace "${namespace}". You must pass '--namespace=${manifestNamespace}' to perform this operation.`,
    )
  return {
    type,
    namespace: type.namespaced ? (manifestNamespace ?? namespace) : null,
    name: nameOf(object),
    source,
  }
}

/** Sets the object's namespace. Null leaves the object unchanged. */
export const withNamespace = (object: JsonObject, namespace: string | null): JsonObject =>
  namespace === null ? object : { ...object, metadata: { ...getMap(object, 'metadata'), namespace } }

// ── requests ──────────────────────────────────────────────────────────────────────────────────────────────────────

export function* createObject(
  target: Target,
  object: JsonObject,
  query: Readonly<Record<string, string>>,
): Task<ApiResult<unknown>> {
  return yield* sendWriteRequest('POST', resourcePath(target.type, target.namespace), object, query)
}

/** Sends an object to the server. */
export function* sendWriteRequest(
  method: HttpMethod,
  path: string,
  body: unknown,
  query: Readonly<Record<string, string>>,
  contentType = CONTENT_JSON,
): Task<ApiResult<unknown>> {
  const headers = { 'content-type': contentType }
  return yield* api.raw({ method, path, query, headers, body })
}

/** Patches an object on the server, or in memory with `--local`. Returns the patched object. */
export function* patchResourceInfo(
  invocation: Invocation,
  { type, object }: ResourceInfo,
  body: JsonObject,
  defaultFieldManager: string,
  contentType: typeof CONTENT_MERGE_PATCH | typeof CONTENT_STRATEGIC_MERGE_PATCH,
): Task<ApiResult<unknown>> {
  if (isLocal(invocation)) {
    const isStrategic = contentType === CONTENT_STRATEGIC_MERGE_PATCH
    const result = isStrategic
      ? applyStrategicMergePatch(type.kind, object, body)
      : { value: applyMergePatch(object, body) }
    if ('error' in result) throw failure(result.error)
    const patched = asJsonObject(result.value)
    const decodesIntoStruct = invocation.command.startsWith('kubectl set ')
    return { ok: true, object: decodesIntoStruct ? withZeroValues(type.kind, patched) : patched }
  }
  const path = pathOf(toObjectTarget({ type, object }))
  return yield* sendWriteRequest(
    'PATCH',
    path,
    body,
    buildWriteQuery(invocation, defaultFieldManager),
    contentType,
  )
}

export const pathOf = ({ type, namespace, name }: Target, subresource?: string): string =>
  resourcePath(type, namespace, name, subresource)

/** Returns the path of the Pod spec within an object of the given type. */
export function podSpecPathOf({ kind }: ResourceType): readonly string[] {
  if (kind === 'Pod') return ['spec']
  return kind === 'CronJob'
    ? ['spec', 'jobTemplate', 'spec', 'template', 'spec']
    : ['spec', 'template', 'spec']
}

/** The spec of a Pod, or of a workload's Pod template. */
export const podSpecOf = ({ type, object }: ResourceInfo): Json | undefined =>
  getField(object, ...podSpecPathOf(type))

export const toObjectTarget = ({ type, object }: ResourceInfo): Target => ({
  type,
  namespace: namespaceOf(object),
  name: nameOf(object),
})
