// Hints for subcommands without their parent command, and for attempts to switch the kubeconfig context.

import { text } from '../../../../simulator/localized-text.ts'
import { COMMANDS } from '../../../../tools/kubectl/commands/index.ts'
import { ROLLOUT_RESOURCES, resolveResource } from './cluster-lookup.ts'
import type { CommandHint } from './hint.ts'
import { suggestCorrection } from './hint.ts'
import { findIntent } from './intents.ts'
import { parseTarget } from './target.ts'

/**
 * Matches commands such as `kubectl use-context dev`, which lacks `config`, and
 * `kubectl pause deployment web`, which lacks `rollout`.
 */
const missingParent: CommandHint = {
  name: 'missing-parent',
  outputPattern: /unknown command "/,
  isSelfContained: true,
  find(input, cluster) {
    const { kubectl, argv } = input
    const [index] = kubectl?.argIndexes ?? []
    if (index === undefined || kubectl?.command !== null) return null
    const [verb = '', ...args] = argv.slice(index)
    const parent = COMMANDS.find(({ subcommands }) => subcommands?.some(({ name }) => name === verb))?.name
    if (parent === undefined || resolveResource(verb) !== undefined) return null
    // An everyday verb such as `status` or `view` only counts as a subcommand if a workload type follows.
    const hasWorkload =
      /^(rollout|set)$/.test(parent) && ROLLOUT_RESOURCES.includes(parseTarget(args, cluster).resource ?? '')
    if (findIntent(verb) !== undefined && !hasWorkload) return null
    return suggestCorrection(
      text(
        `\`${verb}\` is a subcommand of \`${parent}\`, so write \`${parent} ${verb}\`.`,
        `\`${verb}\` 是 \`${parent}\` 的子命令，所以要写成 \`${parent} ${verb}\`。`,
      ),
      text(
        `\`kubectl ${parent} --help\` lists the subcommands.`,
        `\`kubectl ${parent} --help\` 会列出所有子命令。`,
      ),
      input.withSplicedArgs(index, 0, parent),
    )
  },
}

const CONTEXT_EXPLANATION = text(
  'A context in your kubeconfig combines a cluster, a user and a default namespace.',
  'kubeconfig 中的上下文由集群、用户和默认命名空间组成。',
)

const SWITCH_CONTEXT = /^(?:config )?(?:(?:use|set) |(?:switch|change|select)[ -])context (\S+)$/

/** Matches informal variants of `config use-context`, such as `kubectl switch context dev`. */
const switchContext: CommandHint = {
  name: 'switch-context',
  outputPattern: /^error/i,
  isSelfContained: true,
  find(input) {
    const [, name] = SWITCH_CONTEXT.exec(input.rawArgv.slice(1).join(' ')) ?? []
    if (input.kubectl === null || name === undefined) return null
    return suggestCorrection(
      text('To switch contexts, use `config use-context`.', '切换上下文要用 `config use-context`。'),
      CONTEXT_EXPLANATION,
      input.withArgs(['kubectl', 'config', 'use-context', name]),
    )
  },
}

/** `kubectl config set-context staging` succeeds, but changes neither the current context nor its namespace. */
const emptyContext: CommandHint = {
  name: 'empty-context',
  outputPattern: /^Context ".*" (created|modified)/,
  appliesOnSuccess: true,
  isSelfContained: true,
  find({ kubectl }, _cluster, output) {
    if (output === '' || kubectl?.path !== 'config set-context' || kubectl.flags.length > 0) return null
    return suggestCorrection(
      text(
        '`set-context` creates or edits a context, while `use-context` switches to it. To change your default namespace, use `set-context --current --namespace=NAME`.',
        '`set-context` 用于创建或修改上下文，切换上下文要用 `use-context`。要修改默认命名空间，请用 `set-context --current --namespace=NAME`。',
      ),
      CONTEXT_EXPLANATION,
      'kubectl config get-contexts',
      text('List the contexts', '列出上下文'),
    )
  },
}

export const SUBCOMMAND_HINTS: readonly CommandHint[] = [switchContext, missingParent, emptyContext]
