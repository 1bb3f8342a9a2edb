// Implements the images' servers as programs, so that a shell in a container can start them or query their
// version.

import { baseName, joinPath } from '../../linux/files/files.ts'
import type { LongProgram, Programs, Run } from '../../linux/shell/program.ts'
import { PROGRAMS } from '../../linux/shell/programs/index.ts'
import type { ListenerContent, Signal } from '../../linux/shell/system.ts'
import { listen, sleep, startDaemon, step, waitFor, waitForShutdown } from '../../linux/shell/system.ts'
import { runUnknownProgram } from '../../linux/shell/unknown-program.ts'
import { findLoopbackPorts, includesPort } from '../../linux/sockets/bind-address.ts'
import { seconds } from '../../simulator/micros.ts'
import type { Task } from '../../simulator/task.ts'
import { findCatalogProfile } from './image-catalog.ts'
import { OVERRIDE_PROGRAM, overrideProgram } from './image-overrides.ts'
import { IMAGE_PROGRAM_STUBS, NETWORK_TOOL_STUBS } from './lazy-programs.ts'
import { nginxPorts } from './nginx-configuration.ts'
import { validateNginxConfig } from './nginx-validation.ts'
import { digitsOfPi } from './pi.ts'
import { webhookCertificates } from './webhook-certificates.ts'

/** The entrypoints of images that are neither servers nor shells. */
export const ENTRYPOINTS: Readonly<Record<string, readonly string[]>> = {
  'kube-webhook-certgen': ['kube-webhook-certgen'],
  kubectl: ['kubectl'],
}

/**
 * Images whose client program receives the container's `args`, unless the first argument names another
 * program.
 */
export const CLIENT_ENTRYPOINTS: Readonly<Record<string, string>> = { curl: 'curl' }

const IMAGE_BY_SERVER_PROGRAM: Readonly<Record<string, string>> = {
  nginx: 'nginx',
  'nginx-debug': 'nginx',
  httpd: 'httpd',
  'httpd-foreground': 'httpd',
  'redis-server': 'redis',
  memcached: 'memcached',
  mysqld: 'mysql',
  mariadbd: 'mariadb',
  postgres: 'postgres',
  mongod: 'mongo',
  'http-echo': 'http-echo',
  whoami: 'whoami',
}

/** True if the server only prints its version or help, tests its configuration, or sends a signal. */
const isOneShotCommand = (args: readonly string[]): boolean =>
  args.some((arg) => /^-(?:[vVtTh?]|-version|-help|s)$/.test(arg))

/** True if a command only starts the server that the image runs by default. */
export function isDefaultServerCommand([path = '', ...args]: readonly string[], image: string): boolean {
  const name = path.slice(path.lastIndexOf('/') + 1)
  if (name === 'docker-entrypoint.sh') return args.length === 0 || isDefaultServerCommand(args, image)
  return (
    Object.hasOwn(IMAGE_BY_SERVER_PROGRAM, name) &&
    IMAGE_BY_SERVER_PROGRAM[name] === image &&
    !isOneShotCommand(args)
  )
}

/**
 * Listens on the ports until a signal terminates the process. Returns exit code 1 immediately if a port is in
 * use.
 * @param content The content to serve, or null for the image's built-in server. Only the built-in server
 * handles shutdown signals.
 */
function* serve(
  { name, args, streams }: Run,
  ports: readonly number[],
  content: ListenerContent | null = null,
  loopbackPorts = findLoopbackPorts([name, ...args]),
): Task<number> {
  for (const port of ports) {
    if (yield* listen(port, content, includesPort(loopbackPorts, port))) continue
    const address = `0.0.0.0:${port}`
    yield* streams.stderr.write(
      name === 'nginx'
        ? `nginx: [emerg] bind() to ${address} failed (98: Address already in use)\n`
        : `${name}: could not bind to ${address}: Address already in use\n`,
    )
    return 1
  }
  // No child has PID -1, so only a signal ends that wait.
  yield* content === null ? waitForShutdown() : waitFor(-1)
  return 0
}

const NGINX_SIGNALS: Readonly<Record<string, Signal>> = { reload: 'HUP', reopen: 'USR1', stop: 'TERM' }

/** Signals the named server process, or PID 1 if there is no such process. */
const signalServer = (name: string, signal: Signal): Task<boolean> =>
  step((system) => {
    const serverProcess = system.processes.find(
      ({ command }) => baseName(command[0] ?? '') === name && !isOneShotCommand(command),
    )
    return system.signal(serverProcess?.pid ?? 1, signal)
  })

