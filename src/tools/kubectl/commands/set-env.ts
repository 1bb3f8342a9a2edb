// `kubectl set env` sets container environment variables to literals, or to references to a ConfigMap or
// Secret. Models kubectl/pkg/cmd/set/set_env.go, without resolving references.

import type { Json, JsonObject } from '../../../simulator/json.ts'
import type { Task } from '../../../simulator/task.ts'
import { print, printError } from '../../shared/effects.ts'
import { failure, notSimulated } from '../../shared/failure.ts'
import { getArray, getField, getMap, getString, nameOf } from '../../shared/fields.ts'
import { hasFilenameFlags } from '../../shared/flags.ts'
import type { Invocation } from '../command.ts'
import type { ResourceInfo } from '../objects.ts'
import { findObjects, NO_RESOURCE, podSpecOf } from '../objects.ts'
import type { Pairs } from '../pairs.ts'
import { checkVariableName, parsePairs, splitPairs } from '../pairs.ts'
import type { PodSpecPatch } from './pod-spec-patch.ts'
import {
  listAllContainers,
  matchesContainerPattern,
  patchContainers,
  patchPodSpecs,
} from './pod-spec-patch.ts'

export function* setEnv(invocation: Invocation): Task<void> {
  const { args, flags, stdin } = invocation
  const { resources, pairs } = splitPairs(
    args,
    'environment',
    (arg) => arg.indexOf('=') > 0 || arg.endsWith('-'),
  )
  if (resources.length === 0 && !hasFilenameFlags(flags)) throw failure(NO_RESOURCE)
  if (flags.has('keys') && !flags.has('from'))
    throw failure('when specifying --keys, a configmap or secret must be provided with --from')
  const envArgs = [...flags.list('env'), ...pairs]
  if (envArgs.includes('-') && flags.list('filename').includes('-'))
    throw failure('standard input cannot be used for multiple arguments')
  const { set, removed } = parseVariables(
    envArgs.flatMap((arg) => (arg === '-' ? readAssignments(stdin) : [arg])),
  )
  const added: readonly JsonObject[] = [
    ...[...set].map(([name, value]) => ({ name, value })),
    ...(yield* importVariables(invocation)),
  ].map((entry) => ({ ...entry, name: `${flags.text('prefix')}${entry.name}` }))
  const infos = yield* findObjects(invocation, resources)
  const containerPattern = flags.text('containers') || '*'
  for (const info of infos) {
    const spec = podSpecOf(info)
    if (spec !== undefined && selectContainers(spec, containerPattern).length === 0)
      yield* printError(
        `Warning: ${info.type.kind}/${nameOf(info.object)} does not have any containers matching ${JSON.stringify(containerPattern)}\n`,
      )
  }
  if (flags.bool('list')) {
    for (const info of infos) yield* print(formatEnvList(info, containerPattern))
    return
  }
  const buildPatch: PodSpecPatch = (spec, reportError, { type, object }) => {
    const conflict = flags.bool('overwrite', true)
      ? undefined
      : findOverwriteConflict(selectContainers(spec, containerPattern), added)
    if (conflict !== undefined) {
      reportError(`error: ${type.resource}/${nameOf(object)} ${conflict}, and --overwrite is false`)
      return null
    }
    return patchContainers(spec, (container) =>
      matchesContainerPattern(container, containerPattern)
        ? buildEnvPatch(getArray(container, 'env'), added, removed)
        : null,
    )
  }
  yield* patchPodSpecs(invocation, infos, buildPatch, {
    operation: 'env updated',
    errorPrefix: 'failed to patch env update to pod template:',
  })
}

const selectContainers = (spec: Json | undefined, containerPattern: string): readonly Json[] =>
  listAllContainers(spec).filter((container) => matchesContainerPattern(container, containerPattern))

