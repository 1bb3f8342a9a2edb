// Opens and copies simulated clusters, and runs scripts in their terminal. A copy starts from a checkpoint, so
// each line can have a cluster of its own.
import type { HttpRequest } from '../../../cluster/api/http.ts'
import type { RequestMessage, ResponseMessage } from '../../../cluster/api/messages.ts'
import type { KubeObject } from '../../../cluster/api/objects.ts'
import type { SessionCommand } from '../../../session/commands/commands.ts'
import { CommandOutput } from '../../../session/history/command-output.ts'
import type { StorageEvent } from '../../../session/projections/newest-writes.ts'
import type { Scenario } from '../../../session/scenarios/scenario.ts'
import { Session } from '../../../session/session.ts'
import { createWorld } from '../../../session/world.ts'
import { seconds } from '../../../simulator/micros.ts'
import { isMessage } from '../../../simulator/trace.ts'
import { lazyCode } from '../../backend/lazy-code.ts'
import type { HomeFiles, Outcome } from './case.ts'

const SETUP_TIMEOUT = seconds(600)

export function openCluster(scenario: Scenario): Session {
  const { seed } = scenario
  return new Session({
    scenario,
    seed,
    world: { ...createWorld(scenario, seed, lazyCode), isHeadless: true },
  })
}

/** Returns an independent copy, in which the scenario's script doesn't continue. */
export function copyCluster(from: Session): Session {
  const scenario = { ...from.scenario, prepare: [] }
  const copy = new Session({ scenario, seed: from.seed, world: from.branch.world, from })
  copy.branch.leftScriptAt = copy.branch.head
  return copy
}

export const advance = (cluster: Session, micros: number): void => cluster.goTo(cluster.branch.head + micros)

/** Simulates until the command exits, waits for input or times out. */
export function runCommand(
  cluster: Session,
  command: SessionCommand,
  timeoutMicros = SETUP_TIMEOUT,
): CommandOutput {
  const { branch } = cluster
  const commandId = Number(branch.perform(command, false))
  cluster.flushDueDeliveries()
  const output = new CommandOutput(branch.recording, commandId)
  if (!output.update()) cluster.simulate(branch.head + timeoutMicros, () => output.update())
  cluster.goTo(branch.head)
  return output
}

/** Builds a command that writes `files` and runs `text` in a new shell, without a terminal. */
export const buildScript = (text: string, files: HomeFiles = {}): SessionCommand => ({
  do: 'script',
  name: 'bash',
  text,
  files: Object.entries(files).map(([path, content]) => ({ path, text: content, mode: '' })),
})

const SEPARATOR = '==8<=='

export function readHomeFiles(cluster: Session): HomeFiles {
  const script = `for path in $(find . -type f); do printf '${SEPARATOR}%s${SEPARATOR}' "$path"; cat "$path"; done`
  const [, ...parts] = runCommand(cluster, buildScript(script)).stdout.split(SEPARATOR)
  const files: Record<string, string> = {}
  for (let index = 0; index < parts.length; index += 2) {
    const [path = '', content = ''] = parts.slice(index, index + 2)
    files[path.slice('./'.length)] = content
  }
  return files
}

/**
 * Returns what the user's client has changed after the first `length` events. The controllers' reactions are left
 * out, because they depend on the timing of the requests.
 */
export function readWrittenObjects({ branch: { recording } }: Session, length: number): Outcome['objects'] {
  const requests = new Map<number, HttpRequest>()
  const writesByRevision = new Map<string, StorageEvent>()
  const objects: Record<string, unknown> = {}
  for (let index = length; index < recording.length; index++) {
    const event = recording.event(index)
    if (event?.type === 'storage' && 'revision' in event) writesByRevision.set(String(event.revision), event)
    if (event === undefined || !isMessage(event)) continue
    const message = event.message as RequestMessage | ResponseMessage
    if (message.type === 'request' && event.from === 'kubectl') requests.set(message.id, message.request)
    if (message.type !== 'response' || event.to !== 'kubectl' || message.response.status >= 300) continue
    const request = requests.get(message.id)
    if (request === undefined || request.method === 'GET') continue
    const body = message.response.body as Partial<KubeObject> | null
    // A dry run or a patch that changes nothing has no write with the response's revision.
    const write = writesByRevision.get(body?.metadata?.resourceVersion ?? '')
    if (request.method === 'DELETE' || request.path.endsWith('/eviction'))
      objects[request.path] = {
        isDryRun: JSON.stringify(request).includes('"dryRun"'),
        gracePeriodSeconds: body?.metadata?.deletionGracePeriodSeconds,
        finalizers: body?.metadata?.finalizers,
      }
    else if (write !== undefined) objects[write.key] = write.object
  }
  return objects
}
