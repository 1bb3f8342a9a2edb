// Lists the controllers of kube-controller-manager. To add a controller, create its file and register it
// here.

import type { KubeObject } from '../api/objects.ts'
import type { ResourceRef } from '../api/resources.ts'
import { certificateCleaner } from './certificates/cleaner.ts'
import { certificateSigner } from './certificates/signer.ts'
import { clusterRoleAggregationController } from './cluster-role-aggregation.ts'
import { cronJobController } from './cron-job/index.ts'
import { daemonSetController } from './daemon-set/index.ts'
import { deploymentController } from './deployment/index.ts'
import { disruptionController } from './disruption/index.ts'
import { endpointSliceController } from './endpoint-slice/endpoint-slice.ts'
import { endpointSliceMirroringController } from './endpoint-slice-mirroring.ts'
import { endpointsController } from './endpoints.ts'
import { ephemeralVolumeController } from './ephemeral-volume.ts'
import { createGarbageCollector } from './garbage-collector/garbage-collector.ts'
import { horizontalPodAutoscalerController } from './horizontal-pod-autoscaler/index.ts'
import { ingressAddressController } from './ingress-address.ts'
import { jobController } from './job/index.ts'
import { dnsAddon, kubeadmAddons } from './kubeadm-addons/index.ts'
import { localPathProvisioner } from './local-path-provisioner.ts'
import { namespaceController } from './namespace/namespace.ts'
import { diskControllers } from './network-disks/index.ts'
import { nodeIpamController } from './node-ipam.ts'
import { nodeLifecycleController } from './node-lifecycle/node-lifecycle.ts'
import { persistentVolumeController } from './persistent-volume/index.ts'
import { podGarbageCollector } from './pod-gc.ts'
import { replicaSetController, replicationController } from './replica-set/replica-set.ts'
import { createResourceQuotaController } from './resource-quota.ts'
import { rootCACertPublisher } from './root-ca-cert-publisher.ts'
import { serviceAccountController } from './service-account.ts'
import { serviceAccountTokenController } from './service-account-token.ts'
import { serviceLoadBalancerController } from './service-load-balancer.ts'
import type { Controller } from './shared/controller.ts'
import { createControllerRegistry } from './shared/controller.ts'
import { createControllerManager } from './shared/controller-manager.ts'
import { statefulSetController } from './stateful-set/index.ts'
import { claimProtectionController, volumeProtectionController } from './storage-protection.ts'
import { taintEvictionController } from './taint-eviction.ts'
import { ttlAfterFinishedController } from './ttl-after-finished.ts'

/**
 * @param servedKinds the kinds that the apiserver serves, all of which the garbage collector monitors
 * @param extraKinds kinds that the garbage collector starts to monitor on demand
 */
export const createControllers = (
  servedKinds: readonly ResourceRef<KubeObject>[],
  extraKinds: readonly ResourceRef<KubeObject>[] = [],
): readonly Controller[] =>
  createControllerRegistry([
    certificateCleaner,
    certificateSigner,
    clusterRoleAggregationController,
    cronJobController,
    daemonSetController,
    deploymentController,
    disruptionController,
    endpointSliceController,
    endpointSliceMirroringController,
    endpointsController,
    ephemeralVolumeController,
    createGarbageCollector(servedKinds, extraKinds),
    horizontalPodAutoscalerController,
    ingressAddressController,
    jobController,
    kubeadmAddons,
    dnsAddon,
    localPathProvisioner,
    namespaceController,
    nodeIpamController,
    nodeLifecycleController,
    persistentVolumeController,
    podGarbageCollector,
    replicaSetController,
    replicationController,
    createResourceQuotaController(servedKinds),
    rootCACertPublisher,
    serviceAccountController,
    serviceAccountTokenController,
    serviceLoadBalancerController,
    statefulSetController,
    claimProtectionController,
    volumeProtectionController,
    taintEvictionController,
    ttlAfterFinishedController,
    ...diskControllers,
  ])

export const createDefaultControllerManager = (
  servedKinds: readonly ResourceRef<KubeObject>[],
  extraKinds: readonly ResourceRef<KubeObject>[] = [],
): ReturnType<typeof createControllerManager> =>
  createControllerManager(createControllers(servedKinds, extraKinds))
