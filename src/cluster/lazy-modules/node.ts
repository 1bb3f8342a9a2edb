// The lazy module `node`.

import { withComponentFailure } from '../images/component-failure.ts'
import { handleDatabaseRequest } from '../images/databases/server.ts'
import { handleEngineMessage } from '../node/docker/engine.ts'
import { probeComponent } from '../node/kubelet/containers/component-probe.ts'
import { readApiserverAddress } from '../node/kubelet/node/kubeconfig.ts'
import { serveNodeRequest } from '../node/kubelet/node/node-api.ts'
import * as resizing from '../node/kubelet/pods/pod-resize.ts'
import * as networkDisks from '../node/kubelet/volumes/network-disks.ts'
import type { NodeModule } from '../node/lazy.ts'
import { buildInitialFiles } from '../node/machine/installation.ts'
import { buildControlPlaneManifests } from '../node/machine/kubeadm-manifests.ts'
import { buildBaseFiles, handleSystemd } from '../node/machine/systemd.ts'
import { startComponent, validateComponent, withFlagWarnings } from '../node/runtime/component-command.ts'
import { DISK_FILES } from '../node/runtime/programs/disk-files.ts'

/** `getInstalledFiles` comes from the command-line tools. */
export const NODE: Omit<NodeModule, 'getInstalledFiles'> = {
  handleSystemd,
  handleEngineMessage,
  handleDatabaseRequest,
  diskFiles: DISK_FILES,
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
