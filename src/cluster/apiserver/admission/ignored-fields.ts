// Finds the fields of an object that have no effect in the simulation (listed in `api/ignored-fields.ts`).
// This has no upstream equivalent.

import type { Json, JsonObject } from '../../../simulator/json.ts'
import { asJson, getOwn, isJsonArray, isJsonObject } from '../../../simulator/json.ts'
import type { IgnoredField } from '../../api/ignored-fields.ts'
import { formatIgnoredFieldWarning, IGNORED_FIELDS, splitPathAndDefault } from '../../api/ignored-fields.ts'
import type { KubeObject } from '../../api/objects.ts'
import type { ClusterProfile } from '../../api/profile.ts'

/** A value with its path in the object. */
type PathValue = readonly [path: string, value: Json]

/** Matches `[]`, `{a,b}` or a field name. */
const PATH_SEGMENT = /\[\]|\{[^}]*\}|\w+/g

function resolveSegment([path, value]: PathValue, segment: string): readonly PathValue[] {
  if (segment === '[]')
    return isJsonArray(value) ? value.map((item, index) => [`${path}[${index}]`, item]) : []
  if (!isJsonObject(value)) return []
  return segment
    .replace(/[{}]/g, '')
    .split(',')
    .flatMap((name): readonly PathValue[] => {
      const member = getOwn(value, name)
      const fieldPath = path === '' ? name : `${path}.${name}`
      return member === undefined ? [] : [[fieldPath, member]]
    })
}

const valuesAt = (start: PathValue, path: string): readonly PathValue[] =>
  (path.match(PATH_SEGMENT) ?? []).reduce(
    (matches: readonly PathValue[], segment) => matches.flatMap((match) => resolveSegment(match, segment)),
    [start],
  )

const TEMPLATE_SPEC_PATH = 'spec.template.spec'
const POD_SPEC_PATHS: Readonly<Record<string, string>> = {
  Pod: 'spec',
  Deployment: TEMPLATE_SPEC_PATH,
  ReplicaSet: TEMPLATE_SPEC_PATH,
  ReplicationController: TEMPLATE_SPEC_PATH,
  StatefulSet: TEMPLATE_SPEC_PATH,
  DaemonSet: TEMPLATE_SPEC_PATH,
  Job: TEMPLATE_SPEC_PATH,
  CronJob: `spec.jobTemplate.${TEMPLATE_SPEC_PATH}`,
}

/**
 * Yields each part of an object that `IgnoredField` rules apply to, with its scope name and the enclosing Pod
 * spec or object.
 */
function* iterateScopes(
  object: KubeObject,
): Generator<readonly [scope: string, part: PathValue, parent: JsonObject]> {
  const json = asJson(object)
  const root: PathValue = ['', json]
  const podPath = getOwn(POD_SPEC_PATHS, object.kind)
  const claims = [
    ...valuesAt(root, object.kind === 'PersistentVolumeClaim' ? 'spec' : 'spec.volumeClaimTemplates[].spec'),
  ]
  if (object.kind !== 'Pod') yield [object.kind, root, json]
  for (const podSpecEntry of podPath === undefined ? [] : valuesAt(root, podPath)) {
    const [, spec] = podSpecEntry
    if (!isJsonObject(spec)) continue
    yield ['Pod', podSpecEntry, spec]
    for (const container of valuesAt(podSpecEntry, '{initContainers,containers}[]'))
      yield ['container', container, spec]
    claims.push(...valuesAt(podSpecEntry, 'volumes[].ephemeral.volumeClaimTemplate.spec'))
  }
  for (const claim of claims) yield ['claim', claim, json]
}

const isEmpty = (value: Json): boolean =>
  value === null || value === '' || (typeof value === 'object' && Object.keys(value).length === 0)

function getRuleWarnings(
  rule: IgnoredField,
  part: PathValue,
  parent: JsonObject,
  profile: ClusterProfile,
): readonly string[] {
  return rule.fields.map(splitPathAndDefault).flatMap(([path, defaultValue]) =>
    valuesAt(part, path)
      .filter(([, value]) => !isEmpty(value) && (typeof value === 'object' || String(value) !== defaultValue))
      .filter(([, value]) => rule.shouldWarn?.(value, parent, profile) !== false)
      .map(([fieldPath]) => formatIgnoredFieldWarning(fieldPath, rule)),
  )
}

/** Matches the Kubernetes project's API versions, because another group can reuse a kind's name. */
const BUILT_IN =
  /^(?:v1$|(?:apps|batch|autoscaling|(?:node|storage|flowcontrol\.apiserver|(?:gateway\.)?networking)\.k8s\.io)\/)/

export function ignoredFieldWarnings(object: KubeObject, profile: ClusterProfile): readonly string[] {
  if (!BUILT_IN.test(object.apiVersion)) return []
  return [...iterateScopes(object)].flatMap(([scope, part, parent]) =>
    IGNORED_FIELDS.filter((rule) => rule.scope === scope).flatMap((rule) =>
      getRuleWarnings(rule, part, parent, profile),
    ),
  )
}
