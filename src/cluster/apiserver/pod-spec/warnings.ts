// Warnings for Pods and templates that are valid but probably not what the author intended. Models
// kubernetes/pkg/api/pod/warnings.go. Overlapping paths in a volume are only detected within a single item
// list.

import { hasOwn } from '../../../simulator/json.ts'
import { isDNS1123Label, isLabelValue } from '../../api/formats/name-formats.ts'
import { mustParseQuantity } from '../../api/formats/quantity.ts'
import type {
  Container,
  KubeObject,
  NodeSelectorTerm,
  ObjectMeta,
  PodSpec,
  PodTemplateSpec,
  ResourceRequirements,
  Volume,
} from '../../api/objects.ts'
import type { FieldPath } from '../../api/schema/field-errors.ts'
import { SPEC } from '../strategy/kind-definition.ts'
import type { WithLabelKeys } from './label-keys.ts'
import { listContainersWithPaths } from './security-validation.ts'

const REQUIRED_TERMS = 'requiredDuringSchedulingIgnoredDuringExecution'
const PREFERRED_TERMS = 'preferredDuringSchedulingIgnoredDuringExecution'

const formatReplacementNotice = (version: number, label: string): string =>
  `deprecated since v1.${version}; use "${label}" instead`

const DEPRECATED_NODE_LABELS: Readonly<Record<string, string>> = {
  'beta.kubernetes.io/arch': formatReplacementNotice(14, 'kubernetes.io/arch'),
  'beta.kubernetes.io/os': formatReplacementNotice(14, 'kubernetes.io/os'),
  'beta.kubernetes.io/instance-type': formatReplacementNotice(17, 'node.kubernetes.io/instance-type'),
  'failure-domain.beta.kubernetes.io/region': formatReplacementNotice(17, 'topology.kubernetes.io/region'),
  'failure-domain.beta.kubernetes.io/zone': formatReplacementNotice(17, 'topology.kubernetes.io/zone'),
  'node-role.kubernetes.io/master': 'use "node-role.kubernetes.io/control-plane" instead',
}

const DEPRECATED_ANNOTATIONS: readonly (readonly [RegExp, string])[] = [
  [
    /^scheduler\.alpha\.kubernetes\.io\/critical-pod$/,
    'non-functional in v1.16+; use the "priorityClassName" field instead',
  ],
  [
    /^security\.alpha\.kubernetes\.io\/(unsafe-)?sysctls$/,
    'non-functional in v1.11+; use the "sysctls" field instead',
  ],
  [
    /^(container\.)?seccomp\.security\.alpha\.kubernetes\.io\//,
    'non-functional in v1.27+; use the "seccompProfile" field instead',
  ],
  [
    /^container\.apparmor\.security\.beta\.kubernetes\.io\//,
    'deprecated since v1.30; use the "appArmorProfile" field instead',
  ],
]

const formatRemovalNotice = (deprecatedIn: number, removedIn: number): string =>
  `deprecated in v1.${deprecatedIn}, non-functional in v1.${removedIn}+`

const DEPRECATED_VOLUME_SOURCES: Readonly<Record<string, string>> = {
  photonPersistentDisk: formatRemovalNotice(11, 16),
  gitRepo: 'deprecated in v1.11, and disabled by default in v1.33+',
  scaleIO: formatRemovalNotice(16, 22),
  flocker: formatRemovalNotice(22, 25),
  storageos: formatRemovalNotice(22, 25),
  quobyte: formatRemovalNotice(22, 25),
  glusterfs: formatRemovalNotice(25, 26),
  cephfs: formatRemovalNotice(28, 31),
  rbd: formatRemovalNotice(28, 31),
}

/** Warns about deprecated storage plugins in a Pod volume or a PersistentVolume. */
export const volumeSourceWarnings = (sources: object, path: FieldPath): string[] =>
  Object.keys(sources).flatMap((name) =>
    hasOwn(DEPRECATED_VOLUME_SOURCES, name)
      ? [`${path.child(name)}: ${DEPRECATED_VOLUME_SOURCES[name]}`]
      : [],
  )

/** Warns if the name is not a DNS label, for example because it is too long or contains dots. */
export function nameWarnings({ name }: ObjectMeta, usedIn = 'Pod names and hostnames'): string[] {
  const problems = isDNS1123Label(name)
  return problems.length === 0
    ? []
    : [
        `metadata.name: this is used in ${usedIn}, which can result in surprising behavior; a DNS label is recommended: [${problems.join(' ')}]`,
      ]
}

