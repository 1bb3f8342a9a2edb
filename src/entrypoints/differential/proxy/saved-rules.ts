// Parses Service rules from `iptables-save` output, reads our rules through the simulated terminal, and
// compares the two sets.
import { KNOWN_PROXY_DIFFERENCES } from '../known-differences.ts'
import type { SimulatedCluster } from '../simulated-cluster.ts'
import { startSimulatedCluster } from '../simulated-cluster.ts'
import { createServices, NODE } from './services.ts'

export const RECORDING_PATH = 'src/entrypoints/differential/proxy/testdata/recorded.txt'

/** All Services add rules to these chains, in Go's random map iteration order. */
const SHARED_CHAIN_RULE = /^(?:\w+ -A KUBE-(?:EXTERNAL-)?SERVICES|nat -A KUBE-NODEPORTS) /
const SERVICE_CHAIN_RULE = /^nat -A KUBE-(?:SVC|SVL|SEP|EXT|FW)-/

const chainOf = (rule: string): string => rule.split(' ', 3).join(' ')

/**
 * Returns the rules prefixed with their table, as in `nat -A …`. They are sorted, except that rules within a
 * per-Service chain keep their order.
 */
export function parseRules(output: string): readonly string[] {
  // Each table starts with a line such as `*nat`.
  const rules = output.split(/^\*/m).flatMap((part) => {
    const [table, ...lines] = part.split('\n')
    return lines.map((line) => `${table} ${line}`)
  })
  const serviceRules = rules.filter((rule) => SERVICE_CHAIN_RULE.test(rule))
  const serviceChains = [...new Set(serviceRules.map(chainOf))].sort()
  return [
    ...rules.filter((rule) => SHARED_CHAIN_RULE.test(rule)).sort(),
    ...serviceChains.flatMap((chain) => serviceRules.filter((rule) => chainOf(rule) === chain)),
  ]
}

/**
 * Prefixes each rule with its position in a per-Service chain, or with its occurrence number in a shared
 * chain.
 */
function numberRules(rules: readonly string[]): readonly string[] {
  const counts = new Map<string, number>()
  return rules.map((rule) => {
    const group = SERVICE_CHAIN_RULE.test(rule) ? chainOf(rule) : rule
    const position = (counts.get(group) ?? 0) + 1
    counts.set(group, position)
    return `#${position} ${rule}`
  })
}

/** Returns a line for each rule that only one side has at that position. */
export function diffRules(real: readonly string[], ours: readonly string[]): readonly string[] {
  const onlyIn = (side: string, rules: readonly string[], otherRules: readonly string[]) => {
    const otherSet = new Set(numberRules(otherRules))
    return numberRules(rules).flatMap((rule) => (otherSet.has(rule) ? [] : [`only ${side}: ${rule}`]))
  }
  return [...onlyIn('real', real, ours), ...onlyIn('ours', ours, real)]
}

export const isUnknownDifference = (difference: string): boolean =>
  !KNOWN_PROXY_DIFFERENCES.some(({ pattern }) => pattern.test(difference))

interface OutputLine {
  readonly type: string
  readonly command?: number
  readonly stdout?: string
  readonly stderr?: string
}

/** Runs `iptables-save` on the simulated node. Throws if the command writes to stderr. */
export async function captureSimulatedRules({
  control,
  advance,
}: SimulatedCluster): Promise<readonly string[]> {
  const body = { do: 'kubectl', line: `ssh ${NODE} iptables-save`, files: {} }
  // `/acts` performs a user action, here a terminal command.
  const { result: commandSeq } = await control.requestOrThrow<{ result: number }>('POST', '/acts', { body })
  await advance('5s')
  let output = ''
  for await (const { type, command, stdout = '', stderr = '' } of control.streamLines<OutputLine>(
    `/trace?since=${commandSeq}`,
  )) {
    if (type !== 'output' || command !== commandSeq) continue
    if (stderr !== '') throw new Error(`${body.line}: ${stderr}`)
    output += stdout
  }
  return parseRules(output)
}

/** With this seed, the CoreDNS Pods get the IP addresses that they have in the recording. */
const SEED = 3
const NODE_COUNT = 2

/** Calls `use` with a cluster that has the Services from `services.ts`, and stops the cluster afterwards. */
export async function withServices<T>(use: (cluster: SimulatedCluster) => Promise<T>): Promise<T> {
  const cluster = await startSimulatedCluster(NODE_COUNT, {}, SEED)
  try {
    await createServices(cluster.api)
    await cluster.advance('15s')
    return await use(cluster)
  } finally {
    await cluster.stop()
  }
}
