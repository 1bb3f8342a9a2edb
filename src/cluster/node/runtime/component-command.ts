// Validates the command of a cluster component's container against its machine: the files, the local
// addresses and the reachable etcd members.

import { catchFileError, mkdirAll, parentOf } from '../../../linux/files/files.ts'
import { deepFreeze } from '../../../simulator/plain-data.ts'
import type { Context } from '../../../simulator/process.ts'
import { requireLocalDisk } from '../../../simulator/process.ts'
import { HAS_NO_EFFECT } from '../../api/add-ons.ts'
import { serializeDataFile } from '../../api/etcd-data-file.ts'
import { VITRINE_WARNING_PREFIX } from '../../api/ignored-fields.ts'
import { findMachineNameByAddress, getMachineAddress, parseMachineName } from '../../api/machine-names.ts'
import { parsePortRange } from '../../api/port-range.ts'
import { parseComponentFlags } from '../../images/command-flags.ts'
import { findComponentFailure, parseUrlList } from '../../images/component-failure.ts'
import type { Behavior } from '../../images/index.ts'
import { parseImage, resolveContainerBehavior } from '../../images/index.ts'
import { findIgnoredFlags } from '../machine/ignored-flags.ts'
import type { SetProxyModeMessage } from '../proxy/kube-proxy.ts'
import { findComponent, startComponentProcess } from './components.ts'
import { openContainerFiles, openFilesForReading } from './programs/container-system.ts'
import { randomId } from './record-store.ts'
import type { ContainerdState } from './runtime-state.ts'
import type { ContainerdDisk, ContainerRecord } from './store.ts'

const ETCD_PORT = 2379
const LOCAL_ADDRESSES = ['0.0.0.0', '127.0.0.1', 'localhost', '::']

const commandOf = ({ config }: ContainerRecord): readonly string[] => [
  ...(config?.command ?? []),
  ...(config?.args ?? []),
]

const isLocalAddress = (host: string, context: Context): boolean =>
  LOCAL_ADDRESSES.includes(host) || host === context.host || host === getMachineAddress(context.host)

/** Returns the problem that prevents the component from running, or null if there is none. */
export function validateComponent(
  state: ContainerdState,
  container: ContainerRecord,
  context: Context,
): ReturnType<typeof findComponentFailure> {
  return findComponentFailure({
    image: container.status.image,
    command: commandOf(container),
    readFile(path) {
      const entry = openContainerFiles(state, container, context.clock).find(path)
      return entry?.kind === 'file' ? entry.text : undefined
    },
    isLocalAddress: (host) => isLocalAddress(host, context),
    hasEtcd: (host, port) => isEtcdListening(state.disk, host, port, context),
  })
}

/**
 * Returns true if etcd listens at `host:port`. Members on other machines are assumed to listen on the default
 * port.
 */
function isEtcdListening(
  { containers }: ContainerdDisk,
  host: string,
  port: number,
  context: Context,
): boolean {
  const localEtcd = context.listHostProcesses().find(({ kind }) => kind === 'etcd')
  if (localEtcd === undefined || !isLocalAddress(host, context))
    return port === ETCD_PORT && (parseMachineName(host) ?? findMachineNameByAddress(host)) !== null
  if (!localEtcd.up) return false
  for (const record of containers.values()) {
    if (
      record.status.state !== 'CONTAINER_RUNNING' ||
      findComponent(record.status.image, context) !== localEtcd
    )
      continue
    const urls = commandOf(record).find((arg) => arg.startsWith('--listen-client-urls=')) ?? ''
    const matchesHost = (listenHost: string): boolean =>
      listenHost === '0.0.0.0' || listenHost === host || (host === 'localhost' && listenHost === '127.0.0.1')
    return parseUrlList(urls.slice(urls.indexOf('=') + 1)).some(
      (endpoint) => endpoint.port === port && matchesHost(endpoint.host),
    )
  }
  return port === ETCD_PORT
}

/** Configures and starts a component's process once its container is running and has passed validation. */
export function startComponent(state: ContainerdState, container: ContainerRecord, context: Context): void {
  const { image } = container.status
  loadEtcdData(state, container, context)
  configureApiserver(state, container, context)
  startComponentProcess(image, state.disk, context)
  configureProxy(state, container, context)
  if (findComponent(image, context)?.kind === 'etcd') recheckApiservers(state, context)
}

