// Generates src/cluster/api/schema/schema.generated.ts: each API type's fields and their Go types. Rarely
// used types go in extra-schema.generated.ts. The fields come from the model classes of
// @kubernetes/client-node. `omitempty` comes from checkouts of kubernetes/api and kubernetes/apimachinery.
// Run: node scripts/generate/api-schema.mjs API_FOLDER APIMACHINERY_FOLDER
import { execFileSync } from 'node:child_process'
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, dirname, join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'

const PACKAGE = '@kubernetes/client-node@2.0.0'
/** @param {string} name */
const outputPath = (name) =>
  fileURLToPath(new URL(`../../src/cluster/api/schema/${name}.generated.ts`, import.meta.url))

// The kinds that the apiserver serves or will serve, and other request body types.
const ROOTS = [
  'V1Namespace',
  'V1Node',
  'V1Pod',
  'V1ReplicaSet',
  'V1ReplicationController',
  'V1Deployment',
  'V1Service',
  'V1EndpointSlice',
  'V1ConfigMap',
  'V1Secret',
  'V1ServiceAccount',
  'V1Lease',
  'CoreV1Event',
  'V1Binding',
  'V1Scale',
  'V1Eviction',
  'V1DeleteOptions',
  'V1DaemonSet',
  'V1StatefulSet',
  'V1Job',
  'V1CronJob',
  'V1PodDisruptionBudget',
  'V1ResourceQuota',
  'V1LimitRange',
  'V1PriorityClass',
  'V1PersistentVolume',
  'V1PersistentVolumeClaim',
  'V1StorageClass',
  'V2HorizontalPodAutoscaler',
  'V1Ingress',
  'V1IngressClass',
  'V1NetworkPolicy',
  'V1MutatingWebhookConfiguration',
  'V1ValidatingWebhookConfiguration',
  'V1ValidatingAdmissionPolicy',
  'V1ValidatingAdmissionPolicyBinding',
  'V1ControllerRevision',
  'V1Role',
  'V1RoleBinding',
  'V1ClusterRole',
  'V1ClusterRoleBinding',
  'V1CertificateSigningRequest',
]
const EXTRA_ROOTS = [
  'V1Endpoints',
  'V1PodTemplate',
  'V1RuntimeClass',
  'V1CSIDriver',
  'V1CSINode',
  'V1CSIStorageCapacity',
  'V1VolumeAttachment',
  'V1VolumeAttributesClass',
  'V1FlowSchema',
  'V1PriorityLevelConfiguration',
  'V1IPAddress',
  'V1ServiceCIDR',
]

// The client models represent a Quantity as a plain string, so these fields must be listed explicitly.
const QUANTITY_FIELDS = new Set([
  'ResourceRequirements.limits',
  'ResourceRequirements.requests',
  'VolumeResourceRequirements.limits',
  'VolumeResourceRequirements.requests',
  'NodeStatus.capacity',
  'NodeStatus.allocatable',
  'ContainerStatus.allocatedResources',
  'PodStatus.allocatedResources',
  'PodSpec.overhead',
  'ResourceFieldSelector.divisor',
  'EmptyDirVolumeSource.sizeLimit',
  'PersistentVolumeSpec.capacity',
  'PersistentVolumeClaimStatus.capacity',
  'PersistentVolumeClaimStatus.allocatedResources',
  'ResourceQuotaSpec.hard',
  'ResourceQuotaStatus.hard',
  'ResourceQuotaStatus.used',
  'LimitRangeItem.max',
  'LimitRangeItem.min',
  'LimitRangeItem.default',
  'LimitRangeItem.defaultRequest',
  'LimitRangeItem.maxLimitRequestRatio',
  'MetricTarget.averageValue',
  'MetricTarget.value',
  'MetricValueStatus.averageValue',
  'MetricValueStatus.value',
  'HPAScalingRules.tolerance',
  'Overhead.podFixed',
  'CSIStorageCapacity.capacity',
  'CSIStorageCapacity.maximumVolumeSize',
])
const BYTE_FIELDS = new Set(['Secret.data', 'ConfigMap.binaryData'])
/** @type {Readonly<Record<string, string>>} */
const SCALARS = {
  string: 's',
  boolean: 'b',
  Date: 't',
  V1MicroTime: 'T',
  IntOrString: 'I',
  any: 'a',
  object: 'a',
}

