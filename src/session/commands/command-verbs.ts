// Decides whether a typed line is meant to change something.

import { commandsIn, firstCommand } from '../../tools/shared/first-command.ts'
import { firstWord, GLOBAL_FLAGS } from '../../tools/shared/flags.ts'

function verbIn(typed: readonly string[]): string {
  const words = typed[0] === 'kubectl' || typed[0] === 'k' ? typed.slice(1) : typed
  const at = firstWord(words, GLOBAL_FLAGS)
  const verb = words[at] ?? ''
  if (verb !== 'rollout' && verb !== 'set') return verb
  const rest = words.slice(at + 1)
  return `${verb} ${rest[firstWord(rest, GLOBAL_FLAGS)] ?? ''}`
}

/** `rollout restart`, `scale`: the line's first command without kubectl, flags and names. */
export const verbOf = (line: string): string => verbIn(firstCommand(line))

const CHANGING_VERBS =
  /^(annotate|apply|autoscale|cordon|create|delete|drain|expose|label|patch|replace|run|scale|taint|uncordon|set \w+|rollout (pause|resume|restart|undo))$/

/** Programs that change a machine. No request to the apiserver shows that. */
const CHANGING_PROGRAMS = [
  /\b(systemctl|docker|crictl) (container )?(start|stop|restart|enable|disable|run|create|kill|rm[ip]?)\b/,
  /\bkubeadm (init|join|reset|upgrade (apply|node)|certs renew)\b/,
  /\betcd[cu]tl .*\b(snapshot restore|put|del|defrag|compact|alarm disarm|member (add|remove))\b/,
  /\b(sed -i|mv|cp|rm) .*\/(etc|var)\//,
  /\b(reboot|poweroff|swapon|swapoff)\b/,
]

const ONLY_ASKS = /\s(--dry-run(?!=none)|--help\b|-h\b)/

/** Such a line is an action even if it is refused. */
export const isChanging = (line: string): boolean =>
  !ONLY_ASKS.test(line.replace(/^.*\|/, '')) &&
  (commandsIn(line).some(({ values }) => CHANGING_VERBS.test(verbIn(values))) ||
    CHANGING_PROGRAMS.some((program) => program.test(line)))
