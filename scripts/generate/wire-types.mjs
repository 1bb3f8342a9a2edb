// Generates src/entrypoints/server/protobuf/wire-types.generated.ts, which lists the protobuf field numbers
// of the Kubernetes API types. They are read from the Go struct tags in checkouts of kubernetes/api and
// kubernetes/apimachinery.
// Run: node scripts/generate/wire-types.mjs API_FOLDER APIMACHINERY_FOLDER
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

const TARGET = fileURLToPath(
  new URL('../../src/entrypoints/server/protobuf/wire-types.generated.ts', import.meta.url),
)

const PACKAGES = [
  'core/v1',
  'apps/v1',
  'batch/v1',
  'autoscaling/v1',
  'autoscaling/v2',
  'policy/v1',
  'networking/v1',
  'rbac/v1',
  'storage/v1',
  'coordination/v1',
  'discovery/v1',
  'scheduling/v1',
  'certificates/v1',
  'authentication/v1',
  'authorization/v1',
  'admissionregistration/v1',
  'events/v1',
  'node/v1',
]
const META = 'meta/v1'

/** @type {Readonly<Record<string, string>>} */
const SCALARS = {
  string: 's',
  bool: 'b',
  int32: 'i',
  int64: 'i',
  float64: 'f',
  byte: 'y',
  'metav1.Time': 't',
  Time: 't',
  'metav1.MicroTime': 'T',
  'intstr.IntOrString': 'I',
  'resource.Quantity': 'q',
  'runtime.RawExtension': 'a',
  FieldsV1: 'a',
  'types.UID': 's',
  'types.NodeName': 's',
}

/** Captures a struct field's name, Go type, JSON tag and protobuf field number. */
const FIELD =
  /^\t(?:(\w+)\s+)?([\w.*[\]]+)\s+`json:"([^"]*)"[^`]* protobuf:"(?:bytes|varint|fixed64),(\d+),[^"]*"/

/** @typedef {{ fields: string[] }} Struct */
/** @type {Map<string, string>} */
const sources = new Map()
/** @type {Map<string, Struct>} */
const structs = new Map()

/** @type {Readonly<Record<string, string>>} */
const IMPORT_ALIASES = { metav1: META, v1: 'core/v1', apiv1: 'core/v1' }

/** @param {string} name @param {string} currentPackage */
const qualifyTypeName = (name, currentPackage) => {
  const [, prefix, typeName = name] = /^(\w+)\.(\w+)$/.exec(name) ?? []
  if (prefix === undefined) return `${currentPackage}.${typeName}`
  return `${IMPORT_ALIASES[prefix] ?? prefix.replace(/(v\d)$/, '/$1')}.${typeName}`
}

/**
 * @param {string} type a Go type expression, such as `[]*Container`
 * @param {string} currentPackage
 * @returns {string}
 */
function encodeType(type, currentPackage) {
  const baseType = type.replace(/^\*/, '')
  if (baseType === '[]byte') return 'y'
  if (baseType.startsWith('[]')) return `[${encodeType(baseType.slice(2), currentPackage)}]`
  const map = /^map\[[\w.]+\](.*)$/.exec(baseType)
  if (map) return `{${encodeType(map[1] ?? '', currentPackage)}}`
  const scalar = SCALARS[baseType]
  if (scalar !== undefined) return scalar
  const target = qualifyTypeName(baseType, currentPackage)
  const [packageName = '', typeName = ''] = target.split('.')
  const definition = new RegExp(`^type ${typeName} (.+)$`, 'm').exec(sources.get(packageName) ?? '')?.[1]
  if (definition === undefined) throw new Error(`no type ${target}`)
  if (definition.startsWith('struct')) {
    readStruct(target)
    return packageName === currentPackage ? typeName : target
  }
  // A named slice type is encoded as a message with a single field.
  const underlyingType = encodeType(definition, packageName)
  return definition.startsWith('[]') ? `<${underlyingType}>` : underlyingType
}

/** @param {string} target */
function readStruct(target) {
  if (structs.has(target)) return
  const [packageName = '', typeName = ''] = target.split('.')
  /** @type {string[]} */
  const fields = []
  // Register the struct before reading its fields, so that a recursive type terminates.
  structs.set(target, { fields })
  const body = new RegExp(`^type ${typeName} struct \\{\\n([\\s\\S]*?)^\\}`, 'm').exec(
    sources.get(packageName) ?? '',
  )?.[1]
  for (const line of (body ?? '').split('\n')) {
    const [, , type = '', json = '', number] = FIELD.exec(line) ?? []
    // Alpha and beta API versions are disabled in the cluster.
    if (number === undefined || /v\d(alpha|beta)/.test(type)) continue
    const [name = '', ...flags] = json.split(',')
    // `!` marks a field whose zero value is kept: either it is a pointer, so the zero was set explicitly, or
    // its JSON tag has no `omitempty` or `omitzero`.
    const keepsZeroValue = type.startsWith('*') || !flags.some((flag) => flag.startsWith('omit'))
    const isInline = name === ''
    const keepMarker = keepsZeroValue && !isInline ? '!' : ''
    fields.push(`${name}${keepMarker}:${number}:${encodeType(type, packageName)}`)
  }
}

const [api = '', machinery = ''] = process.argv.slice(2)
sources.set(META, readFileSync(join(machinery, 'pkg/apis/meta/v1/types.go'), 'utf8'))
for (const name of PACKAGES) sources.set(name, readFileSync(join(api, name, 'types.go'), 'utf8'))
const KIND = /^type (\w+) struct \{\n\s+metav1\.TypeMeta `json:"/gm
for (const name of PACKAGES)
  for (const [, kind = ''] of (sources.get(name) ?? '').matchAll(KIND))
    if (!kind.endsWith('List') && !kind.endsWith('Options')) readStruct(`${name}.${kind}`)
readStruct(`${META}.DeleteOptions`)

const lines = [...structs]
  .sort(([a], [b]) => (a < b ? -1 : 1))
  .map(([name, { fields }]) => [name, ...fields].join(' '))
const header = `// Generated by scripts/generate/wire-types.mjs from the Go types of Kubernetes; do not edit.
// One line a type: its package and name, then field:number:type. s string, b bool, i integer, f double, t Time, T MicroTime,
// I IntOrString, q Quantity, y bytes, a JSON, [x] list, <x> list in a message, {x} map, else a type, of the same package where
// none is named. A field without a name is inline; one with ! is kept when it is empty.
`
writeFileSync(TARGET, `${header}export const WIRE_TYPES = \`\n${lines.join('\n')}\n\`\n`)
console.log(`${lines.length} types written`)