const serverProgram: LongProgram = function* (run) {
  const { name, args, streams, environment } = run
  const image = IMAGE_BY_SERVER_PROGRAM[name] ?? ''
  const isTest = args.includes('-t') || args.includes('-T')
  const readsConfig =
    image === 'nginx' && !args.includes('-c') && (isTest || args.includes('-s') || !isOneShotCommand(args))
  const configError = readsConfig ? yield* step(({ files }) => validateNginxConfig(files)) : null
  if (configError !== null) {
    const testResult = isTest ? 'nginx: configuration file /etc/nginx/nginx.conf test failed\n' : ''
    yield* streams.stderr.write(`${configError}\n${testResult}`)
    return 1
  }
  if (!isOneShotCommand(args)) {
    if (image !== 'nginx') return yield* serve(run, findCatalogProfile(image)?.ports ?? [])
    const { ports, loopbackPorts } = yield* step(({ files }) => nginxPorts(files))
    return yield* serve(run, ports, null, loopbackPorts)
  }
  const version = environment.get('NGINX_VERSION') ?? '1.29.4'
  const signalName = args[args.indexOf('-s') + 1]
  if (args.includes('-s')) yield* signalServer(name, NGINX_SIGNALS[signalName ?? ''] ?? 'QUIT')
  else if (isTest) {
    const syntaxOkLine = 'nginx: the configuration file /etc/nginx/nginx.conf syntax is ok'
    yield* streams.stderr.write(
      `${syntaxOkLine}\nnginx: configuration file /etc/nginx/nginx.conf test is successful\n`,
    )
  } else
    yield* streams.stderr.write(
      name === 'nginx' ? `nginx version: nginx/${version}\n` : `${name} (simulated)\n`,
    )
  return 0
}

const directoryContent = ({ directory }: Run, path = '.'): ListenerContent & { readonly kind: 'pages' } => ({
  kind: 'pages',
  directory: joinPath(directory, path),
})

/** BusyBox has a small web server, which daemonizes unless `-f` is given. */
const httpd: LongProgram = function* (run) {
  const portFlagIndex = run.args.indexOf('-p')
  const isBusybox = yield* step(({ installed }) => installed.flavor === 'busybox')
  if (!isBusybox) return yield* serverProgram(run)
  if (!run.args.some((arg) => /^-v*f/.test(arg))) {
    const { args, environment, directory } = run
    const command = ['httpd', '-f', ...args]
    yield* startDaemon({ command, environment: [...environment], directory, input: null, terminal: false })
    return 0
  }
  const port = Number((run.args[portFlagIndex + 1] ?? '80').split(':').at(-1))
  const homeFlagIndex = run.args.indexOf('-h')
  return yield* serve(
    run,
    [portFlagIndex < 0 ? 80 : port],
    directoryContent(run, homeFlagIndex < 0 ? '.' : run.args[homeFlagIndex + 1]),
  )
}

/** Implements `python -m http.server`, which serves a directory. */
function* servePages(run: Run): Task<number> {
  const moduleIndex = run.args.indexOf('http.server')
  const directoryFlagIndex = run.args.findIndex((arg) => arg === '-d' || arg === '--directory')
  const port = Number(run.args.slice(moduleIndex + 1).find((arg) => /^\d+$/.test(arg)) ?? 8000)
  const pages = directoryContent(run, directoryFlagIndex < 0 ? '.' : run.args[directoryFlagIndex + 1])
  return yield* serve(run, [port], { ...pages, hasDirectoryListing: true })
}

const python: LongProgram = function* (run) {
  if (run.args.includes('http.server')) return yield* servePages(run)
  const script = run.args[run.args.indexOf('-c') + 1] ?? ''
  const printArgument = /^\s*print\((['"])(.*)\1\)\s*$/.exec(script)?.[2]
  if (printArgument !== undefined) {
    yield* run.streams.stdout.write(`${printArgument}\n`)
    return 0
  }
  if (run.args.includes('--version') || run.args.includes('-V')) {
    yield* run.streams.stdout.write('Python 3.14.2\n')
    return 0
  }
  return yield* runUnknownProgram(run.name, run.isLast, run.streams)
}

/** Supports the Job example in the Kubernetes documentation, which computes pi with Perl. */
const perl: LongProgram = function* ({ args, streams }) {
  const [, digits] = /bpi\((\d{1,4})\)/.exec(args.join(' ')) ?? []
  yield* sleep(seconds(6))
  if (digits !== undefined) yield* streams.stdout.write(`${digitsOfPi(Number(digits))}\n`)
  return 0
}

/** Creates a health check command such as `pg_isready` that prints `output` and always succeeds. */
const fixedOutputProgram = (output: string): LongProgram =>
  function* ({ streams }) {
    yield* streams.stdout.write(output)
    return 0
  }

export const CONTAINER_PROGRAMS: Programs = {
  quick: PROGRAMS.quick,
  long: {
    ...PROGRAMS.long,
    ...IMAGE_PROGRAM_STUBS.long,
    ...NETWORK_TOOL_STUBS.long,
    ...Object.fromEntries(Object.keys(IMAGE_BY_SERVER_PROGRAM).map((name) => [name, serverProgram])),
    httpd,
    python,
    python3: python,
    perl,
    pg_isready: fixedOutputProgram('/var/run/postgresql:5432 - accepting connections\n'),
    mysqladmin: fixedOutputProgram('mysqld is alive\n'),
    'kube-webhook-certgen': webhookCertificates,
    [OVERRIDE_PROGRAM]: overrideProgram,
    *'docker-entrypoint.sh'(run) {
      return yield* run.exec(run.args)
    },
  },
}

/** Returns true if the simulation implements the program. */
export const isKnownProgram = (name: string): boolean =>
  Object.hasOwn(CONTAINER_PROGRAMS.quick, name) || Object.hasOwn(CONTAINER_PROGRAMS.long, name)
