// `urllib.request`: asks servers over HTTP.
import type { Task } from '../../../kernel/task.ts'
import { atOnce } from '../../../kernel/task.ts'
import { request } from '../../../linux/shell/system.ts'
import type { NetworkAnswer } from '../../../linux/sockets/requests.ts'
import { fromBytes, toBytes } from '../methods.ts'
import { str } from '../text.ts'
import type { Value } from '../values.ts'
import {
  Bytes,
  Class,
  Dict,
  exception,
  exceptionClass,
  Instance,
  Module,
  method,
  Native,
  native,
  Raised,
  raised,
  typeNamed,
} from '../values.ts'

const URL_ERROR = new Class('URLError', [exceptionClass('OSError')], [['__module__', 'urllib.error']])
const HTTP_ERROR = new Class('HTTPError', [URL_ERROR], [['__module__', 'urllib.error']])
const REQUEST = new Class('Request', [typeNamed('object')])
const ANSWER = new Class('HTTPResponse', [typeNamed('object')])

const REASONS: Readonly<Record<number, string>> = {
  ...{
    400: 'Bad Request',
    401: 'Unauthorized',
    403: 'Forbidden',
    404: 'Not Found',
    405: 'Method Not Allowed',
  },
  ...{ 500: 'Internal Server Error', 502: 'Bad Gateway', 503: 'Service Unavailable', 504: 'Gateway Timeout' },
}

const PROBLEMS: Readonly<Record<Exclude<NetworkAnswer['kind'], 'answered'>, string>> = {
  refused: '[Errno 111] Connection refused',
  'timed-out': 'timed out',
  'unknown-host': '[Errno -2] Name or service not known',
}

const LONGEST = 120

function answerOf(status: number, headers: Readonly<Record<string, string>>, body: string): Instance {
  const made = new Instance(ANSWER, [
    ...Object.entries({ status: BigInt(status), code: BigInt(status), reason: REASONS[status] ?? 'OK' }),
    ['headers', Dict.from(Object.entries(headers))],
    method('read', () => toBytes(body)),
    method('getcode', () => BigInt(status)),
    method('__exit__', () => null),
    method('close', () => null),
  ])
  made.members.set(
    '__enter__',
    native('__enter__', () => made),
  )
  return made
}

function* open([target = null, body]: readonly Value[], named: ReadonlyMap<string, Value>): Task<Value> {
  const asked = target instanceof Instance ? target.members : new Map<string, Value>([['full_url', target]])
  const url = str(asked.get('full_url') ?? '')
  const [, scheme = '', host = '', port, path = ''] =
    /^(https?):\/\/([^/:?]+)(?::(\d+))?([^#]*)/i.exec(url) ?? []
  if (host === '') throw raised('ValueError', `unknown url type: '${url}'`)
  const data = body ?? named.get('data') ?? asked.get('data') ?? null
  const headers = asked.get('headers')
  const answer = yield* request({
    ...{ host, port: Number(port ?? (scheme.toLowerCase() === 'https' ? 443 : 80)), protocol: 'http' },
    path: path.startsWith('/') ? path : `/${path}`,
    method: str(asked.get('method') ?? (data === null ? 'GET' : 'POST')),
    headers: Object.fromEntries(
      headers instanceof Dict
        ? headers.entries().map(([name, value]) => [str(name).toLowerCase(), str(value)])
        : [],
    ),
    ...(data instanceof Bytes ? { body: fromBytes(data) } : {}),
    timeoutSeconds: Math.min(LONGEST, Number(named.get('timeout') ?? LONGEST)),
  })
  if (answer.kind !== 'answered') {
    const error = exception(URL_ERROR, [`<urlopen error ${PROBLEMS[answer.kind]}>`])
    error.members.set('reason', PROBLEMS[answer.kind])
    throw new Raised(error)
  }
  if (answer.status < 400) return answerOf(answer.status, answer.headers, answer.body)
  const error = exception(HTTP_ERROR, [`HTTP Error ${answer.status}: ${REASONS[answer.status] ?? ''}`])
  for (const [name, value] of answerOf(answer.status, answer.headers, answer.body).members)
    error.members.set(name, value)
  throw new Raised(error)
}

const makeRequest = new Class('Request', [REQUEST], [], ([url = null, data = null, headers = null], named) =>
  atOnce<Value>(
    new Instance(REQUEST, [
      ['full_url', url],
      ['data', named.get('data') ?? data],
      ['headers', named.get('headers') ?? headers],
      ...(named.has('method') ? [['method', named.get('method') ?? null] as const] : []),
    ]),
  ),
)

export const urlRequest = (): Module =>
  new Module('urllib.request', { urlopen: new Native('urlopen', open), Request: makeRequest })

export const urlError = (): Module =>
  new Module('urllib.error', { URLError: URL_ERROR, HTTPError: HTTP_ERROR })
