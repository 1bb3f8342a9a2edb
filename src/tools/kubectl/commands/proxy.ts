// `kubectl proxy` serves the API on a local port. Its clients need no credentials, because it sends their
// requests with its own. Models kubectl/pkg/cmd/proxy.

import type { HttpMethod } from '../../../cluster/api/http.ts'
import { CONTENT_JSON } from '../../../cluster/api/http.ts'
import { formatBody, parseRequestUri } from '../../../cluster/api/http-text.ts'
import type { HttpAnswer } from '../../../linux/shell/response-body.ts'
import type { NetworkRequest } from '../../../linux/sockets/requests.ts'
import type { Task } from '../../../simulator/task.ts'
import {
  acceptConnection,
  nextChunk,
  openPorts,
  openStream,
  print,
  respondToConnection,
} from '../../shared/effects.ts'
import { failure } from '../../shared/failure.ts'
import { flag } from '../../shared/flags.ts'
import { decodeRequestBody } from '../../shared/request-body.ts'
import type { Command } from '../command.ts'

const DEFAULT_PORT = 8001
/** The port that the operating system picks for `--port=0`. */
const EPHEMERAL_PORT = 41_001
/** The default of `--reject-paths`. */
const REJECTED_PATHS = /^\/api\/v1\/namespaces\/[^/]+\/pods\/[^/]+\/(?:exec|attach)/

export const proxy: Command = {
  name: 'proxy',
  summary: 'Run a proxy to the Kubernetes API server',
  usage: 'kubectl proxy [--port=PORT] [options]',
  flags: [flag('port', 'number', 'p'), flag('api-prefix')],
  *run({ flags }) {
    const requestedPort = flags.number('port') ?? DEFAULT_PORT
    const port = requestedPort === 0 ? EPHEMERAL_PORT : requestedPort
    // `openPorts` returns a port that is already in use, or 0 on success.
    if ((yield* openPorts([port])) !== 0)
      throw failure(`listen tcp 127.0.0.1:${port}: bind: address already in use`)
    yield* print(`Starting to serve on 127.0.0.1:${port}\n`)
    const prefix = flags.text('api-prefix').replace(/\/$/, '')
    for (;;) {
      // `waiter` identifies the client that awaits the response.
      const { request, waiter } = yield* acceptConnection()
      yield* respondToConnection(waiter, yield* handleRequest(request, prefix))
    }
  },
}

const buildResponse = (status: number, body: unknown, headers: HttpAnswer['headers'] = {}): HttpAnswer => ({
  kind: 'answered',
  status,
  body: formatBody(body, 2),
  address: '127.0.0.1',
  headers: { 'content-type': typeof body === 'string' ? 'text/plain' : CONTENT_JSON, ...headers },
})

function* handleRequest(request: NetworkRequest, prefix: string): Task<HttpAnswer> {
  const { path: uri = '/', method = 'GET', body } = request
  if (!uri.startsWith(`${prefix}/`)) return buildResponse(404, '404 page not found\n')
  // A prefix within the API only restricts the paths. Any other prefix is removed.
  const { path, query } = parseRequestUri(prefix.startsWith('/api') ? uri : uri.slice(prefix.length))
  if (REJECTED_PATHS.test(path)) return buildResponse(403, 'Forbidden\n')
  const { accept = CONTENT_JSON, 'content-type': contentType = CONTENT_JSON } = request.headers ?? {}
  const decoded = body === undefined ? { value: undefined } : decodeRequestBody(path, body, contentType)
  if ('status' in decoded) return buildResponse(decoded.code ?? 400, decoded)
  const headers = { accept, 'content-type': contentType }
  const stream = yield* openStream({
    method: method as HttpMethod,
    path,
    query,
    headers,
    body: decoded.value,
  })
  const { response, error, stdout = '', exitCode } = yield* nextChunk([stream])
  if (response !== undefined) return buildResponse(response.status, response.body, response.headers)
  if (error !== undefined) return buildResponse(500, `${error}\n`)
  // The client reads the rest of a streamed body from the terminal, so that the proxy can serve others meanwhile.
  const head = buildResponse(200, stdout, 'watch' in query ? { 'content-type': CONTENT_JSON } : {})
  return exitCode === undefined ? { ...head, stream } : head
}
