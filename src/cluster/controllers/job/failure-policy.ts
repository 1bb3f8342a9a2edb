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
export function matchFailurePolicy(job: Job, pod: Pod): PolicyMatch {
  const rules = job.spec.podFailurePolicy?.rules ?? []
  const { namespace, name } = pod.metadata
  for (const [index, { action, onExitCodes, onPodConditions = [] }] of rules.entries()) {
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
  const statuses = [...(status.containerStatuses ?? []), ...(status.initContainerStatuses ?? [])]
  return statuses.find(({ name, state }) => {
    if (containerName !== undefined && containerName !== name) return false
    const code = state?.terminated?.exitCode
    // Skip containers that didn't fail, which would otherwise match most NotIn rules.
    if (code === undefined || code === 0) return false
    return operator === 'In' ? values.includes(code) : !values.includes(code)
  })
}
