// Sends the network requests of programs on a node and in its containers. The runtime handles them because it
// also runs all programs in containers.

import { applyHostsFile } from '../../../linux/files/hosts-file.ts'
import type { ProgramEffect } from '../../../linux/shell/system.ts'
import type { DnsResponse, NetworkResponse } from '../../../linux/sockets/requests.ts'
import type { Context, Delivery } from '../../../simulator/process.ts'
import type { Token } from '../../../simulator/task.ts'
import { getMachineAddress } from '../../api/machine-names.ts'
import { networkProcessOf } from '../../network/addresses.ts'
import {
  createPendingRequests,
  isNetworkResponse,
  matchResponse,
  sendDnsRequest,
  sendNetworkRequest,
} from '../../network/pending-requests.ts'
import type { ClientRequestDueMessage } from '../../network/request-streams.ts'
import {
  handleClientRequestDue,
  handleRequestStreamMessage,
  isRequestStreamMessage,
} from '../../network/request-streams.ts'
import type { RequestSender } from '../../network/traffic.ts'
import { readHostsFile } from './programs/container-system.ts'
import type { ContainerdState, ProgramRequests } from './runtime-state.ts'
import type { SandboxRecord } from './store.ts'

/** Returns the request state of this node's programs, creating it on first use. */
function ensureProgramRequests(state: ContainerdState, context: Context): ProgramRequests {
  state.programRequests ??= { pendingRequests: createPendingRequests(context.now), streams: {} }
  return state.programRequests
}

/** Returns the network identity of a sandbox's Pod. A host-network Pod uses the node's IP address. */
export function getSandboxClient({ status, config }: SandboxRecord, node: string): RequestSender {
  const { namespace, name } = status.metadata
  const address = status.hostNetwork ? getMachineAddress(node) : status.ip
  const resolverOverride = config.dnsConfig === undefined ? {} : { resolver: config.dnsConfig }
  return { address, pod: `${namespace}/${name}`, ...resolverOverride }
}

/**
 * Returns the network identity of the Pod `namespace/name`, or of the node if `pod` is empty. Returns null if
 * the Pod has no ready sandbox.
 */
export function findPodClient({ disk }: ContainerdState, pod: string, node: string): RequestSender | null {
  if (pod === '') return { address: getMachineAddress(node), pod }
  for (const sandbox of disk.sandboxes.values()) {
    const client = getSandboxClient(sandbox, node)
    if (sandbox.status.state === 'SANDBOX_READY' && client.pod === pod) return client
  }
  return null
}

/** Returns the `namespace/name` of a Pod outside `kube-system` with a ready sandbox on this node, or null. */
export function findWorkloadPod({ disk }: ContainerdState): string | null {
  for (const { status } of disk.sandboxes.values()) {
    const { namespace, name } = status.metadata
    if (status.state === 'SANDBOX_READY' && namespace !== 'kube-system') return `${namespace}/${name}`
  }
  return null
}

/** A stream's client is the node, or a workload Pod if `inPods` is set. Null if there is no such Pod. */
function findStreamClient(
  state: ContainerdState,
  { inPods }: ClientRequestDueMessage,
  node: string,
): RequestSender | null {
  const pod = inPods === true ? findWorkloadPod(state) : ''
  return pod === null ? null : findPodClient(state, pod, node)
}

/** Sends a request or DNS query for a program in a container. The program's task waits for the response. */
export function sendProgramRequest(
  state: ContainerdState,
  container: string,
  sandbox: SandboxRecord,
  effect: Extract<ProgramEffect, { effect: 'program-request' | 'program-resolve' }>,
  token: Token,
  context: Context,
): void {
  const { pendingRequests } = ensureProgramRequests(state, context)
  const { host } = context
  const client = getSandboxClient(sandbox, host)
  if (effect.effect === 'program-request') {
    const request = applyHostsFile(readHostsFile(state, container, sandbox), effect.request)
    sendNetworkRequest(pendingRequests, client, networkProcessOf(host), request, token, context)
  } else sendDnsRequest(pendingRequests, client, networkProcessOf(host), effect.question, token, context)
}

/**
 * Handles a delivery if it concerns program requests, and returns whether it did. `onResponse` resumes the
 * waiting task.
 */
export function handleProgramRequests(
  state: ContainerdState,
  delivery: Delivery,
  context: Context,
  onResponse: (token: Token, response: NetworkResponse | DnsResponse) => void,
): boolean {
  const programRequests = ensureProgramRequests(state, context)
  if (isNetworkResponse(delivery)) {
    const match = matchResponse(programRequests.pendingRequests, delivery, context)
    if (match !== null && match.waiter !== null) onResponse(match.waiter, match.response)
    return true
  }
  const { host } = context
  // It is this node's turn in a request stream (see `request-streams.ts`).
  if (delivery.type === 'client-request-due') {
    const dueRequest = delivery as Delivery<ClientRequestDueMessage>
    const client = findStreamClient(state, dueRequest.message, host)
    if (client === null) return true
    handleClientRequestDue(dueRequest, context, (request, stream) =>
      sendNetworkRequest(
        programRequests.pendingRequests,
        client,
        networkProcessOf(host),
        request,
        null,
        context,
        stream,
      ),
    )
    return true
  }
  if (!isRequestStreamMessage(delivery)) return false
  handleRequestStreamMessage(programRequests.streams, delivery, context, ({ request, pod }, stream) => {
    const client = findPodClient(state, pod, host)
    if (client === null) return false
    sendNetworkRequest(
      programRequests.pendingRequests,
      client,
      networkProcessOf(host),
      request,
      null,
      context,
      stream,
    )
    return true
  })
  return true
}
