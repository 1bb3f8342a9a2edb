// POST pods/<name>/binding: writes the scheduler's decision into `spec.nodeName`. Models
// kubernetes/pkg/registry/core/pod/storage (BindingREST).

import { isJsonObject, shallowCopyWithout, shallowMerge } from '../../../simulator/json.ts'
import { deepFreeze } from '../../../simulator/plain-data.ts'
import type { Context } from '../../../simulator/process.ts'
import type { Task } from '../../../simulator/task.ts'
import { setCondition } from '../../api/conditions.ts'
import type { HttpResponse } from '../../api/http.ts'
import type { Binding, Pod, PodCondition } from '../../api/objects.ts'
import { asApiObject } from '../../api/objects.ts'
import { decode, formatDecodeError } from '../../api/schema/decode.ts'
import type { FieldError } from '../../api/schema/field-errors.ts'
import { FieldPath, notSupported, required } from '../../api/schema/field-errors.ts'
import type { Status } from '../../api/status.ts'
import { badRequest, conflict, invalidObject, notFound } from '../../api/status.ts'
import { step } from '../effects.ts'
import { respond } from '../http/responses.ts'
import type { ResourceCall } from '../requests/request.ts'
import {
  objectLocationOf,
  recordPhase,
  recordPhaseStep,
  reject,
  rejectInPhase,
  rejectInPhaseStep,
  requestTimestamp,
} from '../requests/request.ts'
import type { AttemptResult } from '../storage/guaranteed-update.ts'
import { formatUidMismatch, guaranteedUpdate } from '../storage/guaranteed-update.ts'

const RESOURCE = { group: '', resource: 'pods/binding' } as const
const TARGET = FieldPath.root('target')

export function* handleBinding(call: ResourceCall): Task<HttpResponse> {
  const binding = decodeBinding(call)
  const errors = validateBinding(binding)
  yield* step((_state, context) => {
    if (errors.length > 0) {
      const status = invalidObject({ group: '', kind: 'Binding' }, call.route.name, errors)
      rejectInPhase(context, call, 'validation', status)
    }
    recordAdmission(context, call)
  })
  const result = yield* guaranteedUpdate(objectLocationOf(call), null, (_state, _context, current) =>
    assignPod(call, binding, current as Pod | null),
  )
  if (!result.ok) return yield* rejectInPhaseStep(call, 'storage', result.status)
  const { object } = result.value
  if (!call.dryRun)
    yield* recordPhaseStep(call, 'storage', () => [formatBindingNote(call.route.etcdKey, object as Pod)])
  return createdStatusResponse()
}

const CREATED_STATUS_RESPONSE = deepFreeze(
  respond({ kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Success', code: 201 }, 201),
)
/** The 201 Success response to a Binding or an Eviction. */
export const createdStatusResponse = (): HttpResponse => CREATED_STATUS_RESPONSE

const formatBindingNote = (key: string, { spec, metadata }: Pod): string =>
  `bound ${key} to ${spec.nodeName ?? ''} at revision ${metadata.resourceVersion}`

/**
 * Records the admission and validation phases in the trace. No plugins run, because none handles Bindings.
 */
function recordAdmission(context: Context, call: ResourceCall): void {
  recordPhase(context, call, 'mutating-admission')
  recordPhase(context, call, 'validation')
  recordPhase(context, call, 'validating-admission')
}

function decodeBinding(call: ResourceCall): Binding {
  const { body } = call.request
  if (!isJsonObject(body) || !isJsonObject(body.target ?? null))
    return reject(badRequest('the body of the request is no Binding'))
  const decoded = decode('Binding', body)
  if ('error' in decoded) return reject(badRequest(formatDecodeError('Binding', 'v1', decoded.error)))
  const { target, metadata } = asApiObject<Binding>(decoded.object)
  // Upstream requires the name, but here it is optional.
  if ((metadata?.name ?? call.route.name) !== call.route.name)
    return reject(badRequest('name in URL does not match name in Binding object'))
  return { apiVersion: 'v1', kind: 'Binding', metadata: metadata ?? {}, target }
}

function validateBinding({ target }: Binding): FieldError[] {
  const errors: FieldError[] = []
  const { kind = '', name = '' } = target
  if (kind !== '' && kind !== 'Node')
    errors.push(notSupported(TARGET.child('kind'), kind, ['Node', '<empty>']))
  if (name === '') errors.push(required(TARGET.child('name')))
  return errors
}

function assignPod(call: ResourceCall, binding: Binding, pod: Pod | null): AttemptResult {
  const { name } = call.route
  if (pod === null) return { next: 'fail', status: notFound(call.definition, name) }
  const rejection = checkBindingConflicts(call, binding, pod)
  if (rejection !== null) return { next: 'fail', status: rejection }
  const { generation } = pod.metadata
  const lastTransitionTime = requestTimestamp(call)
  const scheduledCondition: PodCondition = {
    type: 'PodScheduled',
    status: 'True',
    ...(generation === undefined ? {} : { observedGeneration: generation }),
    lastTransitionTime,
  }
  const nodeName = binding.target.name ?? ''
  const annotations = binding.metadata.annotations
  const metadata =
    annotations === undefined
      ? pod.metadata
      : { ...pod.metadata, annotations: { ...pod.metadata.annotations, ...annotations } }
  const status = shallowCopyWithout(pod.status, 'nominatedNodeName')
  status.conditions = setCondition(pod.status.conditions, scheduledCondition)
  const object: Pod = shallowMerge(pod, { metadata, spec: shallowMerge(pod.spec, { nodeName }), status })
  return { next: call.dryRun ? 'rehearse' : 'put', object }
}

function checkBindingConflicts(
  { definition, route }: ResourceCall,
  binding: Binding,
  pod: Pod,
): Status | null {
  const { name, uid, deletionTimestamp } = pod.metadata
  const expectedUid = binding.metadata.uid
  if (expectedUid !== undefined && expectedUid !== uid)
    return conflict(definition, name, formatUidMismatch(route.etcdKey, expectedUid, pod))
  if (deletionTimestamp !== undefined)
    return conflict(RESOURCE, name, `pod ${name} is being deleted, cannot be assigned to a host`)
  const { nodeName = '', schedulingGates = [] } = pod.spec
  if (nodeName !== '')
    return conflict(RESOURCE, name, `pod ${name} is already assigned to node "${nodeName}"`)
  if (schedulingGates.length > 0)
    return conflict(RESOURCE, name, `pod ${name} has non-empty .spec.schedulingGates`)
  return null
}
