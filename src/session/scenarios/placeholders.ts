// Resolves placeholders such as `$pod(web-)` to names and addresses in the running cluster. Scenarios and the
// test kit need them because generated names differ between runs.

import type { Service } from '../../cluster/api/objects.ts'
import type { Branch } from '../history/branch.ts'
import { CommandError } from '../input/command-error.ts'
import type { PodView } from '../projections/diagram-state.ts'
import type { DiagramTables } from '../projections/diagram-tables.ts'
import { toRegistryKey } from '../projections/facts.ts'

/** Prefixes a name with the `default` namespace unless it is already `namespace/name`. */
const withNamespace = (name: string): string => (name.includes('/') ? name : `default/${name}`)

/** The Pods whose names begin with a prefix, oldest first. */
export function findPodsByPrefix(diagram: DiagramTables, prefix: string): readonly PodView[] {
  const qualifiedPrefix = withNamespace(prefix)
  return diagram.pods
    .values()
    .filter((pod) => pod.existsInApi && `${pod.namespace}/${pod.name}`.startsWith(qualifiedPrefix))
}

/** Sorts Pods in the order in which placeholders number them, with terminating Pods last. */
export const sortTerminatingLast = (pods: readonly PodView[]): readonly PodView[] =>
  pods.toSorted((a, b) => Number(a.deleting) - Number(b.deleting))

/**
 * Finds a Pod by name prefix and optional one-based ordinal.
 * @param args `PREFIX` or `PREFIX, NUMBER`. If the number exceeds the Pod count, the last Pod is returned.
 */
function findPod(diagram: DiagramTables, args: string): PodView | undefined {
  const [prefix = '', ordinal] = args.split(',').map((arg) => arg.trim())
  const pods = findPodsByPrefix(diagram, prefix)
  return ordinal === undefined
    ? pods[0]
    : sortTerminatingLast(pods)[Math.min(Number(ordinal), pods.length) - 1]
}

const findNewestReplicaSet = (diagram: DiagramTables, deployment: string): string | undefined =>
  diagram.workloads
    .values()
    .filter(({ namespace, owner }) => namespace === 'default' && owner === `Deployment/${deployment}`)
    .toSorted((a, b) => a.createdSeq - b.createdSeq)
    .at(-1)?.name

const PLACEHOLDER =
  /\$(pod|nodeOf|ipOf|clusterIP|nodePort|newestSet|hostOfLeader)\(([^()]{0,320})\)|\$(master|leader|follower)\b/g

/**
 * Replaces the placeholders in a text. A placeholder that matches nothing is left unchanged.
 * - `$pod(PREFIX)` is the first Pod with this prefix, and `$pod(PREFIX, 2)` the second. `$nodeOf` and `$ipOf`
 * give its node and IP address.
 * - `$clusterIP(SERVICE)` and `$nodePort(SERVICE)` are the cluster IP and the first node port of a Service.
 * - `$newestSet(DEPLOYMENT)` is the newest ReplicaSet of a Deployment.
 * - `$leader` and `$follower` are etcd members, and `$master` is the first control plane machine that is up.
 * - `$hostOfLeader(KIND)` is the machine that runs the elected leader of a component.
 * @param length the trace length at which to resolve the names
 * @param excludedNames machines and etcd members to skip because they will be down
 */
export function resolvePlaceholders(
  text: string,
  branch: Branch,
  length: number,
  excludedNames: readonly string[] = [],
): string {
  if (!text.includes('$')) return text
  const diagram = branch.diagram.at(length)
  const findServiceSpec = (name: string): Service['spec'] | undefined => {
    const write = branch.projections.objects.at(length).get(toRegistryKey(`services/${withNamespace(name)}`))
    return write?.op === 'put' ? (write.object as Service).spec : undefined
  }
  const lookUp = (placeholderName: string, args: string): string | number | null | undefined => {
    switch (placeholderName) {
      case 'pod':
        return findPod(diagram, args)?.name
      case 'nodeOf':
        return findPod(diagram, args)?.node
      case 'ipOf':
        return findPod(diagram, args)?.ip
      case 'clusterIP':
        return findServiceSpec(args)?.clusterIP
      case 'nodePort':
        return findServiceSpec(args)?.ports?.[0]?.nodePort
      case 'newestSet':
        return findNewestReplicaSet(diagram, args)
      case 'hostOfLeader':
        return diagram.processes
          .values()
          .find(
            ({ kind, up, leader, host }) => kind === args && up && leader && !excludedNames.includes(host),
          )?.host
      case 'master':
        return diagram.hosts
          .values()
          .find((host) => host.role === 'control-plane' && host.up && !excludedNames.includes(host.name))
          ?.name
      default:
        return diagram.members
          .values()
          .find(({ id, up, role }) => up && role === placeholderName && !excludedNames.includes(id))?.id
    }
  }
  return text.replace(PLACEHOLDER, (match, functionName?: string, args = '', bareName = '') =>
    String(lookUp(functionName ?? bareName, args) ?? match),
  )
}

/**
 * Resolves placeholders at the head of the branch, for a command that is about to run.
 * @throws `CommandError` if a placeholder with parentheses matches nothing.
 */
export function resolvePlaceholdersOrThrow(text: string, branch: Branch): string {
  const resolved = resolvePlaceholders(text, branch, branch.recording.length)
  // Only report placeholders with parentheses, because `$leader` or `$master` may be a shell variable.
  const matches = [...resolved.matchAll(PLACEHOLDER)]
  const unresolved = matches.find(([, functionName]) => functionName !== undefined)?.[0]
  if (unresolved === undefined) return resolved
  throw new CommandError('NoSuchName', {
    en: `nothing in the cluster matches ${unresolved} at this moment`,
    'zh-CN': `此刻集群里没有与 ${unresolved} 对应的对象`,
  })
}
