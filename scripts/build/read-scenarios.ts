// Reads the built-in scenarios from their folder. Each lesson's file says where it stands in the course, so there is no list.

import { readdirSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { PartName } from '../../src/features/lessons/ui/course/parts.ts'
import { PART_NAMES } from '../../src/features/lessons/ui/course/parts.ts'
import type { Scenario } from '../../src/session/scenarios/scenario.ts'
import { scenarioReader } from './page-sources.ts'

export interface BuiltInScenario {
  /** Only this reaches a bundle. */
  readonly scenario: Scenario
  /** Null for a scenario without chapters, which is no lesson. */
  readonly part: PartName | null
  readonly order: number
}

const SCENARIOS = fileURLToPath(new URL('../../src/features/lessons/scenarios/', import.meta.url))

export const scenarioFiles = (folder = SCENARIOS): readonly string[] =>
  readdirSync(folder)
    .filter((file) => file.endsWith('.yaml'))
    .sort()
    .map((file) => join(folder, file))

// cache: by a file's text. A build reads each scenario many times, often at the same time, and parsing all of them takes a second.
const parsed = new Map<string, Promise<BuiltInScenario>>()

/** @throws with the file's name, if the file doesn't fit the schema or the course */
export async function readScenario(path: string): Promise<BuiltInScenario> {
  const source = readFileSync(path, 'utf8')
  try {
    const parsing = parsed.get(source) ?? parse(source)
    parsed.set(source, parsing)
    const read = await parsing
    if (read.scenario.name !== basename(path, '.yaml'))
      throw new Error('name: has to be the name of the file')
    return read
  } catch (error) {
    throw new Error(`${basename(path)}: ${error instanceof Error ? error.message : String(error)}`)
  }
}

async function parse(source: string): Promise<BuiltInScenario> {
  const { parseScenarioFile, scenarioOf } = await scenarioReader()
  const file = parseScenarioFile(source)
  const scenario = scenarioOf(file)
  if (scenario.chapters.length === 0) return { scenario, part: null, order: 0 }
  const part = PART_NAMES.find((name) => name === file.course?.part)
  if (file.course === undefined || part === undefined)
    throw new Error(`course: a lesson needs { part, order }, and the parts are ${PART_NAMES.join(', ')}`)
  return { scenario, part, order: file.course.order }
}

const rankOf = ({ part }: BuiltInScenario): number =>
  part === null ? PART_NAMES.length : PART_NAMES.indexOf(part)

/** The lessons in the order of the course, and then the other scenarios. Equals are sorted by name. */
export async function readScenarios(folder = SCENARIOS): Promise<readonly BuiltInScenario[]> {
  const all = await Promise.all(scenarioFiles(folder).map(readScenario))
  return all.sort((a, b) => rankOf(a) - rankOf(b) || a.order - b.order)
}
