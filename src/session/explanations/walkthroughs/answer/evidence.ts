// Finds what shows a problem on a real cluster. It runs the diagnosis's commands on a discarded fork, and picks the line
// of their output that tells most about the problem.

import { seconds } from '../../../../simulator/micros.ts'
import type { Branch } from '../../../history/branch.ts'
import { CommandOutput } from '../../../history/command-output.ts'
import type { Clues, Evidence } from '../../../protocol/story.ts'
import { getFirstSentence } from '../../../shared/first-sentence.ts'
import { revealHiddenCharacters } from '../../../shared/quote-value.ts'

/** kubectl gives up on a server that doesn't respond after 30 s. */
const COMMAND_MICROS = seconds(35)
/** The start page has no `etcdctl`, for example. */
const NOT_FOUND_EXIT_CODE = 127
/** A long message begins with what failed and ends with why, so its middle is left out. */
const KEPT_LENGTH = { start: 85, end: 105 }
/** A table keeps its header if both lines fit into this width. */
const MAX_TABLE_WIDTH = 100

const ERROR_WORDS =
  /NotReady|fail|error|fatal|emerg|exceed|refuse|denied|forbid|unable|not found|timed? ?out|BackOff|OOMKilled|OutOf|Insufficient|isolated|unhealthy|Pending|Terminating|Disabled|inactive|\b0\/\d/i
/** These lines report a problem even if they name no object. */
const ERROR_LINE =
  /^\s*(?:Warning |Reason: +OOMKilled|Endpoints:\s*$|Active: (?:inactive|failed)|\[-\]|Error from server \((?!NotFound|Forbidden)|Unable to connect|The connection to)/
const KUBECTL_ERROR = /^(?:Error from server|error:|unable to retrieve)/
/** This annotation repeats the whole manifest on one line. */
const LAST_APPLIED = /^\s*\{"apiVersion"/
const HEADER = /^[A-Z][A-Z ()-]+$/

/** Simulates until the command has exited, or has timed out. */
export function runOnFork(fork: Branch, line: string): CommandOutput {
  const output = new CommandOutput(
    fork.recording,
    Number(fork.perform({ do: 'kubectl', line, files: {} }, false)),
  )
  const deadline = fork.head + COMMAND_MICROS
  while (!output.update() && (fork.simulator.nextAt() ?? Number.POSITIVE_INFINITY) <= deadline) fork.step()
  return output
}

function run(fork: Branch, line: string): readonly string[] {
  const output = runOnFork(fork, line)
  if (output.exitCode === NOT_FOUND_EXIT_CODE) return []
  // A command that succeeds prints only remarks to stderr, such as the Pod that it has chosen. An error may quote lines.
  return `${output.stdout}\n${output.exitCode === 0 ? '' : output.stderr}`
    .split(/\n|\\n/)
    .filter((text) => text.trim() !== '')
}

/** Returns 0 for a line that doesn't show the problem. Other objects may have problems of their own. */
function rate(line: string, { names, values }: Clues): number {
  if (LAST_APPLIED.test(line) || (KUBECTL_ERROR.test(line) && !ERROR_LINE.test(line))) return 0
  const words = new Set(line.split(/[\s"',()]+/).flatMap((word) => [word, ...word.split(/[/:]/)]))
  const nameCount = names.filter((name) => line.includes(name)).length
  const valueCount = values.filter((value) => words.has(value) && !names.includes(value)).length
  // A back-off only follows from the failure that another line gives.
  if (ERROR_LINE.test(line)) return line.includes('Back-off') ? 1 : 4 + 2 * valueCount + nameCount
  return valueCount > 0 || ERROR_WORDS.test(line) ? 2 * valueCount + nameCount : 0
}

function pickLines(command: string, lines: readonly string[], clues: Clues): readonly string[] {
  if (command.startsWith('kubectl logs')) {
    // If the program itself is the root cause, its last line counts even if it doesn't look like an error.
    const lastLine = command === clues.commands[0] ? lines.at(-1) : undefined
    const best = lines.find((line) => ERROR_WORDS.test(line)) ?? lastLine
    return best === undefined || KUBECTL_ERROR.test(best) ? [] : [best]
  }
  const [header] = lines.slice(0, 1).filter((line) => HEADER.test(line))
  // The diagnosis asks for a single object if its row is the problem.
  const [onlyRow] =
    header !== undefined && lines.length === 2 && /^kubectl get \w+\//.test(command) ? lines.slice(1) : []
  const [best = onlyRow] = lines
    .filter((line) => rate(line, clues) > 0)
    .toSorted((a, b) => rate(b, clues) - rate(a, clues) || b.length - a.length)
  if (best === undefined) return []
  const isNarrow = header !== undefined && Math.max(header.length, best.length) <= MAX_TABLE_WIDTH
  if (isNarrow) return [header, best]
  // A field without a value looks cut off, unless it stands between its neighbors.
  const index = lines.indexOf(best)
  const shown = /:\s*$/.test(best) ? lines.slice(Math.max(0, index - 1), index + 2) : [best]
  return shown.map((line) => line.trim().replaceAll(/ {3,}/g, '  '))
}

/** Keeps only whole words, because redaction wouldn't recognize a part of a secret. */
function shorten(line: string): string {
  const { start, end } = KEPT_LENGTH
  const sentence = getFirstSentence(line)
  if (line.length <= start + end) return line
  if (sentence.length <= start + end) return `${sentence} …`
  return `${line.slice(0, start).replace(/\S*$/, '')}…${line.slice(-end).replace(/^\S*/, '')}`
}

/** Returns null if none of the commands prints anything about the problem at `at`. */
export function findEvidence(branch: Branch, at: number, clues: Clues): Evidence | null {
  const fork = branch.forkUnviewed(at)
  for (const command of clues.commands) {
    const lines = pickLines(command, run(fork, command), clues)
    if (lines.length > 0)
      return {
        command,
        output: lines.map((line) => revealHiddenCharacters(shorten(line.replaceAll('\t', ' ')))).join('\n'),
      }
  }
  return null
}
