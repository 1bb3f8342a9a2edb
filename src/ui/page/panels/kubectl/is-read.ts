// Recognizes a command line that only reads, which the start page runs on a discarded fork to keep a story's place.

import VERBS from '../../../../tools/kubectl/commands/index.ts?names'
import { addKubectlPrefix } from '../../../store/terminal.ts'

const READ_COMMAND =
  /^(get|describe|logs|top|events|explain|version|cluster-info|api-\w+|auth (can-i|whoami)|rollout history)( |$)/
const FILTER = /^(e?grep|head|tail|wc|sort|uniq|cut|awk|jq|base64)( |$)/
/** A redirection, a list or a substitution may change something, and a watch doesn't end. */
const HAS_EFFECTS = /[>;&`\n]|\$\(| (-w|--watch|--follow)\b|logs.* -f\b/
const NAMESPACE_FLAG = /^(-n|--namespace)[ =]\S+ /

/** True if the line certainly changes nothing: a kubectl command that reads or is mistyped, and filters for its output. */
export function isRead(line: string): boolean {
  const [first = '', ...filters] = line.split('|').map((part) => part.trim().replaceAll(/\s+/g, ' '))
  if (HAS_EFFECTS.test(line) || !filters.every((filter) => FILTER.test(filter))) return false
  const [, args] = addKubectlPrefix(first).match(/^(?:kubectl|k) (.*)/) ?? []
  if (args === undefined) return false
  const command = args.replace(NAMESPACE_FLAG, '')
  const [verb = ''] = command.split(' ')
  return READ_COMMAND.test(command) || (/^[a-z]+$/.test(verb) && !VERBS.includes(verb))
}
