// Hints for a missing or misplaced `--`, which separates kubectl's arguments from the container's command.

import { text } from '../../../../simulator/localized-text.ts'
import type { ClusterLookup } from './cluster-lookup.ts'
import { resolveResource } from './cluster-lookup.ts'
import type { CommandHint, TypedCommand } from './hint.ts'
import { SHELL, suggestCorrection } from './hint.ts'
import type { ParsedFlag } from './line-parser.ts'
import { parseKubectlLine } from './line-parser.ts'
import { containerNamesOf, findPodOrWorkload } from './pod-hints.ts'

const EXPLANATION = text(
  'Everything after `--` runs in the container. Before it, kubectl would read the flags as its own.',
  '`--` 后面的内容都交给容器执行；写在前面的参数，kubectl 会当成自己的。',
)

/** Matches `exec` without `--` (`exec web-1 ls`) or without a command (`exec -it web-1`). */
const missingSeparator: CommandHint = {
  name: 'exec-dashes',
  isSelfContained: true,
  // Match any error, because kubectl parses the container command's flags as its own. For example, it reads
  // curl's `-s` as `--server`.
  outputPattern: /./,
  find(input, cluster) {
    const { kubectl, argv } = input
    if (kubectl?.path !== 'exec' || kubectl.argIndexes.length === 0) return null
    const [podArgIndex = 0, commandArgIndex] = kubectl.argIndexes
    const commandStart = commandArgIndex ?? argv.length
    if (kubectl.flags.some(({ spec, index }) => spec === null && index < commandStart)) return null
    const podName = (argv[podArgIndex] ?? '').split('/').at(-1) ?? ''
    const isPodName =
      resolveResource(podName) === undefined &&
      cluster.findByFuzzyName(podName).some(({ resource }) => resource !== 'nodes')
    if (!isPodName) return null
    const hasCommand = kubectl.separatorIndex >= 0 && kubectl.separatorIndex < argv.length - 1
    if (hasCommand && kubectl.argIndexes.length === 1) return null
    const isShell =
      commandArgIndex === undefined ||
      (SHELL.test(argv[kubectl.argIndexes.at(-1) ?? 0] ?? '') && !argv.includes('-c', commandArgIndex))
    // Move `-it` before the Pod name, but leave the container command's flags, such as the `-i` of `grep -i`.
    const isInteractiveFlag = (arg: string, index: number): boolean =>
      /^-(it?|ti?)$/.test(arg) && index > kubectl.commandIndex && (isShell || index < commandStart)
    const remainingArgs = input.rawArgv.filter(
      (arg, index) => index !== kubectl.separatorIndex && !isInteractiveFlag(arg, index),
    )
    const podIndex = remainingArgs.indexOf(input.rawArgv[podArgIndex] ?? '')
    const interactiveFlags = isShell || input.rawArgv.some(isInteractiveFlag) ? ['-it'] : []
    const separatorIndex =
      commandArgIndex === undefined
        ? remainingArgs.length
        : remainingArgs.indexOf(input.rawArgv[commandArgIndex] ?? '', podIndex + 1)
    const line = input.withArgs([
      ...remainingArgs.slice(0, podIndex),
      ...interactiveFlags,
      ...remainingArgs.slice(podIndex, separatorIndex),
      '--',
      ...(commandArgIndex === undefined ? ['sh'] : remainingArgs.slice(separatorIndex)),
    ])
    return commandArgIndex === undefined
      ? suggestCorrection(
          text(
            'Specify a command to run in the container, such as a shell.',
            '要写明在容器里执行的命令，例如 shell。',
          ),
          EXPLANATION,
          line,
          text('Open a shell in the container', '在容器里打开 shell'),
        )
      : suggestCorrection(
          text('The command needs `--` before it.', '要执行的命令前面要加 `--`。'),
          EXPLANATION,
          line,
        )
  },
}

/**
 * Returns true if a flag after `--` was probably meant for kubectl. Other programs also have `-c` and `-n`,
 * so these two count only if their value is the target's container or namespace.
 */
function isForKubectl(
  { spec, value, index }: ParsedFlag,
  input: TypedCommand,
  cluster: ClusterLookup,
): boolean {
  const target = findPodOrWorkload(input, cluster)
  switch (spec?.name) {
    case 'container': {
      const containers = target === null ? [] : cluster.findPods(target).slice(0, 1).flatMap(containerNamesOf)
      return containers.length > 1 && containers.includes(value ?? '')
    }
    case 'namespace':
      return target !== null && !cluster.isInCurrentScope(target) && target.namespace === value
    case 'tty':
      return SHELL.test(input.argv[index - 1] ?? '')
    default:
      return spec?.name === 'image'
  }
}

/** Matches a kubectl flag at the end of the container command, as in `exec web-1 -- ls -c sidecar`. */
const flagAfterSeparator: CommandHint = {
  name: 'flag-after-dashes',
  outputPattern: /^/,
  appliesOnSuccess: true,
  isSelfContained: true,
  find(input, cluster) {
    const { kubectl, argv, rawArgv } = input
    if (kubectl === null || kubectl.separatorIndex < 0 || !/^(exec|run|debug|create .+)$/.test(kubectl.path))
      return null
    // Blank out `--`, so that the parser also reads the flags after it and the indexes stay the same.
    const flag = parseKubectlLine(argv.with(kubectl.separatorIndex, '')).flags.at(-1)
    if (flag === undefined || flag.endIndex !== argv.length - 1) return null
    if (kubectl.flags.some(({ spec }) => spec === flag.spec) || !isForKubectl(flag, input, cluster))
      return null
    const misplacedFlag = rawArgv.slice(flag.index).join(' ')
    return suggestCorrection(
      text(
        `Move \`${misplacedFlag}\` before \`--\`. Everything after \`--\` is passed to the container, so kubectl doesn’t read it.`,
        `请把 \`${misplacedFlag}\` 移到 \`--\` 前面。\`--\` 后面的内容都会传给容器，kubectl 不会解析。`,
      ),
      EXPLANATION,
      input.withArgs(rawArgv.slice(0, flag.index).toSpliced(kubectl.separatorIndex, 0, misplacedFlag)),
    )
  },
}

export const SEPARATOR_HINTS: readonly CommandHint[] = [missingSeparator, flagAfterSeparator]
