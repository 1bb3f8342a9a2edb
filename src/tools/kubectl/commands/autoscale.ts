// `kubectl autoscale` creates a HorizontalPodAutoscaler for a scalable resource. Models
// kubectl/pkg/cmd/autoscale.

import { canonicalizeQuantity } from '../../../cluster/api/formats/quantity.ts'
import { apiVersionOf } from '../../../cluster/api/objects.ts'
import { KINDS } from '../../../cluster/apiserver/kinds/index.ts'
import type { JsonObject } from '../../../simulator/json.ts'
import type { Task } from '../../../simulator/task.ts'
import { printError } from '../../shared/effects.ts'
import { CommandFailure, failure } from '../../shared/failure.ts'
import { nameOf } from '../../shared/fields.ts'
import { FILENAME_FLAGS, flag, omitFlags, RECORD_FLAG } from '../../shared/flags.ts'
import type { Command, Invocation } from '../command.ts'
import { isClientDryRun } from '../dry-run.ts'
import type { ResourceInfo } from '../objects.ts'
import { forEachObject } from '../objects.ts'
import { createAndPrint, GENERATOR_FLAGS } from './create-generated.ts'

const CPU_PERCENT_DEPRECATION =
  "Flag --cpu-percent has been deprecated, Use --cpu with percentage or resource quantity format (e.g., '70%' for utilization or '500m' for milliCPU).\n"

export const autoscale: Command = {
  name: 'autoscale',
  summary: 'Auto-scale a deployment, replica set, stateful set, or replication controller',
  usage:
    'kubectl autoscale (-f FILENAME | TYPE NAME | TYPE/NAME) [--min=MINPODS] --max=MAXPODS [--cpu=CPU] [--memory=MEMORY] [options]',
  flags: [
    flag('min', 'number'),
    flag('max', 'number'),
    flag('cpu'),
    flag('memory'),
    flag('cpu-percent', 'number'),
    flag('name'),
    ...FILENAME_FLAGS,
    ...omitFlags(GENERATOR_FLAGS, 'validate'),
    RECORD_FLAG,
  ],
  *run(invocation) {
    const { flags } = invocation
    if (!flags.has('max')) throw failure('required flag(s) "max" not set')
    const [min, max] = [flags.number('min') ?? -1, flags.number('max') ?? -1]
    if (max < 1) throw failure(`--max=MAXPODS is required and must be at least 1, max: ${max}`)
    if (max < min)
      throw failure(`--max=MAXPODS must be larger or equal to --min=MINPODS, max: ${max}, min: ${min}`)
    const metrics = buildMetrics(invocation)
    if (flags.has('cpu-percent')) yield* printError(CPU_PERCENT_DEPRECATION)
    const operation = isClientDryRun(invocation) ? 'created' : 'autoscaled'
    function* visit(info: ResourceInfo): Task<void> {
      const autoscaler = buildAutoscaler(info, invocation, min, max, metrics)
      try {
        yield* createAndPrint(invocation, autoscaler, { fieldManager: 'kubectl-autoscale', operation })
      } catch (error) {
        throw error instanceof CommandFailure ? (findFallbackError(invocation) ?? error) : error
      }
    }
    if ((yield* forEachObject(invocation, visit)) === 0) throw failure('no objects passed to autoscale')
  },
}

/**
 * After any error, the real kubectl falls back to autoscaling/v1, where the same error occurs. If `--cpu` isn't a
 * percentage or `--memory` is set, it reports that instead, and loses the server's message.
 */
function findFallbackError({ flags }: Invocation): CommandFailure | undefined {
  const cpu = flags.text('cpu')
  if (cpu.endsWith('%') && flags.text('memory') === '') return undefined
  return failure(
    `failed to create autoscaling/v2 HPA and the configuration is incompatible with autoscaling/v1: ${cpu === '' ? 'empty input' : '%!w(<nil>)'}`,
  )
}

function buildAutoscaler(
  { type, object }: ResourceInfo,
  { flags }: Invocation,
  min: number,
  max: number,
  metrics: readonly JsonObject[],
): JsonObject {
  const { group, version, kind } = type
  if (KINDS.byKind(group, version, kind)?.scale === undefined)
    throw failure(`cannot autoscale a ${kind}: could not find scale subresource for ${apiVersionOf(type)}`)
  const name = nameOf(object)
  return {
    apiVersion: 'autoscaling/v2',
    kind: 'HorizontalPodAutoscaler',
    metadata: { name: flags.text('name') || name },
    spec: {
      maxReplicas: max,
      ...(metrics.length === 0 ? {} : { metrics }),
      ...(min > 0 ? { minReplicas: min } : {}),
      scaleTargetRef: { apiVersion: apiVersionOf(type), kind, name },
    },
  }
}

function buildMetrics({ flags }: Invocation): readonly JsonObject[] {
  const percent = flags.number('cpu-percent') ?? -1
  if (flags.has('cpu') && percent >= 0) throw failure('--cpu and --cpu-percent cannot be specified together')
  const cpu = percent >= 0 ? `${percent}%` : flags.text('cpu')
  return [
    ...buildResourceMetric('cpu', cpu, 'm'),
    ...buildResourceMetric('memory', flags.text('memory'), 'Mi'),
  ]
}

/**
 * Builds the metric for a target utilization such as `70%`, or a target quantity per Pod. Returns no metric
 * for an empty value.
 * @param defaultUnit The unit to append to a plain number.
 */
function buildResourceMetric(name: string, targetValue: string, defaultUnit: string): readonly JsonObject[] {
  if (targetValue === '') return []
  const percent = /^(\d+)%$/.exec(targetValue)?.[1]
  const quantity = canonicalizeQuantity(
    /^\d+$/.test(targetValue) ? `${targetValue}${defaultUnit}` : targetValue,
  )
  if (percent === undefined && quantity === undefined)
    throw failure(`invalid --${name} value: ${targetValue}: it is neither a percentage nor a quantity`)
  const target =
    percent === undefined
      ? { averageValue: quantity ?? '', type: 'AverageValue' }
      : { averageUtilization: Number(percent), type: 'Utilization' }
  return [{ resource: { name, target }, type: 'Resource' }]
}
