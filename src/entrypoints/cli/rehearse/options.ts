// Parses the options of `vitrine rehearse`.

import {
  CAUSES,
  DEFAULT_RESTART_SECONDS,
  DEFAULT_SEED_COUNT,
  OUTCOMES,
  REHEARSAL_KINDS,
} from '../../../features/rehearsals/shared/terms.ts'
import { LIMITS } from '../../../session/input/limits.ts'
import { MAX_RESTART_SECONDS } from '../../server/rehearsal-summary.ts'
import { readNamedFile } from '../../user-files/user-files.ts'
import { readArguments, readInteger, UsageError } from '../command.ts'
import { MACHINE_FLAGS, readMachines } from '../machine-flags.ts'
import type { Gate, IgnoreRule } from './gate.ts'

const MAX_SEEDS = 20
const MAX_THREADS = 64

export const HELP = `Usage: vitrine rehearse PATH... [OPTIONS]

Deploy your manifests to a simulated cluster and test them against node and zone failures, node drains, a cluster
upgrade and a rollout of each workload. The report explains each failure and suggests fixes.

Arguments:
  PATH  Manifest file, folder (including a Helm chart or a kustomization), or - for standard input

Examples:
  # Run all rehearsals on a folder of manifests
  vitrine rehearse k8s/

  # Rehearse node drains on a rendered Helm chart
  helm template . | vitrine rehearse - --only drain

  # Accept that the web Deployment has a single replica
  vitrine rehearse k8s/ --ignore single-replica:Deployment/default/web

Options:
  --from PATH          Also rehearse an update from the current release in PATH. Can be repeated
  --nodes N            Number of worker nodes (default: 3, or as many as the Pods need)
  --zones N            Number of zones, assigned to nodes round-robin (default: 1, or as many as the Pods need)
  --node-cpu CPUS      CPUs per node (default: 4, or as many as the Pods need)
  --node-memory SIZE   Memory per node (default: 16Gi, or as much as the Pods need)
  --start-seconds N    Seconds until a container starts listening (default: 10)
  --restart-seconds N  Seconds of downtime per node during the upgrade (default: ${DEFAULT_RESTART_SECONDS})
  -n, --namespace NS   Namespace for objects that don't specify one
  --images FILE        File that defines how your images behave, overriding the default stub
  --only KIND,...      Run only these rehearsals: ${REHEARSAL_KINDS.join(', ')}
  --seeds N            Number of runs per rehearsal, to cover different Pod placements (default: ${DEFAULT_SEED_COUNT})
  --fail-on OUTCOME    Fail on this outcome or a worse one: degraded, outage or stuck (default: outage).
                       Use "unknown" to fail on unknown results as well as on outages
  --ignore CAUSE[:SUBJECT]
                       Report matching findings without failing the command. Can be repeated
  --patches FOLDER     Write each verified fix to a file in FOLDER
  --site URL           URL of your Vitrine site, used for links in the report
  --jobs N             Number of threads (default: based on the size of the application)
  --json               Print the report as JSON
  --markdown           Print the report as Markdown, for a pull request comment
  --links              With --json or --markdown, add links that replay the findings. They contain your manifests

Exit codes:
  0  The rehearsals passed
  1  A result reached the --fail-on threshold, a workload never became ready, a rehearsal didn't finish,
     nothing could be rehearsed, or the simulation failed
  2  Invalid usage or input`

function readChoice<Choice extends string>(option: string, text: string, choices: readonly Choice[]): Choice {
  const choice = choices.find((candidate) => candidate === text)
  if (choice === undefined) throw new UsageError(`${option} ${text}: expected one of ${choices.join(', ')}`)
  return choice
}

function readIgnoreRule(text: string): IgnoreRule {
  const [, cause = '', subject = null] = /^([^:]*)(?::(.*))?$/s.exec(text) ?? []
  if (subject === '')
    throw new UsageError(`--ignore ${text}: expected a subject, such as Deployment/default/web`)
  return { cause: readChoice('--ignore', cause, CAUSES), subject }
}

