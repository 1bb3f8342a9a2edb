// Creates a session's world, the configuration from which its branches build their simulators: the cluster
// for the scenario's topology, and the user's terminal as its client.

import { buildCluster, definitions, getApiAddress } from '../cluster/build-cluster.ts'
import { createClusterNetwork } from '../cluster/network/network.ts'
import type { ScenarioTopology } from '../cluster/profiles.ts'
import { resolveProfile, toClusterTopology } from '../cluster/profiles.ts'
import type { LazyCode } from '../simulator/lazy-code.ts'
import { micros } from '../simulator/micros.ts'
import type { ProcessDefinition } from '../simulator/process.ts'
import { hostName, processId } from '../simulator/process.ts'
import { runLine } from '../tools/terminal/line.ts'
import { terminalProcess } from '../tools/terminal/terminal-process.ts'
import type { BranchWorld } from './history/branch.ts'
import { replaySegment } from './history/segment-replay.ts'
import { apiQpsFor, getScaleLimits } from './scale.ts'
import type { Scenario } from './scenarios/scenario.ts'

/** The name of the host that represents the user's computer. */
const LAPTOP = 'laptop'

/**
 * @param lazyCode The backend's table of lazily loaded code. The backend may add to it after the world is
 * built.
 */
export function createWorld(
  { topology, chapters }: { readonly topology: ScenarioTopology } & Pick<Scenario, 'chapters'>,
  seed: number,
  lazyCode: LazyCode,
  bootTime = micros(0),
): BranchWorld {
  const kubectl = terminalProcess(runLine)
  const profile = resolveProfile(topology)
  return {
    options: {
      definitions: { ...definitions, [kubectl.kind]: kubectl as ProcessDefinition },
      network: createClusterNetwork([LAPTOP]),
      seed,
      lazyCode,
    },
    profile,
    build(simulator) {
      simulator.now = bootTime
      const boot = buildCluster(
        simulator,
        { ...apiQpsFor(topology.nodes), ...toClusterTopology(topology) },
        profile,
      )
      simulator.addHost(hostName(LAPTOP), 'client')
      simulator.spawn(
        processId('kubectl'),
        kubectl.kind,
        hostName(LAPTOP),
        {
          apiserver: getApiAddress(simulator),
          user: 'kubernetes-admin',
          entryMachines: topology.balancer,
          profile,
        },
        boot,
      )
    },
    milestones: chapters.flatMap((chapter) => chapter.milestones),
    scale: getScaleLimits(topology.nodes),
    replaySegment,
  }
}
