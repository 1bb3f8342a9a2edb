// Finds the user's actions in the trace: commands that change something, faults and their repairs, new nodes, and request
// streams.

import { isAddNodeCommand } from '../../../cluster/api/added-node.ts'
import type { ResponseMessage } from '../../../cluster/api/messages.ts'
import { isRequest } from '../../../cluster/api/messages.ts'
import { KINDS } from '../../../cluster/apiserver/kinds/index.ts'
import type { MachineRequestMessage } from '../../../cluster/node/machine/machine-calls.ts'
import type { Delivery } from '../../../simulator/process.ts'
import type { TraceEvent } from '../../../simulator/trace.ts'
import { isMessage } from '../../../simulator/trace.ts'
import { getCommandOutput } from '../../commands/command-output.ts'
import { isMutatingCommand } from '../../commands/command-verbs.ts'
import { parseExternalWrite } from '../../commands/external-write.ts'
import { isInterruptedDeleteWait } from '../../commands/rejections.ts'
import type { Branch } from '../../history/branch.ts'
import type { DiagramTables } from '../../projections/diagram-tables.ts'
import { parseApiPath } from '../../projections/facts.ts'
import { PREPARATION_CHAPTER_ID } from '../../scenarios/scenario.ts'
import { objectSubject } from '../diagnosis/subject.ts'
import type { Action, ActionEntry } from './action.ts'
import { fact } from './entry.ts'
import type { Recorded } from './rules/change.ts'

/**
 * The terminal's process ID. It is also the `subject` of a command whose affected objects aren't known yet.
 */
const TERMINAL = 'kubectl'

/** @param diagram The cluster state after the event. */
export function findAction(event: TraceEvent, diagram: DiagramTables, branch: Branch): ActionEntry | null {
  if (isMessage(event))
    return event.to === TERMINAL ? findWriteAction(event, branch) : findFileAction(event, branch)
  if (event.type === 'command') return toActionEntry(findCommandAction(event), event, event, branch)
  if (event.type === 'fault') return toActionEntry(findFaultAction(event, branch), event, event, branch)
  if (event.type !== 'output') return null
  const rejection = findRejection(event, diagram)
  return rejection === null ? null : toActionEntry(rejection, event, rejection.command, branch)
}

function toActionEntry(
  action: Action | null,
  { seq, at }: TraceEvent,
  root: { readonly seq: number; readonly at: number },
  { commands }: Branch,
): ActionEntry | null {
  if (action === null) return null
  const sourceCommand = commands.findLast((entry) => entry.at === root.at)
  const isScript = sourceCommand?.scripted === true || sourceCommand?.command.do === 'script'
  const entry: ActionEntry = { ...action, seq, at, root: root.seq, actor: isScript ? 'script' : 'you' }
  const chapter = commands.findLast((entry) => entry.at <= root.at && entry.command.do === 'chapter')?.command
  const isFromLesson =
    sourceCommand?.scripted === true &&
    chapter?.do === 'chapter' &&
    chapter.chapter !== PREPARATION_CHAPTER_ID
  return isFromLesson ? { ...entry, isFromLesson } : entry
}

function findCommandAction({ command }: Recorded<'command'>): Action | null {
  if (isAddNodeCommand(command)) return { kind: 'add-node', subject: command.node }
  const { type, line = '', service } = command as { type: string; line?: string; service?: string }
  if (type === 'send-requests' || type === 'stop-requests')
    return service === undefined ? null : { kind: type, subject: `Service/${service}` }
  return type === 'kubectl' && isMutatingCommand(line) ? { kind: 'command', subject: TERMINAL, line } : null
}

/** A fault that expires without a `heal` command doesn't produce an action when it ends. */
function findFaultAction(
  { step, id, fault, target, at }: Recorded<'fault'>,
  { commands }: Branch,
): Action | null {
  const details = { subject: target, id, fault, target }
  if (step === 'injected') return { kind: 'fault', ...details }
  const isHealed = commands.some(
    (entry) => entry.at === at && entry.command.do === 'heal' && entry.command.id === id,
  )
  return isHealed ? { kind: 'heal', ...details } : null
}

