// Classifies command lines as mutating or read-only.

import { findFirstPositional, GLOBAL_FLAGS } from '../../tools/shared/flags.ts'
import { parseCommands, parseFirstCommand } from '../../tools/shared/parse-commands.ts'

function findVerb(argv: readonly string[]): string {
  const args = argv[0] === 'kubectl' || argv[0] === 'k' ? argv.slice(1) : argv
  const verbIndex = findFirstPositional(args, GLOBAL_FLAGS)
  const verb = args[verbIndex] ?? ''
  if (verb !== 'rollout' && verb !== 'set') return verb
  const rest = args.slice(verbIndex + 1)
  return `${verb} ${rest[findFirstPositional(rest, GLOBAL_FLAGS)] ?? ''}`
}

/** Returns the verb of the line's first command, such as `scale` or `rollout restart`. */
export const parseVerb = (line: string): string => findVerb(parseFirstCommand(line))

const MUTATING_VERBS =
  /^(annotate|apply|autoscale|cordon|create|delete|drain|expose|label|patch|replace|run|scale|taint|uncordon|set \w+|rollout (pause|resume|restart|undo))$/

/** Commands that modify a machine directly, which cannot be detected from apiserver requests. */
const MUTATING_PROGRAMS = [
  /\b(systemctl|docker|crictl) (container )?(start|stop|restart|enable|disable|run|create|kill|rm[ip]?)\b/,
  /\bkubeadm (init|join|reset|upgrade (apply|node)|certs renew)\b/,
  /\betcd[cu]tl .*\b(snapshot restore|put|del|defrag|compact|alarm disarm|member (add|remove))\b/,
  /\b(sed -i|mv|cp|rm) .*\/(etc|var)\//,
  /\b(reboot|poweroff|swapon|swapoff)\b/,
]

const DRY_RUN_OR_HELP = /\s(--dry-run(?!=none)|--help\b|-h\b)/

/**
 * Returns true if the command line matches a known way to modify the cluster or a machine, regardless of
 * whether it succeeds. Dry runs and help requests don't count.
 */
export function isMutatingCommand(line: string): boolean {
  const lastPipelineStage = line.replace(/^.*\|/, '')
  if (DRY_RUN_OR_HELP.test(lastPipelineStage)) return false
  const hasMutatingVerb = parseCommands(line).some(({ values }) => MUTATING_VERBS.test(findVerb(values)))
  return hasMutatingVerb || MUTATING_PROGRAMS.some((program) => program.test(line))
}
