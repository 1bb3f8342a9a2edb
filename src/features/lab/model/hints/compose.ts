// The hint for `docker compose` and `docker-compose`, which explains that Kubernetes uses manifests instead.
import { text } from '../../../../simulator/localized-text.ts'
import type { ClusterLookup } from './cluster-lookup.ts'
import type { CommandHint, HintResult } from './hint.ts'
import { RUN_CORRECTED_LABEL } from './hint.ts'
import { INTENTS } from './intents.ts'
import { parseTarget } from './target.ts'
import { translateDockerCommand } from './tools.ts'

/**
 * Subcommands that act on existing containers. They have the same kubectl equivalents as the plain `docker`
 * subcommands.
 */
const CONTAINER_SUBCOMMAND = /^(ps|ls|images|logs|exec|restart|stop|start|rm|kill|scale)$/

function suggestEquivalents(args: readonly string[], cluster: ClusterLookup): HintResult['suggestions'] {
  const subcommandIndex = args.findIndex((arg) => CONTAINER_SUBCOMMAND.test(arg))
  if (subcommandIndex >= 0) return translateDockerCommand(args.slice(subcommandIndex), cluster).suggestions
  const file = cluster.files.find((name) => /\.ya?ml$/.test(name) && !name.includes('compose'))
  if (file !== undefined)
    return [
      {
        line: `kubectl ${args.includes('down') ? 'delete' : 'apply'} -f ${file}`,
        label: RUN_CORRECTED_LABEL,
      },
    ]
  return args.includes('down')
    ? [{ line: 'kubectl get deployments', label: text('See what’s running', '查看运行状态') }]
    : INTENTS.create.suggest(parseTarget(['web', 'nginx:1.29'], cluster), cluster)
}

export const composeHint: CommandHint = {
  name: 'compose',
  outputPattern: /command not found|Cannot connect to the Docker daemon|is not available here/,
  find({ argv }, cluster) {
    const [program = '', ...rest] = argv
    const isSubcommand = /^(docker|podman|nerdctl)$/.test(program) && rest[0] === 'compose'
    if (!isSubcommand && !/^(docker-compose|podman-compose|compose|kompose)$/.test(program)) return null
    return {
      message: text(
        'Kubernetes has manifests instead of Compose files. `kubectl apply` sends them to the cluster.',
        '在 Kubernetes 里，代替 Compose 文件的是资源清单，用 `kubectl apply` 提交给集群。',
      ),
      explanation: text(
        'Like a Compose file, a manifest describes what should run, but the format differs. kubectl can’t read Compose files.',
        '清单和 Compose 文件一样说明要运行什么，但格式不同，kubectl 读不了 Compose 文件。',
      ),
      suggestions: suggestEquivalents(isSubcommand ? rest.slice(1) : rest, cluster),
    }
  },
}
