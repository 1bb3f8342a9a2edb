// Removes scheduling constraints that only the user's real cluster could satisfy: node labels, node names,
// huge pages and custom schedulers. Labeling the simulated nodes instead would fail for two node pools that
// share a label key, and for nodes that join later.

import { INSTANCE_TYPE_LABEL } from '../../cluster/api/labels.ts'
import type { Labels } from '../../cluster/api/objects.ts'
import { selectorFromObject, selectorMatches } from '../../cluster/api/selectors/label-selector.ts'
import { buildZoneLabels, getNodeZone } from '../../cluster/api/zones.ts'
import { buildNodeLabels } from '../../cluster/node/kubelet/node/node-status.ts'
import { resolveProfile } from '../../cluster/profiles.ts'
import type { Json, JsonObject } from '../../simulator/json.ts'
import { getOwn } from '../../simulator/json.ts'
import { getArray, getField, getMap, getString } from '../../tools/shared/fields.ts'
import type { ApplicationMachines } from '../protocol/application-report.ts'
import type { LoadedObject, Path } from './loaded-object.ts'
import { kindOf, podTemplatePathOf, withValue } from './loaded-object.ts'
import type { LoaderNotes } from './notes.ts'

export const HOSTNAME_LABEL = 'kubernetes.io/hostname'
export const REQUIRED_DURING_SCHEDULING = 'requiredDuringSchedulingIgnoredDuringExecution'

const PERSISTENT_VOLUME_TERMS_PATH: Path = ['spec', 'nodeAffinity', 'required', 'nodeSelectorTerms']
const OPERATORS = ['In', 'NotIn', 'Exists', 'DoesNotExist', 'Gt', 'Lt']

/** Returns undefined if the operator is invalid, in which case the apiserver will reject the expression. */
export function matchesExpression(labels: Labels, expression: Json): boolean | undefined {
  const [key, operator] = [getString(expression, 'key'), getString(expression, 'operator')]
  if (!OPERATORS.includes(operator)) return undefined
  const values = getArray(expression, 'values').map((value) => getString(value))
  return selectorMatches(selectorFromObject({ matchExpressions: [{ key, operator, values }] }), labels)
}

function labelsOfNodes({ nodes, zones }: ApplicationMachines): readonly Labels[] {
  const instanceTypeLabel = { [INSTANCE_TYPE_LABEL]: resolveProfile({ profile: 'cloud' }).instanceType ?? '' }
  return Array.from({ length: nodes }, (_, index) =>
    buildNodeLabels({
      name: `node-${index + 1}`,
      labels: { ...buildZoneLabels(getNodeZone(index + 1, zones)), ...instanceTypeLabel },
    }),
  )
}

/** The path of a field to replace, the field's new value, and a description of the removed constraint. */
type FieldChange = readonly [path: Path, value: Json | undefined, rule: string]

const ANY_NODE = { key: HOSTNAME_LABEL, operator: 'Exists' }

/**
 * Node selector terms are ORed. If none is satisfiable, this replaces the unsatisfiable expressions of the
 * first term with `ANY_NODE`.
 */
function relaxSelectorTerms(
  object: JsonObject,
  path: Path,
  nodes: readonly Labels[],
): readonly FieldChange[] {
  const findUnsatisfiable = (term: Json) =>
    [...getArray(term, 'matchExpressions').entries()].filter(([, expression]) =>
      nodes.every((node) => matchesExpression(node, expression) === false),
    )
  const terms = getArray(object, ...path)
  if (terms.some((term) => findUnsatisfiable(term).length === 0)) return []
  return findUnsatisfiable(terms[0] ?? null).map(([index, expression]) => [
    [...path, 0, 'matchExpressions', index],
    ANY_NODE,
    [
      getString(expression, 'key'),
      getString(expression, 'operator'),
      ...getArray(expression, 'values').map((value) => getString(value)),
    ].join(' '),
  ])
}

function relaxPodSpec(object: JsonObject, path: Path, nodes: readonly Labels[]): readonly FieldChange[] {
  const spec = getMap(object, ...path)
  const changes = [
    ...relaxSelectorTerms(
      object,
      [...path, 'affinity', 'nodeAffinity', REQUIRED_DURING_SCHEDULING, 'nodeSelectorTerms'],
      nodes,
    ),
  ]
  const anyNodeHasLabel = (key: string, value: Json): boolean =>
    nodes.some((node) => getOwn(node, key) === value)
  for (const [key, value] of Object.entries(getMap(spec, 'nodeSelector')))
    if (typeof value === 'string' && !anyNodeHasLabel(key, value))
      changes.push([[...path, 'nodeSelector', key], undefined, `${key}=${value}`])
  const [node, scheduler] = [getString(spec, 'nodeName'), getString(spec, 'schedulerName')]
  if (node !== '' && !anyNodeHasLabel(HOSTNAME_LABEL, node))
    changes.push([[...path, 'nodeName'], undefined, `nodeName ${node}`])
  if (scheduler !== '' && scheduler !== 'default-scheduler')
    changes.push([[...path, 'schedulerName'], undefined, `schedulerName ${scheduler}`])
  const constraints = getArray(spec, 'topologySpreadConstraints')
  const unsatisfiable = constraints.filter(
    (constraint) =>
      getField(constraint, 'whenUnsatisfiable') === 'DoNotSchedule' &&
      getOwn(nodes[0] ?? {}, getString(constraint, 'topologyKey')) === undefined,
  )
  const remainingConstraints = constraints.filter((constraint) => !unsatisfiable.includes(constraint))
  for (const constraint of unsatisfiable)
    changes.push([
      [...path, 'topologySpreadConstraints'],
      remainingConstraints,
      `topologyKey ${getString(constraint, 'topologyKey')}`,
    ])
  for (const list of ['initContainers', 'containers'])
    for (const [index, container] of getArray(spec, list).entries())
      for (const resourceField of ['requests', 'limits'])
        for (const name of Object.keys(getMap(container, 'resources', resourceField)))
          if (name.startsWith('hugepages-'))
            changes.push([[...path, list, index, 'resources', resourceField, name], undefined, name])
  return changes
}

/**
 * A DaemonSet for another OS or architecture, such as Windows, should run no Pods here, so it keeps its
 * constraints.
 */
const targetsOtherPlatform = (object: JsonObject, changes: readonly FieldChange[]): boolean =>
  kindOf(object) === 'DaemonSet' &&
  changes.some(([, , rule]) => /^(?:beta\.)?kubernetes\.io\/(?:os|arch)\b/.test(rule))

export function removeUnsatisfiableConstraints(
  loadedObjects: readonly LoadedObject[],
  machines: ApplicationMachines,
  notes: LoaderNotes,
): readonly LoadedObject[] {
  const nodes = labelsOfNodes(machines)
  return loadedObjects.map((entry) => {
    const { object } = entry
    const path = podTemplatePathOf(object)
    const changes =
      path !== undefined
        ? relaxPodSpec(object, [...path, 'spec'], nodes)
        : relaxSelectorTerms(object, PERSISTENT_VOLUME_TERMS_PATH, nodes)
    if (targetsOtherPlatform(object, changes)) return entry
    for (const [, , rule] of changes) notes.addObjectAssumption('node-rule', object, rule)
    return {
      ...entry,
      object: changes.reduce((result, [field, value]) => withValue(result, field, value), object),
    }
  })
}
