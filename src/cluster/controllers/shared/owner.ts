// Finds the owner of an object, with its key in the caches.
import type { KubeObject, ObjectKey, OwnerReference } from '../../api/objects.ts'
import { keyOf } from '../../api/objects.ts'
import { controllerOf } from '../../api/owner-references.ts'

export interface Owner {
  readonly reference: OwnerReference
  /** The key of an owner in the object's own namespace. */
  readonly key: ObjectKey
  readonly namespace: string
}

// cache: by a list of references, which everything shares that was made from one template. An estimated 2 % of a large start.
const owners = new WeakMap<readonly OwnerReference[], Owner>()

/** The owner that controls an object. */
export function ownerOf(object: KubeObject): Owner | undefined {
  const { ownerReferences, namespace = '' } = object.metadata
  if (ownerReferences === undefined) return undefined
  const known = owners.get(ownerReferences)
  if (known?.namespace === namespace) return known
  const reference = controllerOf(object)
  if (reference === undefined) return undefined
  const owner: Owner = { reference, key: keyOf(namespace, reference.name), namespace }
  if (Object.isFrozen(ownerReferences)) owners.set(ownerReferences, owner)
  return owner
}
