// Builds the objects of a directory that contains a kustomization.yaml. Models the common parts of
// `kustomize build`, without components, replacements, Helm charts and plugins. Unlike upstream, a remote
// base isn't built: the simulated URL serves manifests that are already rendered.

import { joinPath } from '../../../linux/files/files.ts'
import type { Json, JsonObject } from '../../../simulator/json.ts'
import { getOwn, isJsonObject } from '../../../simulator/json.ts'
import { readYaml, YamlReadError } from '../../shared/bounded-yaml.ts'
import { failure } from '../../shared/failure.ts'
import {
  compareStrings,
  getArray,
  getField,
  getMap,
  getString,
  nameOf,
  namespaceOf,
} from '../../shared/fields.ts'
import type { CommandFiles } from '../manifests/files.ts'
import { MAX_OBJECTS, parseManifests } from '../manifests/manifest.ts'
import { readUrl } from '../manifests/manifest-files.ts'
import { computeNameHash, runGenerator } from './generators.ts'
import { renameResources } from './name-references.ts'
import type { Resource } from './resource.ts'
import { kindOf } from './resource.ts'
import {
  applyNamespace,
  patchResources,
  withAnnotations,
  withImages,
  withLabels,
  withReplicas,
} from './transformers.ts'

export const KUSTOMIZATION_FILE_NAMES = ['kustomization.yaml', 'kustomization.yml', 'Kustomization']
const MAX_DEPTH = 20
/**
 * The maximum number of layers (kustomization directories) in a build. A directory is counted once for every
 * reference to it.
 */
const MAX_LAYERS = 500
/** The maximum size of the files that a build reads. A file is also counted once for every reference to it. */
const MAX_READ_MIB = 16

/** The work done so far. Builds that share a counter also share the limits. */
export interface BuildCounter {
  layers: number
  characters: number
}

export const createBuildCounter = (): BuildCounter => ({ layers: 0, characters: 0 })

export const REMOTE_URL_PATTERN = /^(?:https?:\/\/|github\.com\/)/

export function buildKustomization(files: CommandFiles, directory: string): readonly JsonObject[] {
  const path = joinPath(files.directory, directory)
  const isMissing = files.directories?.includes(path) === false && !Object.hasOwn(files.contents, path)
  if (isMissing && !REMOTE_URL_PATTERN.test(directory))
    throw failure(
      `must build at directory: not a valid directory: evalsymlink failure on '${directory}' : lstat ${path}: no such file or directory`,
    )
  return buildResources(files, directory, (object) => object).map(({ object }) => object)
}

/**
 * Builds a kustomization and returns its resources in output order.
 * @param getHashInput returns the content from which a generated object's name suffix is computed
 */
export function buildResources(
  files: CommandFiles,
  directory: string,
  getHashInput: (object: JsonObject) => JsonObject,
  counter = createBuildCounter(),
): readonly Resource[] {
  const resources = REMOTE_URL_PATTERN.test(directory)
    ? parseResources(directory, readUrl(directory, files))
    : buildLayer(files, joinPath(files.directory, directory), [], counter)
  const renamedResources = renameResources(resources, (resource) =>
    resource.needsHashSuffix
      ? `${nameOf(resource.object)}-${computeNameHash({ ...resource, object: getHashInput(resource.object) })}`
      : nameOf(resource.object),
  )
  return renamedResources.toSorted(compareResources)
}

const findKustomizationFile = (files: CommandFiles, directory: string): string | undefined =>
  KUSTOMIZATION_FILE_NAMES.map((name) => joinPath(directory, name)).find((path) =>
    Object.hasOwn(files.contents, path),
  )

