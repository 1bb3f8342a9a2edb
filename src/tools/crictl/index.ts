// `crictl`, which talks to a node's container runtime directly, bypassing the kubelet and the API server.
// Models cri-tools, except for `stats`, interactive shells and the commands that create Pods and containers.

import type { PodSandboxConfig } from '../../cluster/node/runtime/cri.ts'
import { formatMicroTime } from '../../linux/encodings/time.ts'
import type { Options } from '../../linux/shell/options.ts'
import { parseOptions } from '../../linux/shell/options.ts'
import type { LongProgram, Run } from '../../linux/shell/program.ts'
import { OpenInput } from '../../linux/shell/streams.ts'
import { sleep } from '../../linux/shell/system.ts'
import type { JsonObject } from '../../simulator/json.ts'
import { seconds } from '../../simulator/micros.ts'
import type { Task } from '../../simulator/task.ts'
import { compileGoTemplate } from '../go-template/json-template.ts'
import { CommandFailure } from '../shared/failure.ts'
import { formatIgnoredFlags, removeIgnoredFlags } from '../shared/ignored-flags.ts'
import { callMachineOrThrow, LOCAL_MACHINE } from '../shared/machine-client.ts'
import { wrapTemplateError } from '../shared/print/template-error.ts'
import { toYamlText } from '../shared/print/yaml-text.ts'
import { callCri, FatalError, findByIdPrefix, listContainers, listSandboxes } from './runtime.ts'
import { containerTable, imageTable, podTable } from './tables.ts'

/** Maps each long option to the letter under which `parseOptions` stores it. */
const LONG_OPTIONS: Readonly<Record<string, string>> = {
  all: 'a',
  quiet: 'q',
  name: 'N',
  namespace: 'S',
  pod: 'p',
  id: 'i',
  state: 's',
  output: 'o',
  last: 'n',
  latest: 'l',
  'no-trunc': 'T',
  'resolve-image-path': 'r',
  force: 'f',
  follow: 'f',
  tail: 'n',
  timeout: 't',
  timestamps: 't',
  sync: 's',
  template: 'G',
}

type Command = (options: Options, run: Run) => Task<string>

/** Formats a value according to `--output`. */
function formatOutput(options: Options, value: unknown): string {
  const text = JSON.stringify(value, null, 2)
  const format = options.get('o') ?? 'json'
  if (format === 'json') return `${text}\n`
  const plain = JSON.parse(text) as JsonObject
  if (format === 'yaml') return toYamlText(plain)
  if (format !== 'go-template') throw new FatalError(`unsupported output format "${format}"`)
  return `${wrapTemplateError(() => compileGoTemplate(options.get('G') ?? '', '')(plain))}\n`
}

/** Runs `action` for each name, and joins the outputs. */
function* runForEach(names: readonly string[], action: (name: string) => Task<string>): Task<string> {
  if (names.length === 0) throw new FatalError('ID cannot be empty')
  let text = ''
  for (const name of names) text += yield* action(name)
  return text
}

/** The `PullImage` request requires a sandbox config, but `crictl pull` has no Pod. */
const PLACEHOLDER_SANDBOX: PodSandboxConfig = {
  metadata: { name: 'crictl', uid: '', namespace: '', attempt: 0 },
  hostname: '',
  labels: {},
  annotations: {},
  hostNetwork: false,
}

/** Formats a timestamp. An unset time (0) is printed as Go's zero time. */
const formatTimestamp = (at: number): string => (at === 0 ? '0001-01-01T00:00:00Z' : formatMicroTime(at))

const inspect: Command = (options) =>
  runForEach(options.operands, function* (idPrefix) {
    const errorContext = 'getting the status of the container'
    const status = findByIdPrefix(yield* listContainers(), idPrefix, errorContext)
    const { processes } = yield* callMachineOrThrow(LOCAL_MACHINE, { method: 'GetSnapshot' })
    const pid = processes.find(({ container }) => container === status.id)?.pid ?? 0
    const { createdAt, startedAt, finishedAt, image, sandboxId, podUid: _uid, ...rest } = status
    const times = {
      createdAt: formatTimestamp(createdAt),
      startedAt: formatTimestamp(startedAt),
      finishedAt: formatTimestamp(finishedAt),
    }
    const info = { sandboxID: sandboxId, pid, removing: false, runtimeType: 'io.containerd.runc.v2' }
    return formatOutput(options, { status: { ...rest, ...times, image: { image } }, info })
  })

const inspectPod: Command = (options) =>
  runForEach(options.operands, function* (idPrefix) {
    const pod = findByIdPrefix(yield* listSandboxes(), idPrefix, 'getting the status of the pod sandbox')
    const { id, metadata, state, createdAt, ip, namespaces } = pod
    const linux = { namespaces }
    return formatOutput(options, {
      status: { id, metadata, state, createdAt: formatTimestamp(createdAt), network: { ip }, linux },
    })
  })

