// Defaults for a Job's spec. Models SetDefaults_Job of kubernetes/pkg/apis/batch/v1/defaults.go.

import type { JobSpec } from '../../api/groups/batch.ts'
import { defaultPodTemplate } from '../pod-spec/index.ts'
import { fillDefaults, mapCopyOnWrite, withField } from '../strategy/defaulting.ts'

const MAX_INT32 = 2_147_483_647
const DEFAULT_BACKOFF_LIMIT = 6

export function defaultJobSpec(spec: JobSpec): JobSpec {
  const { backoffLimitPerIndex, completions, parallelism, podFailurePolicy } = spec
  return fillDefaults(defaultJobTemplate(spec), {
    // If only `parallelism` is set, the Job is a work queue and `completions` stays unset.
    ...(completions === undefined && parallelism === undefined ? { completions: 1 } : {}),
    parallelism: 1,
    backoffLimit: backoffLimitPerIndex === undefined ? DEFAULT_BACKOFF_LIMIT : MAX_INT32,
    completionMode: 'NonIndexed',
    suspend: false,
    podReplacementPolicy: podFailurePolicy === undefined ? 'TerminatingOrFailed' : 'Failed',
    manualSelector: false,
  })
}

/**
 * Defaults only the Pod template and failure policy, as for a CronJob. The other defaults are applied when a
 * Job is created.
 */
export function defaultJobTemplate(spec: JobSpec): JobSpec {
  const { podFailurePolicy, template } = spec
  const policy =
    podFailurePolicy && withField(podFailurePolicy, 'rules', defaultRules(podFailurePolicy.rules))
  return withField(withField(spec, 'podFailurePolicy', policy), 'template', defaultPodTemplate(template))
}

type Rules = NonNullable<JobSpec['podFailurePolicy']>['rules']

const defaultRules = (rules: Rules | undefined): Rules | undefined =>
  rules &&
  mapCopyOnWrite(rules, (rule) => {
    const patterns = rule.onPodConditions
    return withField(
      rule,
      'onPodConditions',
      patterns &&
        mapCopyOnWrite(patterns, (pattern) => withField(pattern, 'status', pattern.status || 'True')),
    )
  })
