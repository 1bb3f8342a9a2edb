// Installs kube-proxy and CoreDNS when a cluster is first created, like the last phase of `kubeadm init`.
// Models cmd/kubeadm/app/phases/addons, uploadconfig and bootstraptoken/clusterinfo, without their
// ClusterRoles.

import type { Task } from '../../../simulator/task.ts'
import { buildObjectKey } from '../../api/objects.ts'
import type { Controller, SyncResult } from '../shared/controller.ts'
import { namespaceInformer } from '../shared/informers.ts'
import { lazySync } from '../shared/lazy.ts'

export const KUBEADM_ADDONS = 'kubeadm-addons'
/** Installs only CoreDNS, for clusters that were not created by kubeadm. */
export const DNS_ADDON = 'coredns-addon'

const NAMESPACE = 'kube-system'

export type Installers = Readonly<Record<typeof KUBEADM_ADDONS | typeof DNS_ADDON, () => Task<SyncResult>>>

const createInstaller = (name: keyof Installers): Controller => ({
  name,
  isOptional: true,
  isClusterSetup: true,
  serviceAccount: 'kubeadm',
  component: 'kubeadm',
  workers: 1,
  informers: [namespaceInformer],
  subscribesTo: [namespaceInformer.ref],
  onChange({ type, object }, tools) {
    if (type === 'add' && object.metadata.name === NAMESPACE)
      tools.enqueue(buildObjectKey(NAMESPACE, 'coredns'))
  },
  sync: lazySync(name),
})

export const kubeadmAddons = createInstaller(KUBEADM_ADDONS)
export const dnsAddon = createInstaller(DNS_ADDON)
