// `kubectl -v=6` logs a line for each request. Models client-go/transport/round_trippers.go, without the
// headers and bodies of higher levels, and without watches and streams.

import type { ApiResult, RequestEffect } from '../../cluster/client/index.ts'
import type { Task } from '../../simulator/task.ts'
import { now, printError } from '../shared/effects.ts'
import { NO_RESPONSE_CODE } from '../shared/failure.ts'
import { klog } from '../shared/klog.ts'
import type { Invocation } from './command.ts'
import { currentServer } from './kubeconfig.ts'

const REQUEST_LEVEL = 6

const STATUS_TEXTS: Readonly<Record<number, string>> = {
  400: 'Bad Request',
  401: 'Unauthorized',
  403: 'Forbidden',
  404: 'Not Found',
  409: 'Conflict',
  422: 'Unprocessable Entity',
  429: 'Too Many Requests',
  500: 'Internal Server Error',
  503: 'Service Unavailable',
  504: 'Gateway Timeout',
}

function formatStatus({ method }: RequestEffect, result: ApiResult<unknown>): string {
  // A successful result doesn't carry its status code.
  if (result.ok) return method === 'POST' ? '201 Created' : '200 OK'
  const { code = NO_RESPONSE_CODE } = result.status
  return code === NO_RESPONSE_CODE ? '' : `${code} ${STATUS_TEXTS[code] ?? ''}`.trim()
}

function formatUrl(server: string, { path, query }: RequestEffect): string {
  const params = Object.entries(query).map(([name, value]) => `${name}=${encodeURIComponent(value)}`)
  return `${server}${path}${params.length === 0 ? '' : '?'}${params.sort().join('&')}`
}

/** Runs a command's task, and logs its requests if `-v` is high enough. */
export function* logRequests({ flags, configFiles }: Invocation, task: Task<void>): Task<void> {
  const level = flags.number('v') ?? 0
  if (level < REQUEST_LEVEL) return yield* task
  if (level > REQUEST_LEVEL)
    yield* printError(`Warning: logging headers and bodies is not simulated; using -v=${REQUEST_LEVEL}\n`)
  const server = flags.text('server') || (yield* currentServer(configFiles))
  for (let next = task.next(); next.done !== true; )
    next = task.next(
      next.value.effect === 'request'
        ? yield* sendAndLog(server, next.value as RequestEffect)
        : yield next.value,
    )
}

function* sendAndLog(server: string, request: RequestEffect): Task<ApiResult<unknown>> {
  const startMicros = yield* now()
  const result = (yield request) as ApiResult<unknown>
  const milliseconds = Math.floor(((yield* now()) - startMicros) / 1_000)
  yield* klog(
    'I',
    'round_trippers.go:632',
    `"Response" verb="${request.method}" url="${formatUrl(server, request)}" status="${formatStatus(request, result)}" milliseconds=${milliseconds}`,
  )
  return result
}
