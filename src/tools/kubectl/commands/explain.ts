// `kubectl explain` prints the fields of a type from its schema, with descriptions where available. Models
// kubectl/pkg/cmd/explain.

import { findFieldDescription } from '../../../cluster/api/schema/field-descriptions.ts'
import type { FieldType } from '../../../cluster/api/schema/schema.ts'
import { getStructFields, goTypeName } from '../../../cluster/api/schema/schema.ts'
import type { Task } from '../../../simulator/task.ts'
import { print } from '../../shared/effects.ts'
import { CommandFailure, failure, notSimulated } from '../../shared/failure.ts'
import { flag } from '../../shared/flags.ts'
import type { Command } from '../command.ts'
import { apiVersionOf } from '../objects.ts'
import type { ResourceType } from '../resource-types.ts'
import { findType } from '../resource-types.ts'
import { explainCustom, formatExplanation, formatFieldDescription } from './explain-custom.ts'

export const explain: Command = {
  name: 'explain',
  summary: 'Get documentation for a resource',
  usage: 'kubectl explain TYPE [--recursive=FALSE|TRUE] [options]',
  flags: [flag('recursive', 'bool'), flag('api-version')],
  *run({ args, flags }) {
    const [path, extraArg] = args
    if (extraArg !== undefined) throw failure('We accept only this format: explain RESOURCE')
    if (path === undefined)
      throw failure(
        'You must specify the type of resource to explain. Use "kubectl api-resources" for a complete list of supported resources.',
      )
    const [name = '', ...fields] = path.split('.')
    const type = yield* findTypeForExplain(name)
    if (flags.has('api-version') && flags.text('api-version') !== apiVersionOf(type))
      throw notSimulated(`explaining a version other than ${apiVersionOf(type)}`)
    // Only types from the discovery API have `verbs`, so this is a custom resource rather than a built-in
    // kind.
    if (type.verbs !== undefined)
      return yield* print(yield* explainCustom(type, fields, flags.bool('recursive')))
    let field: FieldType = { form: 'struct', name: type.kind }
    let fieldDoc = findFieldDescription(type.kind)
    for (const part of fields) {
      const next: FieldType | undefined = getStructFields(structNameOf(field) ?? '')?.get(part)
      if (next === undefined) throw failure(`field "${part}" does not exist`)
      fieldDoc = findFieldDescription(structNameOf(field) ?? '', part)
      field = next
    }
    const struct = structNameOf(field)
    const fieldTitle = fields.length === 0 ? '' : `${fields.at(-1)} <${formatOpenApiType(field)}>`
    const fieldList =
      struct === undefined ? '' : formatFields(struct, flags.bool('recursive') ? [struct] : null)
    yield* print(formatExplanation(type, fieldTitle, fieldDoc ?? '', fieldList))
  },
}

/** Like `findType`, but omits the `error:` prefix from failures, as the real `kubectl explain` does. */
function* findTypeForExplain(name: string): Task<ResourceType> {
  try {
    return yield* findType(name)
  } catch (error) {
    throw error instanceof CommandFailure ? new CommandFailure(error.aggregateMessage, error.exitCode) : error
  }
}

export function structNameOf(field: FieldType): string | undefined {
  if (field.form === 'struct') return field.name
  return field.form === 'scalar' ? undefined : structNameOf(field.item)
}

/** The type's name in the OpenAPI document. */
const formatOpenApiType = (field: FieldType): string =>
  goTypeName(field)
    .replace(/v1\.(?:Micro)?Time$|\[\]uint8/, 'string')
    .replace(/(?:v1|intstr|resource)\./g, '')
    .replace('interface {}', 'Object')
    .replace('float64', 'number')
    .replace(/\bint(?:32|64)?\b/, 'integer')
    .replace(/\bbool\b/, 'boolean')

/** @param ancestors The enclosing types, which are not expanded again. Null disables recursion. */
function formatFields(struct: string, ancestors: readonly string[] | null): string {
  const indent = '  '.repeat(Math.max(ancestors?.length ?? 1, 1))
  return [...(getStructFields(struct) ?? [])]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, field]) => {
      const line = `${indent}${name}\t<${formatOpenApiType(field)}>\n`
      if (ancestors === null) return line + formatFieldDescription(findFieldDescription(struct, name))
      const nestedStruct = structNameOf(field)
      if (nestedStruct === undefined || ancestors.includes(nestedStruct)) return line
      return line + formatFields(nestedStruct, [...ancestors, nestedStruct])
    })
    .join('')
}
