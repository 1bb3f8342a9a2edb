// Defines an object loaded from the user's files, its source location, and the accessors that the loader's
// steps share.

import { parseGroupVersion } from '../../cluster/api/objects.ts'
import type { Json, JsonObject } from '../../simulator/json.ts'
import { getOwn, isJsonArray, isJsonObject, omitProperty } from '../../simulator/json.ts'
import { getField, getMap, getString, nameOf, namespaceOf } from '../../tools/shared/fields.ts'

export type Path = readonly (string | number)[]

/** The source text of one YAML document. */
export interface SourceDocument {
  readonly text: string
  /** The 1-based line of the file at which `text` begins. */
  readonly firstLine: number
  /** The path to the object within the document. It is empty unless the object is an item of a List. */
  readonly path: Path
}

export interface Origin {
  /** The manifest, the template of a chart, or the kustomization that generates the object. */
  readonly file: string
  /** The 1-based line where the object starts, or null if it doesn't map to a line of the file. */
  readonly line: number | null
  /** Null if the object is generated. */
  readonly document: SourceDocument | null
  /** The tool that generated or transformed the object, and the folder of its chart or kustomization. */
  readonly renderer?: { readonly tool: 'helm' | 'kustomize'; readonly folder: string }
}

export interface LoadedObject {
  readonly object: JsonObject
  /**
   * For a placeholder (an object generated to satisfy a reference), this is the origin of the referencing
   * object.
   */
  readonly origin: Origin
  readonly isPlaceholder?: true
}

export const kindOf = (object: JsonObject): string => getString(object, 'kind')

export const groupOf = (object: JsonObject): string =>
  parseGroupVersion(getString(object, 'apiVersion')).group

export const keyOf = (object: JsonObject): string =>
  [groupOf(object), kindOf(object), namespaceOf(object) ?? '', nameOf(object)].join('/')

/** Returns the kind and name, such as `Deployment web`. */
export const subjectOf = (object: JsonObject): string => `${kindOf(object)} ${nameOf(object)}`.trim()

const TEMPLATE_PATH = ['spec', 'template']
const POD_TEMPLATE_PATHS: Readonly<Record<string, Path>> = {
  '/Pod': [],
  '/ReplicationController': TEMPLATE_PATH,
  'apps/DaemonSet': TEMPLATE_PATH,
  'apps/Deployment': TEMPLATE_PATH,
  'apps/ReplicaSet': TEMPLATE_PATH,
  'apps/StatefulSet': TEMPLATE_PATH,
  'batch/CronJob': ['spec', 'jobTemplate', ...TEMPLATE_PATH],
  'batch/Job': TEMPLATE_PATH,
}

/** Returns the path to a workload's Pod template, or undefined if the object is not a workload. */
export const podTemplatePathOf = (object: JsonObject): Path | undefined =>
  getOwn(POD_TEMPLATE_PATHS, `${groupOf(object)}/${kindOf(object)}`)

export const isWorkload = (object: JsonObject): boolean => podTemplatePathOf(object) !== undefined

/**
 * Returns the Pod spec, or an empty object for a non-workload. Objects aren't validated yet, so any field may
 * have any type.
 */
export function podSpecOf(object: JsonObject): JsonObject {
  const path = podTemplatePathOf(object)
  return path === undefined ? {} : getMap(object, ...path, 'spec')
}

/**
 * Returns a copy with `value` set at `path`, without creating missing parents. An undefined value deletes the
 * field.
 */
export function withValue(object: JsonObject, path: Path, value: Json | undefined): JsonObject {
  const replaceAt = (current: Json | undefined, [segment, ...rest]: Path): Json | undefined => {
    // The path ends here.
    if (segment === undefined) return value
    const child = replaceAt(getField(current, segment), rest)
    if (isJsonArray(current))
      return current.map((item, index) => (index === segment ? (child ?? null) : item))
    // A missing or scalar parent stays as it is.
    if (!isJsonObject(current)) return current
    // An undefined child was either deleted or never existed.
    return child === undefined ? omitProperty(current, String(segment)) : { ...current, [segment]: child }
  }
  return getMap(replaceAt(object, path))
}