/**
 * Starts or stops the local apiserver, depending on whether it can reach the etcd container that just started
 * on this machine.
 */
function recheckApiservers(state: ContainerdState, context: Context): void {
  for (const [id, record] of state.disk.containers) {
    const { state: containerState, image } = record.status
    const component = containerState === 'CONTAINER_RUNNING' ? findComponent(image, context) : undefined
    if (component?.kind !== 'kube-apiserver') continue
    const isMisconfigured = validateComponent(state, record, context) !== null
    if (isMisconfigured && component.up) context.manage(component.id, 'stop')
    if (isMisconfigured || component.up || record.config === null) continue
    const behavior = withFlagWarnings(resolveContainerBehavior(record.config, undefined), record, context)
    configureApiserver(state, record, context)
    state.disk.containers.set(id, Object.freeze({ ...record, behavior, exitsAt: null }))
    startComponentProcess(image, state.disk, context)
  }
}

/** kube-proxy reads its mode from the mounted ConfigMap when its container starts. */
function configureProxy(state: ContainerdState, container: ContainerRecord, context: Context): void {
  const component = findComponent(container.status.image, context)
  if (component?.kind !== 'kube-proxy') return
  const file = openFilesForReading(state.disk, container, context.now).find('/var/lib/kube-proxy/config.conf')
  if (file?.kind !== 'file') return
  const mode = /^mode: *["']?ipvs/m.test(file.text) ? 'ipvs' : 'iptables'
  const message: SetProxyModeMessage = { type: 'set-proxy-mode', mode }
  if (requireLocalDisk('kube-proxy', context).mode !== mode) context.send(component.id, message)
}

function configureApiserver({ disk }: ContainerdState, container: ContainerRecord, context: Context): void {
  if (findComponent(container.status.image, context)?.kind !== 'kube-apiserver') return
  const range = parsePortRange(
    new Map(parseComponentFlags(commandOf(container))).get('service-node-port-range') ?? '',
  )
  // A string is the parse error, for example because the flag is absent.
  if (typeof range === 'string') delete disk.nodePortRange
  else disk.nodePortRange = range
}

/** Adds a warning to the component's log for each flag that the simulation ignores. */
export function withFlagWarnings(
  behavior: Behavior,
  container: ContainerRecord,
  { host }: Context,
): Behavior {
  const warnings = findIgnoredFlags(container.status.image, commandOf(container), host).map((flag) => ({
    afterSeconds: 0,
    line: `Warning: ${VITRINE_WARNING_PREFIX}changing ${flag} ${HAS_NO_EFFECT}`,
  }))
  return warnings.length === 0 ? behavior : deepFreeze({ ...behavior, log: [...behavior.log, ...warnings] })
}

/**
 * Records the database file and quota for the etcd member that is about to start, and creates the file if it
 * doesn't exist. Unless `--data-dir` is on a volume, the data is lost with the container.
 */
function loadEtcdData(state: ContainerdState, container: ContainerRecord, context: Context): void {
  const { status, config } = container
  if (parseImage(status.image).name !== 'etcd') return
  const args = [...(config?.command ?? []), ...(config?.args ?? [])]
  const path = `${getFlagValue(args, 'data-dir') ?? '/default.etcd'}/member/snap/db`
  const quota = Number(getFlagValue(args, 'quota-backend-bytes'))
  if (Number.isNaN(quota)) delete state.disk.etcdQuota
  else state.disk.etcdQuota = quota
  const files = openContainerFiles(state, container, context.clock)
  if (files.find(path) === undefined)
    catchFileError(() => {
      mkdirAll(files, parentOf(path))
      files.write(path, serializeDataFile({ id: randomId(context), contents: null }), { mode: 0o600 })
    })
  const entry = files.find(path)
  if (entry?.kind === 'file') state.disk.etcdData = entry.text
}

/** Returns the value of the last `--name=value` flag in `command`. */
const getFlagValue = (command: readonly string[], name: string): string | undefined =>
  command.findLast((arg) => arg.startsWith(`--${name}=`))?.slice(`--${name}=`.length)
