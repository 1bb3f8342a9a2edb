// Serves pods/<name>/resize, which changes a running Pod's CPU and memory in place. Models podResizeStrategy
// of registry/core/pod and ValidatePodResize, without Pod-level resources.

import { getOwn, semanticEqual, shallowMerge } from '../../../simulator/json.ts'
import type { Container, KubeObject, Pod, PodSpec, ResourceRequirements } from '../../api/objects.ts'
import type { FieldError } from '../../api/schema/field-errors.ts'
import { addErrors, FieldPath, forbidden, invalid } from '../../api/schema/field-errors.ts'
import { equalAs } from '../../api/schema/typed-equality.ts'
import { isMirrorPod } from '../../api/static-pods.ts'
import { invalidObject } from '../../api/status.ts'
import { computeQosClass, validateSpecForPod } from '../pod-spec/index.ts'
import type { ResourceCall } from '../requests/request.ts'
import { reject } from '../requests/request.ts'
import { SPEC } from '../strategy/kind-definition.ts'

/** Returns the current Pod with the container resources of `desired`, or rejects an invalid resize. */
export function withNewResources(call: ResourceCall, desired: KubeObject, current: KubeObject): KubeObject {
  const [requested, old] = [desired as Pod, current as Pod]
  const { initContainers } = requested.spec
  const spec: PodSpec = shallowMerge(old.spec, {
    containers: withResources(requested.spec.containers, old.spec.containers),
    ...(initContainers === undefined
      ? {}
      : { initContainers: withResources(initContainers, old.spec.initContainers ?? []) }),
  })
  const { resourceVersion } = requested.metadata
  const pod: Pod = { ...old, metadata: { ...old.metadata, resourceVersion }, spec }
  const errors = validatePodResize(pod, old)
  if (errors.length > 0) return reject(invalidObject(call.definition, call.route.name, errors))
  return pod
}

/**
 * Returns the `old` containers with the `resources` and `resizePolicy` of `requested`. If the container names
 * or order differ, returns `requested` so that validation rejects it.
 */
function withResources(requested: readonly Container[], old: readonly Container[]): readonly Container[] {
  if (requested.length !== old.length || requested.some(({ name }, index) => name !== old[index]?.name))
    return requested
  return old.map((container, index) => {
    const { resources, resizePolicy } = requested[index] ?? container
    const { resources: _resources, resizePolicy: _policy, ...rest } = container
    return {
      ...rest,
      ...(resizePolicy === undefined ? {} : { resizePolicy }),
      ...(resources === undefined ? {} : { resources }),
    }
  })
}

const CONTAINER_LISTS = ['initContainers', 'containers'] as const

function validatePodResize(pod: Pod, old: Pod): readonly FieldError[] {
  const errors = validateSpecForPod(pod.spec, SPEC)
  if (isMirrorPod(old)) return [forbidden(FieldPath.root(''), 'static pods cannot be resized')]
  const oldQosClass = old.status.qosClass ?? computeQosClass(old.spec)
  if (computeQosClass(pod.spec) !== oldQosClass)
    errors.push(invalid(SPEC, oldQosClass, 'Pod QOS Class may not change as a result of resizing'))
  const reorderErrors = [...CONTAINER_LISTS]
    .reverse()
    .flatMap((listName) =>
      validateContainerOrder(listName, pod.spec[listName] ?? [], old.spec[listName] ?? []),
    )
  if (reorderErrors.length > 0) return [...errors, ...reorderErrors]
  for (const listName of CONTAINER_LISTS)
    (old.spec[listName] ?? []).forEach((container, index) => {
      if (listName === 'initContainers' && container.restartPolicy !== 'Always') return
      const resourcesPath = SPEC.child(listName).index(index).child('resources')
      addErrors(
        errors,
        validateNoRemovedResources(
          pod.spec[listName]?.[index]?.resources,
          container.resources,
          resourcesPath,
        ),
      )
    })
  for (const listName of [...CONTAINER_LISTS].reverse())
    (old.spec[listName] ?? []).forEach((container, index) => {
      const message = findForbiddenChange(listName, pod.spec[listName]?.[index] ?? container, container)
      if (message !== null) errors.push(forbidden(SPEC, message))
    })
  return errors
}

function validateContainerOrder(
  listName: (typeof CONTAINER_LISTS)[number],
  updated: readonly Container[],
  old: readonly Container[],
): readonly FieldError[] {
  const path = SPEC.child(listName)
  if (updated.length !== old.length)
    return [forbidden(path, `${listName} may not be added or removed on resize`)]
  return old.flatMap(({ name }, index) =>
    updated[index]?.name === name
      ? []
      : [forbidden(path.index(index).child('name'), `${listName} may not be renamed or reordered on resize`)],
  )
}

const REQUIREMENT_FIELDS = ['requests', 'limits'] as const

function validateNoRemovedResources(
  updated: ResourceRequirements | undefined,
  old: ResourceRequirements | undefined,
  path: FieldPath,
): readonly FieldError[] {
  return REQUIREMENT_FIELDS.filter((field) =>
    Object.keys(old?.[field] ?? {}).some((name) => getOwn(updated?.[field] ?? {}, name) === undefined),
  ).map((field) => forbidden(path.child(field), `resource ${field} cannot be removed`))
}

/** Returns an error message, or null if the change to the container is allowed. */
function findForbiddenChange(
  listName: (typeof CONTAINER_LISTS)[number],
  updated: Container,
  old: Container,
): string | null {
  const isInit = listName === 'initContainers'
  if (isInit && old.restartPolicy !== 'Always')
    return equalAs('Container', updated, old)
      ? null
      : 'resources for non-sidecar init containers are immutable'
  const isRestUnchanged =
    semanticEqual(updated.resizePolicy, old.resizePolicy) &&
    REQUIREMENT_FIELDS.every((field) =>
      equalAs(
        'ResourceRequirements',
        { [field]: omitCpuAndMemory(updated.resources?.[field]) },
        { [field]: omitCpuAndMemory(old.resources?.[field]) },
      ),
    )
  return isRestUnchanged
    ? null
    : `only cpu and memory resources ${isInit ? 'for sidecar containers ' : ''}are mutable`
}

function omitCpuAndMemory(amounts: Readonly<Record<string, string>> = {}): Readonly<Record<string, string>> {
  const { cpu: _cpu, memory: _memory, ...rest } = amounts
  return rest
}
