// Writes each Ingress's address to its status, as an ingress controller does. Routing is implemented in
// `node/network/ingress.ts`. As in a real cluster, an Ingress gets no address and no Event unless a
// controller Pod is running. The exception is a managed cluster, where the provider's load balancer serves
// every IngressClass.

import type { Task } from '../../simulator/task.ts'
import type { Ingress } from '../api/groups/networking.ts'
import { INGRESS_CLASSES, INGRESSES } from '../api/groups/networking.ts'
import { findIngressController, servesIngress } from '../api/ingress-classes.ts'
import type { Pod, Service } from '../api/objects.ts'
import { objectKey } from '../api/objects.ts'
import { readClusterProfile } from '../api/profile.ts'
import { PODS, SERVICES } from '../api/resources.ts'
import { api, failedWith, recordEvent, sleep } from '../client/index.ts'
import { INGRESS_ADDRESS } from '../network/addresses.ts'
import type { Controller, SyncResult } from './shared/controller.ts'
import { cache } from './shared/effects.ts'
import { podInformer, serviceInformer } from './shared/informers.ts'
import { isReady } from './shared/pod-state.ts'

/** How long the controller takes to reload its rules. */
const RELOAD_MICROS = 2_000_000
/** The retry interval while the IngressClass or the controller's address is missing. */
const RETRY_MICROS = 5_000_000

const isReadyControllerPod = (pod: Pod): boolean =>
  findIngressController(pod.spec.containers) !== undefined && isReady(pod)

const lacksAddress = ({ status }: Ingress): boolean => (status.loadBalancer?.ingress ?? []).length === 0

/** An edited Ingress is rechecked because its class may have changed. */
const mayNeedUpdate = (ingress: Ingress): boolean =>
  lacksAddress(ingress) || (ingress.metadata.generation ?? 1) > 1

export const ingressAddressController: Controller = {
  name: 'ingress-controller',
  serviceAccount: 'ingress-nginx',
  component: 'nginx-ingress-controller',
  workers: 1,
  informers: [{ ref: INGRESSES }, podInformer, serviceInformer],
  subscribesTo: [INGRESSES, PODS],
  onChange({ type, object }, tools) {
    if (type === 'delete') return
    const isIngress = object.kind === INGRESSES.kind
    if (!isIngress && !isReadyControllerPod(object as Pod)) return
    for (const ingress of isIngress ? [object as Ingress] : tools.list(INGRESSES))
      if (mayNeedUpdate(ingress)) tools.enqueue(objectKey(ingress))
  },
  sync,
}

/**
 * Returns the address at which clients reach the controller, or a retry delay in microseconds. Returns
 * undefined if no controller is running, and null if the Ingress has an address but is no longer served by
 * any controller.
 */
function* resolveAddress(ingress: Ingress): Task<string | number | null | undefined> {
  if ((yield* readClusterProfile()).hasManagedIngress === true) return INGRESS_ADDRESS
  const pods = (yield* cache.list(PODS)).filter(isReadyControllerPod)
  if (pods.length === 0) return undefined
  const name = ingress.spec.ingressClassName
  const classResult = name === undefined ? undefined : yield* api.get(INGRESS_CLASSES, null, name)
  if (classResult?.ok === false && !failedWith(classResult, 'NotFound')) return RETRY_MICROS
  const ingressClass = classResult?.ok ? classResult.object : undefined
  const pod = pods.find(({ spec }) => {
    const controller = findIngressController(spec.containers)
    return controller !== undefined && servesIngress(controller, ingress, ingressClass)
  })
  if (pod === undefined) return lacksAddress(ingress) ? RETRY_MICROS : null
  const exposesController = ({ metadata, spec }: Service): boolean =>
    metadata.namespace === pod.metadata.namespace &&
    spec.type === 'LoadBalancer' &&
    Object.entries(spec.selector ?? {}).every(([label, value]) => pod.metadata.labels?.[label] === value)
  const service = (yield* cache.list(SERVICES)).find(exposesController)
  if (service === undefined) return pod.status.hostIP
  return service.status.loadBalancer?.ingress?.[0]?.ip ?? RETRY_MICROS
}

function* sync(key: string): Task<SyncResult> {
  const ingress = yield* cache.get(INGRESSES, key)
  if (ingress === undefined || !mayNeedUpdate(ingress)) return undefined
  const addressOrDelay = yield* resolveAddress(ingress)
  if (addressOrDelay === undefined) return undefined
  // An existing address is removed once no controller serves the Ingress, but is never replaced.
  const keepsAddress = addressOrDelay !== null && !lacksAddress(ingress)
  if (keepsAddress) return undefined
  if (typeof addressOrDelay === 'number') return { requeueAfterMicros: addressOrDelay }
  yield* recordEvent({ object: ingress, type: 'Normal', reason: 'Sync', message: 'Scheduled for sync' })
  yield* sleep(RELOAD_MICROS)
  const { namespace = null, name } = ingress.metadata
  const status = { loadBalancer: { ingress: addressOrDelay === null ? null : [{ ip: addressOrDelay }] } }
  const patched = yield* api.patch(INGRESSES, namespace, name, 'merge', { status }, 'status')
  if (patched.ok || failedWith(patched, 'NotFound')) return undefined
  return { error: patched.status.message ?? 'patch failed' }
}
