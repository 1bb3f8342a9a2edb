// Runs the operator's controller with its Pod's token, reusing the informer and work queue code of
// kube-controller-manager. Models the controller-runtime manager, without leader election and metrics.

import { seconds } from '../../simulator/micros.ts'
import type { Context, Message } from '../../simulator/process.ts'
import { processId } from '../../simulator/process.ts'
import type { HttpResponse } from '../api/http.ts'
import type { ResponseMessage } from '../api/messages.ts'
import type { KubeList, KubeObject } from '../api/objects.ts'
import { objectKey } from '../api/objects.ts'
import type { OperatorImage, RunProgramMessage } from '../api/pod-processes.ts'
import { GATEWAY_CONTROLLER_IMAGE, SHOP_OPERATOR_IMAGE } from '../api/pod-processes.ts'
import { SERVICE_ACCOUNT_PATH } from '../api/service-account.ts'
import { parseServiceAccountToken } from '../api/service-account-token.ts'
import { isStatus } from '../api/status.ts'
import { ControllerRuntime } from '../controllers/shared/controller-manager.ts'
import type { LogWrittenMessage } from '../node/network/access-log.ts'
import type { ProcessEndedMessage } from '../node/runtime/shim.ts'
import { CONTAINER_KEY } from './container.ts'
import { gatewayController } from './gateway/controller.ts'
import type { OperatorDefinition, OperatorState } from './process.ts'
import { shopController } from './shop.ts'

const CACHE_SYNC_TIMEOUT = seconds(120)

type IncomingMessage = RunProgramMessage | ResponseMessage | { readonly type: 'cache-sync-timeout' }

const RUNTIMES: Readonly<Record<OperatorImage, ControllerRuntime>> = {
  [SHOP_OPERATOR_IMAGE]: new ControllerRuntime([shopController], { sharesIdentity: true }),
  [GATEWAY_CONTROLLER_IMAGE]: new ControllerRuntime([gatewayController], { sharesIdentity: true }),
}

export const handleOperator: OperatorDefinition['handle'] = (state, delivery, context) => {
  const message = delivery.message as IncomingMessage
  if (message.type === 'run-program') return startOperator(state, message, context)
  const { container, manager } = state
  if (container === null || manager === null) return
  const controllerRuntime = RUNTIMES[container.image]
  if (message.type === 'cache-sync-timeout') {
    if (!controllerRuntime.client.hasSynced(manager))
      exitWithError(state, 'timed out waiting for the caches to sync', context)
    return
  }
  if (message.type === 'response') log(state, formatLogLine(message.response), context)
  controllerRuntime.handle(manager, delivery, context)
}

function startOperator(
  state: OperatorState,
  { container, access }: RunProgramMessage,
  context: Context,
): void {
  state.container = container
  if (access === null) {
    const reason = `open ${SERVICE_ACCOUNT_PATH}/token: no such file or directory`
    return exitWithError(state, `unable to load in-cluster configuration: ${reason}`, context)
  }
  const { apiserver, token } = access
  // The apiserver authenticates the token. The user name is only for display.
  const user = parseServiceAccountToken(token)?.user ?? 'system:anonymous'
  const controllerRuntime = RUNTIMES[container.image]
  const options = { userAgent: container.image, headers: { authorization: `Bearer ${token}` } }
  state.manager = controllerRuntime.init(controllerRuntime.client.init(apiserver, user, options), {})
  log(state, `INFO starting as ${user}`, context)
  controllerRuntime.startControllers(state.manager, context)
  state.manager.controllers[0]?.memory.set(CONTAINER_KEY, Object.freeze({ ...container }))
  context.timer(CACHE_SYNC_TIMEOUT, { type: 'cache-sync-timeout' })
}

/** Formats the log line for an apiserver response. Returns null if the response only opens a watch. */
function formatLogLine({ status, body }: HttpResponse): string | null {
  if (status >= 400) return `ERROR ${isStatus(body) ? body.message : status}`
  const object = body as KubeObject | KubeList | null | undefined
  if (object?.kind === undefined) return null
  if ('items' in object)
    return `INFO listed ${object.kind.replace(/sList$/, 'ses').replace(/List$/, 's')}: ${object.items.length}`
  return `INFO ${status === 201 ? 'created' : 'updated'} ${object.kind} ${objectKey(object)}`
}

const sendToContainerd = (message: Message, context: Context): void =>
  void context.send(processId(`${context.host}/containerd`), message)

function log({ container }: OperatorState, line: string | null, context: Context): void {
  if (container === null || line === null) return
  const message: LogWrittenMessage = { type: 'written', container: container.id, text: `${line}\n` }
  sendToContainerd(message, context)
}

function exitWithError(state: OperatorState, reason: string, context: Context): void {
  if (state.container === null) return
  log(state, `ERROR ${reason}`, context)
  const { podUid, name } = state.container
  const message: ProcessEndedMessage = {
    type: 'process-ended',
    podUid,
    container: name,
    exitCode: 1,
    reason: '',
  }
  sendToContainerd(message, context)
}
