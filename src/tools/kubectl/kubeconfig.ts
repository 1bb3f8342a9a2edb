// Reads and modifies kubeconfig files, which list clusters, users and contexts. When several files are
// merged, the first entry with a given name wins. Models client-go/tools/clientcmd, without exec plugins and
// proxies.
import { ADMIN_CERTIFICATE, DEFAULT_SERVER_URL } from '../../cluster/api/admin-config.ts'
import { CLIENT_CERTIFICATE_HEADER } from '../../cluster/api/http.ts'
import { findMachineNameByAddress, parseMachineName } from '../../cluster/api/machine-names.ts'
import { readClusterProfile } from '../../cluster/api/profile.ts'
import { SERVICE_ACCOUNT_PATH } from '../../cluster/api/service-account.ts'
import { sleep } from '../../cluster/client/index.ts'
import { decodeBase64, encodeBase64 } from '../../linux/encodings/base64.ts'
import { derivePublicKey, parseCertificate } from '../../linux/encodings/x509.ts'
import { joinPath, parentOf } from '../../linux/files/files.ts'
import { tryOverwriteFile } from '../../linux/shell/program.ts'
import { step } from '../../linux/shell/system.ts'
import type { Json, JsonObject } from '../../simulator/json.ts'
import { isJsonObject, semanticEqual } from '../../simulator/json.ts'
import type { Task } from '../../simulator/task.ts'
import { readYaml, YamlReadError } from '../shared/bounded-yaml.ts'
import { CommandFailure, failure, notSimulated } from '../shared/failure.ts'
import { getArray, getMap, getString } from '../shared/fields.ts'
import { toYamlText } from '../shared/print/yaml-text.ts'

export type Section = 'clusters' | 'contexts' | 'users'

/** For each section, the field that holds an entry's content. */
export const ENTRY_FIELDS = { clusters: 'cluster', contexts: 'context', users: 'user' } as const

export const currentContext = (config: JsonObject): string => getString(config, 'current-context')

export function findEntry(config: JsonObject, section: Section, name: string): JsonObject | undefined {
  const entry = getArray(config, section).find((item) => getString(item, 'name') === name)
  return entry === undefined ? undefined : getMap(entry, ENTRY_FIELDS[section])
}

/** Adds or replaces the named entry, or removes it if `content` is undefined. */
export function withEntry(
  config: JsonObject,
  section: Section,
  name: string,
  content: JsonObject | undefined,
): JsonObject {
  const others = getArray(config, section).filter((item) => getString(item, 'name') !== name)
  const added = content === undefined ? [] : [{ name, [ENTRY_FIELDS[section]]: content }]
  const list = [...others, ...added].sort((a, b) => (getString(a, 'name') < getString(b, 'name') ? -1 : 1))
  return { apiVersion: 'v1', kind: 'Config', ...config, [section]: list }
}

export const EMPTY_CONFIG: JsonObject = { clusters: [], contexts: [], 'current-context': '', users: [] }

/**
 * Fields that reference a file. Each has a `-data` counterpart, such as `client-key-data`, that embeds the
 * content.
 */
export const FILE_FIELDS = ['certificate-authority', 'client-certificate', 'client-key']

/** Converts the paths in `FILE_FIELDS`, which are absolute in memory but may be relative to the kubeconfig file. */
const mapFilePaths = (config: JsonObject, convert: (path: string) => string): JsonObject =>
  JSON.parse(JSON.stringify(config), (field, value) =>
    FILE_FIELDS.includes(field) && typeof value === 'string' && value !== '' ? convert(value) : value,
  )

/** Returns null if the file does not exist. */
export function* readConfig(path: string): Task<JsonObject | null> {
  const entry = yield* step(({ files }) => files.find(path))
  if (entry?.kind !== 'file') return null
  try {
    const [document] = readYaml(entry.text)
    const value = (document?.value ?? {}) as Json
    if (!isJsonObject(value)) return EMPTY_CONFIG
    return mapFilePaths({ ...EMPTY_CONFIG, ...value }, (file) => joinPath(parentOf(path), file))
  } catch (error) {
    if (!(error instanceof YamlReadError)) throw error
    throw failure(`error loading config file "${path}": yaml: ${error.message}`)
  }
}

export function* writeConfig(path: string, config: JsonObject): Task<void> {
  const prefix = `${parentOf(path)}/`
  const stored = mapFilePaths(config, (file) => (file.startsWith(prefix) ? file.slice(prefix.length) : file))
  const problem = yield* tryOverwriteFile(path, toYamlText(stored))
  if (problem !== '') throw failure(`open ${path}: ${problem.toLowerCase()}`)
}

export function* loadMergedConfig(paths: readonly string[]): Task<JsonObject> {
  let merged = EMPTY_CONFIG
  for (const path of paths) {
    const config = yield* readConfig(path)
    if (config === null) continue
    for (const section of Object.keys(ENTRY_FIELDS) as Section[])
      for (const entry of getArray(config, section)) {
        const name = getString(entry, 'name')
        if (findEntry(merged, section, name) === undefined)
          merged = withEntry(merged, section, name, getMap(entry, ENTRY_FIELDS[section]))
      }
    if (currentContext(merged) === '') merged = { ...merged, 'current-context': currentContext(config) }
  }
  return merged
}

/** The settings with which a command connects to a cluster. */
export interface ClientConfig {
  readonly namespace: string
  /** Headers that identify the user. Empty for the administrator. */
  readonly headers: Readonly<Record<string, string>>
}

/** Sent for a user without credentials, so that the apiserver responds with Unauthorized. */
const INVALID_TOKEN_HEADERS = { authorization: 'Bearer unknown' }

