// Programs that send network requests: `wget`, `nslookup`, `dig`, `host`, `getent`, `nc`, `ping`, `traceroute`. Each prints the
// answers in its own format. `curl` has its own file.

import { seconds } from '../../../kernel/micros.ts'
import type { Task } from '../../../kernel/task.ts'
import { GROUPS_PATH, rowsAt, USERS_PATH } from '../../files/accounts.ts'
import { addressIn, HOSTS } from '../../files/hosts-file.ts'
import { isAddress, isOutside } from '../../sockets/internet.ts'
import type { DnsAnswer } from '../../sockets/requests.ts'
import { readOptions } from '../options.ts'
import type { LongProgram, Run } from '../program.ts'
import { OpenInput } from '../streams.ts'
import { listen, request, resolveName, sleep, step } from '../system.ts'
import { curl } from './curl.ts'
import { FOREVER } from './dates/durations.ts'
import { CONNECT_SECONDS, fail, headersOf, readUrl, reasonOf, save } from './web-requests.ts'

const wget: LongProgram = function* (run) {
  const options = readOptions(run.args, 'qO:T:t:ScU:P:H:D:', {
    ...{
      spider: 's',
      timeout: 'T',
      tries: 't',
      quiet: 'q',
      'output-document': 'O',
      header: 'H',
      'post-data': 'D',
    },
    'no-check-certificate': 'n',
    'server-response': 'S',
  })
  const [url = ''] = options.rest
  const address = readUrl(url)
  if (address === null) return yield* fail(run, 'missing URL')
  const { host, port, path } = address
  const body = options.get('D')
  const timeoutSeconds = Number(options.get('T') ?? CONNECT_SECONDS)
  const answer = yield* request({
    ...{ host, port, path, timeoutSeconds, protocol: 'http', headers: headersOf(options.all('H'), 'Wget') },
    ...(body === undefined ? {} : { method: 'POST', body }),
  })
  const say = function* (text: string): Task<void> {
    if (!options.has('q')) yield* run.streams.stderr.write(text)
  }
  if (answer.kind === 'unknown-host' || answer.address === '')
    return yield* fail(run, `bad address '${host}${port === 80 ? '' : `:${port}`}'`)
  yield* say(`Connecting to ${host}${port === 80 ? '' : `:${port}`} (${answer.address}:${port})\n`)
  if (answer.kind === 'refused')
    return yield* fail(run, `can't connect to remote host (${answer.address}): Connection refused`)
  if (answer.kind === 'timed-out') return yield* fail(run, 'download timed out')
  if (options.has('S'))
    yield* run.streams.stderr.write(`  HTTP/1.1 ${answer.status} ${reasonOf(answer.status)}\n`)
  if (answer.status >= 400)
    return yield* fail(run, `server returned error: HTTP/1.1 ${answer.status} ${reasonOf(answer.status)}`)
  if (options.has('s')) {
    yield* say('remote file exists\n')
    return 0
  }
  const name =
    options.get('O') ??
    (path
      .replace(/[?#].*$/, '')
      .split('/')
      .at(-1) ||
      'index.html')
  if (name !== '-') yield* say(`saving to '${name}'\n`)
  const exitCode = yield* save(run, name, answer.body)
  if (exitCode === 0) yield* say(name === '-' ? `writing to stdout\n` : `'${name}' saved\n`)
  return exitCode
}

/** The same from a public name server, which knows no names of the cluster. */
function answerBy(server: string | undefined, answer: DnsAnswer): DnsAnswer {
  if (server === undefined || !isOutside(server)) return answer
  const isOfCluster = answer.kind === 'records' && answer.records.some(({ name }) => name.endsWith('.local'))
  return isOfCluster
    ? { kind: 'no-such-name', server, name: answer.records[0]?.name ?? '' }
    : { ...answer, server }
}

const nslookup: LongProgram = function* (run) {
  const [name = '', asked] = run.args.filter((word) => !word.startsWith('-'))
  const type = run.args.some((word) => /^-(?:query|type|q)=srv$/i.test(word)) ? 'SRV' : 'A'
  const answer = answerBy(asked, yield* resolveName({ name, type, search: true, timeoutSeconds: 15 }))
  const { server } = answer
  if (answer.kind === 'timed-out') {
    yield* run.streams.stdout.write(';; connection timed out; no servers could be reached\n\n')
    return 1
  }
  const isBusybox = yield* step(({ installed }) => installed.flavour === 'busybox')
  yield* run.streams.stdout.write(`Server:\t\t${server}\nAddress:\t${server}${isBusybox ? ':' : '#'}53\n\n`)
  if (answer.kind === 'no-such-name') {
    yield* run.streams.stdout.write(`** server can't find ${answer.name}: NXDOMAIN\n\n`)
    return 1
  }
  const lines = answer.records.map(({ name: full, type: kind, value }) =>
    kind === 'A'
      ? `Name:\t${full}\nAddress: ${value}\n`
      : `${full}\t${kind === 'SRV' ? 'service' : 'canonical name'} = ${value}\n`,
  )
  yield* run.streams.stdout.write(`${lines.join('')}\n`)
  return 0
}

const dig: LongProgram = function* (run) {
  const words = run.args.filter((word) => !/^[-+@]/.test(word))
  const type = words.some((word) => /^srv$/i.test(word))
    ? 'SRV'
    : words.some((word) => /^cname$/i.test(word))
      ? 'CNAME'
      : 'A'
  const name = words.find((word) => !/^(?:a|srv|cname|any|in)$/i.test(word)) ?? '.'
  const search = run.args.includes('+search')
  const asked = run.args.find((word) => word.startsWith('@'))?.slice(1)
  const answer = answerBy(asked, yield* resolveName({ name, type, search, timeoutSeconds: 15 }))
  if (answer.kind === 'timed-out') {
    yield* run.streams.stdout.write(';; connection timed out; no servers could be reached\n')
    return 9
  }
  const records = answer.kind === 'records' ? answer.records : []
  if (run.args.includes('+short')) {
    yield* run.streams.stdout.write(records.map(({ value }) => `${value}\n`).join(''))
    return 0
  }
  const status = answer.kind === 'records' ? 'NOERROR' : 'NXDOMAIN'
  const rows = records.map((one) => `${one.name}.\t30\tIN\t${one.type}\t${one.value}\n`).join('')
  yield* run.streams.stdout.write(
    `;; ->>HEADER<<- opcode: QUERY, status: ${status}\n\n;; QUESTION SECTION:\n;${name}.\t\tIN\t${type}\n\n${rows === '' ? '' : `;; ANSWER SECTION:\n${rows}\n`};; SERVER: ${answer.server}#53(${answer.server})\n`,
  )
  return 0
}

/** `nc -l` gives its input to whoever connects. The real one does so once, and goes on only with `-k`. */
function* answerAll({ streams }: Run, port: number): Task<number> {
  const text = streams.stdin instanceof OpenInput ? '' : yield* streams.stdin.rest()
  if (!(yield* listen(port, { kind: 'text', text }))) {
    yield* streams.stderr.write('nc: bind: Address already in use\n')
    return 1
  }
  yield* sleep(FOREVER)
  return 0
}

const nc: LongProgram = function* (run) {
  const options = readOptions(run.args, 'zvw:lp:nukq:s:e:', {})
  if (options.has('l')) return yield* answerAll(run, Number(options.get('p') ?? options.rest.at(-1)))
  const [host = '', port = ''] = options.rest
  const timeoutSeconds = Number(options.get('w') ?? CONNECT_SECONDS)
  const protocol = options.has('u') ? 'udp' : 'tcp'
  const answer = yield* request({ host, port: Number(port), protocol, timeoutSeconds })
  const isBusybox = yield* step(({ installed }) => installed.flavour === 'busybox')
  if (answer.kind === 'unknown-host' || answer.address === '')
    return yield* fail(
      run,
      isBusybox
        ? `bad address '${host}'`
        : `getaddrinfo for host "${host}" port ${port}: Name or service not known`,
    )
  const place = `${host} (${answer.address}:${port})`
  if (answer.kind === 'answered') {
    const text = isBusybox
      ? `${place} open\n`
      : `Connection to ${host} (${answer.address}) ${port} port [${protocol}/*] succeeded!\n`
    if (options.has('v')) yield* run.streams.stderr.write(text)
    return 0
  }
  const why = answer.kind === 'refused' ? 'Connection refused' : 'Connection timed out'
  if (isBusybox) return yield* fail(run, `${place}: ${why}`)
  return yield* fail(run, `connect to ${host} (${answer.address}) port ${port} (${protocol}) failed: ${why}`)
}

/** Undefined: the name has no address. */
function* addressOf(host: string): Task<string | undefined> {
  if (isAddress(host)) return host
  const own = yield* step(({ files }) => addressIn(files.find(HOSTS), host))
  if (own !== null) return own
  const found = yield* resolveName({ name: host, type: 'A', search: true, timeoutSeconds: 15 })
  return found.kind === 'records' ? found.records.find(({ type }) => type === 'A')?.value : undefined
}

/** The milliseconds until a computer answers a packet. Null: it does not. */
function* roundTrip(address: string, timeoutSeconds: number): Task<number | null> {
  const began = yield* step((system) => system.now)
  const answer = yield* request({ host: address, port: 0, protocol: 'udp', timeoutSeconds })
  const took = ((yield* step((system) => system.now)) - began) / 1000
  return answer.kind === 'answered' || answer.kind === 'refused' ? took : null
}

const ping: LongProgram = function* (run) {
  const options = readOptions(run.args, 'c:W:w:i:qs:46n', {})
  const [host = ''] = options.rest
  const count = Number(options.get('c') ?? Infinity)
  const address = yield* addressOf(host)
  if (address === undefined) return yield* fail(run, `bad address '${host}'`)
  yield* run.streams.stdout.write(`PING ${host} (${address}): 56 data bytes\n`)
  let received = 0
  let sent = 0
  for (; sent < count; sent++) {
    if (sent > 0) yield* sleep(seconds(1))
    const took = yield* roundTrip(address, 1)
    if (took === null) continue
    // Only IPVS reacts at the address of a Service: the node rejects all that is not for one of its ports.
    if (OF_SERVICES.test(address)) {
      yield* run.streams.stdout.write(`From ${address} icmp_seq=${sent + 1} Destination Port Unreachable\n`)
      continue
    }
    received++
    yield* run.streams.stdout.write(
      `64 bytes from ${address}: seq=${sent} ttl=62 time=${took.toFixed(3)} ms\n`,
    )
  }
  const lost = Math.round(((sent - received) / sent) * 100)
  yield* run.streams.stdout.write(
    `\n--- ${host} ping statistics ---\n${sent} packets transmitted, ${received} packets received, ${lost}% packet loss\n`,
  )
  return received > 0 ? 0 : 1
}

/** 10.96.0.0/12. */
const OF_SERVICES = /^10\.(?:9[6-9]|10\d|11[01])\./

/** Containers have their addresses in 10.0.0.0/8, behind the bridge of their machine. */
const BEHIND_BRIDGES = /^10\./

/** The router of the network that an address is in, as `ip route` names it. */
const gatewayOf = (address: string): string => address.replace(/\d+$/, '1')

/**
 * Pods of one node share a bridge. The way to others leads over the own node and theirs. Routers outside the cluster are not simulated,
 * and no computer has the address of a Service, so nobody answers there.
 */
const traceroute: LongProgram = function* (run) {
  const options = readOptions(run.args, 'm:w:q:p:f:i:nIT46', {})
  const [host = ''] = options.rest
  const address = yield* addressOf(host)
  if (address === undefined) return yield* fail(run, `bad address '${host}'`)
  const own = yield* step((system) => system.address)
  const most = Math.min(Number(options.get('m')) || 30, 255)
  const probes = Math.min(Number(options.get('q')) || 3, 10)
  const wait = Number(options.get('w')) || 3
  const { stdout } = run.streams
  yield* stdout.write(`traceroute to ${host} (${address}), ${most} hops max, 46 byte packets\n`)
  const took = OF_SERVICES.test(address) ? null : yield* roundTrip(address, wait)
  const isNear = gatewayOf(address) === gatewayOf(own) || address.startsWith('127.')
  const isBehindBridge = BEHIND_BRIDGES.test(address)
  const beyond = took !== null && isBehindBridge ? [gatewayOf(address)] : []
  const way = [...(isNear ? [] : [gatewayOf(own), ...beyond]), ...(took === null ? [] : [address])]
  const hops = took === null ? most : Math.min(most, way.length)
  for (let hop = 1; hop <= hops; hop++) {
    const place = way[hop - 1]
    if (place === undefined) yield* sleep(seconds(wait))
    const time = `  ${(((took ?? 0.1) * hop) / way.length).toFixed(3)} ms`
    const name = options.has('n') ? place : `${place} (${place})`
    yield* stdout.write(
      `${String(hop).padStart(2)}${place === undefined ? '  *'.repeat(probes) : `  ${name}${time.repeat(probes)}`}\n`,
    )
  }
  return 0
}

/** `host web`: the address of a name in a few words. */
const host: LongProgram = function* (run) {
  const [name = '', server] = run.args.filter((word) => !word.startsWith('-'))
  const answer = answerBy(server, yield* resolveName({ name, type: 'A', search: true, timeoutSeconds: 15 }))
  if (answer.kind === 'timed-out') {
    yield* run.streams.stdout.write(';; connection timed out; no servers could be reached\n')
    return 1
  }
  if (answer.kind === 'no-such-name') {
    yield* run.streams.stdout.write(`Host ${name} not found: 3(NXDOMAIN)\n`)
    return 1
  }
  const lines = answer.records.map(({ name: full, type, value }) =>
    type === 'A' ? `${full} has address ${value}\n` : `${full} is an alias for ${value}.\n`,
  )
  yield* run.streams.stdout.write(lines.join(''))
  return 0
}

const DATABASES: Readonly<Record<string, string>> = { passwd: USERS_PATH, group: GROUPS_PATH, hosts: HOSTS }

/** `getent hosts web`: what the computer itself finds for a name. Hosts come from its own file, then from DNS. */
const getent: LongProgram = function* (run) {
  const [database = '', ...keys] = run.args.filter((word) => !word.startsWith('-'))
  const isAny = database.startsWith('ahosts')
  const path = DATABASES[isAny ? 'hosts' : database]
  if (path === undefined) {
    yield* run.streams.stderr.write(`Unknown database: ${database}\n`)
    return 1
  }
  const { stdout } = run.streams
  if (path !== HOSTS) {
    const rows = yield* step(({ files }) => rowsAt(files, path))
    const found =
      keys.length === 0
        ? rows
        : rows.filter(([name = '', , id = '']) => keys.includes(name) || keys.includes(id))
    yield* stdout.write(found.map((cells) => `${cells.join(':')}\n`).join(''))
    return found.length >= keys.length ? 0 : 2
  }
  for (const name of keys) {
    const own = yield* step(({ files }) => addressIn(files.find(HOSTS), name))
    const asked =
      own === null ? yield* resolveName({ name, type: 'A', search: true, timeoutSeconds: 15 }) : null
    const record = asked?.kind === 'records' ? asked.records.find(({ type }) => type === 'A') : undefined
    const address = own ?? record?.value
    if (address === undefined) return 2
    const full = record?.name ?? name
    const kinds = isAny ? [`STREAM ${full}`, 'DGRAM  ', 'RAW    '] : [full]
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