function readSite(text: string): string {
  if (!/^https?:\/\//.test(text) || !URL.canParse(text))
    throw new UsageError(`--site ${text}: expected a URL such as https://example.org/vitrine/`)
  return new URL(text).href.replace(/#.*/, '')
}

function readNamespace(text: string): string {
  if (/^(?!-)[a-z\d-]{1,63}(?<!-)$/.test(text)) return text
  throw new UsageError(
    `--namespace ${text}: expected at most 63 lowercase letters, digits or hyphens, with no leading or trailing hyphen`,
  )
}

/** @throws `UsageError` if the arguments are invalid. */
export function readOptions(args: readonly string[]) {
  const { values, positionals: paths } = readArguments(args, {
    ...MACHINE_FLAGS,
    nodes: { type: 'string' },
    'restart-seconds': { type: 'string', default: String(DEFAULT_RESTART_SECONDS) },
    namespace: { type: 'string', short: 'n' },
    from: { type: 'string', multiple: true, default: [] },
    patches: { type: 'string' },
    images: { type: 'string' },
    only: { type: 'string', multiple: true, default: [...REHEARSAL_KINDS] },
    seeds: { type: 'string', default: String(DEFAULT_SEED_COUNT) },
    'fail-on': { type: 'string', default: 'outage' },
    ignore: { type: 'string', multiple: true, default: [] },
    site: { type: 'string' },
    jobs: { type: 'string' },
    json: { type: 'boolean', default: false },
    markdown: { type: 'boolean', default: false },
    links: { type: 'boolean', default: false },
  })
  if (paths.length === 0) throw new UsageError('specify a file, a folder, or - for standard input')
  if (values.json && values.markdown) throw new UsageError('--json and --markdown are mutually exclusive')
  if (paths.includes('-') && values.from.includes('-'))
    throw new UsageError('--from -: standard input can be read only once')
  const selectedKinds = values.only
    .flatMap((list) => list.split(','))
    .map((kind) => readChoice('--only', kind, REHEARSAL_KINDS))
  if (values.from.length === 0 && selectedKinds.every((kind) => kind === 'release'))
    throw new UsageError('--only release: specify the current release with --from PATH')
  // `--profile` is ignored because files always run with the `cloud` profile, which is the flag's only valid
  // value.
  const { zones, nodeCpu, nodeMemory, startSeconds } = readMachines(values).machines ?? {}
  const nodes = values.nodes === undefined ? undefined : readInteger('--nodes', values.nodes, 1, LIMITS.nodes)
  const passCriteria: Gate = {
    failOn: readChoice('--fail-on', values['fail-on'], [...OUTCOMES, 'unknown']),
    ignoreRules: values.ignore.flatMap((list) => list.split(',')).map(readIgnoreRule),
  }
  return {
    paths,
    from: values.from,
    patches: values.patches ?? null,
    loadOptions: {
      machines: { nodes, zones, nodeCpu, nodeMemory },
      ...(startSeconds === undefined ? {} : { startSeconds }),
      ...(values.namespace === undefined ? {} : { namespace: readNamespace(values.namespace) }),
      ...(values.images === undefined ? {} : { images: readNamedFile(values.images) }),
    },
    runOptions: {
      only: selectedKinds,
      seeds: readInteger('--seeds', values.seeds, 1, MAX_SEEDS),
      restartSeconds: readInteger('--restart-seconds', values['restart-seconds'], 1, MAX_RESTART_SECONDS),
    },
    gate: passCriteria,
    site: values.site === undefined ? '' : readSite(values.site),
    hasLinks: values.links || (values.site !== undefined && !values.markdown),
    jobs: values.jobs === undefined ? null : readInteger('--jobs', values.jobs, 1, MAX_THREADS),
    format: values.json ? 'json' : values.markdown ? 'markdown' : 'text',
  } as const
}
