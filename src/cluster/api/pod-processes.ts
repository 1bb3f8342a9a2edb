// A program in a Pod that watches the apiserver runs as a separate simulator process for the lifetime of its
// container. This file defines the IDs of these Pod processes and the message that starts one.

import type { Address } from '../../simulator/address.ts'
import type { Message, ProcessId } from '../../simulator/process.ts'
import { processId } from '../../simulator/process.ts'

/** The process kind of Pod processes. */
export const OPERATOR_KIND = 'operator'

/** The last path segment of the image that runs `operators/shop.ts`. */
export const SHOP_OPERATOR_IMAGE = 'shop-operator'

/** The last path segment of the image that runs `operators/gateway/controller.ts`. */
export const GATEWAY_CONTROLLER_IMAGE = 'nginx-gateway-fabric'

export type OperatorImage = typeof SHOP_OPERATOR_IMAGE | typeof GATEWAY_CONTROLLER_IMAGE

export const isOperatorImage = (name: string): name is OperatorImage =>
  name === SHOP_OPERATOR_IMAGE || name === GATEWAY_CONTROLLER_IMAGE

/**
 * Builds an ID such as `node-1/default/web/operator`. A Pod has at most one such process, because a second
 * one would need the same port.
 */
export const podProcessId = (host: string, namespace: string, pod: string): ProcessId =>
  processId(`${host}/${namespace}/${pod}/${OPERATOR_KIND}`)

const SUFFIX = `/${OPERATOR_KIND}`

export const isPodProcess = (id: string): boolean => id.endsWith(SUFFIX)

/** Returns the `namespace/name` of the Pod in which a Pod process runs. */
export const getProcessPodKey = (id: string): string => id.split('/').slice(1, 3).join('/')

/** Sent by the container runtime to give a new Pod process its container's identity and credentials. */
export interface RunProgramMessage extends Message {
  readonly type: 'run-program'
  readonly container: {
    readonly id: string
    readonly name: string
    readonly image: OperatorImage
    readonly podUid: string
    readonly namespace: string
    readonly podIP: string
  }
  /** Null if the container has no ServiceAccount token. */
  readonly access: { readonly apiserver: Address; readonly token: string } | null
}
