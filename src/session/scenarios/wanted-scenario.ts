// Adapts a scenario to the options of `open`: another size, other images, or a cluster for other people's programs.
import type { OpenOptions } from '../protocol/calls.ts'
import type { Scenario } from './scenario-schema.ts'

type Size = Pick<OpenOptions, 'nodes' | 'etcd' | 'masters' | 'machines'>

interface Wanted {
  readonly size: Size
  readonly images: Scenario['topology']['images']
  /** True if the cluster has a time of its own, as it has for other people's programs. */
  readonly isTimed: boolean
  /** True for the cluster alone, without the lesson. */
  readonly isFree: boolean
}

export function wantedScenario(own: Scenario, { size, images, isTimed, isFree }: Wanted): Scenario {
  const { topology } = own
  const { nodes = topology.nodes, etcd = topology.etcd, masters = topology.controlPlanes } = size
  return {
    ...own,
    topology: {
      ...topology,
      ...size.machines,
      controlPlanes: masters,
      nodes,
      etcd,
      ...(images === undefined ? {} : { images }),
      ...(isTimed ? { watchesAllKinds: true } : {}),
    },
    ...(isFree ? { chapters: [], challenges: [], experiment: undefined } : {}),
  }
}