function buildLayer(
  files: CommandFiles,
  directory: string,
  parents: readonly string[],
  counter: BuildCounter,
): readonly Resource[] {
  const path = findKustomizationFile(files, directory)
  if (path === undefined)
    throw failure(
      `unable to find one of 'kustomization.yaml', 'kustomization.yml' or 'Kustomization' in directory '${directory}'`,
    )
  if (++counter.layers > MAX_LAYERS) throw failure(`more than ${MAX_LAYERS} directories are listed in total`)
  if (parents.length > MAX_DEPTH)
    throw failure(`'${directory}' is nested deeper than ${MAX_DEPTH} kustomizations`)
  if (parents.includes(directory))
    throw failure(`cycle detected: candidate root '${directory}' contains visited root`)
  const readFile = (name: string): string => {
    const filePath = joinPath(directory, name)
    const text = getOwn(files.contents, filePath)
    if (text === undefined)
      throw failure(
        `accumulating resources: evalsymlink failure on '${filePath}' : no such file or directory`,
      )
    counter.characters += text.length
    if (counter.characters > MAX_READ_MIB * 1024 * 1024)
      throw failure(`the listed files are larger than ${MAX_READ_MIB} MiB in total`)
    return text
  }
  const spec = parseKustomization(
    path,
    readFile(KUSTOMIZATION_FILE_NAMES.find((name) => path.endsWith(name)) ?? ''),
  )
  const resourcePaths = [...getArray(spec, 'resources'), ...getArray(spec, 'bases')].map(String)
  const resources = resourcePaths.flatMap((name): readonly Resource[] => {
    const childPath = joinPath(directory, name)
    if (findKustomizationFile(files, childPath) !== undefined)
      return buildLayer(files, childPath, [...parents, directory], counter)
    return parseResources(name, REMOTE_URL_PATTERN.test(name) ? readUrl(name, files) : readFile(name))
  })
  const allResources = runGenerators(resources, spec, readFile)
  if (allResources.length > MAX_OBJECTS)
    throw failure(`the directory has more than ${MAX_OBJECTS} objects in total`)
  assertUniqueIds(allResources)
  return runTransformers(allResources, spec, readFile)
}

function parseResources(name: string, manifest: string): readonly Resource[] {
  const result = parseManifests(manifest)
  if ('error' in result) throw failure(`accumulating resources from '${name}': ${result.error.message}`)
  return result.objects.map((object) => ({ object, previousNames: [], needsHashSuffix: false }))
}

function assertUniqueIds(resources: readonly Resource[]): void {
  const seenIds = new Set<string>()
  for (const { object } of resources) {
    const id = formatResourceId(object)
    if (seenIds.has(id)) throw failure(`may not add resource with an already registered id: ${id}`)
    seenIds.add(id)
  }
}

/** The object's id in kustomize's messages: `Deployment.v1.apps/web.default`. */
function formatResourceId(object: JsonObject): string {
  const [version = '', group = '[noGrp]'] = getString(object, 'apiVersion').split('/').reverse()
  return `${getString(object, 'kind')}.${version}.${group}/${nameOf(object)}.${namespaceOf(object) ?? '[noNs]'}`
}

type ReadFile = (name: string) => string

function parseKustomization(path: string, content: string): JsonObject {
  try {
    for (const { value } of readYaml(content)) if (isJsonObject(value)) return value
  } catch (error) {
    if (!(error instanceof YamlReadError)) throw error
    throw failure(`invalid Kustomization: ${path}: yaml: line ${error.line}: ${error.message}`)
  }
  throw failure('kustomization.yaml is empty')
}

function runGenerators(
  resources: readonly Resource[],
  spec: JsonObject,
  readFile: ReadFile,
): readonly Resource[] {
  let result = resources
  for (const kind of ['ConfigMap', 'Secret'] as const)
    for (const generator of getArray(spec, kind === 'ConfigMap' ? 'configMapGenerator' : 'secretGenerator'))
      result = runGenerator(result, kind, generator, getMap(spec, 'generatorOptions'), readFile)
  return result
}

