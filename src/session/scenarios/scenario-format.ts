// The versions of the scenario file's format. People write these files by hand and without a version number, so the
// published JSON Schema also accepts the names of version 0, as deprecated. Each name is migrated only at its
// position in the format, because a manifest or an author's ID may contain the same word.

import * as z from 'zod/mini'
import { getOwn, isJsonObject, isStringArray } from '../../simulator/json.ts'
import { escapeMarks } from '../shared/records/picture-mark-syntax.ts'
import type { Fields, RecordFormat } from '../shared/records/record-format.ts'
import { migrateChild, migrateFields, migrateItems, renameField } from '../shared/records/record-format.ts'
import type { ScenarioFile } from './scenario-schema.ts'
import { scenarioFile } from './scenario-schema.ts'

/** The old spelling of each renamed key. */
const DEPRECATED_KEYS = {
  hops: 'legs',
  benchmarks: 'trials',
  handsOn: 'turn',
  description: 'story',
  parameters: 'knobs',
  parameter: 'knob',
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

const migrateKey = (fields: Fields, key: keyof typeof DEPRECATED_KEYS): Fields =>
  renameField(fields, DEPRECATED_KEYS[key], key)

function migrateProofKind(milestone: Fields): Fields {
  const { proof } = milestone
  if (!isJsonObject(proof)) return milestone
  const [kind] = Object.entries(DEPRECATED_PROOF_KINDS).find(([, oldName]) => oldName === proof.kind) ?? []
  return kind === undefined ? milestone : { ...milestone, proof: { ...proof, kind } }
}

const migrateHandsOn = (fields: Fields): Fields => migrateKey(fields, 'handsOn')

const migrateView = (fields: Fields): Fields =>
  fields.view === 'map' ? { ...fields, view: 'application' } : fields

const migrateStep = (step: Fields): Fields => migrateView(migrateHandsOn(step))

const migrateMilestone = (milestone: Fields): Fields =>
  migrateProofKind(migrateKey(migrateStep(milestone), 'hops'))

const migrateChapter = (chapter: Fields): Fields =>
  migrateItems(migrateStep(chapter), 'milestones', migrateMilestone)

function migrateMeasures(measures: Fields): Fields {
  const entries = Object.entries(measures).map(([name, measure]) => [
    name,
    isJsonObject(measure) ? migrateKey(measure, 'parameter') : measure,
  ])
  return Object.fromEntries(entries)
}

function migrateExperiment(experiment: Fields): Fields {
  const renamed = migrateKey(migrateKey(experiment, 'description'), 'parameters')
  return migrateChild(renamed, 'measures', migrateMeasures)
}

const migrateFactName = (fact: string): string => getOwn(RENAMED_FACTS, fact) ?? fact

/** Migrates a literal value or a `$milestone.fact` reference. Regular expressions are left unchanged. */
function migrateFactValue(fact: string, value: string): string {
  if (value.startsWith('$')) return value.replace(/(?<=\.)\w+$/, migrateFactName)
  return getOwn(getOwn(RENAMED_FACT_VALUES, fact) ?? {}, value) ?? value
}

function migratePattern(pattern: unknown): unknown {
  if (!isJsonObject(pattern)) return pattern
  const entries = Object.entries(pattern).map(([fact, expected]) => {
    const migrate = (value: string): string => migrateFactValue(fact, value)
    if (typeof expected === 'string') return [migrateFactName(fact), migrate(expected)]
    return [migrateFactName(fact), isStringArray(expected) ? expected.map(migrate) : expected]
  })
  return Object.fromEntries(entries)
}

/** The keys under which an object is an event pattern, and those under which a list consists of patterns. */
const PATTERN_KEYS: readonly string[] = ['on', 'until', 'event', 'never', 'count', 'ok', 'lost']
const PATTERN_LIST_KEYS: readonly string[] = ['on', 'hops']

/** Event patterns occur at any depth. The author chooses the keys of `files`, and its values are text. */
function migratePatterns(value: unknown, key = ''): unknown {
  if (key === 'distinct' && typeof value === 'string') return migrateFactName(value)
  if (Array.isArray(value))
    return value.map((item) =>
      PATTERN_LIST_KEYS.includes(key) ? migratePattern(item) : migratePatterns(item),
    )
  if (!isJsonObject(value) || key === 'files') return value
  const entries = Object.entries(value).map(([name, child]) => [name, migratePatterns(child, name)])
  return PATTERN_KEYS.includes(key)
    ? migratePattern(Object.fromEntries(entries))
    : Object.fromEntries(entries)
}

/** `course` once ordered the built-in lessons. */
export function renameDeprecatedKeys({ course: _course, ...file }: Fields): unknown {
  let migrated = migrateView(migrateKey(file, 'benchmarks'))
  migrated = migrateItems(migrated, 'chapters', migrateChapter)
  migrated = migrateItems(migrated, 'steps', migrateStep)
  migrated = migrateItems(migrated, 'challenges', migrateView)
  migrated = migrateChild(migrated, 'experiment', migrateExperiment)
  migrated = migrateChild(migrated, 'tests', (tests) => migrateItems(tests, 'attempts', migrateHandsOn))
  return migratePatterns(migrated)
}

function escapePictureMarks(file: Fields): Fields {
  const escapeStep = (step: Fields): Fields =>
    migrateItems(escapeMarks(step, 'say'), 'milestones', (milestone) => escapeMarks(milestone, 'text'))
  return migrateItems(migrateItems(escapeMarks(file, 'about'), 'chapters', escapeStep), 'steps', escapeStep)
}

export const scenarioFormat: RecordFormat<ScenarioFile> = {
  version: 1,
  schema: scenarioFile,
  migrations: { 1: migrateFields((file) => renameDeprecatedKeys(escapePictureMarks(file))) },
}

/** Adds the old spellings to one object of the JSON Schema, in place. */
function allowDeprecatedKeys(schema: z.core.JSONSchema.BaseSchema): void {
  if (schema.enum?.includes('application')) schema.enum = [...schema.enum, 'map']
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

export function scenarioSchema(): unknown {
  const schema = z.toJSONSchema(scenarioFile, {
    io: 'input',
    override: ({ jsonSchema }) => allowDeprecatedKeys(jsonSchema),
  })
  const formatVersion = { type: 'integer', maximum: scenarioFormat.version, description: 'Default: 0.' }
  const course = { deprecated: true, description: 'Has no effect.' }
  return { ...schema, properties: { formatVersion, ...schema.properties, course } }
}
