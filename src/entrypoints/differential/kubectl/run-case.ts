// Runs one case with both clients, and derives the same case for a user with few permissions.
import type { Session } from '../../../session/session.ts'
import { seconds } from '../../../simulator/micros.ts'
import { parseCommands } from '../../../tools/shared/parse-commands.ts'
import { runBuiltIn } from './built-in-side.ts'
import type { HomeFiles, KubectlCase } from './case.ts'
import { buildScript, copyCluster, readHomeFiles, runCommand } from './clusters.ts'
import type { Verdict } from './compare.ts'
import { compareOutcomes } from './compare.ts'
import type { RealKubectl } from './real-side.ts'
import { FILTERS } from './real-side.ts'

export interface CaseResult extends Omit<KubectlCase, 'getCluster'> {
  readonly verdict: Verdict
  readonly details: string
  /** The real client's error message, or null if it didn't fail. */
  readonly realError: string | null
}

/** The arguments that keep a line from being compared, by reason. */
const EXCLUSIONS: Readonly<Record<string, RegExp>> = {
  'needs the internet': / (?:-f|-k|kustomize) +['"]?(?:https?:|github)/,
  'uses files outside the home directory':
    /(?: -f| -k|kustomize| cp(?: .*)?|-file|-directory|--cert|--key|--client-\w+)[ =](?:[\w.]+=)?(?:\/|\.\.)/,
  'needs credentials, which kubectl sends only over TLS': / --(?:kubeconfig|context|token)\b/,
  'crashes the real kubectl 1.35.2': / debug -f /,
  'prints a help page, which we word ourselves': / (?:--help|-h)\b|^kubectl(?: --as=\S+)? top$/,
}

/** Drops the command after `--` and any here-document, leaving the arguments that kubectl interprets. */
const getKubectlPart = (line: string): string => line.split(/ -- |<</)[0] ?? ''

/** Returns why the line can't be compared, or undefined if it can. */
export function findExclusion(line: string): string | undefined {
  const programs = ['kubectl', 'echo', ...FILTERS]
  if (parseCommands(line).some(({ values }) => !programs.includes(values[0] ?? '')))
    return 'needs another program'
  const kubectlPart = getKubectlPart(line)
  return Object.entries(EXCLUSIONS).find(([, pattern]) => pattern.test(kubectlPart))?.[0]
}

/** The user may read workloads, so most commands get past their first request before they are forbidden. */
const GRANT_PERMISSIONS = `kubectl create clusterrole restricted --verb=get,list --resource=pods,deployments,services,nodes &&
kubectl create clusterrolebinding restricted --clusterrole=restricted --user=restricted && sleep 0.1`

interface PreparedCluster {
  /** The length of the original's trace when it was copied. */
  readonly length: number
  readonly cluster: Session
  readonly files: HomeFiles
  readonly hasApi: boolean
}

export class CaseRunner {
  private readonly realKubectl: RealKubectl
  private readonly prepared = new WeakMap<Session, PreparedCluster>()
  private lastSource = ''

  constructor(realKubectl: RealKubectl) {
    this.realKubectl = realKubectl
  }

  private prepare(original: Session): PreparedCluster {
    const { length } = original.branch.recording
    const cached = this.prepared.get(original)
    if (cached?.length === length) return cached
    const cluster = copyCluster(original)
    const hasApi = runCommand(cluster, buildScript(GRANT_PERMISSIONS), seconds(2)).exitCode === 0
    const prepared = { length, cluster, hasApi, files: readHomeFiles(cluster) }
    this.prepared.set(original, prepared)
    return prepared
  }

  /** Returns null if the API is down, because the two clients reach it through different networks. */
  async run({ getCluster, ...testCase }: KubectlCase): Promise<CaseResult | null> {
    const { line, source } = testCase
    const { cluster, files, hasApi } = this.prepare(getCluster())
    if (!hasApi) return null
    if (source !== this.lastSource) this.realKubectl.clearCache()
    this.lastSource = source
    const result = await this.compare(cluster, line, files)
    if (result.verdict !== 'output' && result.verdict !== 'result') return { ...testCase, ...result }
    // The two clients send their requests at different times, which matters until the cluster has settled.
    const settledCluster = copyCluster(cluster)
    runCommand(settledCluster, buildScript('sleep 20'))
    return { ...testCase, ...(await this.compare(settledCluster, line, files)) }
  }

  private async compare(cluster: Session, line: string, files: HomeFiles) {
    const builtIn = runBuiltIn(cluster, line, files)
    const real = await this.realKubectl.run(cluster, line, files, builtIn)
    return {
      ...compareOutcomes(line, real, builtIn),
      realError: (real.exitCode ?? 0) === 0 ? null : real.stderr,
    }
  }
}

/** Reduces a line to its command, its subcommand or resource type, and the names of its flags. */
function toCommandForm(line: string): string {
  const kubectlPart = getKubectlPart(line)
  const args = kubectlPart.replace(/ (?:-n|--namespace)[ =]\S+/, '').split(' ')
  const [, command = '', operand = ''] = args
  const flags = args.filter((arg) => /^--?[a-z]/.test(arg)).map((flag) => flag.split('=')[0])
  const takesPodName = ['exec', 'logs', 'run'].includes(command) && !operand.includes('/')
  return [command, takesPodName ? '' : operand.split('/')[0], ...flags.sort()].join(' ')
}

/**
 * Follows each case with its repetition as the restricted user, if the user can matter. Of the course's lines that
 * differ only in names and values, the first is repeated.
 */
export function* addRestrictedCases(cases: Iterable<KubectlCase>): Generator<KubectlCase> {
  const seenForms = new Set<string>()
  for (const testCase of cases) {
    yield testCase
    const { group, line } = testCase
    const form = group === 'course' ? toCommandForm(line) : line
    const ignoresUser = /kubectl (?:config|kustomize)\b| --as[ =]/.test(line)
    if (group === 'kinds' || seenForms.has(form) || ignoresUser) continue
    seenForms.add(form)
    yield {
      ...testCase,
      group: 'restricted',
      line: line.replaceAll(/(?<=^|\| )kubectl /g, 'kubectl --as=restricted '),
    }
  }
}
