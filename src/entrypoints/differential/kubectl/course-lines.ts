// Extracts the kubectl commands from the scripts and texts of the course.
import { parseCommands } from '../../../tools/shared/parse-commands.ts'

const HERE_DOCUMENT = /^ *<<-? *['"]?(\w+)['"]?\n[\s\S]*?\n\1$/m
/** `~/` or `/root/` at the start of an argument or a flag's value. */
const HOME_PREFIX = /(?<=[ =])(?:~|\/root)\//g

/** Returns each kubectl command with its here-document, but without the pipeline or redirection around it. */
export function extractCommands(script: string): readonly string[] {
  return parseCommands(script).flatMap(({ values, rawArgs, before, after }) => {
    if (values[0] !== 'kubectl' || values.length === 1) return []
    const hasHereDocument = after.trimStart().startsWith('<<')
    const hereDocument = hasHereDocument ? (HERE_DOCUMENT.exec(after)?.[0] ?? '') : ''
    // The input of `-f -` is kept if it comes from the same line.
    const readsFromPipe = values.includes('-') && /\| *$/.test(before)
    const input = readsFromPipe ? before.slice(before.lastIndexOf('\n') + 1) : ''
    // Both clients start in their home directory.
    return `${input}${rawArgs.join(' ')}`.replaceAll(HOME_PREFIX, '') + hereDocument
  })
}

/** Returns the kubectl commands in the Markdown code spans and blocks of all strings within `value`. */
export function extractQuotedCommands(value: unknown): readonly string[] {
  if (typeof value === 'object' && value !== null)
    return [...new Set(Object.values(value).flatMap(extractQuotedCommands))]
  if (typeof value !== 'string') return []
  return [...value.matchAll(/```\w*\n([\s\S]*?)```|`([^`\n]+)`/g)].flatMap(([, block, span]) =>
    extractCommands(block ?? span ?? ''),
  )
}
