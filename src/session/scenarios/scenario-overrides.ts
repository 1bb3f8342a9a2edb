// Applies the options of the backend's `open` call to a scenario: cluster size, image overrides, free play,
// and the settings that external clients need.
import type { OpenOptions } from '../protocol/calls.ts'
import type { Scenario } from './scenario-schema.ts'

type ClusterSize = Pick<OpenOptions, 'nodes' | 'etcd' | 'masters' | 'machines'> &
  Pick<Scenario['topology'], 'nodeCpus'>

interface ScenarioOverrides {
  readonly size: ClusterSize
  readonly images: Scenario['topology']['images']
  /** True if the caller sets the cluster's time, as is the case when the cluster serves external clients. */
  readonly hasCustomClock: boolean
  /** True to open only the cluster, without the lesson. */
  readonly isFreePlay: boolean
}

export function applyScenarioOverrides(
  scenario: Scenario,
  { size, images, hasCustomClock, isFreePlay }: ScenarioOverrides,
): Scenario {
  const { topology } = scenario
  const {
    nodes = topology.nodes,
    etcd = topology.etcd,
    masters: controlPlanes = topology.controlPlanes,
  } = size
  return {
    ...scenario,
    topology: {
      ...topology,
      ...size.machines,
      nodeCpus: size.nodeCpus,
      controlPlanes,
      nodes,
      etcd,
      ...(images === undefined ? {} : { images }),
      ...(hasCustomClock ? { watchesAllKinds: true } : {}),
    },
    ...(isFreePlay ? { chapters: [], challenges: [], experiment: undefined } : {}),
  }
}
