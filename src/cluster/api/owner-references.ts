// Owner references: finds the controller of an object, after apimachinery's metav1.GetControllerOf.
import type { KubeObject, OwnerReference } from './objects.ts'

/** The reference that a controller puts on its objects; deletion of the owner waits for the object. */
export function controllerRef(owner: KubeObject): OwnerReference {
  return {
    apiVersion: owner.apiVersion,
    kind: owner.kind,
    name: owner.metadata.name,
    uid: owner.metadata.uid,
    controller: true,
    blockOwnerDeletion: true,
  }
}

export function controllerOf(object: KubeObject): OwnerReference | undefined {
  const { ownerReferences } = object.metadata
  if (ownerReferences === undefined) return undefined
  for (let i = 0; i < ownerReferences.length; i++) {
    const reference = ownerReferences[i]
    if (reference?.controller === true) return reference
  }
  return undefined
}

/** Compares the uid. An owner that was deleted and created again with the same name is another owner. */
export function isControlledBy(object: KubeObject, owner: KubeObject): boolean {
  return controllerOf(object)?.uid === owner.metadata.uid
}
