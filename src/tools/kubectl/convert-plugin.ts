// The `kubectl convert` plugin, which converts manifests that use removed API versions. Covers the kinds that
// are common in old manifests, and omits the defaults that the real plugin adds.

import { joinPath } from '../../linux/files/files.ts'
import { tryReadFile } from '../../linux/shell/file-steps.ts'
import type { LongProgram } from '../../linux/shell/program.ts'
import type { Json, JsonObject } from '../../simulator/json.ts'
import { isJsonArray, isJsonObject } from '../../simulator/json.ts'
import { readYaml, YamlReadError } from '../shared/bounded-yaml.ts'
import { getMap, getString } from '../shared/fields.ts'
import { flag, parseFlags } from '../shared/flags.ts'
import { toYamlText } from '../shared/print/yaml-text.ts'

const FLAGS = [
  flag('filename', 'slice', 'f'),
  flag('output-version'),
  flag('output', 'text', 'o'),
  flag('local', 'bool'),
]

/** The current API version of each kind that had earlier versions. */
const LATEST_API_VERSIONS: Readonly<Record<string, string>> = {
  DaemonSet: 'apps/v1',
  Deployment: 'apps/v1',
  ReplicaSet: 'apps/v1',
  StatefulSet: 'apps/v1',
  CronJob: 'batch/v1',
  HorizontalPodAutoscaler: 'autoscaling/v2',
  PodDisruptionBudget: 'policy/v1',
  Ingress: 'networking.k8s.io/v1',
  NetworkPolicy: 'networking.k8s.io/v1',
  Role: 'rbac.authorization.k8s.io/v1',
  RoleBinding: 'rbac.authorization.k8s.io/v1',
  ClusterRole: 'rbac.authorization.k8s.io/v1',
  ClusterRoleBinding: 'rbac.authorization.k8s.io/v1',
}

const omit = (object: JsonObject, ...names: readonly string[]): JsonObject =>
  Object.fromEntries(Object.entries(object).filter(([name]) => !names.includes(name)))

/** Before apps/v1, `spec.selector` defaulted to the template's labels. */
function convertWorkloadSpec(spec: JsonObject): JsonObject {
  const labels = getMap(spec, 'template', 'metadata', 'labels')
  return { selector: { matchLabels: labels }, ...omit(spec, 'rollbackTo') }
}

function convertBackend(legacy: JsonObject): JsonObject {
  const { serviceName, servicePort } = legacy
  if (serviceName === undefined) return legacy
  const port = typeof servicePort === 'number' ? { number: servicePort } : { name: servicePort ?? '' }
  return { service: { name: serviceName, port } }
}

/** Recursively converts every `backend` field, and defaults the `pathType` of each path. */
function convertNestedBackends(value: Json): Json {
  if (isJsonArray(value)) return value.map(convertNestedBackends)
  if (!isJsonObject(value)) return value
  const result = Object.fromEntries(
    Object.entries(value).map(([name, child]) => [
      name,
      name === 'backend' && isJsonObject(child) ? convertBackend(child) : convertNestedBackends(child),
    ]),
  )
  const isPath = 'backend' in result && !('rules' in result)
  return isPath ? { pathType: 'ImplementationSpecific', ...result } : result
}

function convertIngressSpec(spec: JsonObject): JsonObject {
  const result = convertNestedBackends(spec) as JsonObject
  // A spec without `rules` looks like a path to `convertNestedBackends`, so it may have gained a `pathType`.
  return result.backend === undefined
    ? result
    : { defaultBackend: result.backend, ...omit(result, 'backend', 'pathType') }
}

function convertObject(object: JsonObject, outputVersion: string): JsonObject {
  const kind = getString(object, 'kind')
  const apiVersion =
    outputVersion === '' ? (LATEST_API_VERSIONS[kind] ?? getString(object, 'apiVersion')) : outputVersion
  const spec = getMap(object, 'spec')
  const result = { ...object, apiVersion }
  if (apiVersion === 'apps/v1') return { ...result, spec: convertWorkloadSpec(spec) }
  return apiVersion === 'networking.k8s.io/v1' && kind === 'Ingress'
    ? { ...result, spec: convertIngressSpec(spec) }
    : result
}

export const convert: LongProgram = function* ({ args, streams, directory }) {
  if (args.includes('--help') || args.includes('-h')) {
    yield* streams.stdout.write(
      'Convert config files between different API versions. Both YAML and JSON formats are accepted.\n\nUsage:\n  convert -f FILENAME [options]\n',
    )
    return 0
  }
  const { flags } = parseFlags('convert', args, FLAGS)
  const names = flags.list('filename')
  if (names.length === 0) {
    yield* streams.stderr.write('error: must specify one of -f and -k\n')
    return 1
  }
  const documents: string[] = []
  for (const name of names) {
    const file =
      name === '-' ? { text: yield* streams.stdin.readAll() } : yield* tryReadFile(joinPath(directory, name))
    if ('error' in file) {
      yield* streams.stderr.write(`error: the path "${name}" does not exist\n`)
      return 1
    }
    try {
      for (const { value } of readYaml(file.text)) {
        if (!isJsonObject(value as Json)) continue
        const object = convertObject(value as JsonObject, flags.text('output-version'))
        documents.push(
          flags.text('output') === 'json' ? `${JSON.stringify(object, null, 4)}\n` : toYamlText(object),
        )
      }
    } catch (error) {
      if (!(error instanceof YamlReadError)) throw error
      yield* streams.stderr.write(`error: ${error.message}\n`)
      return 1
    }
  }
  yield* streams.stdout.write(documents.join('---\n'))
  return 0
}
