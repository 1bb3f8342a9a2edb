// Matches a failed Pod against a Job's `podFailurePolicy`. Models pkg/controller/job/pod_failure_policy.go.

import type { Job } from '../../api/groups/batch.ts'
import type { Pod } from '../../api/objects.ts'

type Policy = NonNullable<Job['spec']['podFailurePolicy']>
type ExitCodes = NonNullable<Policy['rules'][number]['onExitCodes']>

interface PolicyMatch {
  readonly action: 'Count' | 'FailIndex' | 'Ignore' | 'FailJob'
  /** The failure message for the `FailJob` action. */
  readonly message: string
}

const DEFAULT_MATCH: PolicyMatch = Object.freeze({ action: 'Count', message: '' })

/**
 * Returns the action of the first matching rule. If none matches, the failure counts toward `backoffLimit`.
 */
export function matchFailurePolicy({ spec: { podFailurePolicy } }: Job, pod: Pod): PolicyMatch {
  for (const [index, { action, onExitCodes, onPodConditions = [] }] of (
    podFailurePolicy?.rules ?? []
  ).entries()) {
    const { namespace, name } = pod.metadata
    const ruleDescription = `matching ${action} rule at index ${index}`
    if (onExitCodes !== undefined) {
      const container = findMatchingContainer(pod, onExitCodes)
      if (container === undefined) continue
      const code = container.state?.terminated?.exitCode
      const message = `Container ${container.name} for pod ${namespace}/${name} failed with exit code ${code} ${ruleDescription}`
      return { action: action as PolicyMatch['action'], message }
    }
    const condition = pod.status.conditions?.find(({ type, status }) =>
      onPodConditions.some((pattern) => pattern.type === type && pattern.status === status),
    )
    if (condition === undefined) continue
    const message = `Pod ${namespace}/${name} has condition ${condition.type} ${ruleDescription}`
    return { action: action as PolicyMatch['action'], message }
  }
  return DEFAULT_MATCH
}

function findMatchingContainer({ status }: Pod, { containerName, operator, values }: ExitCodes) {
  return [...(status.containerStatuses ?? []), ...(status.initContainerStatuses ?? [])].find(
    ({ name, state }) => {
      const code = state?.terminated?.exitCode ?? 0
      if (code === 0 || (containerName !== undefined && containerName !== name)) return false
      return values.includes(code) === (operator === 'In')
    },
  )
}
