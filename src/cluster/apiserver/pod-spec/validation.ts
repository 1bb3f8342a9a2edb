// Validation of pod specs and pod templates. Models ValidatePodSpec and ValidatePodTemplateSpec of
// kubernetes/pkg/apis/core/validation.

import {
  isDNS1123Label,
  isDNS1123Subdomain,
  isInRange,
  isQualifiedName,
} from '../../api/formats/name-formats.ts'
import type { Labels, PodSpec, PodTemplateSpec, Volume } from '../../api/objects.ts'
import type { FieldError, FieldPath } from '../../api/schema/field-errors.ts'
import {
  addErrors,
  duplicate,
  forbidden,
  invalid,
  notSupported,
  required,
} from '../../api/schema/field-errors.ts'
import type { Selector } from '../../api/selectors/label-selector.ts'
import { selectorMatches, validateLabels } from '../../api/selectors/label-selector.ts'
import { MIRROR_POD_ANNOTATION } from '../../api/static-pods.ts'
import { validateEnum, validateFormat } from '../strategy/field-validators.ts'
import { isBlank, validateAnnotations } from '../strategy/object-meta.ts'
import { validateContainers, validateHostNetworkPorts, validatePodImages } from './container-validation.ts'
import { validateHostAliases, validatePodDNSConfig } from './dns-validation.ts'
import {
  validateAffinity,
  validateTolerations,
  validateTopologySpreadConstraints,
} from './placement-validation.ts'
import { validatePodClaims, validatePodResources, validateResources } from './resources-validation.ts'
import { validatePodSecurity, validateProfileAnnotations } from './security-validation.ts'
import { validateVolumes } from './volume-validation.ts'

const RESTART_POLICIES: readonly string[] = ['Always', 'OnFailure', 'Never']
const DNS_POLICIES: readonly string[] = ['ClusterFirstWithHostNet', 'ClusterFirst', 'Default', 'None']
const PREEMPTION_POLICIES: readonly string[] = ['PreemptLowerPriority', 'Never']
const MAX_INT32 = 2_147_483_647

/** Validates the spec of an actual Pod, which has stricter rules than the spec in a template. */
export function validateSpecForPod(spec: PodSpec, path: FieldPath): FieldError[] {
  return [
    ...validatePodSpec(spec, path, true),
    ...validatePodImages(spec.containers, path.child('containers')),
    ...validatePodImages(spec.initContainers ?? [], path.child('initContainers')),
  ]
}

function validatePodSpec(spec: PodSpec, path: FieldPath, isPod: boolean): FieldError[] {
  const errors: FieldError[] = []
  const volumes = new Map<string, Volume>()
  const { resourceClaims = [] } = spec
  addErrors(errors, validateVolumes(spec.volumes ?? [], volumes, path.child('volumes')))
  addErrors(errors, validatePodClaims(resourceClaims, path.child('resourceClaims')))
  const context = {
    volumes,
    claims: resourceClaims.map(({ name }) => name),
    hasHostUsers: spec.hostUsers !== false,
    gracePeriodSeconds: spec.terminationGracePeriodSeconds,
    canRestart: spec.restartPolicy !== 'Never',
  }
  addErrors(errors, validateContainers(spec.containers, spec.initContainers ?? [], context, path))
  addErrors(errors, validatePodResources(spec, path), validatePodSecurity(spec, path))
  if (spec.hostNetwork === true)
    addErrors(errors, validateHostNetworkPorts(spec.containers, isPod, path.child('containers')))
  addErrors(errors, validateEnum(spec.restartPolicy, RESTART_POLICIES, path.child('restartPolicy')))
  addErrors(errors, validateEnum(spec.dnsPolicy, DNS_POLICIES, path.child('dnsPolicy')))
  if (spec.nodeSelector !== undefined)
    addErrors(errors, validateLabels(spec.nodeSelector, path.child('nodeSelector')))
  if (spec.affinity !== undefined) addErrors(errors, validateAffinity(spec.affinity, path.child('affinity')))
  addErrors(errors, validatePodDNSConfig(spec, path.child('dnsConfig')))
  addErrors(errors, validateGates(spec, path))
  addErrors(errors, validateTopologySpreadConstraints(spec, path.child('topologySpreadConstraints')))
  addErrors(errors, validateNames(spec, ['serviceAccountName', 'nodeName'], isDNS1123Subdomain, path))
  const deadline = spec.activeDeadlineSeconds
  if (deadline !== undefined) {
    for (const message of isInRange(deadline, 1, MAX_INT32)) {
      errors.push(invalid(path.child('activeDeadlineSeconds'), deadline, message))
    }
  }
  addErrors(errors, validateNames(spec, ['hostname', 'subdomain'], isDNS1123Label, path))
  addErrors(errors, validateTolerations(spec.tolerations ?? [], path.child('tolerations')))
  addErrors(errors, validateHostAliases(spec, path.child('hostAliases')))
  addErrors(errors, validateNames(spec, ['priorityClassName', 'runtimeClassName'], isDNS1123Subdomain, path))
  // `validateNames` skips empty names, but an empty `runtimeClassName` is invalid.
  if (spec.runtimeClassName === '')
    addErrors(errors, validateFormat('', isDNS1123Subdomain, path.child('runtimeClassName')))
  if (spec.overhead !== undefined)
    addErrors(errors, validateResources({ limits: spec.overhead }, path.child('overhead')))
  if (spec.preemptionPolicy !== undefined)
    addErrors(
      errors,
      validateEnum(spec.preemptionPolicy, PREEMPTION_POLICIES, path.child('preemptionPolicy')),
    )
  return errors
}

