// Tab completion in the terminal, for commands, resource types, the names of objects in the diagram, and
// files.

import type { KindEntry } from '../../../../session/protocol/calls.ts'
import type { DiagramState } from '../../../../session/protocol/views.ts'
import VERBS from '../../../../tools/kubectl/commands/index.ts?names'

export interface CompletionContext {
  /** Object names, keyed by plural resource type. */
  readonly names: Readonly<Record<string, readonly string[]>>
  readonly files: readonly string[]
  readonly kinds: readonly KindEntry[]
}

export interface Completion {
  /** The input line, extended to the longest common prefix of the candidates. */
  readonly line: string
  readonly candidates: readonly string[]
}

/** Subcommands by command. */
const subcommands: ReadonlyMap<string, readonly string[]> = new Map([
  ['apply', ['set-last-applied', 'view-last-applied']],
  ['auth', ['can-i', 'reconcile', 'whoami']],
  ['config', ['current-context', 'get-contexts', 'set-context', 'view']],
  [
    'create',
    [
      'clusterrole',
      'clusterrolebinding',
      'configmap',
      'cronjob',
      'deployment',
      'ingress',
      'job',
      'namespace',
      'poddisruptionbudget',
      'priorityclass',
      'quota',
      'role',
      'rolebinding',
      'secret',
      'service',
      'serviceaccount',
    ],
  ],
  ['rollout', ['status', 'history', 'undo', 'restart', 'pause', 'resume']],
  ['top', ['node', 'pod']],
  ['certificate', ['approve', 'deny']],
  ['set', ['env', 'image', 'resources', 'selector', 'serviceaccount', 'subject']],
  ['cluster-info', ['dump']],
])

/** Resolves any name of a resource type to its plural. Returns an empty string for an unknown type. */
const resolvePlural = (type: string, kinds: readonly KindEntry[]): string =>
  kinds.find(({ names }) => names.includes(type))?.names[0] ?? ''

/**
 * @param nodes all node names. Pass this for a large cluster, where the diagram contains only the focused
 * nodes.
 */
export function buildCompletionContext(
  diagram: DiagramState,
  files: readonly string[],
  kinds: readonly KindEntry[],
  nodes: readonly string[] = Object.keys(diagram.nodes),
): CompletionContext {
  const namesByType = new Map<string, Set<string>>()
  const add = (type: string, name: string): void => {
    const existing = namesByType.get(type)
    if (existing === undefined) namesByType.set(type, new Set([name]))
    else existing.add(name)
  }
  for (const { name, namespace } of Object.values(diagram.pods)) {
    add('pods', name)
    add('namespaces', namespace)
  }
  for (const { kind, name } of Object.values(diagram.workloads))
    add(resolvePlural(kind.toLowerCase(), kinds), name)
  const names = Object.fromEntries([...namesByType].map(([type, nameSet]) => [type, [...nameSet]]))
  return { names: { ...names, nodes }, files, kinds }
}

export function complete(line: string, context: CompletionContext): Completion {
  // Complete only the last command of a pipeline or list.
  const args = (line.split(/[|;&]/).at(-1) ?? '').trimStart().split(/\s+/)
  const prefix = args.at(-1) ?? ''
  const precedingArgs = args.slice(0, -1)
  const candidates = listCandidates(precedingArgs, prefix, context)
    .filter((option) => option.startsWith(prefix))
    .toSorted()
  const [firstCandidate] = candidates
  if (firstCandidate === undefined) return { line, candidates }
  const separator = firstCandidate.endsWith('/') ? '' : ' '
  const completion = candidates.length === 1 ? firstCandidate + separator : findCommonPrefix(candidates)
  return { line: line.slice(0, line.length - prefix.length) + completion, candidates }
}

/** Includes the common alias `k`. */
const KUBECTL_NAMES: readonly string[] = ['kubectl', 'k']

/**
 * Removes namespace and context flags so that `kubectl -n shop get` completes like `kubectl get`. A trailing
 * flag is kept, because its value is being completed.
 */
const stripScopeFlags = (args: readonly string[]): readonly string[] =>
  args.filter((arg, index) => {
    const isFlag = (token: string | undefined): boolean => /^(?:-n|--namespace|--context)$/.test(token ?? '')
    const isFlagValue = isFlag(args[index - 1])
    const isFlagWithValue = isFlag(arg) && index < args.length - 1
    return !isFlagValue && !isFlagWithValue
  })

function listCandidates(
  precedingArgs: readonly string[],
  prefix: string,
  { names, files, kinds }: CompletionContext,
): readonly string[] {
  const [command, verb, ...rest] = stripScopeFlags(precedingArgs)
  if (command === undefined) return ['kubectl', 'clear']
  if (!KUBECTL_NAMES.includes(command)) return files
  if (verb === undefined) return VERBS
  const last = precedingArgs.at(-1)
  if (last === '-f' || last === '--filename') return files
  if (last === '-n' || last === '--namespace') return names.namespaces ?? []
  if (last === '-o') return ['wide', 'yaml', 'json', 'name']
  const verbSubcommands = subcommands.get(verb)
  if (verbSubcommands !== undefined && rest.length === 0) return verbSubcommands
  if (['cordon', 'uncordon', 'drain'].includes(verb)) return names.nodes ?? []
  if (verb === 'logs') return names.pods ?? []
  if (['config', 'create', 'events', 'run'].includes(verb)) return []
  if (prefix.includes('/')) {
    const type = prefix.split('/')[0] ?? ''
    return (names[resolvePlural(type, kinds)] ?? []).map((name) => `${type}/${name}`)
  }
  // The resource type follows the subcommand, if there is one. For `top`, the subcommand is itself the type.
  const type = rest
    .filter((arg) => !arg.startsWith('-'))
    .at(verbSubcommands === undefined || verb === 'top' ? 0 : 1)
  if (type !== undefined) return names[resolvePlural(type, kinds)] ?? []
  return kinds.flatMap((kind) => kind.names)
}

function findCommonPrefix(candidates: readonly string[]): string {
  const [first = '', ...others] = candidates
  let length = first.length
  while (others.some((candidate) => !candidate.startsWith(first.slice(0, length)))) length--
  return first.slice(0, length)
}
