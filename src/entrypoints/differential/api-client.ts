// A Kubernetes API client that works with both the real control plane and `vitrine serve`.
import { once } from 'node:events'
import type { IncomingMessage } from 'node:http'
import { request as plainRequest } from 'node:http'
import { request as secureRequest } from 'node:https'

export interface ApiClientResponse<Body = unknown> {
  readonly status: number
  /** The parsed JSON, or the raw text if the response is not JSON. */
  readonly body: Body
  /** The `Warning` headers. */
  readonly warnings: readonly string[]
}

export interface RequestOptions {
  /** A string is sent unchanged. Any other value is serialized as JSON. */
  readonly body?: unknown
  /** Default: `application/json`. */
  readonly contentType?: string
  readonly accept?: string
}

const REQUEST_TIMEOUT_MILLIS = 90_000

export class ApiClient {
  readonly server: string
  private readonly token: string | null

  /** @param token The bearer token, or null if the server treats every client as the administrator. */
  constructor(server: string, token: string | null = null) {
    this.server = server
    this.token = token
  }

  /** Sends a request and resolves when the response headers arrive. */
  private async open(
    method: string,
    path: string,
    { body = '', contentType = 'application/json', accept = '*/*' }: RequestOptions,
    signal: AbortSignal,
  ): Promise<IncomingMessage> {
    const payload = typeof body === 'string' ? body : JSON.stringify(body)
    const headers = {
      accept,
      'content-type': contentType,
      'content-length': Buffer.byteLength(payload),
      'user-agent': 'differential',
      ...(this.token === null ? {} : { authorization: `Bearer ${this.token}` }),
    }
    const send = this.server.startsWith('https:') ? secureRequest : plainRequest
    // The real apiserver runs on the loopback interface with a self-signed certificate.
    const options = { method, headers, rejectUnauthorized: false, signal }
    const request = send(this.server + path, options).end(payload)
    const [response] = (await once(request, 'response')) as [IncomingMessage]
    return response
  }

  /** Yields each line of a streaming response, such as a watch, parsed as JSON. */
  async *streamLines<Line>(
    path: string,
    signal = AbortSignal.timeout(REQUEST_TIMEOUT_MILLIS),
    options: RequestOptions = {},
  ): AsyncGenerator<Line> {
    let partialLine = ''
    for await (const chunk of (await this.open('GET', path, options, signal)).setEncoding('utf8')) {
      const lines = `${partialLine}${chunk}`.split('\n')
      partialLine = lines.pop() ?? ''
      for (const line of lines) yield JSON.parse(line)
    }
  }

  /**
   * Calls `onObject` sequentially for each added or modified object, and rejects when `signal` aborts. If the
   * apiserver closes a watch that falls behind, a new watch starts and delivers all objects again.
   */
  async watchObjects<T>(path: string, signal: AbortSignal, onObject: (object: T) => unknown): Promise<never> {
    for (;;) {
      const events = this.streamLines<{ type: string; object: T }>(`${path}?watch=true`, signal)
      for await (const { type, object } of events)
        if (type === 'ADDED' || type === 'MODIFIED') await onObject(object)
    }
  }

  /** Resolves for any HTTP status. Rejects if no response arrives. */
  async request<Body = unknown>(
    method: string,
    path: string,
    options: RequestOptions = {},
  ): Promise<ApiClientResponse<Body>> {
    const response = await this.open(method, path, options, AbortSignal.timeout(REQUEST_TIMEOUT_MILLIS))
    let text = ''
    for await (const chunk of response.setEncoding('utf8')) text += chunk
    const isJson = response.headers['content-type']?.includes('json') === true && text !== ''
    return {
      status: response.statusCode ?? 0,
      body: isJson ? JSON.parse(text) : text,
      warnings: response.headersDistinct.warning ?? [],
    }
  }

  /** Returns the body of a successful response, or rejects with the server's message. */
  async requestOrThrow<Body = unknown>(
    method: string,
    path: string,
    options?: RequestOptions,
  ): Promise<Body> {
    const { status, body } = await this.request<Body>(method, path, options)
    if (status >= 300) throw new Error(`${method} ${path}: ${status} ${JSON.stringify(body)}`)
    return body
  }
}
