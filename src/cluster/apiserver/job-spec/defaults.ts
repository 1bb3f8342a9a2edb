// Defaults for a Job's spec. Models SetDefaults_Job of kubernetes/pkg/apis/batch/v1/defaults.go.

import { defaultPodTemplate } from '../pod-spec/index.ts'
import { change, fill, mapShared } from '../strategy/fill.ts'
import type { JobSpec } from './types.ts'

const MAX_INT32 = 2_147_483_647

export function defaultJobSpec(given: JobSpec): JobSpec {
  const { backoffLimitPerIndex, completions, parallelism, podFailurePolicy } = given
  return fill(defaultJobTemplate(given), {
    // Without either, one Pod has to succeed. With parallelism alone it is a work queue.
    ...(completions === undefined && parallelism === undefined ? { completions: 1 } : {}),
    parallelism: 1,
    backoffLimit: backoffLimitPerIndex === undefined ? 6 : MAX_INT32,
    completionMode: 'NonIndexed',
    suspend: false,
    podReplacementPolicy: podFailurePolicy === undefined ? 'TerminatingOrFailed' : 'Failed',
    manualSelector: false,
  })
}

/** In a CronJob only the parts have defaults; the rest comes with each Job. */
export function defaultJobTemplate(spec: JobSpec): JobSpec {
  const { podFailurePolicy, template } = spec
  const policy = podFailurePolicy && change(podFailurePolicy, 'rules', defaultRules(podFailurePolicy.rules))
  return change(change(spec, 'podFailurePolicy', policy), 'template', defaultPodTemplate(template))
}

type Rules = NonNullable<JobSpec['podFailurePolicy']>['rules']

const defaultRules = (rules: Rules | undefined): Rules | undefined =>
  rules &&
  mapShared(rules, (rule) => {
    const patterns = rule.onPodConditions
    return change(
      rule,
      'onPodConditions',
      patterns && mapShared(patterns, (pattern) => change(pattern, 'status', pattern.status || 'True')),
    )
  })
