// Generates mutations of a valid manifest, each of which imitates one common authoring error.
import type { Json, JsonObject } from '../../../simulator/json.ts'
import { isJsonArray, isJsonObject, omitProperty } from '../../../simulator/json.ts'

type PathSegment = string | number

export interface Mutation {
  /**
   * The kind of error; `level` is wrong indentation. Cases are sampled evenly across families, regardless of
   * how many mutations each family has.
   */
  readonly family:
    | 'dropped'
    | 'misspelt'
    | 'level'
    | 'type'
    | 'enum'
    | 'number'
    | 'name'
    | 'null'
    | 'duplicate'
  /** A name that is unique within the manifest, such as `spec.replicas negative`. */
  readonly name: string
  /** Returns a mutated copy of `object`, which must contain all fields of the original manifest. */
  apply(object: Json): Json
}

type Replacement = readonly [Mutation['family'], string, Json]

function listNumberReplacements(value: number): readonly Replacement[] {
  return [
    ['number', 'negative', -1],
    ['number', 'zero', 0],
    // These exceed the ranges of a port and of an int32.
    ['number', 'large', 70_000],
    ['number', 'huge', 3_000_000_000],
    ['number', 'fraction', value + 0.5],
    ['type', 'quoted', String(value)],
  ]
}

function listStringReplacements(value: string): readonly Replacement[] {
  const family = /^[A-Z]/.test(value) ? 'enum' : 'name'
  const numeric: readonly Replacement[] = [
    ['number', 'negative', `-${value}`],
    ['number', 'zero', value.replace(/^\d+/, '0')],
    ['number', 'large', value.replace(/\d+(?=\D*$)/, (digits) => `${digits}000`)],
    ['number', 'unit', value.replace(/[A-Z]i$/, 'm')],
  ]
  return [
    [family, 'upper-case', value.toUpperCase()],
    [family, 'lower-case', value.toLowerCase()],
    [family, 'cut-short', value.slice(0, -1)],
    [family, 'empty', ''],
    ['name', 'space', `${value.slice(0, 1)} ${value.slice(1)}`],
    ['name', 'underscore', `${value}_x`],
    // These exceed the lengths of a DNS label (63) and of a DNS subdomain (253).
    ['name', 'long', value.padEnd(70, 'x')],
    ['name', 'too-long', value.padEnd(260, 'x')],
    ['type', 'number', 5],
    ['type', 'list', [value]],
    ...(/^\d/.test(value) ? numeric : []),
  ]
}

/** Returns plausible incorrect replacements for a valid value. */
function listReplacements(value: Json): readonly Replacement[] {
  if (typeof value === 'number') return listNumberReplacements(value)
  if (typeof value === 'string') return listStringReplacements(value)
  if (typeof value === 'boolean')
    return [
      ['type', 'quoted', String(value)],
      ['enum', 'opposite', !value],
    ]
  if (isJsonArray(value))
    return [
      ['type', 'no-list', value[0] ?? ''],
      ['dropped', 'empty', []],
      ['duplicate', 'duplicate', [...value, ...value.slice(0, 1)]],
    ]
  return [
    ['type', 'list', [value]],
    ['dropped', 'empty', {}],
  ]
}

function updateAtPath(
  value: Json,
  [segment, ...rest]: readonly PathSegment[],
  change: (value: Json) => Json,
): Json {
  if (segment === undefined) return change(value)
  if (isJsonArray(value))
    return value.map((item, i) => (i === segment ? updateAtPath(item, rest, change) : item))
  const members = membersOf(value)
  return { ...members, [segment]: updateAtPath(members[segment] ?? null, rest, change) }
}

const membersOf = (value: Json | undefined): JsonObject => (isJsonObject(value) ? value : {})

const formatPath = (path: readonly PathSegment[]): string =>
  path
    .map((segment) => (typeof segment === 'number' ? `[${segment}]` : `.${segment}`))
    .join('')
    .slice(1)

/** Returns the mutations that drop, misspell or outdent the field `key` of the object at `path`. */
function listFieldMutations(path: readonly PathSegment[], key: string, value: Json): readonly Mutation[] {
  const name = formatPath([...path, key])
  const dropField = (object: Json): Json =>
    updateAtPath(object, path, (parent) => omitProperty(membersOf(parent), key))
  const moveTo = (targetPath: readonly PathSegment[], newKey: string) => (object: Json) =>
    updateAtPath(dropField(object), targetPath, (parent) => ({ ...membersOf(parent), [newKey]: value }))
  const parentKeyIndex = path.findLastIndex((segment) => typeof segment === 'string')
  const outerPath = path.slice(0, Math.max(0, parentKeyIndex))
  const capitalizedKey = key.replace(/\w/, (first) => first.toUpperCase())
  const mutations: Mutation[] = [
    { family: 'dropped', name: `${name} dropped`, apply: dropField },
    { family: 'misspelt', name: `${name} misspelt`, apply: moveTo(path, `${key.slice(0, -1)}q`) },
    { family: 'misspelt', name: `${name} capital`, apply: moveTo(path, capitalizedKey) },
    { family: 'misspelt', name: `${name} spaced`, apply: moveTo(path, `${key} x`) },
  ]
  if (path.length > 0)
    mutations.push({ family: 'level', name: `${name} outdented`, apply: moveTo(outerPath, key) })
  return mutations
}

function listMutationsUnder(value: Json, path: readonly PathSegment[]): readonly Mutation[] {
  const members: readonly (readonly [PathSegment, Json])[] = isJsonArray(value)
    ? [...value.entries()]
    : Object.entries(membersOf(value))
  return members.flatMap(([segment, member]) => {
    // Clients derive the request path from `apiVersion` and `kind`, so an error in them never reaches the
    // server.
    if (path.length === 0 && (segment === 'apiVersion' || segment === 'kind')) return []
    const memberPath = [...path, segment]
    const replacements: readonly Replacement[] = [...listReplacements(member), ['null', 'null', null]]
    return [
      ...(typeof segment === 'string' ? listFieldMutations(path, segment, member) : []),
      ...replacements
        .filter(([, , replacement]) => replacement !== member)
        .map(([family, name, replacement]) => ({
          family,
          name: `${formatPath(memberPath)} ${name}`,
          apply: (object: Json) => updateAtPath(object, memberPath, () => replacement),
        })),
      ...listMutationsUnder(member, memberPath),
    ]
  })
}

export const listMutations = (manifest: JsonObject): readonly Mutation[] => listMutationsUnder(manifest, [])
