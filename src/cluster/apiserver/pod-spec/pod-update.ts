// Validates Pod updates and computes a Pod's QoS class. Models upstream's ValidatePodUpdate,
// ValidatePodStatusUpdate and qos.GetPodQOS.

import { deepEqual, semanticEqual } from '../../../simulator/json.ts'
import { milliValue } from '../../api/formats/quantity.ts'
import type { Container, ContainerStatus, Pod, PodSpec, Toleration } from '../../api/objects.ts'
import { shouldRestartContainer } from '../../api/restart-policy.ts'
import type { FieldError } from '../../api/schema/field-errors.ts'
import { addErrors, forbidden, invalid, required } from '../../api/schema/field-errors.ts'
import { equalAs } from '../../api/schema/typed-equality.ts'
import { validateEach } from '../strategy/field-validators.ts'
import { SPEC, STATUS } from '../strategy/kind-definition.ts'
import { isBlank } from '../strategy/object-meta.ts'
import { validateSpecForPod } from './validation.ts'

const UPDATABLE_FIELDS =
  '`spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)'

export function validatePodSpecUpdate(pod: Pod, old: Pod): FieldError[] {
  if (pod.spec === old.spec) return []
  const { spec } = pod
  const oldSpec = old.spec
  const errors: FieldError[] = validateSpecForPod(spec, SPEC)
  const lists = ['containers', 'initContainers'] as const
  for (const listName of lists) {
    if ((spec[listName] ?? []).length === (oldSpec[listName] ?? []).length) continue
    // Stop here, like upstream, because a field-by-field diff would obscure this error.
    return [...errors, forbidden(SPEC.child(listName), 'pod updates may not add or remove containers')]
  }
  for (const listName of lists) {
    spec[listName]?.forEach((container, index) => {
      if (isBlank(container.image)) errors.push(required(SPEC.child(listName).index(index).child('image')))
    })
  }
  addErrors(errors, validateDeadlineUpdate(spec, oldSpec), validateTolerationsUpdate(spec, oldSpec))
  addErrors(errors, validateGatesUpdate(spec, oldSpec))
  const revertedSpec = revertUpdatableFields(spec, oldSpec)
  if (!equalAs('PodSpec', revertedSpec, oldSpec)) {
    const detail = `pod updates may not change fields other than ${UPDATABLE_FIELDS}\n${formatSpecDiff(revertedSpec, oldSpec)}`
    errors.push(forbidden(SPEC, detail))
  }
  return errors
}

function validateDeadlineUpdate(spec: PodSpec, old: PodSpec): FieldError[] {
  const path = SPEC.child('activeDeadlineSeconds')
  const oldDeadline = old.activeDeadlineSeconds
  const deadline = spec.activeDeadlineSeconds
  if (oldDeadline === undefined) return []
  if (deadline === undefined) {
    return [invalid(path, undefined, 'must not update from a positive integer to nil value')]
  }
  return deadline > oldDeadline
    ? [invalid(path, deadline, 'must be less than or equal to previous value')]
    : []
}

function validateTolerationsUpdate(spec: PodSpec, old: PodSpec): FieldError[] {
  if (spec.tolerations === old.tolerations) return []
  const withoutSeconds = (toleration: Toleration): Toleration => {
    const { tolerationSeconds: _seconds, ...rest } = toleration
    return rest
  }
  const newTolerations = (spec.tolerations ?? []).map(withoutSeconds)
  const allPreserved = (old.tolerations ?? []).every((toleration) =>
    newTolerations.some((candidate) => deepEqual(candidate, withoutSeconds(toleration))),
  )
  if (allPreserved) return []
  const detail = 'existing toleration can not be modified except its tolerationSeconds'
  return [forbidden(SPEC.child('tolerations'), detail)]
}

/**
 * Scheduling gates can only be removed. While a Pod is gated, its node selector and node affinity can still
 * be narrowed.
 */
