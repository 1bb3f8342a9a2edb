// Runs a line with the real kubectl, against a copy of a simulated cluster. The line runs in a temporary home
// directory and a restricted bash, which can't redirect output and finds only kubectl and a few filters.
import { spawn } from 'node:child_process'
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { createServer } from 'node:http'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Session } from '../../../session/session.ts'
import { createHttpAuthenticator } from '../../server/access/callers.ts'
import { TokenSigner } from '../../server/access/token-signer.ts'
import { ServerClock } from '../../server/clock.ts'
import { Cluster } from '../../server/cluster.ts'
import type { ApiContext } from '../../server/kubernetes-api.ts'
import { serveKubernetes } from '../../server/kubernetes-api.ts'
import { Listener } from '../../server/listener.ts'
import { UpgradeHandler } from '../../server/streams/upgrade.ts'
import { findProgram } from '../real-programs.ts'
import type { TimedOutcome } from './built-in-side.ts'
import type { HomeFiles, Outcome } from './case.ts'
import { findChangedFiles, mayWriteFiles } from './case.ts'
import { copyCluster, readWrittenObjects } from './clusters.ts'

export const FILTERS = ['base64', 'cat', 'diff', 'env', 'grep', 'head', 'sed', 'tail', 'tar']

const POLL_MILLIS = 20
/** The clock advances only after the client has been silent for this long. */
const IDLE_MILLIS = 150
const STEP_MICROS = 500_000
/** The extra virtual time that the real client gets to finish, because latencies are random. */
const SLACK_MICROS = 5_000_000
/** How long the real client may stay silent, by whether the built-in one kept running or exited. */
const SILENCE_LIMIT_MILLIS = { running: 1_500, exited: 7_000 }

function createApiContext(session: Session): ApiContext {
  const cluster = new Cluster(session)
  const clock = new ServerClock(cluster, 0, (failure) => {
    throw failure
  })
  const tokens = new TokenSigner()
  return { cluster, clock, tokens, identify: createHttpAuthenticator(tokens), authority: undefined }
}

export class RealKubectl {
  private readonly root = mkdtempSync(join(tmpdir(), 'vitrine-kubectl-'))
  private readonly home = join(this.root, 'home')
  private readonly bin = join(this.root, 'bin')
  /** All lines use the same port, because kubectl keys its discovery cache by address. */
  private port = 0
  private lastActivityMillis = 0

  constructor(program: string) {
    mkdirSync(this.bin)
    symlinkSync(program, join(this.bin, 'kubectl'))
    for (const name of FILTERS) symlinkSync(findProgram(name) ?? name, join(this.bin, name))
  }

  close(): void {
    rmSync(this.root, { recursive: true, force: true })
  }

  /** Call before switching to a cluster that may serve other kinds. */
  clearCache(): void {
    rmSync(join(this.root, 'cache'), { recursive: true, force: true })
  }

  /** @param builtIn determines how far the paused clock advances while the real client waits */
  async run(original: Session, line: string, files: HomeFiles, builtIn: TimedOutcome): Promise<Outcome> {
    const session = copyCluster(original)
    const initialEventCount = session.branch.recording.length
    const context = createApiContext(session)
    let lastUrl: string | undefined
    const server = createServer(async (request, response) => {
      await serveKubernetes(context, request, response)
      // A repeated request doesn't count as activity, because a polling client waits for the clock.
      if (request.url === lastUrl) return
      lastUrl = request.url
      this.lastActivityMillis = performance.now()
    })
    const listener = new Listener(server, new UpgradeHandler(context))
    await listener.open(this.port, '127.0.0.1')
    this.port = listener.port
    this.writeHome(files)
    try {
      return {
        ...(await this.runShell(line, context, builtIn)),
        objects: readWrittenObjects(session, initialEventCount),
        files: mayWriteFiles(line) ? findChangedFiles(files, this.readHome()) : {},
      }
    } finally {
      context.clock.end()
      await listener.close()
    }
  }

  private spawnShell(line: string) {
    const prelude = `kubectl() { if [ "$1" = config ]; then command kubectl "$@"; else command kubectl --server=http://127.0.0.1:${this.port} "$@"; fi; }`
    return spawn(findProgram('bash') ?? 'bash', ['--norc', '--restricted', '-c', `${prelude}\n${line}`], {
      cwd: this.home,
      detached: true,
      stdio: ['ignore', 'pipe', 'pipe'],
      env: {
        HOME: this.home,
        PATH: this.bin,
        TMPDIR: this.root,
        TZ: 'UTC',
        KUBECACHEDIR: join(this.root, 'cache'),
        // This editor shows the text and stays open, as the built-in one does.
        EDITOR: 'tail -n+1 -f',
        // Garbage collection is a large part of the cost of such a short process.
        GOGC: 'off',
      },
    })
  }

  private async runShell(line: string, { cluster, clock }: ApiContext, builtIn: TimedOutcome) {
    const child = this.spawnShell(line)
    // Silence counts from the first request or output, because a busy machine starts programs slowly.
    this.lastActivityMillis = performance.now() + SILENCE_LIMIT_MILLIS.exited
    const output = { stdout: '', stderr: '' }
    for (const name of ['stdout', 'stderr'] as const)
      child[name].setEncoding('utf8').on('data', (text) => {
        output[name] += text
        this.lastActivityMillis = performance.now()
      })
    const closed = new Promise<boolean>((resolve) => child.once('close', () => resolve(true)))
    const hasBuiltInExited = builtIn.exitCode !== null
    const until = cluster.now + builtIn.durationMicros + (hasBuiltInExited ? SLACK_MICROS : 0)
    // After a quick command, silence more likely means a busy machine than a client that waits for the cluster.
    const idleMillis = builtIn.durationMicros < STEP_MICROS ? SILENCE_LIMIT_MILLIS.running : IDLE_MILLIS
    const limitMillis = hasBuiltInExited
      ? SILENCE_LIMIT_MILLIS.exited + builtIn.durationMicros / 1_000
      : SILENCE_LIMIT_MILLIS.running
    while (!(await Promise.race([closed, sleep(POLL_MILLIS, false)]))) {
      const silenceMillis = performance.now() - this.lastActivityMillis
      if (silenceMillis < idleMillis) continue
      if (cluster.now < until) await clock.advance(Math.min(STEP_MICROS, until - cluster.now))
      else if (silenceMillis > limitMillis && child.pid !== undefined && child.exitCode === null) {
        // A negative PID addresses the shell's whole process group.
        process.kill(-child.pid, 'SIGKILL')
        await closed
      }
    }
    return { ...output, exitCode: child.exitCode }
  }

  private writeHome(files: HomeFiles): void {
    rmSync(this.home, { recursive: true, force: true })
    mkdirSync(this.home)
    for (const [path, text] of Object.entries(files)) {
      mkdirSync(dirname(join(this.home, path)), { recursive: true })
      writeFileSync(join(this.home, path), text)
    }
  }

  private readHome(): HomeFiles {
    return Object.fromEntries(
      readdirSync(this.home, { recursive: true, encoding: 'utf8' })
        .filter((path) => statSync(join(this.home, path)).isFile())
        .map((path) => [path, readFileSync(join(this.home, path), 'utf8')]),
    )
  }
}
