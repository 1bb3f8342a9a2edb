// `vitrine serve`: a cluster that an unmodified kubectl, or any other client, can use.

import { isIP } from 'node:net'
import { inspect } from 'node:util'
import { CommandError } from '../../session/input/command-error.ts'
import { CONTROL_PLANE_SIZES, ETCD_SIZES, LIMITS } from '../../session/input/limits.ts'
import { ScenarioError } from '../../session/scenarios/scenario-error.ts'
import type { TlsOptions } from '../server/access/tls-setup.ts'
import type { RunningServer } from '../server/server.ts'
import { startServer } from '../server/server.ts'
import { readNamedFile } from '../user-files/user-files.ts'
import type { Command } from './command.ts'
import { readArguments, readInteger, UsageError } from './command.ts'
import { isForeignFile, removeTemporaryKubeconfig, writeKubeconfig } from './kubeconfig.ts'
import { MACHINE_FLAGS, MACHINES_HELP, readMachines } from './machine-flags.ts'
import { MAX_SEED } from './scenario-argument.ts'
import type { Terminal } from './terminal.ts'

const MAX_SPEED = 10_000

export const serve: Command = {
  name: 'serve',
  summary: 'Start a simulated cluster and serve the Kubernetes API',
  help: `Usage: vitrine serve [OPTIONS]

Start a simulated cluster and serve the Kubernetes API until you press Ctrl+C. When the cluster is ready, the command
prints one line of JSON:

  {"ready":true,"server":URL,"kubeconfig":FILE,"ui":URL,"control":URL}

Examples:
  # Start a cluster with five worker nodes
  vitrine serve --nodes 5 --kubeconfig vitrine.kubeconfig

  # Connect to it from another terminal
  kubectl --kubeconfig vitrine.kubeconfig get nodes

Options:
  --scenario NAME      Scenario that defines the cluster (default: lab, an empty cluster)
  --nodes N            Number of worker nodes
  --control-planes N   Number of control plane nodes. One of: ${CONTROL_PLANE_SIZES.join(', ')}
  --etcd N             Number of etcd members. One of: ${ETCD_SIZES.join(', ')}
${MACHINES_HELP}
  --seed N             Random seed
  --speed FACTOR       Clock speed relative to real time (default: 1). At 0, time advances only to serve requests or
                       through the control API. Above 1, the cluster's clock runs ahead of yours, so clients should
                       calculate ages from the Date response header to avoid negative values
  --start-time TIME    Initial cluster time, such as 2026-03-29T00:59:00Z (default: the current time).
                       To reproduce a run, use the same start time, seed and requests
  --images FILE        File that defines the startup time, exit behavior, logs and responses of your images
  --port PORT          Port for the Kubernetes API (default: any free port)
  --address IP         Address to listen on (default: 127.0.0.1). Use 0.0.0.0 to accept connections from containers
                       and other computers
  --name NAME          Additional DNS name or IP address for the server certificate. Can be repeated
  --insecure-http      Serve the API over plain HTTP. Requests without a token get administrator access
  --kubeconfig FILE    Write the kubeconfig to FILE (default: a temporary file)

Exit codes:
  0  The server shut down normally
  1  The simulation failed, or an internal error occurred
  2  Invalid usage or input`,
  async run(args, terminal) {
    const { values, positionals } = readArguments(args, {
      scenario: { type: 'string' },
      nodes: { type: 'string' },
      'control-planes': { type: 'string' },
      etcd: { type: 'string' },
      ...MACHINE_FLAGS,
      seed: { type: 'string' },
      speed: { type: 'string' },
      'start-time': { type: 'string' },
      images: { type: 'string' },
      port: { type: 'string' },
      address: { type: 'string' },
      name: { type: 'string', multiple: true },
      'insecure-http': { type: 'boolean' },
      kubeconfig: { type: 'string' },
    })
    const [extra] = positionals
    if (extra !== undefined) throw new UsageError(`unexpected argument "${extra}"`)
    const readIntegerOption = (
      name: 'nodes' | 'seed' | 'port',
      min: number,
      max: number,
    ): number | undefined =>
      values[name] === undefined ? undefined : readInteger(`--${name}`, values[name], min, max)
    const controlPlanes = CONTROL_PLANE_SIZES.find((count) => String(count) === values['control-planes'])
    if (values['control-planes'] !== undefined && controlPlanes === undefined)
      throw new UsageError(
        `--control-planes ${values['control-planes']}: expected one of ${CONTROL_PLANE_SIZES.join(', ')}`,
      )
    const { kubeconfig } = values
    if (kubeconfig !== undefined && isForeignFile(kubeconfig))
      throw new UsageError(
        `--kubeconfig ${kubeconfig}: refusing to overwrite a file that Vitrine did not write`,
      )
    const nodes = readIntegerOption('nodes', 1, LIMITS.nodes)
    const seed = readIntegerOption('seed', 0, MAX_SEED)
    const etcd = ETCD_SIZES.find((size) => String(size) === values.etcd)
    if (values.etcd !== undefined && etcd === undefined)
      throw new UsageError(`--etcd ${values.etcd}: expected one of ${ETCD_SIZES.join(', ')}`)
    let hasPanicked = false
    const server = await startWithProgress(terminal, {
      onPanic({ process: id, during, error }) {
        hasPanicked = true
        terminal.printError(
          `vitrine serve: a bug in ${id} at ${during}; the cluster keeps running.\n${inspect(error)}`,
        )
      },
      scenario: values.scenario ?? 'lab',
      port: readIntegerOption('port', 0, 65_535) ?? 0,
      speed: readSpeed(values.speed ?? '1'),
      page: process.env.VITRINE_PAGE ?? null,
      ...readTlsOptions(values),
      ...readMachines(values),
      ...(values['start-time'] === undefined ? {} : { startTime: values['start-time'] }),
      ...(values.images === undefined ? {} : { images: readImagesFile(values.images) }),
      ...(nodes === undefined ? {} : { nodes }),
      ...(etcd === undefined ? {} : { etcd }),
      ...(controlPlanes === undefined ? {} : { masters: controlPlanes }),
      ...(seed === undefined ? {} : { seed }),
    })
    await serveUntilInterrupted(server, kubeconfig, terminal)
    return hasPanicked ? 1 : 0
  },
}

