// The code that arrives later; see `machine-parts.ts`.
import { withProblem } from '../../images/component-problem.ts'
import { askComponent } from '../kubelet/containers/component-probe.ts'
import { addressToldTo } from '../kubelet/node/kubeconfig.ts'
import { answerOfNode } from '../kubelet/node/node-api.ts'
import * as resizing from '../kubelet/pods/pod-resize.ts'
import type { MachineParts } from '../lazy-machine.ts'
import { mistakeOf, startComponent } from '../runtime/component-command.ts'
import { firstFiles } from './installation.ts'
import { controlPlaneManifests } from './kubeadm-manifests.ts'
import { systemd } from './systemd.ts'

export const MACHINE_PARTS: MachineParts = {
  systemd,
  firstFiles,
  controlPlaneManifests,
  mistakeOf,
  withProblem,
  startComponent,
  askComponent,
  addressToldTo,
  answerOfNode,
  resizing,
}
