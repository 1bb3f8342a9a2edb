// The lazy module `controllers`.

import { syncSigningRequest } from '../controllers/certificates/sync-signing-request.ts'
import { syncCronJob } from '../controllers/cron-job/sync-cron-job.ts'
import { syncDaemonSet } from '../controllers/daemon-set/sync-daemon-set.ts'
import { syncBudget } from '../controllers/disruption/sync-budget.ts'
import { syncAutoscaler } from '../controllers/horizontal-pod-autoscaler/sync-autoscaler.ts'
import { syncJob } from '../controllers/job/sync-job.ts'
import { ADDON_INSTALLERS } from '../controllers/kubeadm-addons/install.ts'
import { syncNamespace } from '../controllers/namespace/sync-namespace.ts'
import { DISK_CONTROLLER_CODE } from '../controllers/network-disks/code.ts'
import { syncClaim } from '../controllers/persistent-volume/claim.ts'
import { syncVolume } from '../controllers/persistent-volume/volume.ts'
import type { ControllersModule } from '../controllers/shared/lazy.ts'
import { syncStatefulSet } from '../controllers/stateful-set/sync-stateful-set.ts'
import { handleOperator } from '../operators/run-operator.ts'
import { handleProber } from '../prober/requests.ts'

export const CONTROLLERS: ControllersModule = {
  syncs: {
    ...ADDON_INSTALLERS,
    syncAutoscaler,
    syncBudget,
    syncClaim,
    syncCronJob,
    syncDaemonSet,
    syncJob,
    syncNamespace,
    syncSigningRequest,
    syncStatefulSet,
    syncVolume,
  },
  disks: DISK_CONTROLLER_CODE,
  handleOperator,
  handleProber,
}