const DELETION_COST = 'controller.kubernetes.io/pod-deletion-cost'

/** Validates the well-known Pod annotations: security profiles, mirror Pod and deletion cost. */
export function validatePodAnnotations(
  annotations: Labels | undefined,
  spec: PodSpec,
  path: FieldPath,
): FieldError[] {
  if (annotations === undefined) return []
  const errors = validateProfileAnnotations(annotations, spec, path)
  const { [MIRROR_POD_ANNOTATION]: mirror, [DELETION_COST]: cost } = annotations
  if (mirror !== undefined && isBlank(spec.nodeName))
    errors.push(
      invalid(
        path.key(MIRROR_POD_ANNOTATION),
        mirror,
        'must set spec.nodeName if mirror pod annotation is set',
      ),
    )
  if (cost !== undefined && !isInt32(cost))
    errors.push(invalid(path.key(DELETION_COST), cost, 'must be a 32bit integer'))
  return errors
}

const isInt32 = (text: string): boolean =>
  /^(-\d+|0|[1-9]\d*)$/.test(text) && Number(text) <= MAX_INT32 && Number(text) >= -MAX_INT32 - 1

type NameField =
  | 'serviceAccountName'
  | 'nodeName'
  | 'hostname'
  | 'subdomain'
  | 'priorityClassName'
  | 'runtimeClassName'

function validateNames(
  spec: PodSpec,
  fields: readonly NameField[],
  rule: (name: string) => readonly string[],
  path: FieldPath,
): FieldError[] {
  const errors: FieldError[] = []
  for (const field of fields) {
    const name = spec[field]
    if (isBlank(name)) continue
    for (const message of rule(name)) errors.push(invalid(path.child(field), name, message))
  }
  return errors
}

function validateGates(spec: PodSpec, path: FieldPath): FieldError[] {
  const errors: FieldError[] = []
  spec.readinessGates?.forEach(({ conditionType = '' }, index) => {
    const gatePath = path.child('readinessGates').index(index).child('conditionType')
    for (const message of isQualifiedName(conditionType))
      errors.push(invalid(gatePath, conditionType, message))
  })
  const gateNames = new Set<string>()
  spec.schedulingGates?.forEach(({ name = '' }, index) => {
    const gatePath = path.child('schedulingGates').index(index)
    for (const message of isQualifiedName(name)) errors.push(invalid(gatePath, name, message))
    if (gateNames.has(name)) errors.push(duplicate(gatePath, name))
    gateNames.add(name)
  })
  return errors
}

/**
 * Validates the template of a workload that replaces stopped Pods, which requires `restartPolicy: Always`.
 */
export function validateTemplateForReplicas(
  template: PodTemplateSpec,
  selector: Selector,
  path: FieldPath,
  kind = 'ReplicaSet',
): FieldError[] {
  const errors: FieldError[] = []
  const labels = template.metadata?.labels ?? {}
  const matchesAll = !selector.matchesNothing && selector.requirements.length === 0
  if (!matchesAll && !selectorMatches(selector, labels)) {
    const detail = '`selector` does not match template `labels`'
    errors.push(invalid(path.child('metadata', 'labels'), labels, detail))
  }
  addErrors(errors, validatePodTemplate(template, path))
  const policy = template.spec?.restartPolicy
  if (policy !== 'Always')
    errors.push(notSupported(path.child('spec', 'restartPolicy'), policy ?? '', ['Always']))
  if (template.spec?.activeDeadlineSeconds !== undefined) {
    const detail = `activeDeadlineSeconds in ${kind} is not Supported`
    errors.push(forbidden(path.child('spec', 'activeDeadlineSeconds'), detail))
  }
  return errors
}

export function validatePodTemplate(template: PodTemplateSpec, path: FieldPath): FieldError[] {
  const errors = validateLabels(template.metadata?.labels, path.child('labels'))
  if (template.spec === undefined) return [...errors, required(path.child('spec', 'containers'))]
  const { annotations } = template.metadata ?? {}
  addErrors(errors, validateAnnotations(annotations, path.child('annotations')))
  addErrors(errors, validatePodAnnotations(annotations, template.spec, path.child('annotations')))
  addErrors(errors, validatePodSpec(template.spec, path.child('spec'), false))
  if ((template.spec.ephemeralContainers ?? []).length > 0) {
    errors.push(
      forbidden(
        path.child('spec', 'ephemeralContainers'),
        'ephemeral containers not allowed in pod template',
      ),
    )
  }
  return errors
}
