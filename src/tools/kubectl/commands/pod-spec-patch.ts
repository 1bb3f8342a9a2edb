// Changes the specs of Pods or of Pod templates. Models polymorphichelpers.updatePodSpecForObject and kubectl/pkg/cmd/set/helper.go.
import { CONTENT_STRATEGIC_MERGE_PATCH } from '../../../cluster/api/http.ts'
import type { Json, JsonObject } from '../../../simulator/json.ts'
import type { Task } from '../../../simulator/task.ts'
import type { CommandFailure } from '../../shared/failure.ts'
import { aggregateFailures, failure } from '../../shared/failure.ts'
import { asJsonObject, getArray, getString, nameOf } from '../../shared/fields.ts'
import type { Invocation } from '../command.ts'
import { changeCausePatch } from '../command.ts'
import type { ResourceInfo } from '../objects.ts'
import { patchResourceInfo, podSpecOf, podSpecPathOf, withTypeMeta } from '../objects.ts'
import { createResultPrinter } from '../print/result.ts'

/**
 * Returns a strategic merge patch for a Pod spec, or null if nothing changes. Errors passed to `reportError`
 * are thrown after all patches have been sent.
 */
export type PodSpecPatch = (
  spec: Json,
  reportError: (message: string) => void,
  info: ResourceInfo,
) => JsonObject | null

interface PatchMessages {
  /** The text after the object's name in the result line, such as `image updated`. */
  readonly operation: string
  /** The prefix for the server's message if it rejects a patch. */
  readonly errorPrefix: string
}

const CONTAINER_FIELDS = ['containers', 'initContainers'] as const

export const listAllContainers = (spec: Json | undefined): readonly Json[] =>
  CONTAINER_FIELDS.flatMap((field) => getArray(spec, field))

/** Builds a patch by calling `change` for each container. A null result leaves that container unchanged. */
export function patchContainers(
  spec: Json,
  change: (container: Json) => JsonObject | null,
): JsonObject | null {
  const patch: Record<string, Json> = {}
  for (const field of CONTAINER_FIELDS) {
    const containerPatches = getArray(spec, field).flatMap((container) => {
      const changes = change(container)
      return changes === null ? [] : [{ name: getString(container, 'name'), ...changes }]
    })
    if (containerPatches.length > 0) patch[field] = containerPatches
  }
  return Object.keys(patch).length === 0 ? null : patch
}

/** Whether the container's name matches `pattern`, in which `*` is a wildcard. */
export function matchesContainerPattern(container: Json, pattern: string): boolean {
  const name = getString(container, 'name')
  const [first = '', ...middleParts] = pattern.split('*')
  const last = middleParts.pop()
  if (last === undefined) return name === pattern
  if (!name.startsWith(first)) return false
  let from = first.length
  for (const part of middleParts) {
    const index = name.indexOf(part, from)
    if (index < 0) return false
    from = index + part.length
  }
  return name.length - last.length >= from && name.endsWith(last)
}

/** Changes the specs of Pods, or of the Pod templates of workloads. */
export function* patchPodSpecs(
  invocation: Invocation,
  infos: readonly ResourceInfo[],
  buildPatch: PodSpecPatch,
  { operation, errorPrefix }: PatchMessages,
): Task<void> {
  const printResult = createResultPrinter(invocation)
  const errors: CommandFailure[] = []
  const reportError = (message: string): void => {
    errors.push(failure(message))
  }
  const patches = infos.map((info) => {
    const spec = podSpecOf(info)
    if (spec !== undefined) return { info, patch: buildPatch(spec, reportError, info) }
    const { type, object } = info
    const message = `the object is not a pod or does not have a pod template: *${type.version}.${type.kind}`
    reportError(`error: ${type.resource}/${nameOf(object)} ${message}`)
    return { info, patch: null }
  })
  for (const { info, patch } of patches) {
    if (patch === null) continue
    const body = {
      ...changeCausePatch(invocation),
      ...podSpecPathOf(info.type).reduceRight<JsonObject>((value, key) => ({ [key]: value }), patch),
    }
    const result = yield* patchResourceInfo(
      invocation,
      info,
      body,
      'kubectl-set',
      CONTENT_STRATEGIC_MERGE_PATCH,
    )
    if (result.ok) yield* printResult(withTypeMeta(info.type, asJsonObject(result.object)), operation)
    else reportError(`${errorPrefix} ${result.status.message ?? ''}`)
  }
  if (errors.length > 0) throw aggregateFailures(errors)
}
