// Derives the status of a `Line` (a Service with its workloads, or a workload without a Service): the
// appearance of the Service card and the most important note for each workload. The health `answers` means
// available, the tone `now` means in progress, a `lost` Pod has a stale API status, and a `named` call is
// only a reference in configuration.

import type { BudgetView } from '../../../../session/protocol/views.ts'
import type { ServiceAppearance } from '../../../drawing/shapes/appearances.ts'
import type { ApplicationTexts } from '../texts.ts'
import type { Tone } from './grid.ts'
import type { Line, LineMember, Outline } from './lines.ts'
import { itemsOf } from './lines.ts'

/** A status message, with variants ordered from longest to shortest. */
export interface Note {
  readonly variants: readonly string[]
  readonly tone: Tone
}

const createNote = (tone: Tone, ...variants: readonly string[]): Note => ({ variants, tone })

const hasFailingCalls = ({ calls }: Line): boolean => calls.some(({ isFailing }) => isFailing)

export function getServiceAppearance(line: Line): ServiceAppearance {
  const health = line.service?.health
  if (health === 'answers') return hasFailingCalls(line) ? 'failing' : 'answers'
  return health === 'down' || health === 'starting' ? health : 'idle'
}

/** The count that `kubectl get` prints for the workload, or a CronJob's schedule. */
export function progressNote(
  { workload: { progress, schedule } }: LineMember,
  { notes }: ApplicationTexts,
): Note | null {
  if (progress === null) return schedule === null ? null : createNote('plain', schedule)
  const { ready, desired, runsToCompletion } = progress
  const text = runsToCompletion ? notes.complete(ready, desired) : notes.readyCount(ready, desired)
  return createNote(ready < desired && !runsToCompletion ? 'now' : 'plain', text, `${ready}/${desired}`)
}

/**
 * Returns a note for a workload problem that isn't visible in its Pod cards or call arrows, or null if there
 * is none.
 */
export function alertNote(
  { workload: { isDeleted, createError } }: LineMember,
  { notes }: ApplicationTexts,
): Note | null {
  if (isDeleted) return createNote('plain', notes.deleted)
  return createError === null ? null : createNote('bad', createError, notes.creationRejected, notes.downShort)
}

export const budgetNote = (
  { desiredHealthy, disruptionsAllowed }: BudgetView,
  { notes }: ApplicationTexts,
): Note =>
  createNote(
    disruptionsAllowed === 0 ? 'bad' : 'plain',
    ...[notes.budget(desiredHealthy, disruptionsAllowed), notes.disruptionsShort(disruptionsAllowed)].map(
      (text) => `PDB: ${text}`,
    ),
  )

export function serviceNote({ service }: Line, { notes }: ApplicationTexts): Note | null {
  if (service?.health === 'down') return createNote('bad', notes.down, notes.downShort)
  if (service?.health === 'empty') return createNote('plain', notes.noEndpoints)
  return service?.health === 'unknown' ? createNote('plain', notes.unknown) : null
}

function countNote(
  { workload: { progress, updated }, items }: LineMember,
  { notes }: ApplicationTexts,
): Note | null {
  if (progress === null || progress.runsToCompletion) return null
  const runningCount = items.filter(({ appearance }) => appearance === 'running').length
  const countText = notes.readyCount(runningCount, progress.desired)
  const updatedText = notes.updated(updated ?? 0, progress.desired)
  if (updated !== null)
    return createNote('now', `${notes.rollingOut} · ${updatedText}`, updatedText, notes.rollingOut)
  return runningCount < progress.desired
    ? createNote('now', countText, `${runningCount}/${progress.desired}`)
    : null
}

function relatedServicesNote(
  line: Line,
  { workload }: LineMember,
  { lineByKey }: Outline,
  { notes }: ApplicationTexts,
): Note | null {
  const downService = line.services.find(({ health }) => health === 'down')
  if (downService !== undefined && downService !== line.service)
    return createNote('bad', notes.isDown(downService.name))
  const downDependencies = line.calls
    .filter(
      ({ from, evidence, to }) => from === workload.key && evidence === 'named' && lineByKey.get(to) !== line,
    )
    .flatMap(
      ({ to }) =>
        lineByKey.get(to)?.services.filter(({ key, health }) => key === to && health === 'down') ?? [],
    )
  const [first, second] = downDependencies
  if (first === undefined) return null
  return createNote(
    'plain',
    second === undefined ? notes.dependencyDown(first.name) : notes.dependenciesDown(downDependencies.length),
    notes.dependenciesDownShort(downDependencies.length),
  )
}

/**
 * Returns the most important note for a workload, or null if it is healthy. The status of a Service that
 * several workloads share is shown on the Service instead.
 */
export function memberNote(
  line: Line,
  member: LineMember,
  outline: Outline,
  texts: ApplicationTexts,
): Note | null {
  const { workload, items } = member
  const { notes } = texts
  if (workload.isDeleted) return createNote('plain', notes.deleted)
  if (workload.createError !== null) return createNote('bad', notes.creationRejected, notes.downShort)
  const serviceStatus = line.members.length === 1 ? serviceNote(line, texts) : null
  if (serviceStatus !== null) return serviceStatus
  if (items.some(({ appearance }) => appearance === 'unschedulable'))
    return createNote('bad', notes.unschedulable, 'Pending')
  if (line.calls.some(({ from, isFailing }) => isFailing && from === workload.key))
    return createNote('bad', notes.failing, texts.callsFail)
  const failedItem = items.find(({ appearance }) => appearance === 'failed')
  if (failedItem !== undefined)
    return createNote('bad', ...failedItem.statusTexts, ...(countNote(member, texts)?.variants ?? []))
  return countNote(member, texts) ?? relatedServicesNote(line, member, outline, texts)
}

/**
 * Returns `wrong` for an error that needs attention, `busy` for a transient state, or null if the line is
 * healthy.
 */
export function getLineSeverity(line: Line): 'wrong' | 'busy' | null {
  const items = itemsOf(line)
  const hasError =
    line.services.some(({ health }) => health === 'down') ||
    hasFailingCalls(line) ||
    line.members.some(({ workload }) => workload.createError !== null) ||
    items.some(
      ({ appearance, applicationPod }) =>
        ['lost', 'failed', 'unschedulable'].includes(appearance) || applicationPod?.isEvictionBlocked,
    )
  if (hasError) return 'wrong'
  const isBusy = items.some(
    ({ appearance, applicationPod }) =>
      ['terminating', 'unready', 'pending', 'starting'].includes(appearance) ||
      applicationPod?.deleted?.isEvicted,
  )
  return isBusy ? 'busy' : null
}

/** Returns the row's name for screen readers: the workload, its Service and its status. */
export function formatRowAccessibleName(
  line: Line,
  member: LineMember | undefined,
  outline: Outline,
  texts: ApplicationTexts,
): string {
  const statusNote =
    member === undefined ? serviceNote(line, texts) : memberNote(line, member, outline, texts)
  const { kind, name } = member?.workload ?? { kind: 'Service', name: line.name }
  const service = member === undefined || line.service === null ? [] : [`Service ${line.name}`]
  // Plain notes use their shortest variant, which omits callee names. Otherwise, a search for the callee
  // would also match this row. The details list the callees instead.
  const variants = statusNote?.variants ?? []
  const state = statusNote?.tone === 'plain' ? variants.slice(-1) : variants.slice(0, 1)
  return [`${kind} ${name}`, ...service, ...state].join(', ')
}
