// Determines whether a control plane component fails with a given command line, using the real component's
// error messages and exit codes. `node/machine/ignored-flags.ts` finds the flags that have no effect.

import { getAttributeValues, parseCertificate } from '../../linux/encodings/x509.ts'
import { deepFreeze } from '../../simulator/plain-data.ts'
import { parseDataFile } from '../api/etcd-data-file.ts'
import { findMachineNameByAddress, parseMachineName } from '../api/machine-names.ts'
import { parsePortRange } from '../api/port-range.ts'
import { SERVICE_ACCOUNT_PATH } from '../api/service-account.ts'
import type { Behavior } from './behavior.ts'
import type { Flag } from './command-flags.ts'
import { parseComponentFlags } from './command-flags.ts'
import { ADMISSION_PLUGINS, COMPONENT_FLAGS } from './component-flags.ts'
import { parseImage } from './image-reference.ts'

export interface ComponentFailure {
  /** runc's error if the executable does not exist. Empty if the process starts. */
  readonly startError: string
  /**
   * The log output, in which `%K` expands to a klog timestamp. The last line is written when the process
   * exits.
   */
  readonly output: string
  /** The time until the process exits, or null if it keeps running without working. */
  readonly exitAfterSeconds: number | null
  readonly exitCode: number
}

/** The command line and environment of a component's container. */
export interface ComponentCommand {
  readonly image: string
  /** The executable and its arguments. */
  readonly command: readonly string[]
  /** Reads a file in the container. Returns undefined if it does not exist. */
  readonly readFile: (path: string) => string | undefined
  /** True if the machine has this address. */
  readonly isLocalAddress: (host: string) => boolean
  /** Returns true if etcd is listening at this address. */
  readonly hasEtcd: (host: string, port: number) => boolean
}

const FILE_FLAG_PATTERN =
  /(?:-file|^etcd-\w+file|kubeconfig|^config|-provider-config|^auth\w+-config|^kubelet-client-\w+)$/
const PEM_FLAG_PATTERN = /(?:ca|cert|key)-?file$|^kubelet-client-/
const AUTHORIZATION_MODES = ['AlwaysAllow', 'AlwaysDeny', 'ABAC', 'Webhook', 'RBAC', 'Node']
const BOOLEAN_FLAGS = [
  'allow-privileged',
  'anonymous-auth',
  'enable-bootstrap-token-auth',
  'leader-elect',
  'profiling',
]
const SERVICE_ACCOUNT_FLAGS_ERROR =
  'service-account-issuer is a required flag, --service-account-signing-key-file and --service-account-issuer are required flags'
/** The required flags, each with the error for omitting it. */
const REQUIRED_APISERVER_FLAGS: readonly Flag[] = [
  ['etcd-servers', '--etcd-servers must be specified'],
  ['service-account-issuer', SERVICE_ACCOUNT_FLAGS_ERROR],
  ['service-account-signing-key-file', SERVICE_ACCOUNT_FLAGS_ERROR],
]
const APISERVER_LOCATION_FLAGS = ['kubeconfig', 'master', 'config']
const API_PORT = 6443
const URL_PATTERN = /^(https?):\/\/([^:/]+):(\d+)\/?$/

/** Returns null if the component works, or if the image is not a control plane component. */
export function findComponentFailure(invocation: ComponentCommand): ComponentFailure | null {
  const { name: component } = parseImage(invocation.image)
  const validFlags = COMPONENT_FLAGS.get(component)
  const [path, ...args] = invocation.command
  if (validFlags === undefined || path === undefined) return null
  if (path.slice(path.lastIndexOf('/') + 1) !== component)
    return { ...exitWith(''), startError: `exec: "${path}": executable file not found in $PATH` }
  const flags = parseComponentFlags(args)
  const unknownFlag = flags.find(([name]) => !validFlags.has(name))
  if (unknownFlag !== undefined)
    return component === 'etcd'
      ? { ...exitWith(`flag provided but not defined: -${unknownFlag[0]}`), exitCode: 2 }
      : exitWith(`Error: unknown flag: --${unknownFlag[0]}`)
  const check = component === 'etcd' ? checkEtcdFlag : checkKubernetesFlag
  for (const flag of flags) {
    const failure = check(flag, invocation)
    if (failure !== null) return failure
  }
  if (component === 'etcd') return null
  if (component !== 'kube-apiserver') {
    const isConfigured = flags.some(
      ([name, value]) => APISERVER_LOCATION_FLAGS.includes(name) && value !== '',
    )
    // With a ServiceAccount token, the component uses the in-cluster configuration.
    return isConfigured || invocation.readFile(`${SERVICE_ACCOUNT_PATH}/token`) !== undefined
      ? null
      : checkKubeconfig('')
  }
  const missing = REQUIRED_APISERVER_FLAGS.find(([name]) => !flags.some(([flagName]) => flagName === name))
  return missing === undefined ? null : commandFailed(missing[1])
}

/**
 * Returns the ports that a component listens on, or undefined if the command is not a control plane
 * component.
 */