function validateGatesUpdate(spec: PodSpec, old: PodSpec): FieldError[] {
  const oldGates = new Set((old.schedulingGates ?? []).map(({ name }) => name))
  const errors: FieldError[] = []
  spec.schedulingGates?.forEach(({ name }, index) => {
    if (oldGates.has(name)) return
    const detail = `only deletion is allowed, but found new scheduling gate '${name}'`
    errors.push(forbidden(SPEC.child('schedulingGates').index(index).child('name'), detail))
  })
  const { nodeSelector = {} } = spec
  const isLoosened = Object.entries(old.nodeSelector ?? {}).some(
    ([key, value]) => nodeSelector[key] !== value,
  )
  if (oldGates.size > 0 && isLoosened) {
    const detail = 'only additions to spec.nodeSelector are allowed (no mutations or deletions)'
    errors.push(invalid(SPEC.child('nodeSelector'), nodeSelector, detail))
  }
  return oldGates.size > 0 ? [...errors, ...validateTermsUpdate(spec, old)] : errors
}

const REQUIRED_TERMS = 'requiredDuringSchedulingIgnoredDuringExecution'

/** An update can only append requirements to the required node affinity terms of a gated Pod. */
function validateTermsUpdate(spec: PodSpec, old: PodSpec): FieldError[] {
  const terms = spec.affinity?.nodeAffinity?.[REQUIRED_TERMS]?.nodeSelectorTerms ?? []
  const oldTerms = old.affinity?.nodeAffinity?.[REQUIRED_TERMS]?.nodeSelectorTerms ?? []
  const path = SPEC.child('affinity', 'nodeAffinity', REQUIRED_TERMS, 'nodeSelectorTerms')
  if (oldTerms.length === 0) return []
  if (terms.length !== oldTerms.length)
    return [invalid(path, terms, 'no additions/deletions to non-empty NodeSelectorTerms list are allowed')]
  return validateEach(terms, path, (term, termPath, index) => {
    const isTighter = (['matchExpressions', 'matchFields'] as const).every((listName) =>
      (oldTerms[index]?.[listName] ?? []).every((requirement, requirementIndex) =>
        semanticEqual(requirement, term[listName]?.[requirementIndex]),
      ),
    )
    return isTighter
      ? []
      : [invalid(termPath, term, 'only additions are allowed (no mutations or deletions)')]
  })
}

/** The new spec with the old values of all fields that may change. Any remaining difference is forbidden. */
function revertUpdatableFields(spec: PodSpec, old: PodSpec): PodSpec {
  const {
    activeDeadlineSeconds: _deadline,
    tolerations: _tolerations,
    schedulingGates: _gates,
    ...otherFields
  } = spec
  const { nodeSelector: _selector, ...withoutNodeSelector } = otherFields
  const isGated = (old.schedulingGates ?? []).length > 0
  const rest = isGated ? withoutNodeSelector : otherFields
  const { nodeAffinity: _nodes, ...podAffinities } = spec.affinity ?? {}
  const { nodeAffinity } = old.affinity ?? {}
  const oldNodeConstraints = isGated
    ? {
        ...(old.nodeSelector === undefined ? {} : { nodeSelector: old.nodeSelector }),
        affinity: nodeAffinity === undefined ? podAffinities : { ...podAffinities, nodeAffinity },
      }
    : {}
  const revertImages = (
    list: readonly Container[],
    oldContainers: readonly Container[],
  ): readonly Container[] =>
    list.map((container, index) => {
      const image = oldContainers[index]?.image
      return image === undefined || image === container.image ? container : { ...container, image }
    })
  const oldGracePeriod = old.terminationGracePeriodSeconds
  const isGracePeriodReset =
    oldGracePeriod !== undefined && oldGracePeriod < 0 && spec.terminationGracePeriodSeconds === 1
  return {
    ...rest,
    ...(old.activeDeadlineSeconds === undefined ? {} : { activeDeadlineSeconds: old.activeDeadlineSeconds }),
    ...(old.tolerations === undefined ? {} : { tolerations: old.tolerations }),
    ...(old.schedulingGates === undefined ? {} : { schedulingGates: old.schedulingGates }),
    ...oldNodeConstraints,
    ...(isGracePeriodReset ? { terminationGracePeriodSeconds: oldGracePeriod } : {}),
    containers: revertImages(spec.containers, old.containers),
    ...(spec.initContainers === undefined
      ? {}
      : { initContainers: revertImages(spec.initContainers, old.initContainers ?? []) }),
  }
}

