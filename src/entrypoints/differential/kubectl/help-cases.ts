// Takes the examples from the real kubectl's help pages. `testdata/help-fixtures.yaml` provides the objects and
// files that they refer to, because two clients that both report NotFound would prove little.
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { parse } from 'yaml'
import type { Session } from '../../../session/session.ts'
import { COMMANDS } from '../../../tools/kubectl/commands/index.ts'
import type { HomeFiles, KubectlCase } from './case.ts'
import { buildScript, copyCluster, runCommand } from './clusters.ts'

interface Fixtures {
  /** Maps regular expressions to their replacements. */
  readonly placeholders: Readonly<Record<string, string>>
  readonly functions: string
  /** An example gets the first setup whose `match` it matches. */
  readonly setups: readonly { readonly match: string; readonly script: string; readonly files?: HomeFiles }[]
}

const FIXTURES_PATH = 'src/entrypoints/differential/kubectl/testdata/help-fixtures.yaml'

/** Returns the indented lines under a heading, with continuation lines joined and comments removed. */
const readSection = (page: string, title: string): readonly string[] =>
  (new RegExp(`^${title}:\\n((?: .*\\n|\\n)*)`, 'm').exec(page)?.[1] ?? '')
    .replaceAll(/\\\n\s*/g, '')
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '' && !line.startsWith('#'))

function readExamples(program: string, command: readonly string[]): readonly string[] {
  const page = execFileSync(program, [...command, '--help'], { encoding: 'utf8' })
  const subcommands = readSection(page, 'Available Commands').map((line) => line.split(' ')[0] ?? '')
  return [
    ...readSection(page, 'Examples'),
    ...subcommands.flatMap((name) => readExamples(program, [...command, name])),
  ]
}

export function* generateHelpCases(
  program: string,
  emptyCluster: Session,
  isSelected: (command: string) => boolean,
): Generator<KubectlCase> {
  const { placeholders, functions, setups }: Fixtures = parse(readFileSync(FIXTURES_PATH, 'utf8'))
  const clusters = new Map<string, Session>()
  const getCluster = (line: string): Session => {
    const setup = setups.find(({ match }) => new RegExp(match).test(line))
    if (setup === undefined) return emptyCluster
    const cached = clusters.get(setup.match)
    if (cached !== undefined) return cached
    const cluster = copyCluster(emptyCluster)
    const { exitCode, stderr } = runCommand(
      cluster,
      buildScript(`set -e\n${functions}${setup.script}sleep 45`, setup.files),
    )
    if (exitCode !== 0) throw new Error(`The setup for "${line}" failed: ${stderr}`)
    clusters.set(setup.match, cluster)
    return cluster
  }
  // The examples of `completion` install packages and edit the user's shell profile.
  const commands = COMMANDS.filter(({ name }) => name !== 'completion' && isSelected(name))
  for (const { name } of commands)
    for (const example of new Set(readExamples(program, [name]))) {
      const line = Object.entries(placeholders).reduce(
        (text, [pattern, value]) => text.replace(new RegExp(pattern, 'g'), value),
        example,
      )
      yield { group: 'help', source: name, line, getCluster: () => getCluster(line) }
    }
}