export function componentPorts(command: readonly string[]): readonly number[] | undefined {
  const [path = '', ...args] = command
  const flags = new Map(parseComponentFlags(args))
  const name = path.slice(path.lastIndexOf('/') + 1)
  if (name === 'etcd')
    return ['listen-client-urls', 'listen-metrics-urls', 'listen-peer-urls'].flatMap((flag) =>
      parseUrlList(flags.get(flag) ?? '').map(({ port }) => port),
    )
  const defaultPorts = {
    'kube-apiserver': API_PORT,
    'kube-controller-manager': 10_257,
    'kube-scheduler': 10_259,
  }
  return Object.hasOwn(defaultPorts, name)
    ? [Number(flags.get('secure-port') ?? defaultPorts[name as keyof typeof defaultPorts])]
    : undefined
}

interface ParsedUrl {
  readonly url: string
  readonly scheme: string
  readonly host: string
  readonly port: number
}

/** Parses a comma-separated list of URLs. An invalid URL gets port 0. */
export const parseUrlList = (value: string): readonly ParsedUrl[] =>
  value
    .split(',')
    .filter((url) => url !== '')
    .map((url) => {
      const [, scheme = '', host = '', port = '0'] = URL_PATTERN.exec(url) ?? []
      return { url, scheme, host, port: Number(port) }
    })

const exitWith = (output: string): ComponentFailure => ({
  startError: '',
  output,
  exitAfterSeconds: 0.3,
  exitCode: 1,
})
const commandFailed = (error: string): ComponentFailure =>
  exitWith(`E%K run.go:72] "command failed" err=${JSON.stringify(error)}`)
const invalidFlagValue = ([name, value]: Flag, cause: string): ComponentFailure =>
  exitWith(
    `Error: invalid argument "${value}" for "--${name}" flag: ${cause}: parsing "${value}": invalid syntax`,
  )
/** A failure in which the process logs `output` and keeps running without becoming ready. */
const hangWith = (output: string): ComponentFailure => ({
  startError: '',
  output,
  exitAfterSeconds: null,
  exitCode: 0,
})

const isFileMissing = ([name, value]: Flag, { readFile }: ComponentCommand): boolean =>
  FILE_FLAG_PATTERN.test(name) && value !== '' && readFile(value) === undefined

/** True if the flag names a certificate or key file that exists but has no complete PEM block. */
function lacksPemData([name, value]: Flag, { readFile }: ComponentCommand): boolean {
  const text = PEM_FLAG_PATTERN.test(name) ? readFile(value) : undefined
  return text !== undefined && !(text.includes('-----BEGIN ') && text.includes('-----END '))
}

/**
 * etcd creates a missing database, but panics if it can't read an existing one. Real etcd can overlook damage
 * beyond the file's header until it reads the affected page.
 */
function checkEtcdDatabase(path: string, { readFile }: ComponentCommand): ComponentFailure | null {
  const text = readFile(path)
  if (text === undefined || parseDataFile(text) !== null) return null
  const entry = { level: 'panic', msg: 'failed to open database', path, error: 'invalid database' }
  return { ...exitWith(`${JSON.stringify(entry)}\npanic: ${entry.msg}`), exitCode: 2 }
}

function checkEtcdFlag(flag: Flag, invocation: ComponentCommand): ComponentFailure | null {
  const [name, value] = flag
  const fatal = (error: string): ComponentFailure =>
    exitWith(
      `{"level":"fatal","caller":"etcdmain/etcd.go:204","msg":"discovery failed","error":${JSON.stringify(error)}}`,
    )
  if (isFileMissing(flag, invocation)) return fatal(`open ${value}: no such file or directory`)
  if (lacksPemData(flag, invocation)) return fatal('tls: failed to find any PEM data in certificate input')
  if (name === 'data-dir') return checkEtcdDatabase(`${value}/member/snap/db`, invocation)
  if (!/^listen-(?:client|peer)-urls$/.test(name)) return null
  const invalidUrl = parseUrlList(value).find(
    ({ host, port }) => port === 0 || !invocation.isLocalAddress(host),
  )
  if (invalidUrl === undefined) return null
  return invalidUrl.port === 0
    ? exitWith(
        `invalid value "${value}" for flag -${name}: URL address does not have the form "host:port": ${invalidUrl.url}`,
      )
    : fatal(`listen tcp ${invalidUrl.host}:${invalidUrl.port}: bind: cannot assign requested address`)
}

