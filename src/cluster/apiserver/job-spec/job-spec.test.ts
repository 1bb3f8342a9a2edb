import { expect, test } from 'vitest'
import type { KubeObject } from '../../api/objects.ts'
import { fieldErrorText } from '../../api/schema/field-errors.ts'
import type { Tree } from '../kinds/testing/objects.ts'
import { created, incoming, kindOf } from '../kinds/testing/objects.ts'

const template = (more: Tree = {}, metadata: Tree = {}): Tree => ({
  metadata,
  spec: { restartPolicy: 'Never', containers: [{ name: 'a', image: 'busybox' }], ...more },
})
const job = (spec: Tree = {}, ofPod: Tree = {}): Tree => ({ spec: { template: template(ofPod), ...spec } })
const cronJob = (spec: Tree = {}, ofJob: Tree = {}): Tree => ({
  spec: { schedule: '@hourly', jobTemplate: { spec: { template: template(), ...ofJob } }, ...spec },
})
const rule = (more: Tree): Tree => ({ podFailurePolicy: { rules: [{ action: 'Ignore', ...more }] } })
const indexed = (more: Tree = {}): Tree => job({ completionMode: 'Indexed', completions: 5, ...more })

const refusals = (kind: string, fields: Tree): string[] =>
  kindOf(kind).validate(created(kind, fields)).map(fieldErrorText)

test.each<[string, Tree, unknown[]]>([
  ['nothing wrong', job(), []],
  [
    'a restart policy that would never let it end',
    job({}, { restartPolicy: 'Always' }),
    ['spec.template.spec.restartPolicy: Required value: valid values: "OnFailure", "Never"'],
  ],
  [
    'a negative amount',
    job({ backoffLimit: -1 }),
    ['spec.backoffLimit: Invalid value: -1: must be greater than or equal to 0'],
  ],
  [
    'a selector that its author should have left out',
    job({ selector: { matchLabels: { a: 'b' } } }),
    [
      expect.stringMatching(/^spec.selector: .*`selector` not auto-generated$/),
      expect.stringMatching(/`selector` does not match template `labels`$/),
    ],
  ],
  [
    'no completions where Pods have indexes',
    job({ completionMode: 'Indexed', parallelism: 2 }),
    ['spec.completions: Required value: when completion mode is Indexed'],
  ],
  [
    'a limit for each index where there are none',
    job({ backoffLimitPerIndex: 1 }),
    ['spec.backoffLimitPerIndex: Invalid value: 1: requires indexed completion mode'],
  ],
  [
    'failures of more indexes than there are',
    indexed({ backoffLimitPerIndex: 1, maxFailedIndexes: 6 }),
    ['spec.maxFailedIndexes: Invalid value: 6: must be less than or equal to completions'],
  ],
  [
    'a rule on success that nobody can meet',
    indexed({ successPolicy: { rules: [{ succeededIndexes: '0-1', succeededCount: 3 }, {}] } }),
    [
      'spec.successPolicy.rules[0].succeededCount: Invalid value: 3: must be less than or equal to 2 (the number of indexes in the specified succeededIndexes field)',
      'spec.successPolicy.rules[1]: Required value: at least one of succeededCount or succeededIndexes must be specified',
    ],
  ],
  ['a rule on failures', job(rule({ onPodConditions: [{ type: 'DisruptionTarget' }] })), []],
  [
    'a rule on failures that says nothing',
    job(rule({})),
    [
      'spec.podFailurePolicy.rules[0]: Invalid value: specifying one of OnExitCodes and OnPodConditions is required',
    ],
  ],
  [
    'a rule on wrong exit codes of an unknown container',
    job(rule({ onExitCodes: { containerName: 'b', operator: 'In', values: [2, 0, 2] } })),
    [
      'spec.podFailurePolicy.rules[0].onExitCodes.containerName: Invalid value: "b": must be one of the container or initContainer names in the pod template',
      'spec.podFailurePolicy.rules[0].onExitCodes.values[1]: Invalid value: 0: must not be 0 for the In operator',
      'spec.podFailurePolicy.rules[0].onExitCodes.values[2]: Duplicate value: 2',
      'spec.podFailurePolicy.rules[0].onExitCodes.values: Invalid value: [2,0,2]: must be ordered',
    ],
  ],
  [
    'a rule for indexes without a limit for each',
    job(rule({ action: 'FailIndex', onExitCodes: { operator: 'In', values: [1] } })),
    [
      'spec.podFailurePolicy.rules[0].action: Invalid value: "FailIndex": requires the backoffLimitPerIndex to be set',
    ],
  ],
  [
    'rules on failures of containers that start again',
    job(rule({ onExitCodes: { operator: 'In', values: [1] } }), { restartPolicy: 'OnFailure' }),
    [
      'spec.template.spec.restartPolicy: Invalid value: "OnFailure": only "Never" is supported when podFailurePolicy is specified',
    ],
  ],
])('a Job with %s', (_what, fields, expected) => expect(refusals('Job', fields)).toEqual(expected))

