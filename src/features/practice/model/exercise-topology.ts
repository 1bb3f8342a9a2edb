// Derives the cluster topology from an exercise.

import type { ScenarioTopology } from '../../../cluster/profiles.ts'
import type { Exercise } from './format/exercise.ts'

/**
 * Uses the typical layout of practice platforms: one control plane node with stacked etcd, on which the
 * learner is root.
 */
export function buildExerciseTopology({
  machines: { cluster, nodes, networkDisks },
  incident,
}: Pick<Exercise, 'machines' | 'incident'>) {
  const images = Object.entries(incident?.memory ?? {}).map(([image, memory]) => [image, { memory }] as const)
  return {
    controlPlanes: 1,
    etcd: 1,
    stacked: true,
    nodes,
    kubeadm: true,
    practice: true,
    ...(cluster === 'k3s' ? { k3s: true } : {}),
    ...(networkDisks && { networkDisks }),
    ...(images.length > 0 ? { images: Object.fromEntries(images) } : {}),
  } as const satisfies ScenarioTopology
}
