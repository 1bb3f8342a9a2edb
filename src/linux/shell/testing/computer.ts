// A fake computer for shell tests. It runs one process at a time and has its own clock.

import { LazyCode } from '../../../simulator/lazy-code.ts'
import type { Micros } from '../../../simulator/micros.ts'
import { micros } from '../../../simulator/micros.ts'
import { LAZY_CODE } from '../../../simulator/task.ts'
import type { FileTree } from '../../files/files.ts'
import { buildFileTree, Files } from '../../files/files.ts'
import { ROOT } from '../../files/identity.ts'
import type { NetworkRequest, NetworkResponse } from '../../sockets/requests.ts'
import { runProcess } from '../process.ts'
import type { Programs } from '../program.ts'
import { ELF_MAGIC } from '../program.ts'
import { PROGRAMS } from '../programs/index.ts'
import { LAZY_PROGRAMS } from '../programs/lazy.ts'
import { RARE_PROGRAMS } from '../programs/rare.ts'
import type { Installation, ProcessStart, ProgramEffect, System } from '../system.ts'

export interface Result {
  readonly stdout: string
  readonly stderr: string
  readonly exitCode: number
}

const BUSYBOX: Installation = { flavor: 'busybox', sh: 'ash' }

export const LOADED_CODE = new LazyCode().set(LAZY_PROGRAMS, RARE_PROGRAMS)

export class Computer {
  now = 0 as Micros
  readonly tree: FileTree
  readonly lowerLayer = buildFileTree(
    {
      ...Object.fromEntries(
        [...Object.keys(PROGRAMS.quick), ...Object.keys(PROGRAMS.long), 'sh'].map((name) => [
          `/bin/${name}`,
          ELF_MAGIC,
        ]),
      ),
      '/tmp/': '',
      '/etc/hostname': 'here\n',
    },
    0o755,
  )
  /** Produces the response to a network request. */
  network: (request: NetworkRequest) => NetworkResponse = () => ({ kind: 'unknown-host' })
  /** The user's input. Each read consumes one entry. */
  readonly inputQueue: string[] = []
  private readonly installed: Installation
  private exitCodes = new Map<number, number>()
  /** The number of tasks started so far. A long-running shell loop spans several tasks. */
  taskCount = 0

  private readonly programs: Programs

  /** @param extraPrograms Programs to install in addition to the default ones. */
  constructor(
    files: Readonly<Record<string, string>> = {},
    installed = BUSYBOX,
    extraPrograms: Partial<Programs> = {},
  ) {
    this.tree = buildFileTree(files)
    this.installed = installed
    this.programs = {
      quick: { ...PROGRAMS.quick, ...extraPrograms.quick },
      long: { ...PROGRAMS.long, ...extraPrograms.long },
    }
    const names = [...Object.keys(extraPrograms.quick ?? {}), ...Object.keys(extraPrograms.long ?? {})]
    const extraFiles = buildFileTree(
      Object.fromEntries(names.map((name) => [`/bin/${name}`, ELF_MAGIC])),
      0o755,
    )
    for (const [path, entry] of extraFiles) this.lowerLayer.set(path, entry)
  }

  /** Runs a script with `sh -c`. After one simulated hour, it is aborted with exit code -1. */
  sh(script: string, environment: Readonly<Record<string, string>> = {}): Result {
    return this.run({
      command: ['sh', '-c', script],
      environment: Object.entries({ PATH: '/bin', HOME: '/root', ...environment }),
      directory: '/',
      input: null,
      terminal: false,
    })
  }

  run(start: ProcessStart): Result {
    const output = { stdout: '', stderr: '' }
    const deadline = this.now + 3_600_000_000
    let next: ProcessStart | null = start
    let exitCode = 0
    while (next !== null) {
      this.taskCount++
      const task = runProcess(next, this.programs)
      let step = task.next()
      while (!step.done) {
        if (this.now > deadline) return { ...output, exitCode: -1 }
        step = task.next(
          step.value === LAZY_CODE ? LOADED_CODE : this.perform(step.value as ProgramEffect, output),
        )
      }
      exitCode = step.value.exitCode
      next = step.value.next
    }
    return { ...output, exitCode }
  }

  private perform(effect: ProgramEffect, output: { stdout: string; stderr: string }): unknown {
    switch (effect.effect) {
      case 'program-step':
        return effect.run(this.createSystem(output))
      case 'program-work':
        this.now = micros(this.now + effect.commands * 1000)
        return undefined
      case 'program-sleep':
        this.now = micros(this.now + effect.micros)
        return undefined
      case 'program-input':
        return this.inputQueue.shift() ?? null
      case 'program-start': {
        const pid = 100 + this.exitCodes.size
        const result = this.run(effect.process)
        output.stdout += result.stdout
        output.stderr += result.stderr
        this.exitCodes.set(pid, result.exitCode)
        return pid
      }
      case 'program-wait':
        return effect.pid === 0 ? 0 : (this.exitCodes.get(effect.pid) ?? 127)
      case 'program-request':
        return this.network(effect.request)
      case 'program-resolve':
        return {
          kind: 'no-such-name',
          server: '10.96.0.10',
          name: `${effect.question.name}.default.svc.cluster.local`,
        }
      case 'program-listen':
        return true
    }
  }

  private createSystem(output: { stdout: string; stderr: string }): System {
    return {
      now: this.now,
      hostname: 'here',
      address: '10.244.1.5',
      installed: this.installed,
      lazyCode: LOADED_CODE,
      files: new Files(this.lowerLayer, this.tree, [], this.now),
      user: ROOT,
      pid: 1,
      processes: [{ pid: 1, command: ['sh'], startedAt: this.now }],
      // `show` means that a user is watching the output, so unknown programs fail instead of being stubbed.
      purpose: 'show',
      memory: 512 * 1024 * 1024,
      disk: { bytes: 10_000_000_000, free: 6_000_000_000 },
      random: () => 0.5,
      write(descriptor, text) {
        if (descriptor === 1) output.stdout += text
        else output.stderr += text
      },
      signal: () => false,
      setDispositions() {},
      takeSignals: () => [],
    }
  }
}