function findRootCommand({ seq }: TraceEvent, { recording }: Branch): Recorded<'command'> | null {
  let rootSeq = seq
  while (recording.causeOf(rootSeq) > 0) rootSeq = recording.causeOf(rootSeq)
  const root = recording.find(rootSeq)
  return root === undefined || isMessage(root) || root.type !== 'command' ? null : root
}

/** Editing a machine's files, from the shell or in an editor, can be the entire solution of an exercise. */
function findFileAction(event: Delivery, branch: Branch): ActionEntry | null {
  if (event.from !== TERMINAL || event.type !== 'machine') return null
  const { call } = event.message as MachineRequestMessage
  if (call.method !== 'Write') return null
  const root = findRootCommand(event, branch)
  if (root === null) return null
  const { line = '' } = root.command as { line?: string }
  // Such a command got its entry when it started.
  if (isMutatingCommand(line)) return null
  // Read-only commands also write to /tmp, for example for `<(…)`.
  const [path] = call.changes.findLast(([changedPath]) => !/^\/tmp(\/|$)/.test(changedPath)) ?? []
  if (path === undefined) return null
  const entry = toActionEntry({ kind: 'command', subject: TERMINAL, line, path }, event, root, branch)
  return entry?.actor === 'you' ? entry : null
}

function findWriteAction(event: Delivery, branch: Branch): ActionEntry | null {
  if (event.type !== 'response') return null
  const { response } = event.message as ResponseMessage
  if (response.status >= 300) return null
  const { recording } = branch
  const requestEvent = recording.findRequest(event)
  if (requestEvent === undefined || !isRequest(requestEvent)) return null
  const { method, path, body, query } = requestEvent.message.request
  if (query.dryRun !== undefined || parseExternalWrite(method, path) === null) return null
  const root = findRootCommand(requestEvent, branch)
  if (root === null) return null
  const { type, line = type } = root.command as { type: string; line?: string }
  const { resource, subresource, namespace, name } = parseApiPath(path)
  const responseBody = response.body as
    | { readonly kind?: string; readonly metadata?: { readonly name?: string } }
    | undefined
  const objectName = name === '' ? (responseBody?.metadata?.name ?? '') : name
  // For a custom resource, the kind is only available from the response.
  const responseKind = subresource === '' && responseBody?.kind !== 'Status' ? responseBody?.kind : undefined
  const kind = KINDS.find(resource)?.kind ?? responseKind ?? resource
  const subject = resource === 'nodes' ? objectName : objectSubject(kind, namespace, objectName)
  const write = { method, subresource, body }
  return toActionEntry(
    { kind: 'write', subject, line: type === 'proxy' ? '' : line, write },
    event,
    root,
    branch,
  )
}

/** The exit code after ^C. An interrupted command doesn't count as rejected. */
const SIGINT_EXIT_CODE = 130

function findRejection(event: Recorded<'output'>, { terminal }: DiagramTables) {
  if (!event.exitCode || event.exitCode === SIGINT_EXIT_CODE) return null
  const command = terminal.get(String(event.command))
  if (command === undefined || !isMutatingCommand(command.line)) return null
  const { line } = command
  const [stdout, stderr] = [getCommandOutput(command, 'stdout'), getCommandOutput(command, 'stderr')]
  // If stderr is empty, the exit code came from a program in a container.
  if (stderr === '' || isInterruptedDeleteWait(line, stdout, stderr)) return null
  return { kind: 'rejection', subject: TERMINAL, line, stdout, stderr, command } as const
}

/** A failure counts as delayed if it occurs at least this long after the command started. */
const DELAYED_FAILURE_MICROS = 5_000_000

/** A delayed failure gets a separate log line, so that the forecast can count down to it. */
export function findDelayedFailure(event: TraceEvent, diagram: DiagramTables) {
  const rejection = !isMessage(event) && event.type === 'output' ? findRejection(event, diagram) : null
  if (rejection === null || event.at - rejection.command.at < DELAYED_FAILURE_MICROS) return []
  return [fact('command-failed', TERMINAL, { name: rejection.line, message: rejection.stderr })]
}
