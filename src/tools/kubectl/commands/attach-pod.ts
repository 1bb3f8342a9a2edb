// The attach step of `kubectl run -it`: waits for the new Pod, attaches to it, and deletes it afterwards with
// `--rm`. If the Pod terminates before the connection is established, its log is printed instead. Models
// handleAttachPod in kubectl/pkg/cmd/run.

import { PODS } from '../../../cluster/api/resources.ts'
import { api } from '../../../cluster/client/index.ts'
import type { JsonObject } from '../../../simulator/json.ts'
import type { Task } from '../../../simulator/task.ts'
import { print } from '../../shared/effects.ts'
import { apiFailure, CommandFailure, failure } from '../../shared/failure.ts'
import { asJsonObject, getArray, getString, nameOf, namespaceOf } from '../../shared/fields.ts'
import { attachOrPrintLog, TERMINAL_INPUT } from '../../shared/streams.ts'
import type { Invocation } from '../command.ts'
import type { Target } from '../objects.ts'
import { parseTargets } from '../objects.ts'
import { computeDeadline, retryWithBackoff, waitFor } from '../wait-for.ts'
import { printAttachNotice } from './attach-notice.ts'

export function* handleAttachPod(invocation: Invocation, createdPod: JsonObject): Task<void> {
  const { flags } = invocation
  const name = nameOf(createdPod)
  const namespace = namespaceOf(createdPod) ?? invocation.namespace
  const [target] = yield* parseTargets({ ...invocation, namespace }, [`pod/${name}`])
  if (target === undefined) return
  try {
    yield* waitAndAttach(invocation, target, namespace)
  } finally {
    if (flags.bool('rm')) {
      const deleted = yield* api.delete(PODS, namespace, name)
      if (deleted.ok && !flags.bool('quiet'))
        yield* print(`pod "${name}" deleted from ${namespace} namespace\n`)
      yield* waitFor(target, (object) => object === null, yield* computeDeadline('', '1m'), retryWithBackoff)
    }
  }
}

const isReadyOrFinished = (pod: JsonObject): boolean =>
  ['Succeeded', 'Failed'].includes(getString(pod, 'status', 'phase')) ||
  getArray(pod, 'status', 'conditions').some(
    (condition) => getString(condition, 'type') === 'Ready' && getString(condition, 'status') === 'True',
  )

function* waitAndAttach({ flags, stdin }: Invocation, target: Target, namespace: string): Task<void> {
  const { name } = target
  const deadline = yield* computeDeadline(flags.text('pod-running-timeout'), '1m')
  let pod: JsonObject = {}
  const hasStarted = yield* waitFor(
    target,
    (object) => {
      pod = object ?? {}
      return object === null || isReadyOrFinished(pod)
    },
    deadline,
    retryWithBackoff,
  )
  if (!hasStarted) throw failure('timed out waiting for the condition')
  const [container] = getArray(pod, 'spec', 'containers')
  const isStdinOpen = flags.bool('stdin')
  const usesTty = flags.bool('tty') && stdin === null
  const isRunning = getString(pod, 'status', 'phase') === 'Running'
  if (isRunning && flags.bool('tty')) yield* printAttachNotice(flags)
  const input = isStdinOpen ? (stdin ?? TERMINAL_INPUT) : null
  const exitCode = yield* attachOrPrintLog({
    pod,
    container: getString(container, 'name'),
    input,
    terminal: usesTty,
  })
  if (getString(pod, 'spec', 'restartPolicy') !== 'Never') {
    const reattachCommand = `kubectl attach ${name} -c ${name} -i -t`
    yield* print(`Session ended, resume using '${reattachCommand}' command when the pod is running\n`)
  } else if (exitCode !== 0) {
    const result = yield* api.get(PODS, namespace, name)
    if (!result.ok) throw apiFailure(result.status)
    const [status] = getArray(asJsonObject(result.object), 'status', 'containerStatuses')
    const reason = getString(status, 'state', 'terminated', 'reason') || 'Error'
    throw new CommandFailure(`pod ${namespace}/${name} terminated (${reason})\n`, exitCode)
  }
}
