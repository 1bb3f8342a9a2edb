// `kubectl debug` adds an ephemeral container to a running Pod, copies a Pod, or starts a Pod on a node.
// Models kubectl/pkg/cmd/debug.

import { randomSuffix } from '../../../cluster/api/names.ts'
import { NODES, PODS } from '../../../cluster/api/resources.ts'
import { api } from '../../../cluster/client/index.ts'
import { step } from '../../../linux/shell/system.ts'
import type { Json, JsonObject } from '../../../simulator/json.ts'
import type { Task } from '../../../simulator/task.ts'
import { print, printError } from '../../shared/effects.ts'
import { apiFailure, failure, usageError } from '../../shared/failure.ts'
import { getArray, getMap, getNumber, getString, nameOf } from '../../shared/fields.ts'
import { attachOrPrintLog, TERMINAL_INPUT } from '../../shared/streams.ts'
import type { Invocation } from '../command.ts'
import type { ResourceInfo, Target } from '../objects.ts'
import { createObject, forEachObject, resolveManifestTarget, toObjectTarget } from '../objects.ts'
import { retryWithBackoff, waitFor } from '../wait-for.ts'
import { printAttachNotice } from './attach-notice.ts'
import {
  buildEphemeralContainer,
  buildEphemeralContainerPatch,
  buildNodeDebugPod,
  buildPodCopy,
} from './debug-pods.ts'
import type { DebugProfile } from './debug-profiles.ts'
import { resolveProfile } from './debug-profiles.ts'

const LEGACY_WARNING =
  '--profile=legacy is deprecated and will be removed in the future. It is recommended to explicitly specify a profile, for example "--profile=general".\n'
const NON_ROOT_WARNING =
  'Warning: Non-root user is configured for the entire target Pod, and some capabilities granted by debug profile may not work. Please consider using "--custom" with a custom profile that specifies "securityContext.runAsUser: 0".\n'

export function* runDebug(invocation: Invocation): Task<void> {
  const profile = resolveProfile(invocation)
  checkFlags(invocation)
  const { args, flags } = invocation
  const targetContainer = flags.text('target')
  if (targetContainer !== '')
    yield* printUnlessQuiet(
      invocation,
      `Targeting container "${targetContainer}". If you don't see processes from this container it may be because the container runtime doesn't support this feature.`,
    )
  if (profile.isLegacy) yield* printError(LEGACY_WARNING)
  const resourceArgs = args.map((arg) => (arg.includes('/') ? arg : `pod/${arg}`))
  yield* forEachObject(invocation, (info) => debugResource(invocation, profile, info), resourceArgs)
}

