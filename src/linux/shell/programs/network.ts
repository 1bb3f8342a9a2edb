// Network clients: `wget`, `nslookup`, `dig`, `host`, `getent` and `nc`. Each prints responses in the real
// program's format. `curl` and `ping` are in separate files.

import type { Task } from '../../../simulator/task.ts'
import { GROUPS_PATH, readColonSeparatedRows, USERS_PATH } from '../../files/accounts.ts'
import { HOSTS_PATH, lookUpHostAddress } from '../../files/hosts-file.ts'
import { isLoopback } from '../../sockets/bind-address.ts'
import { isIpv4Address } from '../../sockets/internet.ts'
import type { DnsQuestion, DnsRecord, DnsResponse, NetworkRequest } from '../../sockets/requests.ts'
import { parseOptions } from '../options.ts'
import type { LongProgram, Run } from '../program.ts'
import { OpenInput } from '../streams.ts'
import { listen, request, resolveName, sleep, step } from '../system.ts'
import { curl } from './curl.ts'
import { FOREVER } from './dates/durations.ts'
import { DNS_TIMEOUT_SECONDS, ping, resolveHost, traceroute } from './ping.ts'
import type { ParsedUrl } from './web-requests.ts'
import {
  buildHeaders,
  CONNECT_TIMEOUT_SECONDS,
  fail,
  followRedirects,
  parseUrl,
  reasonPhraseOf,
  saveBody,
} from './web-requests.ts'

/** BusyBox gives up at the 16th redirect. */
const WGET_MAX_REDIRECTS = 15