function checkKubernetesFlag(flag: Flag, invocation: ComponentCommand): ComponentFailure | null {
  const [name, value] = flag
  if (isFileMissing(flag, invocation)) {
    const missing = `${value}: no such file or directory`
    if (name.endsWith('kubeconfig')) return commandFailed(`stat ${missing}`)
    return commandFailed(
      `${name === 'client-ca-file' ? 'unable to load client CA provider: ' : ''}open ${missing}`,
    )
  }
  if (lacksPemData(flag, invocation))
    return commandFailed(`error reading ${value}: failed to find any PEM data`)
  const values = value.split(',').filter((item) => item !== '')
  switch (name) {
    case 'kubeconfig':
      return checkKubeconfig(invocation.readFile(value) ?? '')
    case 'authorization-mode': {
      const invalidMode = values.find((mode) => !AUTHORIZATION_MODES.includes(mode))
      return invalidMode === undefined
        ? null
        : commandFailed(`authorization-mode "${invalidMode}" is not a valid mode`)
    }
    case 'enable-admission-plugins':
    case 'disable-admission-plugins': {
      const unknownPlugin = values.find((plugin) => !ADMISSION_PLUGINS.includes(plugin))
      return unknownPlugin === undefined
        ? null
        : commandFailed(`${name} plugin "${unknownPlugin}" is unknown`)
    }
    case 'service-node-port-range': {
      const range = parsePortRange(value)
      return typeof range === 'string'
        ? exitWith(`Error: invalid argument "${value}" for "--${name}" flag: ${range}`)
        : null
    }
    case 'bind-address':
      return invocation.isLocalAddress(value)
        ? null
        : commandFailed(
            `failed to create listener: failed to listen on ${value}: listen tcp ${value}: bind: cannot assign requested address`,
          )
    case 'secure-port':
      if (!/^\d+$/.test(value)) return invalidFlagValue(flag, 'strconv.ParseInt')
      return parseImage(invocation.image).name === 'kube-apiserver' && Number(value) !== API_PORT
        ? hangWith(`I%K secure_serving.go:211] Serving securely on [::]:${value}`)
        : null
    case 'etcd-servers':
      return parseUrlList(value).some(
        ({ scheme, host, port }) => scheme === 'https' && invocation.hasEtcd(host, port),
      )
        ? null
        : etcdUnreachable(values[0] ?? '', 'connect: connection refused')
    case 'etcd-cafile':
    case 'etcd-certfile':
      return isSignedByEtcdCa(invocation.readFile(value) ?? '')
        ? null
        : etcdUnreachable(
            '127.0.0.1:2379',
            'authentication handshake failed: tls: failed to verify certificate: x509: certificate signed by unknown authority',
          )
    default:
      return BOOLEAN_FLAGS.includes(name) && !/^(?:true|false|)$/i.test(value)
        ? invalidFlagValue(flag, 'strconv.ParseBool')
        : null
  }
}

/**
 * Returns true if the etcd CA issued the certificate. Also returns true for text that cannot be parsed,
 * because only certificates from the simulated kubeadm can be checked.
 */
function isSignedByEtcdCa(pem: string): boolean {
  const certificate = parseCertificate(pem)
  return certificate === undefined || getAttributeValues(certificate.issuer, 'CN')[0] === 'etcd-ca'
}

/** Checks that a kubeconfig points to this cluster's apiserver. */
function checkKubeconfig(text: string): ComponentFailure | null {
  if (text === '')
    return commandFailed(
      'invalid configuration: no configuration has been provided, try setting KUBERNETES_MASTER environment variable',
    )
  const server = /^ *server: *["']?([^\s"']+)/m.exec(text)?.[1] ?? 'http://localhost:8080'
  return isApiserverUrl(server)
    ? null
    : hangWith(
        `E%K reflector.go:205] "Failed to watch" err="failed to list *v1.Pod: Get \\"${server}/api/v1/pods?limit=500&resourceVersion=0\\": dial tcp ${server.replace(/^\w+:\/\//, '')}: connect: connection refused" logger="UnhandledError" reflector="k8s.io/client-go/informers/factory.go:160" type="*v1.Pod"`,
      )
}

/** Returns true if the URL can refer to an apiserver of this cluster. */
export function isApiserverUrl(url: string): boolean {
  const [, scheme, host = '', port] = URL_PATTERN.exec(url) ?? []
  const isLocal = /^(?:127\.0\.0\.1|localhost|kubernetes)$/.test(host)
  const machine = parseMachineName(findMachineNameByAddress(host) ?? host)
  return scheme === 'https' && port === String(API_PORT) && (isLocal || machine?.role === 'control-plane')
}

const etcdUnreachable = (url: string, cause: string): ComponentFailure => ({
  startError: '',
  output: `W%K logging.go:55] [core] [Channel #1 SubChannel #2]grpc: addrConn.createTransport failed to connect to {Addr: "${url.replace(/^\w+:\/\//, '')}"}. Err: connection error: desc = "transport: Error while dialing: dial tcp ${url.replace(/^\w+:\/\//, '')}: ${cause}"
F%K instance.go:233] Error creating leases: error creating storage factory: context deadline exceeded`,
  exitAfterSeconds: 20,
  exitCode: 255,
})

/** Makes the component exit shortly after each start, or run without ever becoming ready. */
export function withComponentFailure(
  behavior: Behavior,
  { output, exitAfterSeconds, exitCode }: ComponentFailure,
): Behavior {
  const lines = output.split('\n')
  const lastLineSeconds = exitAfterSeconds ?? 1
  const log = lines.map((line, index) => ({
    afterSeconds: index === lines.length - 1 ? lastLineSeconds : 0.1,
    line,
  }))
  return deepFreeze({ ...behavior, runSeconds: exitAfterSeconds, exitCode, ready: false, log })
}