/**
 * Unique names for types whose Go name exists in two packages.
 * @type {Readonly<Record<string, string>>}
 */
const NAME_OVERRIDES = { FlowcontrolV1Subject: 'FlowSubject', CoreV1EndpointPort: 'SubsetPort' }

/** @param {string} model */
const toGoName = (model) =>
  NAME_OVERRIDES[model] ??
  model.replace(
    /^(Core|Discovery|Events|Autoscaling|Storage|Rbac|Flowcontrol|Admissionregistration|Apiextensions|Apiregistration|Authentication)?V\d((alpha|beta)\d)?/,
    '',
  )

/**
 * Returns the type code of a field, and queues the model that it refers to, if any.
 * @param {string} owner the Go name of the type that has the field
 * @param {string} field
 * @param {string} type the field's type in the model class
 * @param {string} format
 * @param {string[]} queue the models that have yet to be processed
 * @returns {string}
 */
function encodeType(owner, field, type, format, queue) {
  const path = `${owner}.${field}`
  if (type.startsWith('Array<')) {
    const itemType = type.slice('Array<'.length, -1)
    return `[${encodeType(owner, field, itemType, format, queue)}]`
  }
  const map = /^\{ \[key: string\]: (.*); \}$/.exec(type)
  if (map) return `{${encodeType(owner, field, map[1] ?? '', format, queue)}}`
  if (type === 'number' && format === 'int32') return 'i'
  if (type === 'number' && format === 'int64') return 'l'
  if (type === 'number') return 'f'
  if (type === 'string' && QUANTITY_FIELDS.has(path)) return 'q'
  if (type === 'string' && (BYTE_FIELDS.has(path) || format === 'byte')) return 'y'
  const scalar = SCALARS[type]
  if (scalar !== undefined) return scalar
  queue.push(type)
  return toGoName(type)
}

const [api, machinery] = process.argv.slice(2)
if (api === undefined || machinery === undefined)
  throw new Error('Usage: node scripts/generate/api-schema.mjs API_FOLDER APIMACHINERY_FOLDER')

/** The Go structs of all stable packages. Several packages may have a struct of the same name. */
const GO_STRUCTS = [
  join(machinery, 'pkg/apis/meta/v1/types.go'),
  ...readdirSync(api).flatMap((group) =>
    ['v1', 'v2'].map((version) => join(api, group, version, 'types.go')),
  ),
]
  .filter(existsSync)
  .flatMap((file) =>
    [...readFileSync(file, 'utf8').matchAll(/^type (\w+) struct \{\n([\s\S]*?)^\}/gm)].map(
      ([, name = '', body = '']) => ({ group: basename(dirname(dirname(file))), name, body }),
    ),
  )

/** Captures a struct field's Go type, its JSON name (empty if inlined) and the options of its JSON tag. */
const GO_FIELD = /^\t(?:\w+\s+)?([\w.*[\]]+)\s+`[^`]*\bjson:"(\w*)([^"]*)"/gm

/**
 * Returns the JSON fields of a struct, including inlined ones, each with a flag that is true if Go omits its
 * zero value. A pointer to a zero value is not omitted.
 * @param {string} body
 * @returns {(readonly [string, boolean])[]}
 */
const parseGoFields = (body) =>
  [...body.matchAll(GO_FIELD)].flatMap(([, type = '', name = '', flags = '']) => {
    if (name === '') {
      const inlinedStruct = GO_STRUCTS.find((struct) => struct.name === type.split('.').at(-1))
      return parseGoFields(inlinedStruct?.body ?? '')
    }
    const omitsZeroValue = flags.includes('omitempty') && !type.startsWith('*')
    return [/** @type {const} */ ([name, omitsZeroValue])]
  })

/**
 * Returns the fields of a model that Go omits when they are empty.
 * @param {string} model
 * @param {readonly string[]} names all of the model's field names, used to choose between structs with the same name
 */