const wget: LongProgram = function* (run) {
  const options = parseOptions(run.args, 'qO:T:t:ScU:P:H:D:', {
    spider: 's',
    timeout: 'T',
    tries: 't',
    quiet: 'q',
    'output-document': 'O',
    header: 'H',
    'post-data': 'D',
    'no-check-certificate': 'n',
    'server-response': 'S',
  })
  const [url = ''] = options.operands
  const parsedUrl = parseUrl(url)
  if (parsedUrl === null) return yield* fail(run, 'missing URL')
  const body = options.get('D')
  const timeoutSeconds = Number(options.get('T') ?? CONNECT_TIMEOUT_SECONDS)
  const buildRequest = ({ host, port, path, isSecure }: ParsedUrl): NetworkRequest => ({
    host,
    port,
    path,
    timeoutSeconds,
    protocol: 'http',
    headers: buildHeaders(options.all('H'), 'Wget'),
    ...(body === undefined ? {} : { method: 'POST', body }),
    ...(isSecure ? { tls: { from: 1.2, to: 1.3 } } : {}),
  })
  const { target, response, exceedsLimit } = yield* followRedirects(parsedUrl, WGET_MAX_REDIRECTS, (next) =>
    request(buildRequest(next)),
  )
  if (exceedsLimit) return yield* fail(run, 'too many redirections')
  const { host, port } = target
  const log = function* (text: string): Task<void> {
    if (!options.has('q')) yield* run.streams.stderr.write(text)
  }
  if (response.kind === 'unknown-host' || response.address === '')
    return yield* fail(run, `bad address '${host}${port === 80 ? '' : `:${port}`}'`)
  yield* log(`Connecting to ${host}${port === 80 ? '' : `:${port}`} (${response.address}:${port})\n`)
  if (response.kind === 'refused')
    return yield* fail(
      run,
      `can't connect to remote host (${response.address}): ${response.errno ?? 'Connection refused'}`,
    )
  if (response.kind === 'timed-out') return yield* fail(run, 'download timed out')
  if (response.alert !== undefined)
    return yield* fail(run, 'error getting response: Connection reset by peer')
  if (options.has('S'))
    yield* run.streams.stderr.write(`  HTTP/1.1 ${response.status} ${reasonPhraseOf(response.status)}\n`)
  if (response.status >= 400)
    return yield* fail(
      run,
      `server returned error: HTTP/1.1 ${response.status} ${reasonPhraseOf(response.status)}`,
    )
  if (options.has('s')) {
    yield* log('remote file exists\n')
    return 0
  }
  const name =
    options.get('O') ??
    (parsedUrl.path
      .replace(/[?#].*$/, '')
      .split('/')
      .at(-1) ||
      'index.html')
  if (name !== '-') yield* log(`saving to '${name}'\n`)
  const deadline = options.has('T') ? (yield* step(({ now }) => now)) + timeoutSeconds * 1_000_000 : null
  const { outcome } = yield* saveBody(run, name, buildRequest(target), response, deadline)
  if (outcome === 'unwritable') return 1
  if (outcome !== 'complete')
    return yield* fail(run, outcome === 'timed-out' ? 'download timed out' : 'connection closed prematurely')
  yield* log(name === '-' ? `writing to stdout\n` : `'${name}' saved\n`)
  return 0
}

/** Queries the given name server or, by default, those in `/etc/resolv.conf`. */
function* queryServer(
  server: string | undefined,
  question: Omit<DnsQuestion, 'timeoutSeconds'>,
): Task<DnsResponse> {
  const query = { ...question, timeoutSeconds: DNS_TIMEOUT_SECONDS }
  if (server === undefined) return yield* resolveName(query)
  const address = yield* resolveHost(server)
  return address === undefined
    ? { kind: 'timed-out', server }
    : yield* resolveName({ ...query, server: address })
}

const formatUnreachable = ({ server, isRefused }: DnsResponse & { readonly kind: 'timed-out' }): string =>
  isRefused === true
    ? `;; communications error to ${server}#53: connection refused\n;; no servers could be reached\n`
    : ';; connection timed out; no servers could be reached\n'

const RECORD_TYPE = /^(?:a|aaaa|any|axfr|caa|cname|dnskey|ds|https|mx|naptr|ns|ptr|soa|srv|svcb|txt)$/i
const RECORD_LABELS = { SRV: 'service', CNAME: 'canonical name', PTR: 'name' }

/** Builds a DNS question. An IP address becomes a reverse (PTR) lookup. */
const buildQuestion = (name: string, type: string): Pick<DnsQuestion, 'name' | 'type'> =>
  isIpv4Address(name)
    ? { name: `${name.split('.').reverse().join('.')}.in-addr.arpa.`, type: 'PTR' }
    : { name, type }

const formatRecordValue = ({ type, value }: DnsRecord): string => (type === 'A' ? value : `${value}.`)

/** Warns if a real DNS server might return records that Vitrine doesn't simulate. */
function* warnAboutUnsimulatedRecords(
  run: Run,
  name: string,
  type: string,
  response: DnsResponse,
): Task<void> {
  const isPublic = /\.(?:com|org|net|io|dev|cn)\.?$/.test(name)
  const isEmpty = response.kind === 'records' && response.records.length === 0
  if (['ANY', 'AXFR', 'NS', 'SOA'].includes(type) || (isPublic && isEmpty))
    yield* run.streams.stderr.write(`;; Vitrine does not simulate the ${type} records of ${name}\n`)
}

const nslookup: LongProgram = function* (run) {
  const [name = '', serverArg] = run.args.filter((arg) => !arg.startsWith('-'))
  const type = /(?:^| )-(?:querytype|query|type|q)=(\w+)/.exec(run.args.join(' '))?.[1]?.toUpperCase() ?? 'A'
  const response = yield* queryServer(serverArg, { ...buildQuestion(name, type), search: true })
  yield* warnAboutUnsimulatedRecords(run, name, type, response)
  const { server } = response
  const isBusybox = yield* step(({ installed }) => installed.flavor === 'busybox')
  if (response.kind === 'timed-out') {
    if (isBusybox && response.isRefused === true) yield* fail(run, `write to '${server}': Connection refused`)
    yield* run.streams.stdout.write(
      `${formatUnreachable(isBusybox ? { kind: 'timed-out', server } : response)}\n`,
    )
    return 1
  }
  yield* run.streams.stdout.write(`Server:\t\t${server}\nAddress:\t${server}${isBusybox ? ':' : '#'}53\n\n`)
  if (response.kind === 'no-such-name') {
    yield* run.streams.stdout.write(`** server can't find ${response.name}: NXDOMAIN\n\n`)
    return 1
  }
  const lines = response.records.map(({ name: fqdn, type: kind, value }) =>
    kind === 'A'
      ? `Name:\t${fqdn}\nAddress: ${value}\n`
      : `${fqdn}\t${RECORD_LABELS[kind]} = ${value}${isBusybox ? '' : '.'}\n`,
  )
  if (lines.length === 0) lines.push(`*** Can't find ${name}: No answer\n`)
  yield* run.streams.stdout.write(`${lines.join('')}\n`)
  return 0
}

const dig: LongProgram = function* (run) {
  const operands = run.args.filter((arg) => !/^[-+@]/.test(arg))
  const requestedType = operands.find((arg) => RECORD_TYPE.test(arg))?.toUpperCase() ?? 'A'
  const nameArg = operands.find((arg) => !RECORD_TYPE.test(arg) && !/^in$/i.test(arg)) ?? '.'
  const { name, type } = run.args.includes('-x')
    ? buildQuestion(nameArg, requestedType)
    : { name: nameArg, type: requestedType }
  const search = run.args.includes('+search')
  const serverArg = run.args.find((arg) => arg.startsWith('@'))?.slice(1)
  const response = yield* queryServer(serverArg, { name, type, search })
  if (response.kind === 'timed-out') {
    yield* run.streams.stdout.write(formatUnreachable(response))
    return 9
  }
  yield* warnAboutUnsimulatedRecords(run, name, type, response)
  const records = response.kind === 'records' ? response.records : []
  if (run.args.includes('+short')) {
    yield* run.streams.stdout.write(records.map((record) => `${formatRecordValue(record)}\n`).join(''))
    return 0
  }
  const status = response.kind === 'records' ? 'NOERROR' : 'NXDOMAIN'
  const rows = records
    .map((record) => `${record.name}.\t30\tIN\t${record.type}\t${formatRecordValue(record)}\n`)
    .join('')
  const questionName = records[0]?.name ?? name.replace(/\.$/, '')
  const answerSection = rows === '' ? '' : `;; ANSWER SECTION:\n${rows}\n`
  yield* run.streams.stdout.write(
    `;; ->>HEADER<<- opcode: QUERY, status: ${status}\n\n;; QUESTION SECTION:\n;${questionName}.\t\tIN\t${type}\n\n${answerSection};; SERVER: ${response.server}#53(${response.server})\n`,
  )
  return 0
}

/**
 * Implements `nc -l`, which sends its input to every client. The real program exits after one connection
 * unless `-k` is set.
 */
function* serveStdin({ streams, args }: Run, port: number): Task<number> {
  const text = streams.stdin instanceof OpenInput ? '' : yield* streams.stdin.readAll()
  if (!(yield* listen(port, { kind: 'text', text }, args.some(isLoopback)))) {
    yield* streams.stderr.write('nc: bind: Address already in use\n')
    return 1
  }
  yield* sleep(FOREVER)
  return 0
}

const nc: LongProgram = function* (run) {
  const options = parseOptions(run.args, 'zvw:lp:nukq:s:e:', {})
  if (options.has('l')) return yield* serveStdin(run, Number(options.get('p') ?? options.operands.at(-1)))
  const [host = '', port = ''] = options.operands
  const timeoutSeconds = Number(options.get('w') ?? CONNECT_TIMEOUT_SECONDS)
  const protocol = options.has('u') ? 'udp' : 'tcp'
  const response = yield* request({ host, port: Number(port), protocol, timeoutSeconds })
  const isBusybox = yield* step(({ installed }) => installed.flavor === 'busybox')
  if (response.kind === 'unknown-host' || response.address === '')
    return yield* fail(
      run,
      isBusybox
        ? `bad address '${host}'`
        : `getaddrinfo for host "${host}" port ${port}: Name or service not known`,
    )
  const target = `${host} (${response.address}:${port})`
  if (response.kind === 'answered') {
    const text = isBusybox
      ? `${target} open\n`
      : `Connection to ${host} (${response.address}) ${port} port [${protocol}/*] succeeded!\n`
    if (options.has('v')) yield* run.streams.stderr.write(text)
    return 0
  }
  const reason =
    response.kind === 'refused' ? (response.errno ?? 'Connection refused') : 'Connection timed out'
  if (isBusybox) return yield* fail(run, `${target}: ${reason}`)
  return yield* fail(
    run,
    `connect to ${host} (${response.address}) port ${port} (${protocol}) failed: ${reason}`,
  )
}

/** `host` prints the result of a DNS lookup, one line per record. */
const host: LongProgram = function* (run) {
  const [name = '', server] = run.args.filter((arg) => !arg.startsWith('-'))
  const response = yield* queryServer(server, { ...buildQuestion(name, 'A'), search: true })
  if (response.kind === 'timed-out') {
    yield* run.streams.stdout.write(formatUnreachable(response))
    return 1
  }
  if (response.kind === 'no-such-name') {
    yield* run.streams.stdout.write(`Host ${name} not found: 3(NXDOMAIN)\n`)
    return 1
  }
  const lines = response.records.map(({ name: fqdn, type, value }) =>
    type === 'A'
      ? `${fqdn} has address ${value}\n`
      : `${fqdn} ${type === 'PTR' ? 'domain name pointer' : 'is an alias for'} ${value}.\n`,
  )
  yield* run.streams.stdout.write(lines.join(''))
  return 0
}

const DATABASES: Readonly<Record<string, string>> = {
  passwd: USERS_PATH,
  group: GROUPS_PATH,
  hosts: HOSTS_PATH,
}

/** `getent` looks up users, groups and hosts. Hosts are resolved from `/etc/hosts` first, then from DNS. */
const getent: LongProgram = function* (run) {
  const [database = '', ...keys] = run.args.filter((arg) => !arg.startsWith('-'))
  const isAhosts = database.startsWith('ahosts')
  const path = DATABASES[isAhosts ? 'hosts' : database]
  if (path === undefined) {
    yield* run.streams.stderr.write(`Unknown database: ${database}\n`)
    return 1
  }
  const { stdout } = run.streams
  if (path !== HOSTS_PATH) {
    const rows = yield* step(({ files }) => readColonSeparatedRows(files, path))
    const matchingRows =
      keys.length === 0
        ? rows
        : rows.filter(([name = '', , id = '']) => keys.includes(name) || keys.includes(id))
    yield* stdout.write(matchingRows.map((cells) => `${cells.join(':')}\n`).join(''))
    return matchingRows.length >= keys.length ? 0 : 2
  }
  for (const name of keys) {
    const hostsFileAddress = yield* step(({ files }) => lookUpHostAddress(files.find(HOSTS_PATH), name))
    const dnsResponse =
      hostsFileAddress === null
        ? yield* resolveName({ name, type: 'A', search: true, timeoutSeconds: DNS_TIMEOUT_SECONDS })
        : null
    const record =
      dnsResponse?.kind === 'records' ? dnsResponse.records.find(({ type }) => type === 'A') : undefined
    const address = hostsFileAddress ?? record?.value
    if (address === undefined) return 2
    const fqdn = record?.name ?? name
    const kinds = isAhosts ? [`STREAM ${fqdn}`, 'DGRAM  ', 'RAW    '] : [fqdn]
    yield* stdout.write(kinds.map((kind) => `${address.padEnd(15)} ${kind}\n`).join(''))
  }
  return 0
}

export const NETWORK_PROGRAMS: Readonly<Record<string, LongProgram>> = {
  wget,
  curl,
  nslookup,
  dig,
  getent,
  host,
  nc,
  netcat: nc,
  telnet: nc,
  ping,
  traceroute,
}