const FOLLOW_POLL_INTERVAL = seconds(1)

/** With `--follow`, writes to stdout directly, because the output is streamed. */
const logs: Command = function* ({ operands: [idPrefix = ''], ...options }, { streams }) {
  const { id } = findByIdPrefix(yield* listContainers(), idPrefix, 'fetching container logs')
  const request = { method: 'ContainerLog', containerId: id, timestamps: options.has('t') } as const
  const tail = options.get('n')
  const initialLog = yield* callCri({
    ...request,
    ...(tail === undefined ? {} : { tailLines: Number(tail) }),
  })
  if (!options.has('f')) return initialLog.text
  yield* streams.stdout.write(initialLog.text)
  for (let printedLength = (yield* callCri(request)).text.length; ; ) {
    yield* sleep(FOLLOW_POLL_INTERVAL)
    const { text } = yield* callCri(request)
    yield* streams.stdout.write(text.slice(printedLength))
    printedLength = text.length
    const container = (yield* listContainers()).find((candidate) => candidate.id === id)
    if (container?.state !== 'CONTAINER_RUNNING') return ''
  }
}

const exec: Command = function* ({ operands: [idPrefix = '', ...command] }, { streams }) {
  const { id } = findByIdPrefix(yield* listContainers(), idPrefix, 'execing command in container')
  if (command.length === 0) throw new FatalError('execing command in container: no command specified')
  const isBareShell = /^(?:\/bin\/)?(?:ba|a)?sh$/.test(command.join(' '))
  if (streams.stdin instanceof OpenInput && isBareShell)
    throw new FatalError(
      `an interactive shell is not available here: specify a command, as in "crictl exec ${idPrefix} ls /"`,
    )
  const result = yield* callCri({ method: 'ExecSync', containerId: id, command, timeoutSeconds: 0 })
  yield* streams.stdout.write(result.stdout)
  yield* streams.stderr.write(result.stderr)
  if (result.exitCode !== 0)
    throw new FatalError(`execing command in container: command terminated with exit code ${result.exitCode}`)
  return ''
}

const remove: Command = (options) =>
  runForEach(options.operands, function* (idPrefix) {
    const { id, state } = findByIdPrefix(yield* listContainers(), idPrefix, 'removing the container')
    if (state === 'CONTAINER_RUNNING' && !options.has('f'))
      throw new FatalError(`removing the container "${idPrefix}": container is running, please stop it first`)
    yield* callCri({ method: 'RemoveContainer', containerId: id })
    return `${id}\n`
  })

const removeImage: Command = (options) =>
  runForEach(options.operands, function* (imageRef) {
    const { images } = yield* callCri({ method: 'ListImages' })
    const imageStatus = yield* callCri({ method: 'ImageStatus', image: imageRef })
    const image = imageStatus.image ?? images.find(({ id }) => id.replace('sha256:', '').startsWith(imageRef))
    if (image === undefined) throw new FatalError(`no such image ${imageRef}`)
    yield* callCri({ method: 'RemoveImage', image: image.name })
    return `Deleted: ${image.name}\n`
  })

/** The real flags with a value that some command doesn't implement. */
const VALUE_FLAGS = `auth c config creds filter image label last name namespace o output pod pod-config
  pull-timeout since state stream template timeout transport u username`

const INSPECT_FLAGS = 'o= output= template='
const TABLE_FLAGS = 'q quiet o= output= no-trunc'
const FILTER_FLAGS = `${TABLE_FLAGS} l latest n= last= s= state= name= namespace= id=`

interface CommandSpec {
  /** The flags that have an effect, in the notation of `removeIgnoredFlags`. */
  readonly flags: string
  readonly action: Command
}

