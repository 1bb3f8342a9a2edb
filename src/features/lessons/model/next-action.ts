// Finds the command or fault that starts the next lesson step, which determines the primary button's label.

import type { NetworkModes } from '../../../cluster/network-modes.ts'
import { faultButtonLabel, faultPhrase, faultTitle } from '../../../session/commands/fault-messages.ts'
import { withKubectlPrefix } from '../../../session/commands/kubectl-prefix.ts'
import { untranslated } from '../../../session/projections/phrases/phrase.ts'
import type { FaultToggle } from '../../../session/protocol/hands-on-view.ts'
import type { LessonAction } from '../../../session/protocol/lesson-view.ts'
import type { Operation } from '../../../session/scenarios/scenario.ts'
import { isWait, totalWaitMicros } from '../../../session/scenarios/scenario.ts'
import type { Session } from '../../../session/session.ts'
import { formatLocalizedDuration } from '../../../simulator/localized-duration.ts'
import type { LocalizedText } from '../../../simulator/localized-text.ts'
import type { LessonStep } from './lesson-steps.ts'
import { getSingleStepChapter } from './lesson-steps.ts'

/** Extends a label for an action that affects several machines. */
const withAdditionalTargets = (
  label: LocalizedText,
  target: string,
  others: readonly string[],
): LocalizedText =>
  others.length === 1
    ? {
        en: label.en.replace(target, `${target} and ${others[0]}`),
        'zh-CN': label['zh-CN'].replace(target, `${target} 和 ${others[0]}`),
      }
    : {
        en: label.en.replace(target, `${target} and ${others.length} more`),
        'zh-CN': label['zh-CN']
          .replace(target, `${target} 等 ${others.length + 1} 台`)
          .replace('台 的', '台的'),
      }

const ADD_NODE: LocalizedText = { en: 'Add a node', 'zh-CN': '添加节点' }
const ADD_OLD_NODE: LocalizedText = { en: 'Add a node from 2021', 'zh-CN': '添加一个 2021 年的节点' }

function formatNetworkLabel(modes: NetworkModes): LocalizedText {
  const names = Object.values(modes).join(', ')
  return { en: `Switch to ${names}`, 'zh-CN': `切换到 ${names}` }
}

function formatSendRequestsLabel(service: string): LocalizedText {
  const name = service.slice(service.indexOf('/') + 1)
  return { en: `Send requests to ${name}`, 'zh-CN': `向 ${name} 发送请求` }
}

function formatStopRequestsLabel(service: string): LocalizedText {
  const name = service.slice(service.indexOf('/') + 1)
  return { en: `Stop sending requests to ${name}`, 'zh-CN': `停止向 ${name} 发送请求` }
}

function formatWaitLabel(micros: number): LocalizedText {
  const duration = formatLocalizedDuration(micros)
  return { en: `Let ${duration.en} pass`, 'zh-CN': `快进 ${duration['zh-CN']}` }
}

/** Replaces `$…` placeholders with names from this cluster, skipping the machines in `excludedHosts`. */
export type NameResolver = (text: string, excludedHosts?: readonly string[]) => string

/** A fault to inject or heal, with its target. */
interface FaultTarget {
  readonly fault: string
  readonly target: string
}

const isHeal = (operation: Operation): boolean => 'heal' in operation

/** The first command or fault of the chapter that begins with the step. */
export const findFirstAction = ({ chapter, milestones }: LessonStep): Operation | undefined =>
  chapter !== null && chapter.milestones[0] === milestones[0]
    ? chapter.do.find((operation) => !isWait(operation))
    : undefined

/**
 * Returns null if there is no next step or it begins without an action. The kind `own` denotes an action with
 * a custom label.
 */