function readTlsOptions(values: {
  readonly address?: string
  readonly name?: readonly string[]
  readonly 'insecure-http'?: boolean
}): { readonly tls?: TlsOptions } {
  const { address = '127.0.0.1', name: names = [], 'insecure-http': isInsecure = false } = values
  if (isIP(address) === 0) throw new UsageError(`--address ${address}: expected an IP address`)
  const invalidName = names.find((name) => isIP(name) === 0 && !/^(\*\.)?[\w-]+(\.[\w-]+)*$/.test(name))
  if (invalidName !== undefined)
    throw new UsageError(`--name ${invalidName}: expected a DNS name or an IP address`)
  if (!isInsecure) return { tls: { address, names: [...names, address] } }
  if (values.address !== undefined || values.name !== undefined)
    throw new UsageError(
      '--insecure-http cannot be used with --address or --name, because remote access requires TLS',
    )
  return {}
}

function readImagesFile(file: string): string {
  try {
    return readNamedFile(file)
  } catch (error) {
    throw new UsageError(`--images: ${error instanceof Error ? error.message : error}`)
  }
}

function readSpeed(text: string): number {
  const speed = /^\d+(\.\d+)?$/.test(text) ? Number(text) : Number.NaN
  if (speed <= MAX_SPEED) return speed
  throw new UsageError(`--speed ${text}: expected a number from 0 to ${MAX_SPEED}`)
}

async function startWithProgress(
  terminal: Terminal,
  options: Parameters<typeof startServer>[0],
): Promise<RunningServer> {
  const onOpening = (fraction: number): void =>
    terminal.progress(`starting the cluster: ${Math.round(fraction * 100)}%`)
  try {
    return await startServer({ ...options, onOpening })
  } catch (error) {
    if (error instanceof CommandError || error instanceof ScenarioError) throw new UsageError(error.message)
    if (!(error instanceof Error && 'code' in error)) throw error
    throw new UsageError(`--port ${options.port}: ${error.message}`)
  }
}

async function serveUntilInterrupted(
  server: RunningServer,
  kubeconfig: string | undefined,
  terminal: Terminal,
): Promise<void> {
  const file = writeKubeconfig(kubeconfig, server)
  const close = (): void => server.close()
  process.once('SIGINT', close)
  process.once('SIGTERM', close)
  // Shut down when the parent process disconnects.
  process.once('disconnect', close)
  const { url, control, ui } = server
  terminal.print(JSON.stringify({ ready: true, server: url, kubeconfig: file, ui, control }))
  try {
    await server.closed
  } finally {
    process.off('SIGINT', close)
    process.off('SIGTERM', close)
    process.off('disconnect', close)
    if (kubeconfig === undefined) removeTemporaryKubeconfig(file)
  }
}
