// The old spellings of renamed keys and values in scenario files and exercises. Files and share links that use them
// still load, and the published JSON Schema accepts them as deprecated. Each name is migrated only at its position in
// the format, because a manifest or an author's ID may contain the same word.

import type * as z from 'zod/mini'
import { getOwn } from '../../simulator/json.ts'
import type { Pattern } from '../projections/milestones.ts'

/** The old spelling of each renamed key. */
const DEPRECATED_KEYS = {
  hops: 'legs',
  benchmarks: 'trials',
  handsOn: 'turn',
  description: 'story',
  parameters: 'knobs',
  parameter: 'knob',
  incident: 'night',
  clients: 'visitors',
} as const
/**
 * The old spelling of each renamed `kind` in a milestone's `proof`, which selects the evidence shown with its
 * text.
 */
const DEPRECATED_PROOF_KINDS = { requests: 'visits', benchmarks: 'trials' } as const

/** Maps old names to current names. */
type Renames = Readonly<Record<string, string>>

/** The renamed facts of trace events, which event patterns match. */
const RENAMED_FACTS: Renames = {
  did: 'action',
  have: 'current',
  want: 'desired',
  wanted: 'desired',
  more: 'toCreate',
  fewer: 'toDelete',
  use: 'usage',
  goal: 'targetUsage',
  guessed: 'estimatedPods',
  asker: 'sender',
  fate: 'failure',
  visit: 'firstSeq',
  begun: 'streamId',
}

const RENAMED_FACT_VALUES: Readonly<Record<string, Renames>> = {
  rule: { guessed: 'estimated' },
  step: { look: 'check', 'machine-left-out': 'target-removed', 'machine-taken-in': 'target-added' },
  type: {
    'call-late': 'call-timeout',
    'container-made': 'container-create-finished',
    'health-answer': 'health-response',
    'next-visit': 'next-request',
    'pod-rested': 'pod-sleep-elapsed',
    'policies-late': 'policy-sync-timeout',
    'query-late': 'query-timeout',
    'queue-again': 'requeue',
    'sandbox-made': 'sandbox-create-finished',
    'visitor-turn': 'client-request-due',
    'wait-over': 'wait-timeout',
  },
}

type Fields = Readonly<Record<string, unknown>>

const isFields = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

/** Renames an old key. If both spellings are present, the old one stays, so that a strict schema rejects it. */
function migrateKey(fields: Fields, key: keyof typeof DEPRECATED_KEYS): Fields {
  const { [DEPRECATED_KEYS[key]]: value, ...others } = fields
  return value === undefined || key in fields ? fields : { ...others, [key]: value }
}

/**
 * Migrates each object in the list under `key`. Any other value is left unchanged, so that the schema reports
 * it.
 */
function migrateItems(fields: Fields, key: string, migrate: (item: Fields) => Fields): Fields {
  const items = fields[key]
  if (!Array.isArray(items)) return fields
  return { ...fields, [key]: items.map((item: unknown) => (isFields(item) ? migrate(item) : item)) }
}

/** Like `migrateItems`, for a single object. */
function migrateChild(fields: Fields, key: string, migrate: (child: Fields) => Fields): Fields {
  const child = fields[key]
  return isFields(child) ? { ...fields, [key]: migrate(child) } : fields
}

function migrateProofKind(milestone: Fields): Fields {
  const { proof } = milestone
  if (!isFields(proof)) return milestone
  const [kind] = Object.entries(DEPRECATED_PROOF_KINDS).find(([, oldName]) => oldName === proof.kind) ?? []
  return kind === undefined ? milestone : { ...milestone, proof: { ...proof, kind } }
}

const migrateHandsOn = (fields: Fields): Fields => migrateKey(fields, 'handsOn')

const migrateMilestone = (milestone: Fields): Fields =>
  migrateProofKind(migrateKey(migrateHandsOn(milestone), 'hops'))

const migrateChapter = (chapter: Fields): Fields =>
  migrateItems(migrateHandsOn(chapter), 'milestones', migrateMilestone)

function migrateMeasures(measures: Fields): Fields {
  const entries = Object.entries(measures).map(([name, measure]) => [
    name,
    isFields(measure) ? migrateKey(measure, 'parameter') : measure,
  ])
  return Object.fromEntries(entries)
}

function migrateExperiment(experiment: Fields): Fields {
  const renamed = migrateKey(migrateKey(experiment, 'description'), 'parameters')
  return migrateChild(renamed, 'measures', migrateMeasures)
}

/**
 * Returns a parsed scenario file with the current keys. The file is not validated yet. Event patterns occur in many
 * places, so their schema applies `migratePattern` instead.
 */
export function migrateDeprecatedKeys(file: unknown): unknown {
  if (!isFields(file)) return file
  let migrated = migrateKey(file, 'benchmarks')
  migrated = migrateItems(migrated, 'chapters', migrateChapter)
  migrated = migrateItems(migrated, 'steps', migrateHandsOn)
  migrated = migrateChild(migrated, 'experiment', migrateExperiment)
  return migrateChild(migrated, 'tests', (tests) => migrateItems(tests, 'attempts', migrateHandsOn))
}

/** Returns an exercise's parsed `index.json` with the current keys. The file is not validated yet. */
export function migrateExerciseIndex(index: unknown): unknown {
  if (!isFields(index)) return index
  return migrateChild(migrateKey(index, 'incident'), 'incident', (incident) =>
    migrateKey(incident, 'clients'),
  )
}

export const migrateFactName = (fact: string): string => getOwn(RENAMED_FACTS, fact) ?? fact

/** Migrates a literal value or a `$milestone.fact` reference. Regular expressions are left unchanged. */
function migrateFactValue(fact: string, value: string): string {
  if (value.startsWith('$')) return value.replace(/(?<=\.)\w+$/, migrateFactName)
  return getOwn(getOwn(RENAMED_FACT_VALUES, fact) ?? {}, value) ?? value
}

export function migratePattern(pattern: Pattern): Record<string, string | string[]> {
  const entries = Object.entries(pattern).map(([fact, expected]) => [
    migrateFactName(fact),
    typeof expected === 'string'
      ? migrateFactValue(fact, expected)
      : expected.map((value) => migrateFactValue(fact, value)),
  ])
  return Object.fromEntries(entries)
}

/** Adds the old spellings to one object of the JSON Schema, in place. */
export function allowDeprecatedKeys(schema: z.core.JSONSchema.BaseSchema): void {
  const { properties } = schema
  if (properties === undefined) return
  for (const [key, oldName] of Object.entries(DEPRECATED_KEYS)) {
    if (!(key in properties)) continue
    properties[oldName] = { deprecated: true, description: `The old name of \`${key}\`.` }
    if (!schema.required?.includes(key)) continue
    schema.required = schema.required.filter((name) => name !== key)
    schema.allOf = [...(schema.allOf ?? []), { oneOf: [{ required: [key] }, { required: [oldName] }] }]
  }
  for (const [kind, oldName] of Object.entries(DEPRECATED_PROOF_KINDS))
    if (typeof properties.kind === 'object' && properties.kind.const === kind)
      properties.kind = { type: 'string', enum: [kind, oldName] }
}
