// Runs the processes of a real control plane, with their data and logs in a temporary folder.
import type { ChildProcess } from 'node:child_process'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { ApiClient } from './api-client.ts'
import { findProgram } from './real-programs.ts'

/** A process that a signal has killed has no exit code. */
const isRunning = ({ exitCode, signalCode }: ChildProcess): boolean =>
  exitCode === null && signalCode === null

const START_TIMEOUT_MILLIS = 300_000
const POLL_MILLIS = 250
const LOG_TAIL_CHARACTERS = 2_000

export class ProcessManager {
  private readonly folder = mkdtempSync(join(tmpdir(), 'vitrine-differential-'))
  private readonly children = new Map<string, ChildProcess>()

  constructor() {
    process.once('exit', this.cleanUp)
  }

  path(name: string): string {
    return join(this.folder, name)
  }

  /** Writes a file in the temporary folder and returns its path. */
  write(name: string, text: string): string {
    writeFileSync(this.path(name), text)
    return this.path(name)
  }

  start(name: string, flags: Readonly<Record<string, string | number | boolean>>, program = name): void {
    const args = Object.entries(flags).map(([flag, value]) => `--${flag}=${value}`)
    this.spawn(name, findProgram(program) ?? program, args)
  }

  /** Restarts an exited process with the same flags. */
  restart(name: string): void {
    const { spawnfile, spawnargs } = this.get(name)
    this.spawn(name, spawnfile, spawnargs.slice(1))
  }

  /** Throws if no process was started under this name. */
  get(name: string): ChildProcess {
    const child = this.children.get(name)
    if (child === undefined) throw new Error(`${name} was never started.`)
    return child
  }

  private spawn(name: string, file: string, args: readonly string[]): void {
    const log = openSync(this.path(`${name}.log`), 'a')
    this.children.set(name, spawn(file, args, { stdio: ['ignore', log, log] }))
    closeSync(log)
  }

  /** Polls until the path returns 200. If a process exits first, rejects with the tail of its log. */
  async waitForPath(api: ApiClient, path: string): Promise<void> {
    const deadline = Date.now() + START_TIMEOUT_MILLIS
    while (Date.now() < deadline) {
      for (const [name, child] of this.children) {
        if (isRunning(child)) continue
        const log = readFileSync(this.path(`${name}.log`), 'utf8')
        throw new Error(`${name} has ended:\n${log.slice(-LOG_TAIL_CHARACTERS)}`)
      }
      const response = await api.request('GET', path).catch(() => null)
      if (response?.status === 200) return
      await sleep(POLL_MILLIS)
    }
    throw new Error(`The real control plane did not respond to ${path}.`)
  }

  async stop(): Promise<void> {
    const runningChildren = [...this.children.values()].filter(isRunning)
    for (const child of runningChildren) child.kill('SIGKILL')
    await Promise.all(runningChildren.map((child) => once(child, 'exit')))
    process.off('exit', this.cleanUp)
    this.cleanUp()
  }

  private readonly cleanUp = (): void => {
    for (const child of this.children.values()) child.kill('SIGKILL')
    rmSync(this.folder, { recursive: true, force: true, maxRetries: 3 })
  }
}
