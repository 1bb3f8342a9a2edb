// The lazy module `node`.

import { withComponentFailure } from '../../../cluster/images/component-failure.ts'
import { handleDatabaseRequest } from '../../../cluster/images/databases/server.ts'
import { handleEngineMessage } from '../../../cluster/node/docker/engine.ts'
import { probeComponent } from '../../../cluster/node/kubelet/containers/component-probe.ts'
import { readApiserverAddress } from '../../../cluster/node/kubelet/node/kubeconfig.ts'
import { serveNodeRequest } from '../../../cluster/node/kubelet/node/node-api.ts'
import * as resizing from '../../../cluster/node/kubelet/pods/pod-resize.ts'
import * as networkDisks from '../../../cluster/node/kubelet/volumes/network-disks.ts'
import type { NodeModule } from '../../../cluster/node/lazy.ts'
import { buildInitialFiles } from '../../../cluster/node/machine/installation.ts'
import { buildControlPlaneManifests } from '../../../cluster/node/machine/kubeadm-manifests.ts'
import { buildBaseFiles, handleSystemd } from '../../../cluster/node/machine/systemd.ts'
import {
  startComponent,
  validateComponent,
  withFlagWarnings,
} from '../../../cluster/node/runtime/component-command.ts'
import { DISK_FILES } from '../../../cluster/node/runtime/programs/disk-files.ts'
import { LAZY_TOOLS } from '../../../tools/programs/lazy.ts'

export const NODE: NodeModule = {
  handleSystemd,
  handleEngineMessage,
  handleDatabaseRequest,
  diskFiles: DISK_FILES,
  getInstalledFiles: (code, ...args) => code.get(LAZY_TOOLS).getInstalledFiles(...args),
  buildBaseFiles,
  buildInitialFiles,
  buildControlPlaneManifests,
  validateComponent,
  withComponentFailure,
  withFlagWarnings,
  startComponent,
  probeComponent,
  readApiserverAddress,
  serveNodeRequest,
  resizing,
  networkDisks,
}
