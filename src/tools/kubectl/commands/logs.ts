// kubectl logs: prints the output of containers. Models kubectl/pkg/cmd/logs.

import { parseDuration } from '../../../cluster/api/formats/duration.ts'
import { PODS, resourcePath } from '../../../cluster/api/resources.ts'
import { api } from '../../../cluster/client/index.ts'
import { parseTime } from '../../../linux/encodings/time.ts'
import type { Task } from '../../../simulator/task.ts'
import { print } from '../../shared/effects.ts'
import { apiFailure, failure, usageError } from '../../shared/failure.ts'
import { nameOf, namespaceOf } from '../../shared/fields.ts'
import { flag, SELECTOR_FLAG } from '../../shared/flags.ts'
import { followAll } from '../../shared/streams.ts'
import type { Command, Invocation } from '../command.ts'
import { resolveTargetPods, selectContainers } from '../workloads/target-pods.ts'

const USAGE_MESSAGE =
  "expected 'logs [-f] [-p] (POD | TYPE/NAME) [-c CONTAINER]'.\nPOD or TYPE/NAME is a required argument for the logs command"

const DEFAULT_MAX_LOG_REQUESTS = 5
/** The `--tail` value that prints the entire log. */
const ALL_LINES = -1
/** The default of `--tail` with a selector, in lines per container. */
const SELECTOR_TAIL = 10

interface LogSource {
  readonly path: string
  readonly query: Record<string, string>
  readonly prefix: string
}

export const logs: Command = {
  name: 'logs',
  summary: 'Print the logs for a container in a pod',
  usage: 'kubectl logs [-f] [-p] (POD | TYPE/NAME) [-c CONTAINER] [options]',
  flags: [
    flag('container', 'text', 'c'),
    flag('previous', 'bool', 'p'),
    flag('follow', 'bool', 'f'),
    flag('max-log-requests', 'number'),
    flag('tail', 'number'),
    flag('since', 'duration'),
    flag('since-time'),
    flag('limit-bytes', 'number'),
    flag('timestamps', 'bool'),
    flag('prefix', 'bool'),
    flag('all-containers', 'bool'),
    flag('all-pods', 'bool'),
    SELECTOR_FLAG,
  ],
  *run(invocation) {
    const { args, flags, namespace } = invocation
    const options = buildLogOptions(invocation)
    const sources: LogSource[] = []
    for (const pod of yield* resolveTargetPods(invocation, USAGE_MESSAGE)) {
      const requestedContainer = flags.text('container') || (args[1] ?? '')
      for (const container of yield* selectContainers(invocation, pod, requestedContainer)) {
        const path = resourcePath(PODS, namespaceOf(pod) ?? namespace, nameOf(pod), 'log')
        const prefix =
          flags.bool('prefix') || flags.bool('all-pods') ? `[pod/${nameOf(pod)}/${container}] ` : ''
        sources.push({ path, query: { container, ...options }, prefix })
      }
    }
    if (!flags.bool('follow')) {
      for (const source of sources) yield* printLog(source)
      return
    }
    const maxLogRequests = flags.number('max-log-requests') ?? DEFAULT_MAX_LOG_REQUESTS
    if (sources.length > maxLogRequests)
      throw failure(
        `you are attempting to follow ${sources.length} log streams, but maximum allowed concurrency is ${maxLogRequests}, use --max-log-requests to increase the limit`,
      )
    yield* followAll(
      sources.map(({ query, ...source }) => ({ ...source, query: { ...query, follow: 'true' } })),
      prefixLines,
    )
  },
}

/** The lookahead prevents a prefix after the final newline. */
const prefixLines = (prefix: string, text: string): string =>
  prefix === '' ? text : text.replace(/^(?=[\s\S])/gm, prefix)

function* printLog({ path, query, prefix }: LogSource): Task<void> {
  const result = yield* api.raw({ method: 'GET', path, query, headers: {} })
  if (!result.ok) throw apiFailure(result.status)
  if (typeof result.object === 'string' && result.object !== '')
    yield* print(prefixLines(prefix, result.object))
}

function buildLogOptions({ args, command, flags }: Invocation): Record<string, string> {
  if (args.length === 2 && flags.has('container'))
    throw failure('only one of -c or an inline [CONTAINER] arg is allowed')
  const containerName = flags.text('container') || (args[1] ?? '')
  if (args.length > 2) throw usageError(command, USAGE_MESSAGE)
  if (flags.bool('all-containers') && containerName !== '')
    throw failure(`--all-containers=true should not be specified with container name ${containerName}`)
  const sinceMicros = parseDuration(flags.text('since') || '0') ?? 0
  if (sinceMicros < 0) throw failure('--since must be greater than 0')
  const sinceTime = flags.text('since-time')
  if (sinceTime !== '' && parseTime(sinceTime) === undefined)
    throw failure(`parsing time "${sinceTime}" as "2006-01-02T15:04:05Z07:00": cannot parse it`)
  if (sinceTime !== '' && sinceMicros !== 0)
    throw failure('at most one of `sinceTime` or `sinceSeconds` may be specified')
  const limitBytes = flags.number('limit-bytes') ?? 0
  if (limitBytes < 0) throw failure('--limit-bytes must be greater than 0')
  const tail = flags.number('tail') ?? (flags.has('selector') ? SELECTOR_TAIL : ALL_LINES)
  if (tail < ALL_LINES) throw failure('--tail must be greater than or equal to -1')
  return {
    ...(flags.bool('previous') ? { previous: 'true' } : {}),
    ...(sinceMicros === 0 ? {} : { sinceSeconds: String(Math.round(sinceMicros / 1_000_000)) }),
    ...(sinceTime === '' ? {} : { sinceTime }),
    ...(limitBytes === 0 ? {} : { limitBytes: String(limitBytes) }),
    ...(tail < 0 ? {} : { tailLines: String(tail) }),
    ...(flags.bool('timestamps') ? { timestamps: 'true' } : {}),
  }
}
