// The door through which the later programs come.

import { furtherPartsArrive } from '../../cluster/apiserver/lazy-handlers.ts'
import { rulePartsArrive } from '../../cluster/apiserver/lazy-rules.ts'
import { machinePartsArrive } from '../../cluster/node/lazy-machine.ts'
import { mayRunLater, programsArrive } from '../../linux/shell/programs/lazy.ts'
import { commandsArrive, isFirst } from '../../tools/kubectl/commands/lazy.ts'
import { arrive, needTools } from '../../tools/programs/lazy.ts'
import { commandsIn } from '../../tools/shared/first-command.ts'

const loadShellPrograms = async (): Promise<void> =>
  programsArrive((await import('../../tools/programs/any-computer.ts')).ANY_COMPUTER)

/** The user's own programs run those of the shell, too. */
async function loadPrograms(): Promise<void> {
  const [{ TOOLS }, { MACHINE_PARTS }, { RULE_PARTS, FURTHER_PARTS }] = await Promise.all([
    import('../../tools/programs/tools.ts'),
    import('../../cluster/node/machine/index.ts'),
    import('../../cluster/apiserver/rules/index.ts'),
    loadShellPrograms(),
  ])
  arrive(TOOLS)
  machinePartsArrive(MACHINE_PARTS)
  rulePartsArrive(RULE_PARTS)
  furtherPartsArrive(FURTHER_PARTS)
}

const loadCommands = async (): Promise<void> =>
  commandsArrive((await import('../../tools/kubectl/commands/index.ts')).COMMANDS)

/** It's larger than all others together. */
const loadJq = async (): Promise<void> => (await import('../../tools/jq/code.ts')).compileJq()

/** Await this before running any line that doesn't come from a lesson. */
export async function loadTools(): Promise<void> {
  await Promise.all([loadPrograms(), loadCommands(), loadJq()])
}

/**
 * Loads what a lesson runs by itself.
 * @param objects what it creates, with the scripts of its containers, as JSON
 * @param isFromKubeadm true if its cluster is
 */
export async function loadToolsFor(
  lines: readonly string[],
  objects: string,
  isFromKubeadm: boolean,
): Promise<void> {
  if (!lines.every(isPlain)) await loadCommands()
  if (isFromKubeadm || needTools(lines) || WRITES_RULES.test(objects) || lacksSelector(objects))
    await loadPrograms()
  else if (mayRunLater(objects)) await loadShellPrograms()
  if (/\bjq\b/.test(objects)) await loadJq()
}

/** True if there is a Service whose Endpoints somebody writes: the controller-manager then asks for that kind. */
function lacksSelector(objects: string): boolean {
  let found = false
  JSON.parse(objects, (_name, value) => {
    if (value?.kind === 'Service' && value.spec?.selector === undefined) found = true
    return value
  })
  return found
}

/** Kinds whose objects hold rules. */
const WRITES_RULES = /CustomResourceDefinition|admissionregistration/

/** True if kubectl's first commands are enough for all that a line runs. */
const isPlain = (line: string): boolean =>
  commandsIn(line).every(({ values }) => isFirst(values[0] === 'kubectl' ? values.slice(1) : values))