const COMMANDS: Readonly<Record<string, CommandSpec>> = {
  ps: { flags: `${FILTER_FLAGS} a all r resolve-image-path p= pod=`, action: containerTable },
  pods: { flags: FILTER_FLAGS, action: podTable },
  images: { flags: TABLE_FLAGS, action: imageTable },
  logs: { flags: 'f follow t timestamps tail=', action: logs },
  exec: { flags: 's sync', action: exec },
  inspect: { flags: INSPECT_FLAGS, action: inspect },
  inspectp: { flags: INSPECT_FLAGS, action: inspectPod },
  rm: { flags: 'f force', action: remove },
  rmi: { flags: '', action: removeImage },
  stop: {
    flags: 't= timeout=',
    action: (options) =>
      runForEach(options.operands, function* (idPrefix) {
        const { id } = findByIdPrefix(yield* listContainers(), idPrefix, 'stopping the container')
        yield* callCri({
          method: 'StopContainer',
          containerId: id,
          timeoutSeconds: Number(options.get('t') ?? 0),
        })
        return `${id}\n`
      }),
  },
  stopp: {
    flags: '',
    action: (options) =>
      runForEach(options.operands, function* (idPrefix) {
        const { id } = findByIdPrefix(yield* listSandboxes(), idPrefix, 'stopping the pod sandbox')
        yield* callCri({ method: 'StopPodSandbox', sandboxId: id })
        return `Stopped sandbox ${id}\n`
      }),
  },
  rmp: {
    flags: 'f force',
    action: (options) =>
      runForEach(options.operands, function* (idPrefix) {
        const { id } = findByIdPrefix(yield* listSandboxes(), idPrefix, 'removing the pod sandbox')
        if (options.has('f')) yield* callCri({ method: 'StopPodSandbox', sandboxId: id })
        yield* callCri({ method: 'RemovePodSandbox', sandboxId: id })
        return `Removed sandbox ${id}\n`
      }),
  },
  pull: {
    flags: '',
    *action({ operands: [image = ''] }) {
      const response = yield* callCri(
        { method: 'PullImage', image, sandboxConfig: PLACEHOLDER_SANDBOX },
        'pulling image',
      )
      return `Image is up to date for ${response.imageRef}\n`
    },
  },
  info: {
    flags: INSPECT_FLAGS,
    *action(options) {
      const {
        runtimeReady,
        networkReady,
        networkReason: reason,
        networkMessage: message,
      } = yield* callCri({ method: 'Status' })
      const runtime = { type: 'RuntimeReady', status: runtimeReady, reason: '', message: '' }
      const network = { type: 'NetworkReady', status: networkReady, reason, message }
      return formatOutput(options, { status: { conditions: [runtime, network] } })
    },
  },
  version: {
    flags: '',
    *action() {
      const { name, version } = yield* callCri({ method: 'Version' })
      return `Version:  0.1.0\nRuntimeName:  ${name}\nRuntimeVersion:  v${version}\nRuntimeApiVersion:  v1\n`
    },
  },
}

/** Converts a command's flags to the letters under which `parseOptions` stores them. */
const toOptstring = (flags: string): string =>
  flags.replace(/[\w-]+/g, (name) => LONG_OPTIONS[name] ?? name).replaceAll('=', ':')

const GLOBAL_VALUE_FLAG = /^(?:-[rict]|--\w+-endpoint|--config|--timeout)$/

const CONTAINERD_SOCKET = /run\/containerd\/containerd\.sock$/

/** No global flag has an effect. Selecting containerd's socket needs no warning, as it is always used. */
const findIgnoredGlobalFlags = (args: readonly string[]): readonly string[] =>
  args
    .filter((arg, i) => {
      const argWithValue = GLOBAL_VALUE_FLAG.test(arg) ? (args[i + 1] ?? '') : arg
      return arg.startsWith('-') && !CONTAINERD_SOCKET.test(argWithValue)
    })
    .map((arg) => arg.replace(/=.*/, ''))

export const crictl: LongProgram = function* (run) {
  const commandIndex = run.args.findIndex(
    (arg, i) => !arg.startsWith('-') && !GLOBAL_VALUE_FLAG.test(run.args[i - 1] ?? ''),
  )
  const [name = '', ...args] = commandIndex < 0 ? [] : run.args.slice(commandIndex)
  const command = Object.hasOwn(COMMANDS, name) ? COMMANDS[name] : undefined
  try {
    if (command === undefined)
      throw new FatalError(`"${name}" is not available here; supported: ${Object.keys(COMMANDS).join(', ')}`)
    // For `exec`, the arguments after the container ID belong to the command that runs in the container.
    const optionsEnd = name === 'exec' ? args.findIndex((arg) => !arg.startsWith('-')) + 1 : args.length
    const filtered = removeIgnoredFlags(args.slice(0, optionsEnd), command.flags, VALUE_FLAGS)
    const options = parseOptions(filtered.args, toOptstring(command.flags), LONG_OPTIONS)
    const ignored = [...findIgnoredGlobalFlags(run.args.slice(0, commandIndex)), ...filtered.ignored]
    const printsTable = command.flags.includes(TABLE_FLAGS)
    if (printsTable && options.get('o') === 'yaml') ignored.push('--output=yaml')
    if (ignored.length > 0) yield* run.streams.stderr.write(formatIgnoredFlags(ignored))
    const operands = [...options.operands, ...args.slice(optionsEnd)]
    yield* run.streams.stdout.write(yield* command.action({ ...options, operands }, run))
    return 0
  } catch (error) {
    if (!(error instanceof FatalError || error instanceof CommandFailure)) throw error
    yield* run.streams.stderr.write(
      `FATA[0000] ${error instanceof FatalError ? error.message : error.stderr.trimEnd()}\n`,
    )
    return 1
  }
}
