// The kubelet's CRI client. It tracks pending calls by ID, so that they can be matched with responses or
// failed when they time out or the runtime disconnects.
import { seconds } from '../../../simulator/micros.ts'
import type { Context } from '../../../simulator/process.ts'
import type { Token } from '../../../simulator/task.ts'
import type { CriCall, CriMethod, CriRequestMessage, CriResult } from '../runtime/cri.ts'
import { formatCriError } from '../runtime/cri.ts'
import type { KubeletState, PendingCriCall } from './kubelet-state.ts'

/** CRI methods that change the runtime's state, and therefore make the Pod's cached runtime status stale. */
export const MUTATING_METHODS: readonly CriMethod[] = [
  'RunPodSandbox',
  'StopPodSandbox',
  'CreateContainer',
  'StartContainer',
  'StopContainer',
  'UpdateContainerResources',
]

type CriFailure = Extract<CriResult, { readonly ok: false }>

export const UNAVAILABLE: CriFailure = Object.freeze({
  ok: false,
  error: Object.freeze({
    code: 'Unavailable',
    message:
      'connection error: desc = "transport: error while dialing: dial unix /run/containerd/containerd.sock: connect: connection refused"',
  }),
})

export const DEADLINE_EXCEEDED: CriFailure = Object.freeze({
  ok: false,
  error: Object.freeze({ code: 'DeadlineExceeded', message: 'context deadline exceeded' }),
})

/** The default of `runtimeRequestTimeout`. */
export const RUNTIME_REQUEST_TIMEOUT = seconds(120)

/** Returns a call's timeout in microseconds, as in k8s.io/cri-client, or null if it has none. */
function getTimeout(call: CriCall): number | null {
  switch (call.method) {
    case 'PullImage':
      return null
    case 'RunPodSandbox':
      return 2 * RUNTIME_REQUEST_TIMEOUT
    case 'StopContainer':
      return RUNTIME_REQUEST_TIMEOUT + seconds(call.timeoutSeconds)
    case 'ExecSync':
      return call.timeoutSeconds === 0 ? null : RUNTIME_REQUEST_TIMEOUT + seconds(call.timeoutSeconds)
    default:
      return RUNTIME_REQUEST_TIMEOUT
  }
}

/** Returns the error of a call to the lost runtime. */
export const formatOutageError = ({ isRuntimeHung }: KubeletState): string =>
  formatCriError((isRuntimeHung ? DEADLINE_EXCEEDED : UNAVAILABLE).error)

export function callRuntime(state: KubeletState, call: CriCall, token: Token, context: Context): void {
  const id = state.nextCriCallId++
  const message: CriRequestMessage = { type: 'cri', id, call }
  const seq = context.send(state.runtime, message)
  const timeout = getTimeout(call)
  const deadline = timeout === null ? null : context.now + timeout
  state.criCalls.set(id, Object.freeze({ token, seq, method: call.method, deadline }))
}

export function takePendingCall(state: KubeletState, id: number): PendingCriCall | undefined {
  const pending = state.criCalls.get(id)
  state.criCalls.delete(id)
  return pending
}

/** Removes and returns the matching calls, so that their responses are ignored if they still arrive. */
export function takePendingCalls(
  state: KubeletState,
  matches: (pending: PendingCriCall) => boolean,
): readonly PendingCriCall[] {
  const calls: PendingCriCall[] = []
  for (const [id, pending] of state.criCalls) {
    if (!matches(pending)) continue
    state.criCalls.delete(id)
    calls.push(pending)
  }
  return calls
}