export function findNextAction(
  session: Session,
  nextStep: LessonStep | undefined,
  resolve: NameResolver,
): LessonAction | null {
  const firstOperation = nextStep === undefined ? undefined : findFirstAction(nextStep)
  if (nextStep === undefined || firstOperation === undefined) return describeWait(nextStep)
  const button = nextStep.chapter?.button
  if (button !== undefined) return { kind: 'own', label: button }
  const firstFault = resolveFaultTarget(session, firstOperation, resolve)
  const action = describeAction(firstOperation, firstFault, resolve)
  if (action === null || firstFault === null) return action
  const targets = [firstFault.target]
  for (const operation of nextStep.chapter?.do ?? []) {
    const isSameKind = isHeal(operation) === isHeal(firstOperation)
    if (operation === firstOperation || !isSameKind) continue
    // Earlier targets will be powered off by then, so the same placeholder resolves to the next machine.
    const otherFault = resolveFaultTarget(session, operation, resolve, targets)
    if (otherFault?.fault === firstFault.fault && !targets.includes(otherFault.target))
      targets.push(otherFault.target)
  }
  const otherTargets = targets.slice(1)
  return otherTargets.length === 0
    ? action
    : { ...action, label: withAdditionalTargets(action.label, firstFault.target, otherTargets) }
}

/** Returns the consecutive `fault` and `heal` operations at the start of a step, after any initial waits. */
export function getHandsOnStepFaultToggles(
  session: Session,
  step: LessonStep,
  resolve: NameResolver,
): readonly FaultToggle[] {
  const faults = session.branch.diagram.at(session.length).faults.values()
  const operations = step.chapter?.do ?? []
  const toggles: FaultToggle[] = []
  for (const operation of operations.slice(operations.findIndex((candidate) => !isWait(candidate)))) {
    const excludedHosts = toggles.map(({ target }) => target)
    const faultTarget = resolveFaultTarget(session, operation, resolve, excludedHosts)
    const label = describeAction(operation, faultTarget, resolve)?.label
    if (faultTarget === null || label === undefined) break
    const { target } = faultTarget
    const heal =
      faults.find((candidate) => candidate.fault === faultTarget.fault && candidate.target === target)?.id ??
      ''
    toggles.push({
      target,
      label,
      action: 'fault' in operation ? { fault: { ...operation.fault, target } } : { heal },
    })
  }
  return toggles
}

/** Returns the action for a step that only waits. */
function describeWait(step: LessonStep | undefined): LessonAction | null {
  const micros = totalWaitMicros(getSingleStepChapter(step)?.do ?? [])
  return micros === 0 ? null : { kind: 'own', label: formatWaitLabel(micros) }
}

function resolveFaultTarget(
  session: Session,
  operation: Operation,
  resolve: NameResolver,
  excludedHosts: readonly string[] = [],
): FaultTarget | null {
  if ('fault' in operation)
    return { fault: operation.fault.fault, target: resolve(operation.fault.target, excludedHosts) }
  if (!('heal' in operation)) return null
  const faultOperation = session.scenario.chapters
    .flatMap((chapter) => chapter.do)
    .find((candidate) => 'fault' in candidate && candidate.as === operation.heal)
  if (faultOperation === undefined || !('fault' in faultOperation)) return null
  // Use the target that was resolved when the fault was injected, because the placeholder may now resolve to
  // a different machine.
  const faultCommand = session.branch.commands.find(
    ({ command }) => command.do === 'fault' && command.as === operation.heal,
  )
  const target =
    faultCommand?.command.do === 'fault'
      ? faultCommand.command.spec.target
      : resolve(faultOperation.fault.target)
  return { fault: faultOperation.fault.fault, target }
}

function describeAction(
  operation: Operation,
  faultTarget: FaultTarget | null,
  resolve: NameResolver,
): LessonAction | null {
  if ('kubectl' in operation)
    return { kind: 'kubectl', label: untranslated(withKubectlPrefix(resolve(operation.kubectl))) }
  if ('requests' in operation)
    return { kind: 'requests', label: formatSendRequestsLabel(operation.requests.service) }
  if ('stop' in operation) return { kind: 'own', label: formatStopRequestsLabel(operation.stop) }
  if ('interrupt' in operation) return { kind: 'own', label: untranslated('Ctrl+C') }
  if ('add' in operation) return { kind: 'add', label: operation.add === 'node' ? ADD_NODE : ADD_OLD_NODE }
  if ('network' in operation) return { kind: 'own', label: formatNetworkLabel(operation.network) }
  if (faultTarget === null) return null
  return 'heal' in operation
    ? { kind: 'heal', label: faultPhrase(faultTarget).heal?.do ?? faultTitle(faultTarget.fault) }
    : { kind: 'fault', label: faultButtonLabel(faultTarget) }
}