/** `rest` holds the arguments after `--`, or null if there is no `--`. */
function checkFlags({ args, flags, command, rest }: Invocation): void {
  const [image, container, copyTo] = ['image', 'container', 'copy-to'].map((name) => flags.text(name))
  const isNode = args.some((arg) => /^(?:nodes?|no)\//.test(arg))
  if (flags.bool('attach') && image === '' && container === '')
    throw failure('you must specify --container or create a new container using --image in order to attach.')
  if (copyTo === '') {
    for (const name of ['replace', 'same-node', 'set-image'])
      if (flags.has(name)) throw failure(`--${name} may only be used with --copy-to.`)
    if (image === '') throw failure('you must specify --image when not using --copy-to.')
  } else {
    if (image === '' && !flags.has('set-image') && rest === null)
      throw failure('you must specify --image, --set-image or command arguments.')
    if (rest !== null && container === '' && image === '')
      throw failure('you must specify an existing container or a new image when specifying args.')
    if (flags.has('target'))
      throw failure('--target is incompatible with --copy-to. Use --share-processes instead.')
  }
  if (args.length === 0 && !flags.has('filename')) throw failure('NAME or filename is required for debug')
  if (isNode && copyTo !== '') throw failure('--copy-to is for Pods: a node cannot be copied')
  if (flags.bool('tty') && !flags.bool('stdin'))
    throw usageError(command, '-i/--stdin is required for containers with -t/--tty=true')
}

function* printUnlessQuiet({ flags }: Invocation, line: string): Task<void> {
  if (!flags.bool('quiet')) yield* print(`${line}\n`)
}

function* debugResource(invocation: Invocation, profile: DebugProfile, info: ResourceInfo): Task<void> {
  if (info.type.resource === NODES.resource) return yield* debugNode(invocation, profile, info.object)
  if (info.type.resource !== PODS.resource)
    throw failure(`"${info.type.resource}" not supported by debug: name a Pod or a node`)
  if (invocation.flags.text('copy-to') !== '') return yield* debugByCopy(invocation, profile, info.object)
  const name = yield* resolveContainerName(invocation)
  const { namespace } = toObjectTarget(info)
  const container = buildEphemeralContainer(invocation, profile, name)
  yield* warnIfNonRoot(info.object, container)
  const patchResult = yield* api.patch(
    PODS,
    namespace,
    nameOf(info.object),
    'strategic',
    buildEphemeralContainerPatch(info.object, container),
    'ephemeralcontainers',
  )
  if (!patchResult.ok) throw apiFailure(patchResult.status)
  yield* attachIfRequested(invocation, toObjectTarget(info), name, 'ephemeralContainerStatuses')
}

/** Added capabilities take effect only for root. */
function* warnIfNonRoot(pod: JsonObject, container: Json | undefined): Task<void> {
  const { runAsUser, privileged, capabilities } = getMap(container, 'securityContext')
  // An unset `runAsUser` also reads as 0 here.
  const podRunAsUser = getNumber(pod, 'spec', 'securityContext', 'runAsUser')
  if (podRunAsUser === 0 || runAsUser === 0) return
  if (privileged === true || getArray(capabilities, 'add').length > 0) yield* printError(NON_ROOT_WARNING)
}

const generateSuffix = (): Task<string> =>
  step((system) => randomSuffix(5, (upperBound) => Math.floor(system.random() * upperBound)))

function* resolveContainerName(invocation: Invocation): Task<string> {
  const containerFlag = invocation.flags.text('container')
  if (containerFlag !== '') return containerFlag
  const name = `debugger-${yield* generateSuffix()}`
  yield* printUnlessQuiet(invocation, `Defaulting debug container name to ${name}.`)
  return name
}

function* debugByCopy(invocation: Invocation, profile: DebugProfile, pod: JsonObject): Task<void> {
  const { flags } = invocation
  const hasDebugContainer = flags.text('image') !== '' || flags.text('container') !== ''
  const container = hasDebugContainer ? yield* resolveContainerName(invocation) : ''
  const copy = buildPodCopy(pod, invocation, profile, container)
  const containers = getArray(copy, 'spec', 'containers')
  yield* warnIfNonRoot(
    copy,
    containers.find((candidate) => getString(candidate, 'name') === container),
  )
  const target = yield* createPod(invocation, copy)
  if (flags.bool('replace')) {
    const deleted = yield* api.delete(PODS, target.namespace, nameOf(pod), { gracePeriodSeconds: 0 })
    if (!deleted.ok) throw apiFailure(deleted.status)
  }
  if (container !== '') yield* attachIfRequested(invocation, target, container, 'containerStatuses')
}

function* debugNode(invocation: Invocation, profile: DebugProfile, node: JsonObject): Task<void> {
  const pod = buildNodeDebugPod(node, invocation, profile, yield* generateSuffix())
  const container = getString(getArray(pod, 'spec', 'containers')[0], 'name')
  const message = `Creating debugging pod ${nameOf(pod)} with container ${container} on node ${nameOf(node)}.`
  yield* printUnlessQuiet(invocation, message)
  yield* attachIfRequested(invocation, yield* createPod(invocation, pod), container, 'containerStatuses')
}

function* createPod(invocation: Invocation, object: JsonObject): Task<Target> {
  const target = yield* resolveManifestTarget({ object, source: '' }, invocation)
  const created = yield* createObject(target, object, { fieldManager: 'kubectl-debug' })
  if (!created.ok) throw apiFailure(created.status)
  return target
}

/** With `-i` or `--attach`, waits for the container to start and attaches to it. */
function* attachIfRequested(
  { flags, stdin, namespace }: Invocation,
  target: Target,
  container: string,
  statusField: 'containerStatuses' | 'ephemeralContainerStatuses',
): Task<void> {
  if (!flags.bool('attach', flags.bool('stdin'))) return
  let pod: JsonObject = {}
  yield* waitFor(
    target,
    function* (object) {
      pod = object ?? {}
      const status = [statusField, 'initContainerStatuses']
        .flatMap((field) => getArray(pod, 'status', field))
        .find((containerStatus) => getString(containerStatus, 'name') === container)
      const { running, terminated, waiting } = getMap(status, 'state')
      const message = getString(waiting, 'message')
      if (message !== '' && !flags.bool('quiet'))
        yield* printError(`Warning: container ${container}: ${message}\n`)
      return object === null || running !== undefined || terminated !== undefined
    },
    null,
    retryWithBackoff,
  )
  const usesTty = flags.bool('tty') && stdin === null
  if (flags.bool('tty')) yield* printAttachNotice(flags)
  const input = flags.bool('stdin') ? (stdin ?? TERMINAL_INPUT) : null
  yield* attachOrPrintLog({ pod, container, input, terminal: usesTty })
  const isEphemeral = statusField === 'ephemeralContainerStatuses'
  if (!isEphemeral || !usesTty) return
  const namespaceFlag = namespace === 'default' ? '' : ` -n ${namespace}`
  const reattachCommand = `kubectl attach ${target.name} -c ${container}${namespaceFlag} -i -t`
  yield* print(
    `Session ended, the ephemeral container will not be restarted but may be reattached using '${reattachCommand}' if it is still running\n`,
  )
}