/** Returns the `A=b` lines of the piped input. As upstream, `#` starts a comment even inside a value. */
function readAssignments(stdin: string | null): readonly string[] {
  if (stdin === null) throw notSimulated('typing variables at the terminal', 'pipe them into the command')
  return stdin
    .split(/\r?\n/)
    .map((line) => line.replace(/#.*/, ''))
    .filter((line) => line.includes('='))
}

/** Parses `A=b` (set) and `A-` (remove). Models kubectl/pkg/cmd/set/env. */
function parseVariables(envArgs: readonly string[]): Pairs {
  const invalidArg = envArgs.find((arg) => !arg.includes('=') && !arg.endsWith('-'))
  if (invalidArg !== undefined) throw failure(`unknown environment variable: ${invalidArg}`)
  const pairs = parsePairs(envArgs, 'environment variable')
  for (const name of pairs.set.keys()) checkVariableName(name)
  if (pairs.removed.some((name) => pairs.set.has(name)))
    throw failure('can not both modify and remove the same environment variable in the same command')
  return pairs
}

interface Variable {
  readonly name: string
  readonly valueFrom: JsonObject
}

function* importVariables(invocation: Invocation): Task<readonly Variable[]> {
  const { flags } = invocation
  if (!flags.has('from')) return []
  const [source] = yield* findObjects({ ...invocation, flags: NO_FLAGS }, [flags.text('from')])
  const kind = source?.type.kind
  if (source === undefined || (kind !== 'Secret' && kind !== 'ConfigMap'))
    throw failure('unsupported resource specified in --from')
  const keys = flags.list('keys')
  const reference = kind === 'Secret' ? 'secretKeyRef' : 'configMapKeyRef'
  const variables: Variable[] = []
  for (const key of Object.keys(getMap(source.object, 'data')).sort()) {
    if (keys.length > 0 && !keys.includes(key)) continue
    const name = key.replace(/[^a-zA-Z0-9_]/g, '_').toUpperCase()
    if (name !== key) yield* printError(`Warning: key ${key} transferred to ${name}\n`)
    variables.push({ name, valueFrom: { [reference]: { key, name: nameOf(source.object) } } })
  }
  return variables
}

/** Used to look up the `--from` object, to which the command's selection flags must not apply. */
const NO_FLAGS: Invocation['flags'] = {
  has: () => false,
  text: () => '',
  bool: (_name, defaultValue = false) => defaultValue,
  list: () => [],
  number: () => undefined,
}

/** Returns an error message for the first variable that already has a different value. */
function findOverwriteConflict(
  containers: readonly Json[],
  added: readonly JsonObject[],
): string | undefined {
  for (const container of containers)
    for (const entry of added) {
      const existing = findVariable(getArray(container, 'env'), getString(entry, 'name'))
      if (existing !== undefined && getString(existing, 'value') !== getString(entry, 'value'))
        return `'${getString(existing, 'name')}' already has a value (${getString(existing, 'value')})`
    }
  return undefined
}

const findVariable = (variables: readonly Json[], name: string): Json | undefined =>
  variables.find((variable) => getString(variable, 'name') === name)

/**
 * Builds a patch that updates and removes variables, and appends new ones after the existing ones. Returns
 * null if the patch would be empty. A `valueFrom` variable is included even if it is unchanged. The patch's
 * entries must be in the same order as `$setElementOrder`.
 */
function buildEnvPatch(
  currentEnv: readonly Json[],
  added: readonly JsonObject[],
  removed: readonly string[],
): JsonObject | null {
  const changes = added.flatMap((entry) => {
    const existing = findVariable(currentEnv, getString(entry, 'name'))
    if (existing !== undefined && entry.value !== undefined && getString(existing, 'value') === entry.value)
      return []
    // `value` and `valueFrom` are mutually exclusive.
    const fieldToClear = entry.value === undefined ? 'value' : 'valueFrom'
    return [getField(existing, fieldToClear) === undefined ? entry : { ...entry, [fieldToClear]: null }]
  })
  const deleted = removed
    .filter((name) => findVariable(currentEnv, name) !== undefined)
    .map((name) => ({ name, $patch: 'delete' }))
  const names = [...new Set([...currentEnv, ...added].map((entry) => getString(entry, 'name')))]
  const env = [...changes, ...deleted].sort(
    (a, b) => names.indexOf(getString(a, 'name')) - names.indexOf(getString(b, 'name')),
  )
  const order = names.filter((name) => !removed.includes(name)).map((name) => ({ name }))
  return env.length === 0 ? null : { '$setElementOrder/env': order, env }
}

function formatVariable(entry: Json): string {
  const name = getString(entry, 'name')
  const from = getMap(entry, 'valueFrom')
  const formatKeyRef = (field: string): string =>
    `${getString(from, field, 'name')}, key ${getString(from, field, 'key')}`
  if (from.configMapKeyRef !== undefined) return `# ${name} from configmap ${formatKeyRef('configMapKeyRef')}`
  if (from.secretKeyRef !== undefined) return `# ${name} from secret ${formatKeyRef('secretKeyRef')}`
  if (from.fieldRef !== undefined)
    return `# ${name} from field path ${getString(from, 'fieldRef', 'fieldPath')}`
  const resource = getString(from, 'resourceFieldRef', 'resource')
  return resource === ''
    ? `${name}=${getString(entry, 'value')}`
    : `# ${name} from resource field ${resource}`
}

function formatEnvList(info: ResourceInfo, containerPattern: string): string {
  return selectContainers(podSpecOf(info), containerPattern)
    .map((container) => {
      const lines = getArray(container, 'env').map((entry) => `${formatVariable(entry)}\n`)
      return `# ${info.type.kind} ${nameOf(info.object)}, container ${getString(container, 'name')}\n${lines.join('')}`
    })
    .join('')
}
