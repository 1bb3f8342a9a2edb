// Prints an object or a list in the output format selected with `-o`. Models cli-runtime's print flags.

import { withManagedFields } from '../../../cluster/api/managed-fields/managers.ts'
import { withNulls } from '../../../cluster/api/nulls.ts'
import { parseGroupVersion } from '../../../cluster/api/objects.ts'
import type { Json, JsonObject } from '../../../simulator/json.ts'
import { isJsonArray, isJsonObject } from '../../../simulator/json.ts'
import { failure } from '../../shared/failure.ts'
import { asJsonObject, getArray, getString } from '../../shared/fields.ts'
import type { FlagSpec } from '../../shared/flags.ts'
import { flag } from '../../shared/flags.ts'
import { consumeBudgetForValue, createOutputBudget } from '../../shared/print/output-budget.ts'
import { toCompactJson, toJsonText } from '../../shared/print/serialize.ts'
import { wrapTemplateError } from '../../shared/print/template-error.ts'
import { toYamlText } from '../../shared/print/yaml-text.ts'
import type { Invocation, LazyFeatures } from '../command.ts'
import { readCommandFile } from '../manifests/files.ts'
import { withGroup } from '../resource-types.ts'
import { compileJsonPath } from './json-path.ts'
import { toKyamlText } from './kyaml.ts'

export type Printer = (value: JsonObject) => string

export const PRINT_FLAGS: readonly FlagSpec[] = [
  flag('output', 'text', 'o'),
  flag('template'),
  flag('show-managed-fields', 'bool'),
]

const FORMATS = [
  'go-template',
  'go-template-file',
  'json',
  'jsonpath',
  'jsonpath-as-json',
  'jsonpath-file',
  'kyaml',
  'name',
  'template',
  'templatefile',
  'yaml',
]

/**
 * Creates the printer for `-o`. Returns null if no format is set, or if it is one of `callerFormats`, which
 * the caller prints itself.
 */
export function createPrinter(invocation: Invocation, callerFormats: readonly string[] = []): Printer | null {
  const { flags } = invocation
  const output = flags.text('output') || (flags.has('template') ? 'go-template' : '')
  const equalsIndex = output.indexOf('=')
  const formatName = equalsIndex < 0 ? output : output.slice(0, equalsIndex)
  if (output === '' || callerFormats.includes(formatName)) return null
  const hasUnexpectedTemplate = equalsIndex >= 0 && !/template|jsonpath/.test(formatName)
  if (!FORMATS.includes(formatName) || hasUnexpectedTemplate)
    throw failure(
      `unable to match a printer suitable for the output format "${output}", allowed formats are: ${[...FORMATS, ...callerFormats].sort().join(',')}`,
    )
  const toPrintable = (value: JsonObject): Json => {
    // Throws if the value exceeds the output size limit.
    consumeBudgetForValue(createOutputBudget(), value)
    return asJsonObject(
      withNulls(flags.bool('show-managed-fields') ? withManagedFields(value) : withoutManagedFields(value)),
    )
  }
  if (formatName === 'json') return (value) => toJsonText(toPrintable(value))
  if (formatName === 'kyaml') return (value) => toKyamlText(toPrintable(value))
  if (formatName === 'yaml') {
    let separator = ''
    return (value) => {
      const document = separator + toYamlText(toPrintable(value))
      separator = '---\n'
      return document
    }
  }
  if (formatName === 'name') return (value) => unwrapList(value).map(formatNameLine).join('')
  const template = loadTemplate(invocation, formatName, equalsIndex < 0 ? '' : output.slice(equalsIndex + 1))
  return formatName.startsWith('jsonpath')
    ? createJsonPathPrinter(template, formatName)
    : createGoTemplatePrinter(template, invocation.lazy)
}

const unwrapList = (value: JsonObject): readonly Json[] =>
  isJsonArray(value.items ?? null) && getString(value, 'kind').endsWith('List')
    ? getArray(value, 'items')
    : [value]

/** An object's type and name: `deployment.apps/web`. */
export function formatKindName(object: Json): string {
  const { group } = parseGroupVersion(getString(object, 'apiVersion'))
  const kind = withGroup(getString(object, 'kind').toLowerCase(), group)
  return `${kind}/${getString(object, 'metadata', 'name')}`
}

const formatNameLine = (object: Json): string => `${formatKindName(object)}\n`

function loadTemplate({ flags, files }: Invocation, formatName: string, inlineTemplate: string): string {
  const template = flags.text('template') || inlineTemplate
  if (template === '') throw failure('template format specified but no template given')
  if (!formatName.endsWith('file')) return template
  const file = readCommandFile(files, template)
  if (file === undefined)
    throw failure(`error reading --template ${template}, open ${template}: no such file or directory`)
  return file
}

function createJsonPathPrinter(template: string, formatName: string): Printer {
  const print = wrapTemplateError(
    () => compileJsonPath(template, formatName === 'jsonpath-as-json'),
    (reason) => `error parsing jsonpath ${template}, ${reason}`,
  )
  return (value) =>
    wrapTemplateError(
      () => print(value),
      // Upstream prints the object in Go syntax here instead of JSON.
      (reason) =>
        `error executing jsonpath ${JSON.stringify(template)}: Error executing template: ${reason}. Printing more information for debugging the template:\n\ttemplate was:\n\t\t${template}\n\tobject given to jsonpath engine was:\n\t\t${toCompactJson(value)}\n\n`,
    )
}

function createGoTemplatePrinter(template: string, { compileGoTemplate }: LazyFeatures): Printer {
  const print = wrapTemplateError(
    () => compileGoTemplate(template),
    (reason) => `error parsing template ${template}, ${reason}`,
  )
  return (value) =>
    wrapTemplateError(
      () => print(value),
      (reason) => `error executing template ${JSON.stringify(template)}: ${reason}`,
    )
}

/** kubectl hides managed fields by default, because they are verbose and rarely useful. */
function withoutManagedFields(value: Json): Json {
  if (isJsonArray(value)) return value.map(withoutManagedFields)
  if (!isJsonObject(value)) return value
  const { metadata, items } = value
  const result: Record<string, Json> = { ...value }
  if (metadata !== undefined && isJsonObject(metadata)) {
    const { managedFields: _managedFields, ...rest } = metadata
    result.metadata = rest
  }
  if (items !== undefined) result.items = withoutManagedFields(items)
  return result
}
