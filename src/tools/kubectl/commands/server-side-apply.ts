// `kubectl apply --server-side`, in which the server tracks which client owns each field. With the default
// field manager, ownership of the fields from an earlier client-side apply is transferred to that manager.
// Models kubectl/pkg/cmd/apply (applyOneObject) and client-go/util/csaupgrade.
import { CONTENT_APPLY_PATCH, CONTENT_JSON_PATCH } from '../../../cluster/api/http.ts'
import { union } from '../../../cluster/api/managed-fields/field-set.ts'
import type {
  ManagedFieldsEntries,
  ManagedFieldsEntry,
} from '../../../cluster/api/managed-fields/managers.ts'
import { managersOf } from '../../../cluster/api/managed-fields/managers.ts'
import { asApiObject } from '../../../cluster/api/objects.ts'
import type { JsonObject } from '../../../simulator/json.ts'
import { asJson } from '../../../simulator/json.ts'
import type { Task } from '../../../simulator/task.ts'
import { apiFailure, failure } from '../../shared/failure.ts'
import { asJsonObject, getMap, getString } from '../../shared/fields.ts'
import type { Invocation } from '../command.ts'
import { buildManifestQuery, getDryRunStrategy } from '../dry-run.ts'
import type { Target } from '../objects.ts'
import { pathOf, sendWriteRequest, withNamespace } from '../objects.ts'
import { LAST_APPLIED } from './last-applied.ts'

const FIELD_MANAGER = 'kubectl'
/**
 * The field manager that owns the last-applied annotation, so that the user can switch back to client-side
 * apply.
 */
const LAST_APPLIED_MANAGER = 'kubectl-last-applied'

const CONFLICT_ADVICE = `Please review the fields above--they currently have other managers. Here
are the ways you can resolve this warning:
* If you intend to manage all of these fields, please re-run the apply
  command with the \`--force-conflicts\` flag.
* If you do not intend to manage all of the fields, please edit your
  manifest to remove references to the fields that should keep their
  current managers.
* You may co-own fields by updating your manifest to match the existing
  value; in this case, you'll become the manager if the other manager(s)
  stop managing the field (remove it from their configuration).
See https://kubernetes.io/docs/reference/using-api/server-side-apply/#conflicts`

/**
 * Applies an object on the server and returns the result.
 * @param clientSideManager The field manager that client-side apply uses.
 */
export function* applyServerSide(
  invocation: Invocation,
  target: Target,
  object: JsonObject,
  clientSideManager: string,
): Task<JsonObject> {
  const force = invocation.flags.bool('force-conflicts') ? { force: 'true' } : {}
  const query = { ...buildManifestQuery(invocation, FIELD_MANAGER), ...force }
  const body = withNamespace(object, target.namespace)
  const applied = yield* sendPatch(target, body, query, CONTENT_APPLY_PATCH)
  const isClientSideEntry = ({ manager, operation, subresource }: ManagedFieldsEntry): boolean =>
    manager === clientSideManager && operation === 'Update' && subresource === undefined
  const isDefaultManager = (invocation.flags.text('field-manager') || FIELD_MANAGER) === FIELD_MANAGER
  if (!isDefaultManager || getDryRunStrategy(invocation) !== 'none') return applied
  if (!managedFieldsOf(applied).some(isClientSideEntry)) return applied
  const annotatedObject = yield* saveLastAppliedAnnotation(target, applied)
  const managedFields = upgradeManagedFields(managedFieldsOf(annotatedObject), isClientSideEntry)
  const patch = [
    { op: 'replace', path: '/metadata/managedFields', value: managedFields },
    // Setting the resourceVersion makes the patch fail with a conflict if the object has changed meanwhile.
    {
      op: 'replace',
      path: '/metadata/resourceVersion',
      value: getString(annotatedObject, 'metadata', 'resourceVersion'),
    },
  ]
  yield* sendPatch(target, asJson(patch), query, CONTENT_JSON_PATCH)
  // Apply again, which removes the transferred fields that the manifest omits.
  return yield* sendPatch(target, body, query, CONTENT_APPLY_PATCH)
}

const managedFieldsOf = (object: JsonObject): ManagedFieldsEntries => managersOf(asApiObject(object))

function* sendPatch(
  target: Target,
  body: JsonObject,
  query: Readonly<Record<string, string>>,
  contentType: typeof CONTENT_APPLY_PATCH | typeof CONTENT_JSON_PATCH,
): Task<JsonObject> {
  const result = yield* sendWriteRequest('PATCH', pathOf(target), body, query, contentType)
  if (result.ok) return asJsonObject(result.object)
  const { status } = result
  if (status.reason === 'Conflict') throw failure(`${status.message ?? ''}\n${CONFLICT_ADVICE}`)
  throw apiFailure(status)
}

function* saveLastAppliedAnnotation(target: Target, applied: JsonObject): Task<JsonObject> {
  const annotation = getString(getMap(applied, 'metadata', 'annotations'), LAST_APPLIED)
  if (annotation === '') return applied
  const { apiVersion = '', kind = '' } = applied
  const metadata = { name: target.name, annotations: { [LAST_APPLIED]: annotation } }
  const body = withNamespace({ apiVersion, kind, metadata }, target.namespace)
  return yield* sendPatch(target, body, { fieldManager: LAST_APPLIED_MANAGER }, CONTENT_APPLY_PATCH)
}

/**
 * Transfers the client-side manager's fields to the server-side manager, so that the next apply can remove
 * them.
 */
function upgradeManagedFields(
  managers: ManagedFieldsEntries,
  isClientSideEntry: (entry: ManagedFieldsEntry) => boolean,
): ManagedFieldsEntries {
  const clientSideFields = managers
    .filter(isClientSideEntry)
    .reduce((fields, { fieldsV1 }) => union(fields, fieldsV1), {})
  return managers
    .filter((entry) => !isClientSideEntry(entry))
    .map((entry) =>
      entry.manager === FIELD_MANAGER && entry.operation === 'Apply' && entry.subresource === undefined
        ? { ...entry, fieldsV1: union(entry.fieldsV1, clientSideFields) }
        : entry,
    )
}