function runTransformers(
  resources: readonly Resource[],
  spec: JsonObject,
  readFile: ReadFile,
): readonly Resource[] {
  let result = resources
  for (const { patch, target } of loadPatches(spec, readFile)) result = patchResources(result, patch, target)
  const [prefix, suffix, namespace] = ['namePrefix', 'nameSuffix', 'namespace'].map((field) =>
    getString(spec, field),
  )
  result = result.map((resource) => {
    const namespacedResource = applyNamespace(resource, namespace ?? '')
    const scaledResource = withReplicas(namespacedResource, getArray(spec, 'replicas'))
    let labeledResource = withLabels(scaledResource, getMap(spec, 'commonLabels'), {
      includeSelectors: true,
      includeTemplates: true,
    })
    for (const labels of getArray(spec, 'labels'))
      labeledResource = withLabels(labeledResource, getMap(labels, 'pairs'), {
        includeSelectors: getField(labels, 'includeSelectors') === true,
        includeTemplates: getField(labels, 'includeTemplates') === true,
      })
    const annotatedResource = withAnnotations(labeledResource, getMap(spec, 'commonAnnotations'))
    return {
      ...annotatedResource,
      object: withImages(annotatedResource.object, getArray(spec, 'images')) as JsonObject,
    }
  })
  const skipsRename = (resource: Resource): boolean =>
    ['Namespace', 'CustomResourceDefinition'].includes(kindOf(resource))
  return renameResources(result, (resource) =>
    skipsRename(resource) ? nameOf(resource.object) : `${prefix}${nameOf(resource.object)}${suffix}`,
  )
}

interface Patch {
  readonly patch: Json
  readonly target: Json | undefined
}

function loadPatches(spec: JsonObject, readFile: ReadFile): readonly Patch[] {
  const parseDocuments = (content: string): readonly Json[] => {
    try {
      return [...readYaml(content, undefined, true)].map(({ value }) => value as Json)
    } catch (error) {
      if (!(error instanceof YamlReadError)) throw error
      throw failure(`unable to parse SM or JSON patch: ${error.message}`)
    }
  }
  // An entry that contains a newline or `: ` is inline YAML. Any other entry is a file path.
  const readInlineOrFile = (entry: Json): string =>
    /\n|: /.test(String(entry)) ? String(entry) : readFile(String(entry))
  const strategicMergePatches = getArray(spec, 'patchesStrategicMerge').flatMap((entry) =>
    parseDocuments(readInlineOrFile(entry)),
  )
  const otherPatches = [...getArray(spec, 'patches'), ...getArray(spec, 'patchesJson6902')].flatMap(
    (entry) => {
      const path = getString(entry, 'path')
      const target = getField(entry, 'target')
      return parseDocuments(path === '' ? getString(entry, 'patch') : readFile(path)).map((patch) => ({
        patch,
        target,
      }))
    },
  )
  return [...strategicMergePatches.map((patch) => ({ patch, target: undefined })), ...otherPatches]
}

/** The order of kinds in the output. Kinds that others depend on come first, and unlisted kinds come last. */
const KIND_ORDER = [
  'Namespace',
  'ResourceQuota',
  'StorageClass',
  'CustomResourceDefinition',
  'ServiceAccount',
  'Role',
  'ClusterRole',
  'RoleBinding',
  'ClusterRoleBinding',
  'ConfigMap',
  'Secret',
  'Endpoints',
  'Service',
  'LimitRange',
  'PriorityClass',
  'PersistentVolume',
  'PersistentVolumeClaim',
  'Deployment',
  'StatefulSet',
  'CronJob',
  'PodDisruptionBudget',
]

function compareResources(a: Resource, b: Resource): number {
  const kindRankOf = (resource: Resource): number => {
    const index = KIND_ORDER.indexOf(kindOf(resource))
    return index < 0 ? KIND_ORDER.length : index
  }
  const keyOf = (resource: Resource): string =>
    `${kindOf(resource)}/${namespaceOf(resource.object) ?? ''}/${nameOf(resource.object)}`
  return kindRankOf(a) - kindRankOf(b) || compareStrings(keyOf(a), keyOf(b))
}
