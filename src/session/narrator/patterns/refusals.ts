// Sentences about refused commands: the probable intention of the user, or the meaning of the error.
import type { RecordedEvent } from '../../../sim/kernel/trace.ts'
import { isMessage } from '../../../sim/kernel/trace.ts'
import {
  failureText,
  hasOnlyWaited,
  outcomeOf,
  refusedBy,
  STOPPED_WAITING,
} from '../../catalogue/log/refusals.ts'
import { Cluster, findHint } from '../../hints/index.ts'
import type { Remedy, Scene, Telling } from '../story.ts'
import { text } from '../texts.ts'

type Output = RecordedEvent & { readonly type: 'output' }

/** The corrected line, if kubectl names a flag that would make it work. */
function remedyOf(line: string, stderr: string): Pick<Telling, 'remedy'> {
  const named = stderr.matchAll(/\(use (--[a-z-]+) to (?:ignore|override)\)/g)
  const flags = [...new Set(Array.from(named, ([, flag = '']) => flag))].join(' ')
  if (flags === '') return {}
  return { remedy: { line: `${line} ${flags}`, text: text(`Try again with ${flags}`, `加上 ${flags} 重试`) } }
}

export function tellRefusal({ command, exitCode }: Output, scene: Scene): readonly Telling[] {
  const { what, refused } = scene.story.acts.find(({ seq }) => seq === command) ?? {}
  if (exitCode === undefined || what?.kind !== 'command') return []
  const slip = tellSlip(command, what.line, { said: what.stderr || what.stdout, exitCode }, scene)
  if (slip !== null) return [slip]
  if (exitCode === 0 || refused !== true) return []
  if (hasOnlyWaited(what.line, what.stdout, what.stderr))
    return [{ key: `waited/${command}`, card: command, about: [], say: () => STOPPED_WAITING }]
  return [
    {
      // The key contains the command, because earlier commands may have been refused for the same fault.
      key: `refused/${command}`,
      card: command,
      about: [],
      tone: 'trouble',
      short: outcomeOf(what.stdout, what.stderr),
      say: () => failureText(what.stdout, what.stderr),
      why: refusedBy(what.stderr),
      ...remedyOf(what.line, what.stderr),
    },
  ]
}

/** The line did not do what the user wanted, but another one would. */
function tellSlip(
  command: number,
  line: string,
  answer: Parameters<typeof findHint>[1],
  { story, events }: Scene,
): Telling | null {
  const asked = events.find(command)
  const given = asked === undefined || isMessage(asked) || asked.type !== 'command' ? {} : asked.command
  const files = 'files' in given ? Object.keys(given.files as object) : []
  const found = findHint(line, answer, new Cluster(story, files, []))
  if (found === null) return null
  const [remedy, other] = found.lines.map(({ line, does }): Remedy => ({ line, text: does }))
  return {
    key: `slip/${found.name}`,
    card: command,
    about: [],
    tone: 'hint',
    say: () => found.say,
    why: found.why,
    ...(remedy === undefined ? {} : { remedy: other === undefined ? remedy : { ...remedy, or: other } }),
  }
}
