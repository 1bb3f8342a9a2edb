// Pure functions that build what `kubectl debug` creates: an ephemeral container, a Pod copy or a node
// debugging Pod. Models kubectl/pkg/cmd/debug.

import type { Json, JsonObject } from '../../../simulator/json.ts'
import { failure } from '../../shared/failure.ts'
import { getArray, getMap, getString, nameOf, namespaceOf } from '../../shared/fields.ts'
import type { Invocation } from '../command.ts'
import { parsePairs } from '../pairs.ts'
import type { DebugProfile } from './debug-profiles.ts'
import { applyProfile } from './debug-profiles.ts'

/** The field of a Pod copy that each flag preserves. */
const KEEP_FLAGS = {
  'keep-labels': 'labels',
  'keep-annotations': 'annotations',
  'keep-liveness': 'livenessProbe',
  'keep-readiness': 'readinessProbe',
  'keep-startup': 'startupProbe',
  'keep-init-containers': 'initContainers',
}

/** Parses `a=x,b=y`. An item without `=` continues the previous value, as in `--env=HOSTS=a,b`. */
function parseMapFlag(flags: Invocation['flags'], name: string): ReadonlyMap<string, string> {
  const pairs: string[] = []
  for (const item of flags.list(name)) {
    const continuesValue = pairs.length > 0 && !item.includes('=')
    pairs.push(continuesValue ? `${pairs.pop()},${item}` : item)
  }
  return parsePairs(pairs, name, { supportRemove: false }).set
}

/** Builds the debug container from the flags and from `rest`, the arguments after `--`. */
function buildDebugContainer({ flags, rest }: Invocation, name: string): JsonObject {
  const commandArgs = rest ?? []
  const env = [...parseMapFlag(flags, 'env')].map(([key, value]) => ({
    name: key,
    value,
  }))
  const policy = flags.text('image-pull-policy')
  return {
    name,
    ...(flags.text('image') === '' ? {} : { image: flags.text('image') }),
    ...(commandArgs.length === 0
      ? {}
      : { [flags.bool('arguments-only') ? 'args' : 'command']: [...commandArgs] }),
    ...(env.length === 0 ? {} : { env }),
    ...(policy === '' ? {} : { imagePullPolicy: policy }),
    ...buildTtyFields(flags),
  }
}

const buildTtyFields = (flags: Invocation['flags']): JsonObject => ({
  ...(flags.bool('stdin') ? { stdin: true } : {}),
  ...(flags.bool('tty') ? { tty: true } : {}),
})

export function buildEphemeralContainer(
  invocation: Invocation,
  profile: DebugProfile,
  name: string,
): JsonObject {
  const target = invocation.flags.text('target')
  return {
    terminationMessagePolicy: 'File',
    ...applyProfile(profile, buildDebugContainer(invocation, name)),
    ...(target === '' ? {} : { targetContainerName: target }),
  }
}

/** The patch for `pods/<name>/ephemeralcontainers`. */
export function buildEphemeralContainerPatch(pod: JsonObject, container: JsonObject): JsonObject {
  const name = getString(container, 'name')
  const existingContainers = getArray(pod, 'spec', 'ephemeralContainers').map((existing) => ({
    name: getString(existing, 'name'),
  }))
  const order = { '$setElementOrder/ephemeralContainers': [...existingContainers, { name }] }
  return { spec: { ...order, ephemeralContainers: [container] } }
}

const omit = (object: Json | undefined, fields: readonly string[]): JsonObject =>
  Object.fromEntries(Object.entries(getMap(object)).filter(([field]) => !fields.includes(field)))

/** Returns the fields that a profile removes from a Pod copy: from its metadata, spec and containers. */
function listRemovedFields({ flags }: Invocation, { isLegacy }: DebugProfile): readonly string[] {
  if (isLegacy) return ['labels']
  const isOnByDefault = (name: string): boolean => name === 'keep-init-containers'
  return Object.entries(KEEP_FLAGS)
    .filter(([name]) => !flags.bool(name, isOnByDefault(name)))
    .map(([, field]) => field)
}

/**
 * Builds a copy of the Pod with the changes from the flags.
 * @param name The container to add or change. If it is empty, only images change and no profile applies, so
 * the copy even keeps its labels.
 */
export function buildPodCopy(
  pod: JsonObject,
  invocation: Invocation,
  profile: DebugProfile,
  name: string,
): JsonObject {
  const { flags } = invocation
  const hasDebugContainer = name !== ''
  const removedFields = hasDebugContainer ? listRemovedFields(invocation, profile) : []
  const images = parseMapFlag(flags, 'set-image')
  const containers = getArray(pod, 'spec', 'containers').map((container) => ({
    ...omit(container, removedFields),
    image: images.get(getString(container, 'name')) ?? images.get('*') ?? getString(container, 'image'),
  }))
  const metadata = Object.entries(omit(pod.metadata, removedFields)).filter(
    ([field]) => field === 'labels' || field === 'annotations',
  )
  const spec = {
    ...(hasDebugContainer && !profile.isLegacy ? { shareProcessNamespace: true } : {}),
    ...omit(pod.spec, [
      ...removedFields,
      'ephemeralContainers',
      ...(flags.bool('same-node') ? [] : ['nodeName']),
    ]),
    ...(flags.has('share-processes') ? { shareProcessNamespace: flags.bool('share-processes') } : {}),
    containers,
  }
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { ...Object.fromEntries(metadata), name: flags.text('copy-to'), namespace: namespaceOf(pod) },
    spec: hasDebugContainer ? withDebugContainer(spec, buildDebugContainer(invocation, name), profile) : spec,
  }
}

/** Applies `changes` to the container with the same name, or adds them as a new container. */
function withDebugContainer(spec: JsonObject, changes: JsonObject, profile: DebugProfile): JsonObject {
  for (const field of ['containers', 'initContainers']) {
    const containers = getArray(spec, field)
    const index = containers.findIndex((container) => getString(container, 'name') === changes.name)
    if (index < 0) continue
    // Overriding the command also clears the original arguments.
    const base = omit(containers[index], ['stdin', 'tty', ...('command' in changes ? ['args'] : [])])
    return { ...spec, [field]: containers.with(index, applyProfile(profile, { ...base, ...changes })) }
  }
  if (changes.image === undefined) throw failure('you must specify image when creating new container')
  return { ...spec, containers: [...getArray(spec, 'containers'), applyProfile(profile, changes)] }
}

/** Builds a Pod on the node, with the access to the host that the profile grants. */
export function buildNodeDebugPod(
  node: JsonObject,
  invocation: Invocation,
  profile: DebugProfile,
  suffix: string,
): JsonObject {
  const { mountsHost = false, usesHostNamespaces = false } = profile
  const container = {
    ...buildDebugContainer(invocation, invocation.flags.text('container') || 'debugger'),
    ...(mountsHost ? { volumeMounts: [{ mountPath: '/host', name: 'host-root' }] } : {}),
  }
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name: `node-debugger-${nameOf(node)}-${suffix}`,
      labels: { 'app.kubernetes.io/managed-by': 'kubectl-debug' },
    },
    spec: {
      containers: [applyProfile(profile, container, { isNode: true })],
      ...(usesHostNamespaces ? { hostIPC: true, hostNetwork: true, hostPID: true } : {}),
      nodeName: nameOf(node),
      restartPolicy: 'Never',
      tolerations: [{ operator: 'Exists' }],
      ...(mountsHost ? { volumes: [{ name: 'host-root', hostPath: { path: '/' } }] } : {}),
    },
  }
}