/**
 * Resolves the namespace and credentials from the kubeconfig files in `paths`. Throws `CommandFailure` if the
 * configuration is invalid or the server is unreachable.
 * @param flagValue Returns the value of a connection flag such as `context`, or an empty string if it is
 * unset.
 */
export function* resolveClientConfig(
  paths: readonly string[],
  flagValue: (flag: string) => string,
): Task<ClientConfig> {
  const config = yield* loadMergedConfig(paths)
  const contextFlag = flagValue('context')
  const name = contextFlag || currentContext(config)
  const context = findEntry(config, 'contexts', name)
  if (context === undefined && contextFlag !== '') throw failure(`context "${contextFlag}" does not exist`)
  if (context === undefined && name !== '')
    throw failure(`context was not found for specified context: ${name}`)
  const cluster = flagValue('cluster') || getString(context, 'cluster')
  const server = flagValue('server') || getString(findEntry(config, 'clusters', cluster), 'server')
  if (server === '' && cluster !== '') throw failure(`cluster "${cluster}" does not exist`)
  const inClusterConfig = server === '' ? yield* loadInClusterConfig() : null
  if (inClusterConfig !== null) return inClusterConfig
  if (getString(findEntry(config, 'clusters', cluster), 'proxy-url') !== '')
    throw notSimulated('connecting through a proxy-url')
  yield* assertReachable(server)
  const user = flagValue('user') || getString(context, 'user')
  const credentials = findEntry(config, 'users', user)
  if (credentials === undefined && user !== '') throw failure(`auth info "${user}" does not exist`)
  return {
    namespace: getString(context, 'namespace') || 'default',
    headers: yield* buildAuthHeaders(user, credentials ?? {}),
  }
}

/**
 * Reads the Pod's ServiceAccount credentials, which are the fallback if no server is configured. Returns null
 * if they are not mounted.
 */
function* loadInClusterConfig(): Task<ClientConfig | null> {
  const [token, namespace] = yield* step(({ files }) =>
    ['token', 'namespace'].map((name) => files.find(`${SERVICE_ACCOUNT_PATH}/${name}`)),
  )
  if (token?.kind !== 'file' || namespace?.kind !== 'file') return null
  return { namespace: namespace.text, headers: { authorization: `Bearer ${token.text}` } }
}

/** Returns the server URL of the current context, or an empty string if there is none. */
export function* currentServer(paths: readonly string[]): Task<string> {
  const config = yield* loadMergedConfig(paths)
  const context = findEntry(config, 'contexts', currentContext(config))
  return getString(findEntry(config, 'clusters', getString(context, 'cluster')), 'server')
}

const SERVER_URL_PATTERN = /^(?:(\w+):\/\/)?([^/:]*)(?::(\d+))?/
const DIAL_TIMEOUT_MICROS = 30_000_000

/**
 * Throws unless `server` is the simulated cluster's apiserver. A connection to a host outside the cluster
 * fails only after a 30-second timeout.
 */
function* assertReachable(server: string): Task<void> {
  if (server === DEFAULT_SERVER_URL) return
  const connectionRefused = (hostPort: string): CommandFailure =>
    new CommandFailure(
      `The connection to the server ${hostPort} was refused - did you specify the right host or port?\n`,
    )
  if (server === '') throw connectionRefused('localhost:8080')
  const [, scheme = 'https', host = '', port = scheme === 'http' ? '80' : '443'] =
    SERVER_URL_PATTERN.exec(server) ?? []
  if (Number(port) > 65_535)
    throw new CommandFailure(`Unable to connect to the server: dial tcp: address ${port}: invalid port\n`)
  const hostPort = `${host}:${port}`
  const localHostname = yield* step(({ hostname }) => hostname)
  const isLoopback = /^(?:localhost|127\.0\.0\.1)$/.test(host)
  const machine = parseMachineName(isLoopback ? localHostname : (findMachineNameByAddress(host) ?? host))
  const { naming, servesAtMachineAddress } = yield* readClusterProfile()
  // A machine that uses a different naming scheme does not belong to this cluster.
  if (servesAtMachineAddress && machine?.naming === naming) {
    if (machine.role === 'control-plane' && port === '6443' && scheme === 'https') return
    throw connectionRefused(hostPort)
  }
  yield* sleep(DIAL_TIMEOUT_MICROS)
  throw new CommandFailure(`Unable to connect to the server: dial tcp ${hostPort}: i/o timeout\n`)
}

function* buildAuthHeaders(user: string, credentials: JsonObject): Task<ClientConfig['headers']> {
  const token = getString(credentials, 'token')
  if (token !== '') return { authorization: `Bearer ${token}` }
  const certificate = yield* readCredentialData(user, credentials, 'client-certificate', 'client-cert')
  if (certificate === '') return INVALID_TOKEN_HEADERS
  if (certificate === ADMIN_CERTIFICATE) return {}
  const key = yield* readCredentialData(user, credentials, 'client-key', 'client-key')
  const { publicKey } = parseCertificate(decodeBase64(certificate) ?? '') ?? {}
  if (
    key !== '' &&
    publicKey !== undefined &&
    !semanticEqual(publicKey, derivePublicKey(decodeBase64(key) ?? ''))
  )
    throw failure('tls: private key does not match public key')
  return { [CLIENT_CERTIFICATE_HEADER]: certificate }
}

/** Returns a Base64-encoded credential, read from the referenced file or from the inline `-data` field. */
function* readCredentialData(
  user: string,
  credentials: JsonObject,
  field: string,
  displayName: string,
): Task<string> {
  const path = getString(credentials, field)
  if (path === '') return getString(credentials, `${field}-data`)
  const file = yield* step(({ files }) => files.find(path))
  if (file?.kind === 'file') return encodeBase64(file.text)
  throw failure(
    `unable to read ${displayName} ${path} for ${user} due to open ${path}: no such file or directory`,
  )
}
