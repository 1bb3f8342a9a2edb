// Lists the current targets for a fault, and converts its parameters to form fields.

import type { FaultEntry } from '../../../../session/protocol/calls.ts'
import type { InFlightMessage } from '../../../../session/protocol/frame.ts'
import type { DiagramState } from '../../../../session/protocol/views.ts'
import type { LocalizedText } from '../../../../simulator/localized-text.ts'
import { LANGUAGES } from '../../../../simulator/localized-text.ts'

type TargetKind = FaultEntry['targets'][number]

/**
 * Returns the targets to offer in the form. Network links are omitted because the user enters their two
 * endpoints separately.
 */
export function listFaultTargets(
  entry: FaultEntry,
  diagram: DiagramState,
  inFlightMessages: readonly InFlightMessage[],
): readonly string[] {
  const names: Readonly<Record<TargetKind, readonly string[]>> = {
    host: Object.keys(diagram.hosts),
    node: Object.keys(diagram.nodes),
    process: Object.values(diagram.processes)
      .filter(({ kind }) => entry.kinds === undefined || entry.kinds.includes(kind))
      .map(({ id }) => id),
    member: Object.keys(diagram.members),
    message: inFlightMessages.filter(({ lost }) => !lost).map(({ seq }) => String(seq)),
    link: [],
    pod: Object.values(diagram.pods).map(({ namespace, name }) => `${namespace}/${name}`),
  }
  return [...new Set(entry.targets.flatMap((kind) => names[kind]))]
}

export const listLinkEndpoints = (diagram: DiagramState): readonly string[] => Object.keys(diagram.hosts)

/**
 * Joins the two sides of a link into a target such as `etcd-1,etcd-2~etcd-3`, trimming each name. An empty
 * side matches everything.
 */
export function formatLinkTarget(side: string, other: string): string {
  const normalize = (text: string): string =>
    text
      .split(',')
      .map((name) => name.trim())
      .filter((name) => name !== '')
      .join(',')
  const left = normalize(side) || '*'
  const right = normalize(other) || '*'
  return right === '*' ? left : `${left}~${right}`
}

export interface ParameterField {
  readonly name: string
  readonly type: 'number' | 'text' | 'checkbox' | 'choice'
  readonly initial: string
  readonly min: number | undefined
  readonly max: number | undefined
  /** The description from the catalog, or null if there is none. */
  readonly label: LocalizedText | null
  /** The options of a choice; empty for other types. */
  readonly options: readonly string[]
}

const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null

const asNumber = (value: unknown): number | undefined => (typeof value === 'number' ? value : undefined)

const isLocalizedText = (value: unknown): value is LocalizedText =>
  isRecord(value) && LANGUAGES.every((language) => language in value)

function getFieldType(schema: Readonly<Record<string, unknown>>): ParameterField['type'] {
  if (schema.type === 'integer' || schema.type === 'number') return 'number'
  if (schema.type === 'boolean') return 'checkbox'
  return Array.isArray(schema.enum) ? 'choice' : 'text'
}

/**
 * Converts a fault's JSON Schema to form fields. The parameters may be at the top level or under
 * `properties`.
 */
export function buildParameterFields({ parameters }: FaultEntry): readonly ParameterField[] {
  const properties = isRecord(parameters.properties) ? parameters.properties : parameters
  return Object.entries(properties).flatMap(([name, schema]) => {
    if (!isRecord(schema)) return []
    const { default: initial, description, enum: options } = schema
    return [
      {
        name,
        type: getFieldType(schema),
        initial: initial === undefined || typeof initial === 'object' ? '' : String(initial),
        min: asNumber(schema.minimum),
        max: asNumber(schema.maximum),
        label: isLocalizedText(description) ? description : null,
        options: Array.isArray(options) ? options.map(String) : [],
      },
    ]
  })
}

/** Converts form inputs to fault parameters. Empty fields are omitted so that their defaults apply. */
export function parseParameterInputs(
  fields: readonly ParameterField[],
  inputs: Readonly<Record<string, string>>,
): Readonly<Record<string, string | number | boolean>> {
  return Object.fromEntries(
    fields.flatMap(({ name, type, initial }): [string, string | number | boolean][] => {
      const text = (inputs[name] ?? initial).trim()
      if (text === '') return []
      if (type === 'checkbox') return [[name, text === 'true']]
      return [[name, type === 'number' ? Number(text) : text]]
    }),
  )
}