/** Warns about fractional byte values. For example, `100m` of memory is a tenth of a byte. */
function fractionalByteWarnings(
  amounts: Readonly<Record<string, string>> | undefined,
  path: FieldPath,
): string[] {
  return ['memory', 'ephemeral-storage', 'storage'].flatMap((name) => {
    const amount = amounts?.[name]
    return amount === undefined || mustParseQuantity(amount).nano % 1_000_000_000n === 0n
      ? []
      : [`${path.key(name)}: fractional byte value "${amount}" is invalid, must be an integer`]
  })
}

export const resourceWarnings = (resources: ResourceRequirements | undefined, path: FieldPath): string[] =>
  (['limits', 'requests'] as const).flatMap((list) =>
    fractionalByteWarnings(resources?.[list], path.child('resources', list)),
  )

/** Returns the warnings for a Pod template, or none if an update leaves the owner's generation unchanged. */
export const templateWarnings = (
  owner: KubeObject,
  old: KubeObject | undefined,
  template: PodTemplateSpec,
  path: FieldPath,
): string[] => (owner.metadata.generation === old?.metadata.generation ? [] : podWarnings(template, path))

/**
 * Returns the warnings for a workload that has a `spec.template` and whose name is used in its Pods' names.
 */
export const workloadWarnings = (
  owner: KubeObject & { readonly spec: { readonly template: PodTemplateSpec } },
  old?: KubeObject,
): string[] => [
  ...(old === undefined ? nameWarnings(owner.metadata) : []),
  ...templateWarnings(owner, old, owner.spec.template, SPEC.child('template')),
]

export function podWarnings({ metadata, spec }: PodTemplateSpec, root: FieldPath): string[] {
  if (spec === undefined) return []
  const path = root.child('spec')
  const {
    volumes = [],
    hostAliases = [],
    imagePullSecrets = [],
    terminationGracePeriodSeconds: gracePeriod = 0,
  } = spec
  const duplicateWarnings = (values: readonly string[], list: string, field: string): string[] =>
    values.flatMap((value, index) =>
      values.indexOf(value) < index
        ? [`${path.child(list).index(index).child(field)}: duplicate ${field} "${value}"`]
        : [],
    )
  const secrets = imagePullSecrets.map(({ name = '' }) => name)
  return [
    ...placementWarnings(spec, path),
    ...Object.keys(metadata?.annotations ?? {}).flatMap((key) =>
      DEPRECATED_ANNOTATIONS.flatMap(([pattern, advice]) =>
        pattern.test(key) ? [`${root.child('metadata', 'annotations').key(key)}: ${advice}`] : [],
      ),
    ),
    ...volumes.flatMap((volume, index) => volumeWarnings(volume, path.child('volumes').index(index))),
    ...duplicateWarnings(
      hostAliases.map(({ ip = '' }) => ip),
      'hostAliases',
      'ip',
    ),
    ...duplicateWarnings(secrets, 'imagePullSecrets', 'name'),
    ...secrets.flatMap((name, index) =>
      name === '' ? [`${path.child('imagePullSecrets').index(index)}.name: invalid empty name ""`] : [],
    ),
    ...fractionalByteWarnings(spec.overhead, path.child('overhead')),
    ...listContainersWithPaths(spec, path).flatMap(([container, fieldPath]) => [
      ...resourceWarnings(container.resources, fieldPath),
      ...envWarnings(container, fieldPath),
    ]),
    ...portWarnings(spec, path),
    ...(gracePeriod < 0
      ? [
          `${path}.terminationGracePeriodSeconds: must be >= 0; negative values are invalid and will be treated as 1`,
        ]
      : []),
  ]
}