test.each<[string, Tree, string[]]>([
  ['nothing wrong', cronJob({ timeZone: 'Asia/Shanghai' }), []],
  ['no schedule', cronJob({ schedule: '' }), ['spec.schedule: Required value']],
  [
    'a schedule of four fields',
    cronJob({ schedule: '* * * *' }),
    ['spec.schedule: Invalid value: "* * * *": expected exactly 5 fields, found 4: [* * * *]'],
  ],
  [
    'a zone in its schedule',
    cronJob({ schedule: 'TZ=UTC 0 0 * * *' }),
    [
      'spec.schedule: Invalid value: "TZ=UTC 0 0 * * *": cannot use TZ or CRON_TZ in schedule, use timeZone field instead',
    ],
  ],
  [
    'a zone that nobody knows',
    cronJob({ timeZone: 'Europe/Nowhere' }),
    ['spec.timeZone: Invalid value: "Europe/Nowhere": unknown time zone Europe/Nowhere'],
  ],
  [
    'an unknown policy',
    cronJob({ concurrencyPolicy: 'Maybe' }),
    ['spec.concurrencyPolicy: Unsupported value: "Maybe": supported values: "Allow", "Forbid", "Replace"'],
  ],
  [
    'a selector',
    cronJob({}, { selector: {} }),
    ['spec.jobTemplate.spec.selector: Invalid value: {}: `selector` will be auto-generated'],
  ],
])('a CronJob with %s', (_what, fields, expected) => expect(refusals('CronJob', fields)).toEqual(expected))

test('a Job is given defaults, and labels by which it finds its Pods', () => {
  const made = created('Job', job())
  const { uid, name } = made.metadata
  const labels = {
    'batch.kubernetes.io/controller-uid': uid,
    'batch.kubernetes.io/job-name': name,
    'controller-uid': uid,
    'job-name': name,
  }
  expect(made).toMatchObject({
    metadata: { labels, generation: 1 },
    spec: {
      completions: 1,
      parallelism: 1,
      backoffLimit: 6,
      completionMode: 'NonIndexed',
      suspend: false,
      podReplacementPolicy: 'TerminatingOrFailed',
      selector: { matchLabels: { 'batch.kubernetes.io/controller-uid': uid } },
      template: { metadata: { labels } },
    },
  })
  expect(created('Job', job({ parallelism: 3 }))).not.toHaveProperty('spec.completions')
  expect(created('Job', indexed({ backoffLimitPerIndex: 1 }))).toMatchObject({
    spec: { backoffLimit: 2_147_483_647 },
  })
  expect(created('CronJob', cronJob())).toMatchObject({
    spec: { concurrencyPolicy: 'Allow', successfulJobsHistoryLimit: 3, failedJobsHistoryLimit: 1 },
  })
})

test('of a Job its parallelism may change, and little else', () => {
  const kind = kindOf('Job')
  const update = (before: Tree, after: Tree): string[] => {
    const old = created('Job', before)
    const { spec } = old as KubeObject & { readonly spec: Tree }
    const next = { ...old, spec: { ...spec, ...after } }
    return kind.validateUpdate(kind.prepareForUpdate(next, old), old).map(fieldErrorText)
  }
  expect(update(job(), { parallelism: 3, suspend: true, backoffLimit: 1 })).toEqual([])
  expect(update(job(), { completions: 3 })).toEqual([
    'spec.completions: Invalid value: 3: field is immutable',
  ])
  expect(update(indexed({ parallelism: 5 }), { completions: 3, parallelism: 3 })).toEqual([])
  expect(update(indexed(), { completions: 3 })).toEqual([
    'spec.completions: Invalid value: 3: can only be modified in tandem with spec.parallelism',
  ])
  const elsewhere = { disk: 'ssd' }
  const moved = (old: Tree): Tree => {
    const { spec } = created('Job', old) as KubeObject & {
      readonly spec: { readonly template: { readonly spec: Tree } }
    }
    return { template: { ...spec.template, spec: { ...spec.template.spec, nodeSelector: elsewhere } } }
  }
  expect(update(job({ suspend: true }), moved(job()))).toEqual([])
  expect(update(job(), moved(job())).join()).toMatch(/^spec.template: .*immutable$/)
  expect(update(job(), { template: template({ nodeSelector: { disk: 'ssd' } }) }).join()).toMatch(/immutable/)
})

test('what is over stays over', () => {
  const kind = kindOf('Job')
  const old = created('Job', job())
  const at = '2026-01-01T00:00:10Z'
  const condition = (type: string) => ({ type, status: 'True', lastTransitionTime: at })
  const over = {
    ...old,
    status: {
      startTime: at,
      completionTime: at,
      succeeded: 1,
      conditions: [condition('SuccessCriteriaMet'), condition('Complete')],
    },
  }
  const errors = (status: Tree): string[] =>
    kind.validateStatusUpdate({ ...over, status } as typeof over, over).map(fieldErrorText)
  expect(kind.validateStatusUpdate(over, old)).toEqual([])
  expect(errors({ startTime: at })).toEqual([
    'status.conditions: Invalid value: cannot disable the terminal Complete=True condition',
    'status.conditions: Invalid value: cannot disable the terminal SuccessCriteriaMet=True condition',
    'status.succeeded: Invalid value: 0: cannot decrease the succeeded counter',
  ])
  expect(errors({ ...over.status, active: 1 })).toEqual([
    'status.active: Invalid value: 1: active>0 is invalid for finished job',
  ])
})

test('a CronJob needs room for the minute in the names of its Jobs', () => {
  const named = (name: string) => incoming('CronJob', { ...cronJob(), metadata: { name } })
  const kind = kindOf('CronJob')
  expect(kind.validate(named('a'.repeat(52)))).toEqual([])
  expect(kind.validate(named('a'.repeat(53))).map(fieldErrorText)).toEqual([
    expect.stringMatching(/must be no more than 52 characters$/),
  ])
})
