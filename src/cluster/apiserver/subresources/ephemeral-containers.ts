// pods/<name>/ephemeralcontainers: adds debug containers to a running Pod. Models
// podEphemeralContainersStrategy of registry/core/pod.

import { semanticEqual } from '../../../simulator/json.ts'
import type { KubeObject, Pod } from '../../api/objects.ts'
import type { FieldError } from '../../api/schema/field-errors.ts'
import { duplicate, FieldPath, forbidden, notFound, required } from '../../api/schema/field-errors.ts'
import { isMirrorPod } from '../../api/static-pods.ts'
import { invalidObject } from '../../api/status.ts'
import type { ResourceCall } from '../requests/request.ts'
import { reject } from '../requests/request.ts'
import { SPEC } from '../strategy/kind-definition.ts'

/**
 * Returns `current` with the ephemeral containers of `submitted`. Rejects the request if those containers are
 * invalid.
 */
export function withEphemeralContainers(
  call: ResourceCall,
  submitted: KubeObject,
  current: KubeObject,
): KubeObject {
  const [pod, old] = [submitted as Pod, current as Pod]
  const errors = isMirrorPod(old)
    ? [forbidden(FieldPath.root(''), 'static pods do not support ephemeral containers')]
    : validateEphemeralContainersUpdate(pod, old)
  if (errors.length > 0) return reject(invalidObject(call.definition, call.route.name, errors))
  const { ephemeralContainers: containers } = pod.spec
  return {
    ...old,
    metadata: { ...old.metadata, resourceVersion: pod.metadata.resourceVersion },
    spec: { ...old.spec, ...(containers === undefined ? {} : { ephemeralContainers: containers }) },
  } as Pod
}

function validateEphemeralContainersUpdate({ spec }: Pod, { spec: oldSpec }: Pod): readonly FieldError[] {
  const path = SPEC.child('ephemeralContainers')
  const errors: FieldError[] = []
  const { ephemeralContainers: containers = [] } = spec
  const existingNames = new Set(
    [...oldSpec.containers, ...(oldSpec.initContainers ?? [])].map(({ name }) => name),
  )
  const targets = new Set(oldSpec.containers.map(({ name }) => name))
  const names = new Set(existingNames)
  containers.forEach((container, index) => {
    const containerPath = path.index(index)
    const { name, image = '', targetContainerName: target = '' } = container
    if (name === '') errors.push(required(containerPath.child('name')))
    else if (names.has(name)) errors.push(duplicate(containerPath.child('name'), name))
    names.add(name)
    if (image === '') errors.push(required(containerPath.child('image')))
    if (target !== '' && !targets.has(target))
      errors.push(notFound(containerPath.child('targetContainerName'), target))
  })
  for (const container of oldSpec.ephemeralContainers ?? []) {
    const updated = containers.find(({ name }) => name === container.name)
    const messagePrefix = `existing ephemeral containers "${container.name}" may not be`
    if (updated === undefined) errors.push(forbidden(path, `${messagePrefix} removed`))
    else if (!semanticEqual(updated, container)) errors.push(forbidden(path, `${messagePrefix} changed`))
  }
  return errors
}