/** Upstream prints a Go diff of the whole spec; this names the fields that differ, in the same notation. */
function formatSpecDiff(spec: PodSpec, old: PodSpec): string {
  const after: Readonly<Record<string, unknown>> = { ...spec }
  const before: Readonly<Record<string, unknown>> = { ...old }
  const keys = [...new Set([...Object.keys(before), ...Object.keys(after)])].sort()
  const lines = keys
    .filter((key) => !equalAs('PodSpec', { [key]: before[key] }, { [key]: after[key] }))
    .flatMap((key) => [...formatDiffLine('-', key, before[key]), ...formatDiffLine('+', key, after[key])])
  return ['  core.PodSpec{', '  \t... // identical fields', ...lines, '  }'].join('\n')
}

function formatDiffLine(sign: '-' | '+', key: string, value: unknown): string[] {
  return value === undefined ? [] : [`${sign} \t${key}: ${JSON.stringify(value)},`]
}

export function validatePodStatusUpdate(pod: Pod, old: Pod): FieldError[] {
  const errors: FieldError[] = []
  if (old.spec.nodeName !== pod.spec.nodeName) {
    errors.push(forbidden(STATUS.child('nodeName'), 'may not be changed directly'))
  }
  if (old.spec.restartPolicy === 'Always') return errors
  const oldStatuses = old.status.containerStatuses ?? []
  pod.status.containerStatuses?.forEach((status, index) => {
    const previous = oldStatuses.find((candidate) => candidate.name === status.name)
    const mustStayTerminated = previous !== undefined && isPermanentlyTerminated(previous, old.spec)
    if (!mustStayTerminated || status.state?.terminated !== undefined) return
    const path = STATUS.child('containerStatuses').index(index).child('state')
    errors.push(forbidden(path, 'may not be transitioned to non-terminated state'))
  })
  return errors
}

function isPermanentlyTerminated({ name, state }: ContainerStatus, spec: PodSpec): boolean {
  const container = spec.containers.find((candidate) => candidate.name === name)
  if (container === undefined || state?.terminated === undefined) return false
  return !shouldRestartContainer(container, spec, state.terminated.exitCode)
}

/**
 * A Pod is Guaranteed if every container has CPU and memory limits and the total requests equal the total
 * limits. It is BestEffort if it has no such requests or limits, and Burstable otherwise.
 */
export function computeQosClass(spec: PodSpec): 'Guaranteed' | 'Burstable' | 'BestEffort' {
  const totalRequests = [0, 0]
  const totalLimits = [0, 0]
  let hasAllLimits = true
  for (const { resources } of [...spec.containers, ...(spec.initContainers ?? [])])
    for (const [index, name] of ['cpu', 'memory'].entries()) {
      const limit = positiveMilliValue(resources?.limits?.[name])
      totalRequests[index] = (totalRequests[index] ?? 0) + positiveMilliValue(resources?.requests?.[name])
      totalLimits[index] = (totalLimits[index] ?? 0) + limit
      if (limit === 0) hasAllLimits = false
    }
  if ([...totalRequests, ...totalLimits].every((amount) => amount === 0)) return 'BestEffort'
  return hasAllLimits && totalRequests.every((amount, index) => amount === totalLimits[index])
    ? 'Guaranteed'
    : 'Burstable'
}

/** Returns a quantity in milli-units, or 0 if it is unset or negative. */
const positiveMilliValue = (amount: string | undefined): number =>
  amount === undefined ? 0 : Math.max(0, milliValue(amount))
