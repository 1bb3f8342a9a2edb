// Runs kubectl inside a container. It calls the apiserver over the Pod network, with the permissions of the
// Pod's ServiceAccount. Commands that upgrade their connection, such as exec, are not supported.

import type { HttpResponse } from '../../cluster/api/http.ts'
import type { ApiResult, SleepEffect } from '../../cluster/client/index.ts'
import { toApiResult } from '../../cluster/client/index.ts'
import type { LongProgram, Run } from '../../linux/shell/program.ts'
import type { HttpAnswer } from '../../linux/shell/response-body.ts'
import { readNextChunk } from '../../linux/shell/response-body.ts'
import { request, sleep, step } from '../../linux/shell/system.ts'
import type { NetworkRequest, NetworkResponse } from '../../linux/sockets/requests.ts'
import { assert } from '../../simulator/assert.ts'
import { parseJson } from '../../simulator/json.ts'
import { micros } from '../../simulator/micros.ts'
import type { AllEffect, Effect, Task } from '../../simulator/task.ts'
import type { ComputerEffect, NextEvent, StreamChunk } from '../shared/effects.ts'
import type { ApiEffect, Identified } from '../shared/identity.ts'
import { assertIdentified, isApiEffect } from '../shared/identity.ts'
import { kubectl } from './kubectl-and-editors.ts'

const SERVER = { host: 'kubernetes.default.svc', port: 443, protocol: 'http' } as const
const TIMEOUT_SECONDS = 30

/** Thrown for an effect that can't be performed in a container. */
class UnsupportedEffectError extends Error {}

/** A watch or a stream. Its ID is its index in the command's list. */
interface OpenResponse {
  readonly request: NetworkRequest
  /** The latest chunk, whose `body` is the part that the command hasn't read. */
  latest: NetworkResponse
}

function* callApiserver(effect: Identified<ApiEffect>, openResponses: OpenResponse[]): Task<unknown> {
  const { path, query, headers } = effect
  const { method = 'GET', body = undefined } = effect.effect === 'open-watch' ? {} : effect
  if (effect.effect === 'open-stream' && method !== 'GET') throw new UnsupportedEffectError(effect.effect)
  const queryParams = Object.entries(query).map(([name, value]) => `${name}=${encodeURIComponent(value)}`)
  const networkRequest: NetworkRequest = {
    ...SERVER,
    method,
    path: queryParams.length === 0 ? path : `${path}?${queryParams.join('&')}`,
    headers,
    ...(body === undefined ? {} : { body: JSON.stringify(body) }),
    timeoutSeconds: TIMEOUT_SECONDS,
  }
  const response = yield* request(networkRequest)
  if (effect.effect === 'request') return decodeResponse(response)
  const id = openResponses.push({ request: networkRequest, latest: response }) - 1
  if (effect.effect === 'open-stream') return id
  return isSuccess(response) ? { ok: true, object: id } : decodeResponse(response)
}

const isSuccess = (response: NetworkResponse): response is HttpAnswer =>
  response.kind === 'answered' && response.status === 200

function decodeResponse(response: NetworkResponse): ApiResult<unknown> {
  if (response.kind !== 'answered') {
    const reason = response.kind === 'refused' ? 'ConnectionRefused' : 'DialTimeout'
    return {
      ok: false,
      status: { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Failure', reason, code: 0 },
    }
  }
  const isText = response.headers['content-type']?.startsWith('text/plain') === true
  const decoded: HttpResponse = { ...response, body: isText ? response.body : parseJson(response.body) }
  return toApiResult(decoded)
}

/** Returns the next line of the body, or null if the body has ended or the connection has failed. */
function* readLine(open: OpenResponse, deadline: number | null): Task<string | null> {
  while (isSuccess(open.latest)) {
    const { body } = open.latest
    if (body !== '') {
      const newlineIndex = body.indexOf('\n')
      const length = newlineIndex < 0 ? body.length : newlineIndex + 1
      open.latest = { ...open.latest, body: body.slice(length) }
      return body.slice(0, length)
    }
    const chunk: NetworkResponse | null = yield* readNextChunk(open.request, open.latest, deadline)
    if (chunk === null) break
    open.latest = chunk
  }
  return null
}

function* readEvent(open: OpenResponse | undefined, deadline: number | null): Task<NextEvent> {
  assert(open !== undefined, 'a watch must be opened before it is read')
  const line = yield* readLine(open, deadline)
  if (line !== null) return JSON.parse(line) as NextEvent
  return { type: open.latest.kind === 'timed-out' && deadline !== null ? 'DEADLINE' : 'END' }
}

function* readChunk(open: OpenResponse | undefined, stream: number): Task<StreamChunk> {
  assert(open !== undefined, 'a stream must be opened before it is read')
  const stdout = yield* readLine(open, null)
  if (stdout !== null) return { stream, stdout }
  const result = decodeResponse(open.latest)
  return result.ok ? { stream, exitCode: 0 } : { stream, rejection: result.status, error: 'unexpected EOF' }
}

/**
 * Translates an effect that the user's computer normally handles into the effects available in a container.
 */
function* performInContainer(effect: Effect, openResponses: OpenResponse[]): Task<unknown> {
  // Program effects and effects that only read a constant need no translation.
  if (effect.effect.startsWith('program-') || effect.isConstant === true) return yield effect
  if (isApiEffect(effect)) {
    assertIdentified(effect)
    return yield* callApiserver(effect, openResponses)
  }
  const clientEffect = effect as AllEffect | SleepEffect | ComputerEffect
  switch (clientEffect.effect) {
    case 'all': {
      const results: unknown[] = []
      for (const childEffect of clientEffect.effects)
        results.push(yield* performInContainer(childEffect, openResponses))
      return results
    }
    case 'sleep':
      return yield* sleep(micros(clientEffect.micros))
    case 'now':
      return yield* step(({ now }) => now)
    case 'next-event':
      return yield* readEvent(openResponses[clientEffect.watch], clientEffect.deadline)
    case 'next-part': {
      // A program in a container can wait for only one connection at a time.
      const [stream = 0, ...others] = clientEffect.streams
      if (others.length > 0) throw new UnsupportedEffectError(clientEffect.effect)
      return yield* readChunk(openResponses[stream], stream)
    }
    case 'close-watch':
      return undefined
    default:
      throw new UnsupportedEffectError(clientEffect.effect)
  }
}

export const kubectlInPods: LongProgram = function* (run: Run) {
  const openResponses: OpenResponse[] = []
  const task = kubectl(run)
  try {
    let next = task.next()
    while (!next.done) next = task.next(yield* performInContainer(next.value, openResponses))
    return next.value
  } catch (error) {
    if (!(error instanceof UnsupportedEffectError)) throw error
    yield* run.streams.stderr.write('error: this command is not available in a Pod here\n')
    return 1
  }
}
