// `ping` and `traceroute`. Both send ICMP echo requests and print the replies.

import { micros, seconds } from '../../../simulator/micros.ts'
import type { Task } from '../../../simulator/task.ts'
import { HOSTS_PATH, lookUpHostAddress } from '../../files/hosts-file.ts'
import { INITIAL_TTL } from '../../network/packet.ts'
import { isIpv4Address } from '../../sockets/internet.ts'
import type { NetworkRequest, NetworkResponse } from '../../sockets/requests.ts'
import { parseOptions } from '../options.ts'
import type { LongProgram } from '../program.ts'
import { request, resolveName, sleep, step } from '../system.ts'
import { fail } from './web-requests.ts'

export const DNS_TIMEOUT_SECONDS = 15
const DEFAULT_PAYLOAD_BYTES = 56
const ICMP_HEADER_BYTES = 8
const IP_HEADER_BYTES = 20

/** Resolves a host through `/etc/hosts`, then DNS. Returns undefined if it has no address. */
export function* resolveHost(host: string): Task<string | undefined> {
  if (isIpv4Address(host)) return host
  const hostsFileAddress = yield* step(({ files }) => lookUpHostAddress(files.find(HOSTS_PATH), host))
  if (hostsFileAddress !== null) return hostsFileAddress
  const response = yield* resolveName({
    name: host,
    type: 'A',
    search: true,
    timeoutSeconds: DNS_TIMEOUT_SECONDS,
  })
  return response.kind === 'records' ? response.records.find(({ type }) => type === 'A')?.value : undefined
}

function* sendEcho(
  probe: Pick<NetworkRequest, 'host' | 'ttl' | 'echo' | 'timeoutSeconds'>,
): Task<{ readonly response: NetworkResponse; readonly millis: number }> {
  const startedAt = yield* step((system) => system.now)
  const response = yield* request({ ...probe, port: 0, protocol: 'icmp' })
  return { response, millis: ((yield* step((system) => system.now)) - startedAt) / 1000 }
}

/** Prints in the format of BusyBox or iputils, depending on the image. */
export const ping: LongProgram = function* (run) {
  const options = parseOptions(run.args, 'c:W:w:i:qs:t:M:I:46n', {})
  const [host = ''] = options.operands
  // One packet is sent per second, so the deadline in seconds (`-w`) also limits the count.
  const count = Math.min(Number(options.get('c')) || Infinity, Number(options.get('w')) || Infinity)
  const isBusybox = yield* step(({ installed }) => installed.flavor === 'busybox')
  const address = yield* resolveHost(host)
  if (address === undefined)
    return yield* fail(
      run,
      isBusybox ? `bad address '${host}'` : `${host}: Name or service not known`,
      isBusybox ? 1 : 2,
    )
  const { stdout } = run.streams
  const bytes = Number(options.get('s')) || DEFAULT_PAYLOAD_BYTES
  const packetBytes = bytes + (ICMP_HEADER_BYTES + IP_HEADER_BYTES)
  yield* stdout.write(
    `PING ${host} (${address})${isBusybox ? `: ${bytes} data bytes` : ` ${bytes}(${packetBytes}) bytes of data.`}\n`,
  )
  const id = yield* step(({ now }) => now % 2 ** 16)
  const ttl = Number(options.get('t')) || INITIAL_TTL
  const mayFragment = options.get('M') !== 'do'
  let received = 0
  for (let sent = 1; sent <= count; sent++) {
    const sequence = isBusybox ? sent - 1 : sent
    const { response, millis } = yield* sendEcho({
      host: address,
      ttl,
      echo: { id, sequence, bytes, mayFragment },
      timeoutSeconds: 1,
    })
    let line = ''
    if (response.kind === 'answered') {
      received++
      const sequenceField = `${isBusybox ? '' : 'icmp_'}seq=${sequence}`
      line = `${bytes + ICMP_HEADER_BYTES} bytes from ${address}: ${sequenceField} ttl=${response.ttl ?? INITIAL_TTL} time=${millis.toFixed(3)} ms\n`
    } else if (response.kind === 'refused' && response.errno !== undefined)
      yield* fail(run, `local error: ${response.errno}`)
    else if (response.kind === 'refused') {
      // `expiredAt` is the address of the router at which the TTL reached zero.
      const error =
        response.expiredAt === undefined ? 'Destination Port Unreachable' : 'Time to live exceeded'
      line = `From ${response.expiredAt ?? address} icmp_seq=${sent} ${error}\n`
    }
    if (line !== '' && !options.has('q')) yield* stdout.write(line)
    if (sent < count) yield* sleep(micros(Math.max(0, Math.round(seconds(1) - millis * 1000))))
  }
  const lossText = `${Math.round(((count - received) / count) * 100)}% packet loss`
  const summary = isBusybox
    ? `packets received, ${lossText}`
    : `received, ${lossText}, time ${(count - 1) * 1000}ms`
  yield* stdout.write(
    `\n--- ${host} ping statistics ---\n${count} packets transmitted, ${received} ${summary}\n`,
  )
  return received > 0 ? 0 : 1
}

/**
 * Only the simulated machines act as routers. One packet is sent per hop, and its result is repeated for
 * every probe.
 */
export const traceroute: LongProgram = function* (run) {
  const options = parseOptions(run.args, 'm:w:q:p:f:i:nIT46', {})
  const [host = ''] = options.operands
  const address = yield* resolveHost(host)
  if (address === undefined) return yield* fail(run, `bad address '${host}'`)
  const maxTtl = Math.min(Number(options.get('m')) || 30, 255)
  const probes = Math.min(Number(options.get('q')) || 3, 10)
  const { stdout } = run.streams
  yield* stdout.write(`traceroute to ${host} (${address}), ${maxTtl} hops max, 46 byte packets\n`)
  for (let ttl = 1; ttl <= maxTtl; ttl++) {
    const { response, millis } = yield* sendEcho({
      host: address,
      ttl,
      timeoutSeconds: Number(options.get('w')) || 3,
    })
    const router = response.kind === 'refused' ? response.expiredAt : undefined
    const hopAddress = router ?? address
    const name = options.has('n') ? hopAddress : `${hopAddress} (${hopAddress})`
    const hasTimedOut = response.kind === 'timed-out'
    const results = hasTimedOut
      ? '  *'.repeat(probes)
      : `  ${name}${`  ${millis.toFixed(3)} ms`.repeat(probes)}`
    yield* stdout.write(`${String(ttl).padStart(2)}${results}\n`)
    if (!hasTimedOut && router === undefined) break
  }
  return 0
}
