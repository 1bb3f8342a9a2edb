// Splits a Pod's name for display in its shape.

import type { PodView } from '../../../session/protocol/views.ts'

/**
 * Returns the workload's name and the Pod's generated suffix. The suffix is empty unless a ReplicaSet,
 * DaemonSet or Job owns the Pod.
 */
export const splitPodName = ({
  name,
  nameParts,
}: Pick<PodView, 'name' | 'nameParts'>): readonly [name: string, suffix: string] => nameParts ?? [name, '']
