// The parts of machines that only logins, clusters from kubeadm, direct questions to a kubelet and Pods with new resources need.
// Their code arrives before any of these, and is the same whenever it comes.
import type { Message, ProcessDefinition } from '../../kernel/process.ts'
import type { withProblem } from '../images/component-problem.ts'
import type { askComponent } from './kubelet/containers/component-probe.ts'
import type { addressToldTo } from './kubelet/node/kubeconfig.ts'
import type { answerOfNode } from './kubelet/node/node-api.ts'
import type * as resizing from './kubelet/pods/pod-resize.ts'
import type { firstFiles } from './machine/installation.ts'
import type { controlPlaneManifests } from './machine/kubeadm-manifests.ts'
import type { SystemdState } from './machine/machine-state.ts'
import type { mistakeOf, startComponent } from './runtime/component-command.ts'

type Systemd = ProcessDefinition<SystemdState, object, Message>

export interface MachineParts {
  readonly systemd: Systemd
  readonly firstFiles: typeof firstFiles
  readonly controlPlaneManifests: typeof controlPlaneManifests
  readonly mistakeOf: typeof mistakeOf
  readonly withProblem: typeof withProblem
  readonly startComponent: typeof startComponent
  readonly askComponent: typeof askComponent
  readonly addressToldTo: typeof addressToldTo
  readonly answerOfNode: typeof answerOfNode
  readonly resizing: typeof resizing
}

// cache: code, at most these parts. It is the same whenever it comes.
const arrived: { parts?: MachineParts } = {}

export const machinePartsArrive = (parts: MachineParts): void => {
  arrived.parts = parts
}

export function machineParts(): MachineParts {
  const { parts } = arrived
  if (parts === undefined)
    throw new Error('loadTools has to finish before a login, and before a cluster from kubeadm')
  return parts
}

/** Begins at the first login to its machine. */
export const systemd: Systemd = {
  kind: 'systemd',
  init: (id, config, start) => machineParts().systemd.init(id, config, start),
  handle: (state, delivery, context) => machineParts().systemd.handle(state, delivery, context),
}
