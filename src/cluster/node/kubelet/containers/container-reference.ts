// The reference in Events about a container: its Pod, and the container's place in the spec.
import { named } from '../../../api/frozen-lists.ts'
import type { ObjectReference, Pod } from '../../../api/objects.ts'

export function containerReference({ metadata, spec }: Pod, container: string): ObjectReference {
  const { namespace, name, uid, resourceVersion } = metadata
  const { initContainers, ephemeralContainers } = spec
  const isInit = initContainers !== undefined && named(initContainers, container) !== undefined
  const isAdded = ephemeralContainers !== undefined && named(ephemeralContainers, container) !== undefined
  const list = isInit ? 'initContainers' : isAdded ? 'ephemeralContainers' : 'containers'
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    namespace,
    name,
    uid,
    resourceVersion,
    fieldPath: ['spec.', list, '{', container, '}'].join(''),
  }
}
