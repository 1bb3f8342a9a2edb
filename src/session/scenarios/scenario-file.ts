// Reads a scenario file: its YAML, its schema, and the references between its parts. An error names the problem, the place and
// the way to fix it. The parser and the schema are large, so a host loads them only when a user opens a scenario file.

import type * as z from 'zod/mini'
import { machineNamed } from '../../cluster/api/machine-names.ts'
import { faults } from '../../cluster/faults/index.ts'
import { checkParameters } from '../../cluster/faults/shared/fault.ts'
import { readYaml, YamlRefusal } from '../../tools/shared/bounded-yaml.ts'
import { profileFor } from '../cluster-profiles.ts'
import { hasProtoMember } from '../input/basic-schemas.ts'
import { LIMITS } from '../input/limits.ts'
import { imageOverrides } from './images-schema.ts'
import { withCurrentKeys } from './old-keys.ts'
import { OPENING } from './opening.ts'
import { ScenarioError } from './scenario-error.ts'
import type { Scenario, ScenarioFile } from './scenario-schema.ts'
import { scenarioFile } from './scenario-schema.ts'

/** Throws `ScenarioError` with the path of the first problem. */
export function parseScenarioFile(source: string): ScenarioFile {
  const file = readAs(scenarioFile, withCurrentKeys(readValue(source)), 'scenario')
  checkPatterns(file)
  checkReferences(file)
  return file
}

export const scenarioOf = ({ course: _course, tests: _tests, ...scenario }: ScenarioFile): Scenario =>
  scenario

/** Throws like `parseScenarioFile`. */
export const parseScenario = (source: string): Scenario => scenarioOf(parseScenarioFile(source))

/** Reads `images.yaml`. Throws a `ScenarioError` for a wrong one. */
export const parseImages = (source: string) => readAs(imageOverrides, readValue(source), 'images')

function readValue(source: string): unknown {
  if (source.length > LIMITS.file)
    throw new ScenarioError(`the file is longer than ${LIMITS.file} characters`)
  const value = parseYaml(source)
  if (hasProtoMember(value)) throw new ScenarioError('nothing may be named "__proto__"')
  return value
}

function readAs<Schema extends z.ZodMiniType>(
  schema: Schema,
  value: unknown,
  what: string,
): z.output<Schema> {
  const result = schema.safeParse(value)
  if (result.success) return result.data
  const problems = result.error.issues
    .flatMap(innermost)
    .slice(0, 5)
    .map((issue) => `${issue.path.join('.') || what}: ${issue.message}`)
  throw new ScenarioError(problems.join('\n'))
}

/** If a value has the keys of only one shape of a union, its author meant that shape. Returns the issues inside it. */
function innermost(issue: z.core.$ZodIssue): readonly z.core.$ZodIssue[] {
  if (issue.code !== 'invalid_union') return [issue]
  const [meant, other] = issue.errors.filter((issues) => issues.every(({ path }) => path.length > 0))
  if (meant === undefined || other !== undefined) return [issue]
  return meant.flatMap((inner) => innermost({ ...inner, path: [...issue.path, ...inner.path] }))
}

function parseYaml(source: string): unknown {
  try {
    const [first, second] = Array.from(readYaml(source, { version: '1.2' }))
    if (first === undefined) throw new ScenarioError('the file is empty')
    if (second !== undefined) throw new ScenarioError('the file has more than one document')
    return first.value
  } catch (error) {
    if (!(error instanceof YamlRefusal)) throw error
    const place = error.line === 0 ? '' : `line ${error.line}, column ${error.column}: `
    throw new ScenarioError(`${place}${error.message}`)
  }
}

/** Limits the number of patterns, because every event is compared with each of them. */
function checkPatterns({ chapters }: Scenario): void {
  let count = 0
  for (const { milestones, expect, do: operations } of chapters) {
    const facts = milestones.flatMap(({ on }) => [on].flat())
    const expected = [...expect, ...operations.flatMap((one) => ('until' in one ? one.until : []))]
    for (const one of expected) if ('event' in one) facts.push(one.event)
    for (const pattern of facts)
      count += Object.values(pattern)
        .flat()
        .filter((text) => text.startsWith('/')).length
  }
  if (count > LIMITS.patterns)
    throw new ScenarioError(
      `it has ${count} regular expressions in milestones and events, and may have ${LIMITS.patterns}`,
    )
}

function checkReferences(scenario: Scenario): void {
  const { chapters, topology } = scenario
  const { naming } = profileFor(topology)
  for (const machine of topology.balancer ?? []) {
    const node = machineNamed(machine)
    if (node?.naming !== naming || node.role !== 'node' || node.number > topology.nodes)
      throw new ScenarioError(`topology.balancer: there is no node "${machine}"`)
  }
  const known = unique(
    'milestones',
    chapters.flatMap((one) => one.milestones.map(({ id }) => id)),
  )
  unique(
    'chapters',
    chapters.map(({ id }) => id),
  )
  unique(
    'questions',
    chapters.flatMap((one) => one.questions.map(({ id }) => id)),
  )
  for (const { label, faults: specs } of scenario.benchmarks?.clusters ?? [])
    for (const spec of specs) checkFaultOf(`benchmarks: ${label.en}`, spec)
  const injected = new Set<string>()
  for (const { id, milestones, questions, expect, do: operations } of chapters) {
    const named = [
      ...milestones.flatMap(({ from, after }) => [from, after].filter((name) => name !== undefined)),
      ...questions.map((one) => one.after).filter((name) => name !== OPENING),
      ...expect.flatMap((one) => ('milestone' in one ? [one.milestone] : [])),
    ]
    const stranger = named.find((name) => !known.has(name))
    if (stranger !== undefined) throw new ScenarioError(`chapters.${id}: there is no milestone "${stranger}"`)
    for (const operation of operations) {
      if ('fault' in operation) {
        checkFaultOf(`chapters.${id}`, operation.fault)
        if (operation.as !== undefined) injected.add(operation.as)
      } else if ('heal' in operation && !injected.has(operation.heal))
        throw new ScenarioError(`chapters.${id}: no fault before this is named "${operation.heal}"`)
    }
  }
}

function unique(what: string, ids: readonly string[]): ReadonlySet<string> {
  const known = new Set(ids)
  if (known.size !== ids.length) throw new ScenarioError(`two ${what} have the same id`)
  return known
}

/** Checks the form of a fault. The target's existence can only be checked in the running cluster. */
function checkFaultOf(place: string, spec: Readonly<Record<string, unknown>> & { fault: string }): void {
  const fault = faults.get(spec.fault)
  const problem =
    fault === undefined
      ? `there is no fault "${spec.fault}"; there are ${[...faults.keys()].join(', ')}`
      : checkParameters(fault, spec)
  if (problem !== undefined) throw new ScenarioError(`${place}: ${problem}`)
}
