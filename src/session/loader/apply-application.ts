// Applies an application (the user's manifests) to a session's cluster, and maps each apiserver rejection to
// a file and line number. An `ApplyLine` is a kubectl command line with its files.

import type { HttpResponse } from '../../cluster/api/http.ts'
import { VITRINE_WARNING_PREFIX } from '../../cluster/api/ignored-fields.ts'
import { parseWarningHeader } from '../../cluster/client/transport.ts'
import { deepEqual } from '../../simulator/json.ts'
import { nameOf } from '../../tools/shared/fields.ts'
import type { SessionCommand } from '../commands/commands.ts'
import { CommandOutput } from '../history/command-output.ts'
import type { ApplicationReport } from '../protocol/application-report.ts'
import type { Session } from '../session.ts'
import type { ApplyLine } from './apply-lines.ts'
import { buildApplyLines } from './apply-lines.ts'
import { buildDevicePatchLines } from './devices.ts'
import { locateField } from './documents.ts'
import type { KnownKind } from './known-kinds.ts'
import { collectKnownKinds } from './known-kinds.ts'
import type { Application } from './load-application.ts'
import type { LoadedObject } from './loaded-object.ts'
import { isWorkload, subjectOf } from './loaded-object.ts'
import { LoaderNotes } from './notes.ts'
import { extractFieldErrors, parseFieldPath, ResponseTracker } from './responses.ts'

/**
 * A command that takes longer than this is waiting for an unavailable apiserver. It keeps running, but the
 * report does not wait for it.
 */
const COMMAND_TIMEOUT_MICROS = 120_000_000

/**
 * Records a response's errors, and its ignored-field warnings as assumptions (the report's list of what the
 * simulation simplified). Returns true if the apiserver accepted the object.
 */
function recordResponse(
  { object, origin }: LoadedObject,
  response: HttpResponse,
  notes: LoaderNotes,
): boolean {
  if (response.status >= 400)
    for (const [field, message] of extractFieldErrors(response))
      notes.addError(locateField(origin, parseFieldPath(field)), subjectOf(object), message)
  for (const warning of parseWarningHeader(response.headers.warning ?? '')) {
    if (!warning.startsWith(VITRINE_WARNING_PREFIX)) continue
    const [path] = warning.slice(VITRINE_WARNING_PREFIX.length).split(' ')
    notes.addObjectAssumption('ignored-field', object, path)
  }
  return response.status < 400
}

/**
 * Runs a command line until it exits or times out, and moves the cursor to that time. Returns the accepted
 * objects.
 */
function runApplyLine(
  session: Session,
  { line, files, objects }: ApplyLine,
  kinds: readonly KnownKind[],
  notes: LoaderNotes,
  onResponses: (count: number) => void,
): readonly LoadedObject[] {
  const seq = session.kubectl(line, files)
  const { branch } = session
  const output = new CommandOutput(branch.recording, seq)
  const responses = new ResponseTracker(branch.recording, seq)
  const limit = branch.head + COMMAND_TIMEOUT_MICROS
  /** Reads the new events and reports progress. Returns true once the command has finished. */
  const pollCommand = (): boolean => {
    const previousCount = responses.byObject.size
    responses.update()
    if (responses.byObject.size > previousCount)
      onResponses(Math.min(objects.length, responses.byObject.size))
    return output.update()
  }
  while (!pollCommand() && branch.head < limit) session.simulate(limit, pollCommand)
  session.goTo(branch.head)
  // An object has no response if its CRD was rejected or no apiserver is available, so fall back to kubectl's
  // stderr.
  const errors = output.stderr.split('\n').filter((error) => error !== '' && !error.startsWith('Warning:'))
  return objects.filter((loadedObject) => {
    const response = responses.getResponse(loadedObject.object, kinds)
    if (response !== undefined) return recordResponse(loadedObject, response, notes)
    const error =
      errors.find((errorLine) => errorLine.includes(`"${nameOf(loadedObject.object)}"`)) ?? errors[0]
    notes.addError(loadedObject.origin, subjectOf(loadedObject.object), error ?? 'kube-apiserver: no answer')
    return false
  })
}

// cache: the CRD commands whose objects were all accepted. After a miss, the CRDs are applied again.
const acceptedCrdCommands = new WeakSet<SessionCommand>()

/** Returns the commands up to the cursor that mention CRDs, as every CRD batch does in its `kubectl wait`. */
const listCrdCommands = ({ actions, cursor }: Session): readonly SessionCommand[] =>
  actions
    .filter(({ at, command }) => at <= cursor && command.do === 'kubectl' && /\bcrds?\b/.test(command.line))
    .map(({ command }) => command)

/**
 * Returns true if the latest CRD commands successfully applied the same CRDs as `lines`. CRDs are large and
 * rarely edited, so skipping them keeps the history small.
 */
function areCrdsApplied(session: Session, lines: readonly ApplyLine[]): boolean {
  const crdLines = lines.filter(({ hasOnlyDefinitions }) => hasOnlyDefinitions)
  const latestCommands = listCrdCommands(session).slice(-crdLines.length)
  return crdLines.every(({ line, files }, index) => {
    const command = latestCommands[index]
    if (command === undefined || !acceptedCrdCommands.has(command)) return false
    return deepEqual(command, { do: 'kubectl', line, files })
  })
}

/**
 * Applies the objects at the cursor and moves the cursor to the time at which kubectl exits. Their Pods start
 * after that.
 * @param onProgress Called with the fraction of objects applied, from 0 to 1.
 * @param notes Collects the apiserver's errors and warnings about the objects.
 */
export function applyApplication(
  session: Session,
  application: Application,
  onProgress: (fraction: number) => void = () => {},
  notes = new LoaderNotes(application),
): ApplicationReport {
  const kinds = collectKnownKinds(application.objects.map(({ object }) => object))
  let processedCount = 0
  const lines = [
    ...buildDevicePatchLines(application.devices),
    ...buildApplyLines(application.objects, notes),
  ]
  const skipsCrds = areCrdsApplied(session, lines)
  const acceptedObjects = lines.flatMap((line) => {
    const previousCount = processedCount
    processedCount += line.objects.length
    if (line.hasOnlyDefinitions && skipsCrds) return line.objects
    const objects = runApplyLine(session, line, kinds, notes, (count) =>
      onProgress((previousCount + count) / application.objects.length),
    )
    const crdCommand = line.hasOnlyDefinitions ? listCrdCommands(session).at(-1) : undefined
    const isAccepted = objects.length === line.objects.length
    if (crdCommand !== undefined && isAccepted) acceptedCrdCommands.add(crdCommand)
    return objects
  })
  return {
    objects: acceptedObjects.length,
    workloads: acceptedObjects.filter(({ object }) => isWorkload(object)).length,
    machines: application.machines,
    assumptions: notes.assumptions,
    // The public API uses this name for errors.
    mistakes: notes.errors,
  }
}
