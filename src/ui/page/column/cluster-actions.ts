// The actions that the side column's buttons perform on the cluster.

import type { Fix, Suggestion } from '../../../session/protocol/views.ts'
import { call, request } from '../../store/backend.ts'
import { getErrorMessage } from '../../store/error-message.ts'
import { addNode, healFault, injectFault, sendRequests } from '../../store/inject-fault.ts'
import { notify } from '../../store/notices.ts'
import { runLine } from '../panels/kubectl/terminal.ts'

/**
 * Runs a command as if the user had typed it. Rejections are ignored here because the terminal displays them.
 */
export function runInTerminal(line: string): void {
  runLine(line, null).catch(() => undefined)
}

/**
 * Performs a problem's fix or a suggestion: runs a command, heals or injects faults, adds a node (`adds`), or
 * sends traffic to a Service.
 */
export function performAction(action: Fix['does'] | Suggestion['action']): void {
  if ('line' in action) runInTerminal(action.line)
  else if ('heal' in action) for (const id of action.heal) void healFault(id)
  else if ('fault' in action) void injectFault(action.fault)
  else if ('adds' in action) void addNode()
  else void sendRequests({ service: action.serviceRequests })
}

/** The preset scenarios that an empty Lab offers. See `runStarter`. */
export const STARTERS = ['busy', 'node', 'image'] as const
export type Starter = (typeof STARTERS)[number]

/** Long enough for three Pods to start, and for the time bar to show some requests. */
const STEP_MICROS = 10_000_000

async function advanceTime(): Promise<void> {
  await call('seek', { at: (await call('state')).now + STEP_MICROS })
}

async function setUp(starter: Starter): Promise<void> {
  await call('kubectl', { line: 'kubectl create deployment web --image=nginx:1.29 --replicas=3' })
  await advanceTime()
  await call('kubectl', { line: 'kubectl expose deployment web --port=80' })
  await advanceTime()
  await call('sendRequests', { service: 'default/web' })
  if (starter === 'busy') return
  await advanceTime()
  if (starter === 'image') {
    await call('kubectl', { line: 'kubectl set image deployment/web nginx=ngnix:1.30' })
    return
  }
  const { pods } = await call('state')
  const userPods = pods.filter(({ namespace }) => namespace === 'default')
  const [target] = userPods.flatMap(({ node }) => node ?? []).sort()
  if (target !== undefined) await call('fault', { fault: 'host-down', target })
}

/**
 * Deploys an application with client traffic in an empty Lab. The `node` starter then powers off a node, and
 * the `image` starter rolls out a misspelled image.
 */
export function runStarter(starter: Starter): void {
  // Seeking during setup pauses the clock, so resume playback afterward.
  setUp(starter).then(
    () => request('play', {}),
    (error: unknown) => notify(getErrorMessage(error)),
  )
}