function findOmitEmptyFields(model, names) {
  const [, group = '', typeName] = /^([A-Za-z]*)V\d(\w+)$/.exec(model) ?? []
  const candidates = GO_STRUCTS.filter(
    (struct) => struct.name === typeName && struct.group.startsWith(group.toLowerCase()),
  )
  /** @param {Map<string, boolean>} fields */
  const countMatches = (fields) => names.filter((name) => fields.has(name)).length
  const [fields] = candidates
    .map(({ body }) => new Map(parseGoFields(body)))
    .sort((a, b) => countMatches(b) - countMatches(a))
  if (fields === undefined) throw new Error(`no Go type for ${model}`)
  // An empty `managedFields` list is a request to clear the field managers, and is never stored.
  return new Set(names.filter((name) => fields.get(name) === true && name !== 'managedFields'))
}

/**
 * Only scalars, lists and maps can be empty. Go always serializes structs, which include times and
 * quantities.
 */
const CAN_BE_EMPTY = /^([sbilfy]$|[[{])/

/** @typedef {{ baseName: string, type: string, format: string }} Attribute */
/** @typedef {{ model: string, fields: string }} EncodedType */

/**
 * Returns one schema line for each type that is reachable from `roots` and not yet in `types`.
 * @param {Readonly<Record<string, { getAttributeTypeMap(): Attribute[] }>>} models
 * @param {readonly string[]} roots
 * @param {Map<string, EncodedType>} types the types encoded so far, to which the new ones are added
 */
function generate(models, roots, types) {
  const existingNames = new Set(types.keys())
  const queue = [...roots]
  for (let model = queue.shift(); model !== undefined; model = queue.shift()) {
    const owner = toGoName(model)
    const source = models[model]
    if (source === undefined) throw new Error(`no model ${model}`)
    const existing = types.get(owner)
    if (existing?.model === model) continue
    const attributes = source.getAttributeTypeMap()
    const omitted = findOmitEmptyFields(
      model,
      attributes.map(({ baseName }) => baseName),
    )
    const fields = attributes
      .map(({ baseName, type, format }) => {
        const typeCode = encodeType(owner, baseName, type, format, queue)
        return `${baseName}:${typeCode}${omitted.has(baseName) && CAN_BE_EMPTY.test(typeCode) ? '?' : ''}`
      })
      .sort()
      .join(' ')
    if (existing === undefined) types.set(owner, { model, fields })
    else if (existing.fields !== fields) throw new Error(`${owner} is both ${existing.model} and ${model}`)
  }
  return [...types]
    .filter(([name]) => !existingNames.has(name))
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, { fields }]) => `${name} ${fields}`)
}

const folder = mkdtempSync(join(tmpdir(), 'schema-'))
try {
  const flags = ['install', '--ignore-scripts', '--no-audit', '--no-fund', '--prefix', folder, PACKAGE]
  execFileSync('npm', flags, { stdio: ['ignore', 'ignore', 'inherit'] })
  const entry = join(folder, 'node_modules/@kubernetes/client-node/dist/gen/models/all.js')
  const models = await import(pathToFileURL(entry).href)
  const header = `// Generated by scripts/generate/api-schema.mjs from ${PACKAGE}; do not edit.
// One line a type: its Go name, then field:type. s string, b bool, i int32, l int64, f float64, t Time,
// T MicroTime, I IntOrString, q Quantity, y bytes, a anything, [x] list, {x} map, else a type of this table.
// A field with ? is left out when it is empty or zero.
`
  const types = new Map()
  const lines = generate(models, ROOTS, types)
  writeFileSync(outputPath('schema'), `${header}export const SCHEMA_TEXT = \`\n${lines.join('\n')}\n\`\n`)
  const extra = generate(models, EXTRA_ROOTS, types)
  writeFileSync(
    outputPath('extra-schema'),
    `${header}export const EXTRA_SCHEMA_TEXT = \`\n${extra.join('\n')}\n\`\n`,
  )
  console.log(`${types.size} types written`)
} finally {
  rmSync(folder, { recursive: true })
}