function placementWarnings(
  { nodeSelector = {}, affinity = {}, topologySpreadConstraints = [] }: PodSpec,
  path: FieldPath,
): string[] {
  const warnings = Object.keys(nodeSelector).flatMap((key) =>
    hasOwn(DEPRECATED_NODE_LABELS, key)
      ? [`${path.child('nodeSelector').key(key)}: ${DEPRECATED_NODE_LABELS[key]}`]
      : [],
  )
  const checkLabel = (key: string, fieldPath: FieldPath): void => {
    if (hasOwn(DEPRECATED_NODE_LABELS, key))
      warnings.push(`${fieldPath}: ${key} is ${DEPRECATED_NODE_LABELS[key]}`)
  }
  const checkTerm = ({ matchExpressions = [] }: NodeSelectorTerm, termPath: FieldPath): void => {
    for (const [index, { key, values = [] }] of matchExpressions.entries()) {
      const fieldPath = termPath.child('matchExpressions').index(index)
      checkLabel(key, fieldPath.child('key'))
      for (const [valueIndex, value] of values.entries())
        for (const problem of isLabelValue(value))
          warnings.push(`${fieldPath.child('values').index(valueIndex)}: ${value} is invalid, ${problem}`)
    }
  }
  const checkSelector = ({ labelSelector }: WithLabelKeys, fieldPath: FieldPath): void => {
    if (labelSelector === undefined)
      warnings.push(`${fieldPath}.labelSelector: a null labelSelector results in matching no pod`)
  }
  const nodeAffinityPath = path.child('affinity', 'nodeAffinity')
  for (const [index, term] of (affinity.nodeAffinity?.[REQUIRED_TERMS]?.nodeSelectorTerms ?? []).entries())
    checkTerm(term, nodeAffinityPath.child(REQUIRED_TERMS, 'nodeSelectorTerms').index(index))
  for (const [index, { preference = {} }] of (affinity.nodeAffinity?.[PREFERRED_TERMS] ?? []).entries())
    checkTerm(preference, nodeAffinityPath.child(PREFERRED_TERMS).index(index).child('preference'))
  for (const [index, constraint] of topologySpreadConstraints.entries()) {
    const fieldPath = path.child('topologySpreadConstraints').index(index)
    checkLabel(constraint.topologyKey, fieldPath.child('topologyKey'))
    checkSelector(constraint, fieldPath)
  }
  for (const kind of ['podAffinity', 'podAntiAffinity'] as const) {
    const fieldPath = path.child('affinity', kind)
    for (const [index, term] of (affinity[kind]?.[REQUIRED_TERMS] ?? []).entries())
      checkSelector(term, fieldPath.child(REQUIRED_TERMS).index(index))
    for (const [index, { podAffinityTerm }] of (affinity[kind]?.[PREFERRED_TERMS] ?? []).entries())
      checkSelector(podAffinityTerm, fieldPath.child(PREFERRED_TERMS).index(index).child('podAffinityTerm'))
  }
  return warnings
}

function volumeWarnings(volume: Volume, path: FieldPath): string[] {
  const { name, configMap, secret, downwardAPI, projected, ephemeral } = volume
  const warnings = [
    ...volumeSourceWarnings(volume, path),
    ...resourceWarnings(
      ephemeral?.volumeClaimTemplate?.spec.resources,
      path.child('ephemeral', 'volumeClaimTemplate', 'spec'),
    ),
  ]
  let source = 'DownwardAPI'
  if (configMap) source = `ConfigMap "${configMap.name}"`
  else if (secret) source = `Secret "${secret.secretName}"`
  const files = new Set<string>()
  for (const { path: file } of (configMap ?? secret ?? downwardAPI)?.items ?? []) {
    if (files.has(file))
      warnings.push(`volume "${name}" (${source}): overlapping paths: "${file}" with "${file}"`)
    files.add(file)
  }
  for (const projection of projected?.sources ?? [])
    if (Object.keys(projection).length === 0)
      warnings.push(`volume "${name}" (Projected) has no sources provided`)
  return warnings
}

/**
 * Warns about duplicate variables, unless the later definition extends the earlier one, as in `$(PATH):/opt`.
 */
function envWarnings({ env = [] }: Container, path: FieldPath): string[] {
  const names = new Set<string>()
  return env.flatMap(({ name, value = '' }, index) => {
    const extendsPrevious = value.includes(`$(${name})`) && value !== `$(${name})`
    const isDuplicate = names.has(name)
    names.add(name)
    if (!isDuplicate || extendsPrevious) return []
    return [
      `${path.child('env').index(index)}: hides previous definition of "${name}", which may be dropped when using apply`,
    ]
  })
}

function portWarnings(spec: PodSpec, path: FieldPath): string[] {
  const pathsByPort = new Map<string, FieldPath>()
  const pathsByName = new Map<string, FieldPath>()
  const warnings: string[] = []
  for (const [{ ports = [] }, containerPath] of listContainersWithPaths(spec, path))
    for (const [index, port] of ports.entries()) {
      const { name = '', hostPort = 0, containerPort, protocol, hostIP = '' } = port
      const fieldPath = containerPath.child('ports').index(index)
      const portKey = [containerPort, protocol, hostIP, hostPort].join()
      if (hostIP !== '' && hostPort === 0)
        warnings.push(
          `${fieldPath}: hostIP set without hostPort: {Name:${name} HostPort:0 ContainerPort:${containerPort} Protocol:${protocol} HostIP:${hostIP}}`,
        )
      if (pathsByPort.has(portKey))
        warnings.push(`${fieldPath}: duplicate port definition with ${pathsByPort.get(portKey)}`)
      else pathsByPort.set(portKey, fieldPath)
      const firstPath = pathsByName.get(name)
      if (firstPath !== undefined)
        warnings.push(
          `${fieldPath}: duplicate port name "${name}" with ${firstPath}, services and probes that select ports by name will use ${firstPath}`,
        )
      else if (name !== '') pathsByName.set(name, fieldPath)
    }
  return warnings
}
