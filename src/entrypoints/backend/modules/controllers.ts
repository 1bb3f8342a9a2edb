// The lazy module `controllers`.

import { syncSigningRequest } from '../../../cluster/controllers/certificates/sync-signing-request.ts'
import { syncCronJob } from '../../../cluster/controllers/cron-job/sync-cron-job.ts'
import { syncDaemonSet } from '../../../cluster/controllers/daemon-set/sync-daemon-set.ts'
import { syncBudget } from '../../../cluster/controllers/disruption/sync-budget.ts'
import { syncAutoscaler } from '../../../cluster/controllers/horizontal-pod-autoscaler/sync-autoscaler.ts'
import { syncJob } from '../../../cluster/controllers/job/sync-job.ts'
import { ADDON_INSTALLERS } from '../../../cluster/controllers/kubeadm-addons/install.ts'
import { syncNamespace } from '../../../cluster/controllers/namespace/sync-namespace.ts'
import { DISK_CONTROLLER_CODE } from '../../../cluster/controllers/network-disks/code.ts'
import { syncClaim } from '../../../cluster/controllers/persistent-volume/claim.ts'
import { syncVolume } from '../../../cluster/controllers/persistent-volume/volume.ts'
import type { ControllersModule } from '../../../cluster/controllers/shared/lazy.ts'
import { syncStatefulSet } from '../../../cluster/controllers/stateful-set/sync-stateful-set.ts'
import { handleOperator } from '../../../cluster/operators/run-operator.ts'
import { handleProber } from '../../../cluster/prober/requests.ts'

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
