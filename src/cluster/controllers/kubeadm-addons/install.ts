// The lazily loaded syncs that install a new cluster's add-ons.

import type { Task } from '../../../simulator/task.ts'
import type { Addons } from '../../client/kubeadm-addons.ts'
import { allAddons, dnsAddons, installAddons } from '../../client/kubeadm-addons.ts'
import type { SyncResult } from '../shared/controller.ts'
import { explain } from '../shared/effects.ts'
import type { Installers } from './index.ts'
import { DNS_ADDON, KUBEADM_ADDONS } from './index.ts'

function* install(addons: Addons): Task<SyncResult> {
  yield* explain({ action: 'install-addons' })
  const error = yield* installAddons(addons)
  return error === null ? undefined : { error }
}

export const ADDON_INSTALLERS: Installers = {
  [KUBEADM_ADDONS]: () => install(allAddons),
  [DNS_ADDON]: () => install(dnsAddons),
}
