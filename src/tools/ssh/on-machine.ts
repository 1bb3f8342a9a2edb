// Runs a shell or program on a cluster machine over SSH. The task actually executes in the terminal process,
// so that kubectl and editors work, and its file writes are forwarded to the machine.

import type { ClusterProfile } from '../../cluster/api/profile.ts'
import { readClusterProfile } from '../../cluster/api/profile.ts'
import type { MachineSnapshot } from '../../cluster/node/machine/machine-calls.ts'
import type { FileEntry, FileTree } from '../../linux/files/files.ts'
import { applyHostsFile, HOSTS_PATH, lookUpHostAddress } from '../../linux/files/hosts-file.ts'
import type { Streams } from '../../linux/shell/streams.ts'
import { OpenInput, TextInput } from '../../linux/shell/streams.ts'
import type { ProgramEffect } from '../../linux/shell/system.ts'
import { step } from '../../linux/shell/system.ts'
import type { DnsQuestion, DnsResponse } from '../../linux/sockets/requests.ts'
import type { Effect, Task } from '../../simulator/task.ts'
import { perform } from '../../simulator/task.ts'
import { routeToPublishedPort } from '../docker/on-machine/published-ports.ts'
import { handleLocalRequest } from '../machines/local-servers.ts'
import type {
  ComputerEffect,
  RemoteNetworkRequestEffect,
  StartRemoteProcessEffect,
} from '../shared/effects.ts'
import { callMachineOrThrow, LOCAL_MACHINE } from '../shared/machine-client.ts'
import { MachineSystem } from './machine-system.ts'

/**
 * Wraps an effect that must be performed on the SSH client instead of the remote machine, such as
 * a write to the client's stdout.
 */
interface ClientSideEffect extends Effect {
  readonly effect: 'on-ssh-client'
  readonly inner: Effect
}

type RemoteEffect = ProgramEffect | ComputerEffect | ClientSideEffect

/**
 * Effects that don't invalidate the cached snapshot of the machine: printing, reading the clock and
 * `ClientSideEffect`.
 */
const SNAPSHOT_PRESERVING_EFFECTS: ReadonlySet<string> = new Set(['print', 'now', 'on-ssh-client'])

/** An effect with `isConstant` only reads a constant, so the machine can't change while it runs. */
const invalidatesSnapshot = ({ effect, isConstant }: Effect): boolean =>
  isConstant !== true && !SNAPSHOT_PRESERVING_EFFECTS.has(effect)

/**
 * Runs a task with its effects applied to `machine`.
 * @param getInstalledFiles returns the machine's preinstalled files, which are mostly programs
 */
export function* runRemoteTask<R>(
  machine: string,
  getInstalledFiles: (snapshot: MachineSnapshot, profile: ClusterProfile) => FileTree,
  task: Task<R>,
): Task<R> {
  const profile = yield* readClusterProfile()
  let cachedSnapshot: MachineSnapshot | null = null
  let next = task.next()
  while (!next.done) {
    const effect = next.value as RemoteEffect
    if (effect.effect === 'program-step') {
      const snapshot: MachineSnapshot =
        cachedSnapshot ?? (yield* callMachineOrThrow(machine, { method: 'GetSnapshot' }))
      cachedSnapshot = snapshot
      const { value, changes, signals } = yield* step((terminal) => {
        const system = new MachineSystem(
          snapshot,
          getInstalledFiles(snapshot, profile),
          terminal,
          effect.user,
        )
        return { value: effect.run(system), changes: system.changes, signals: system.signals }
      })
      if (changes.length > 0)
        cachedSnapshot = yield* callMachineOrThrow(machine, { method: 'Write', changes })
      for (const signal of signals) {
        yield* callMachineOrThrow(machine, { method: 'Signal', ...signal })
        cachedSnapshot = null
      }
      next = task.next(value)
    } else if (effect.effect === 'program-request') {
      const currentSnapshot = yield* callMachineOrThrow(machine, { method: 'GetSnapshot' })
      const request = routeToPublishedPort(
        currentSnapshot,
        applyHostsFile(findHostsFile(currentSnapshot), effect.request),
      )
      cachedSnapshot = null
      next = task.next(
        handleLocalRequest(currentSnapshot, request) ?? (yield routeEffect(machine, { ...effect, request })),
      )
    } else if (effect.effect === 'program-resolve') {
      const hostsAddress = lookUpHostAddress(
        findHostsFile(yield* callMachineOrThrow(machine, { method: 'GetSnapshot' })),
        effect.question.name,
      )
      cachedSnapshot = null
      next = task.next(
        hostsAddress === null
          ? yield routeEffect(machine, effect)
          : buildHostsDnsResponse(effect.question, hostsAddress),
      )
    } else {
      if (invalidatesSnapshot(effect)) cachedSnapshot = null
      next = task.next(yield routeEffect(machine, effect))
    }
  }
  return next.value
}

/** A hosts file that the user wrote (in `files`) overrides the generated one (in `given`). */
const findHostsFile = ({ files, given: generatedFiles }: MachineSnapshot): FileEntry | undefined =>
  [...files, ...generatedFiles].find(([path]) => path === HOSTS_PATH)?.[1]

const buildHostsDnsResponse = ({ name, type }: DnsQuestion, value: string): DnsResponse => ({
  kind: 'records',
  server: HOSTS_PATH,
  records: type === 'A' ? [{ name, type, value }] : [],
})

/** Rewrites an effect to target `machine`, or unwraps it if it is a client-side effect. */
function routeEffect(machine: string, effect: Exclude<RemoteEffect, { effect: 'program-step' }>): Effect {
  switch (effect.effect) {
    case 'on-ssh-client':
      return effect.inner
    case 'call-machine':
    case 'log-in': {
      const targetedEffect: ComputerEffect =
        effect.machine === LOCAL_MACHINE ? { ...effect, machine } : effect
      return targetedEffect
    }
    case 'program-start': {
      const start: StartRemoteProcessEffect = { ...effect, effect: 'start-on', machine }
      return start
    }
    case 'program-request':
    case 'program-resolve': {
      const request = 'request' in effect ? effect.request : effect.question
      const requestEffect: RemoteNetworkRequestEffect = { effect: 'request-from-machine', machine, request }
      return requestEffect
    }
    default:
      return effect
  }
}

function* runOnClient<R>(task: Task<R>): Task<R> {
  let next = task.next()
  while (!next.done) {
    const effect: ClientSideEffect = { effect: 'on-ssh-client', inner: next.value }
    next = task.next(yield* perform(effect))
  }
  return next.value
}

/**
 * Wraps streams for use over SSH. Output is written on the client side, where it may be redirected to a local
 * file.
 */
export function* forwardStreams({ stdin, stdout, stderr }: Streams): Task<Streams> {
  return {
    stdin: stdin instanceof OpenInput ? stdin : new TextInput(yield* stdin.readAll()),
    stdout: { ...stdout, write: (text) => runOnClient(stdout.write(text)) },
    stderr: { ...stderr, write: (text) => runOnClient(stderr.write(text)) },
  }
}
