// Implements `tcpdump`, which prints simulated packets as they occur. Only the first packet of each request
// and its reply are simulated. Output is always numeric, as with `-n`.

import type { CapturedTraversal } from '../../../cluster/node/machine/machine-calls.ts'
import type { Options } from '../../../linux/shell/options.ts'
import { strftime } from '../../../linux/shell/programs/dates/strftime.ts'
import { Interrupted, sleep } from '../../../linux/shell/system.ts'
import type { Micros } from '../../../simulator/micros.ts'
import { seconds } from '../../../simulator/micros.ts'
import type { Task } from '../../../simulator/task.ts'
import { getCapturedFrames } from '../frames.ts'
import type { NetworkNamespace } from '../namespace.ts'
import { queryNetworkStack } from '../namespace.ts'
import { formatPacketRows } from '../print/tcpdump.ts'
import { parseCaptureFilter } from './capture-filter.ts'
import type { NetworkTool, ToolCall } from './network-tool.ts'
import { joinRows, NetworkToolError, parseOptionsStrict } from './network-tool.ts'

/**
 * The delay after each nonempty batch. It lets packets accumulate, so that capturing on a busy machine takes
 * few messages.
 */
const BATCH_MICROS = seconds(0.2)
/**
 * The maximum number of traversals (trips of a packet through the machine) per capture. A task retains every
 * response that it receives, so a capture that is left running must eventually stop.
 */
const MAX_TRAVERSALS = 20_000

const formatTimestamp = (at: Micros): string =>
  `${strftime('%T', at)}.${String(at % 1_000_000).padStart(6, '0')} `

/** The devices that are up, with the default first. */
const listCaptureDevices = ({ devices }: NetworkNamespace): string[] => [
  ...devices.flatMap(({ name, kind }) => (kind === 'loopback' || kind === 'dummy' ? [] : name)),
  'any',
  'lo',
]

/** @param requestedDevice a device name, or its 1-based number in the output of `tcpdump -D` */
function chooseDevice(namespace: NetworkNamespace, requestedDevice = '1'): string {
  const deviceName = listCaptureDevices(namespace).find(
    (name, i) => requestedDevice === name || requestedDevice === String(i + 1),
  )
  if (deviceName !== undefined) return deviceName
  const exists = namespace.devices.some(({ name }) => name === requestedDevice)
  throw new NetworkToolError(
    `tcpdump: ${requestedDevice}: ${exists ? 'That device is not up' : 'No such device exists'}`,
  )
}

/** Returns one formatted string for each packet that matches the filter. */
type PacketFormatter = (captured: CapturedTraversal) => string[]

function createPacketFormatter(
  { port, tables }: NetworkNamespace,
  requestedDevice: string,
  options: Options,
): PacketFormatter {
  const matchesFilter = parseCaptureFilter(options.operands.join(' '))
  const isAny = requestedDevice === 'any'
  return ({ at, passage: traversal }) =>
    getCapturedFrames(traversal, port)
      // Capturing on `any` doesn't enable promiscuous mode, so the bridge device doesn't report the frames
      // that it only switches (direction `P`).
      .filter(({ device, direction }) =>
        isAny ? device !== tables.machine.bridge || direction !== 'P' : device === requestedDevice,
      )
      .filter(({ packet }) => matchesFilter(packet))
      .map(({ device, direction, packet }) => {
        const devicePrefix = isAny ? `${device.padEnd(5)} ${direction.padEnd(3)} ` : ''
        return (
          (options.has('t') ? '' : formatTimestamp(at)) +
          devicePrefix +
          joinRows(formatPacketRows(packet, traversal))
        )
      })
}

function* nextBatch(from: number | null) {
  const batch = yield* queryNetworkStack({ method: 'Capture', from })
  if (batch === undefined) throw new NetworkToolError('tcpdump: pcap_loop: The interface disappeared')
  return batch
}

interface Counts {
  captured: number
  dropped: number
}

function* capture(
  { streams }: ToolCall,
  start: number,
  formatPackets: PacketFormatter,
  limit: number,
  counts: Counts,
): Task<void> {
  for (let from = start; from - start < MAX_TRAVERSALS; ) {
    const { passages: traversals, next } = yield* nextBatch(from)
    const formattedPackets = traversals.flatMap(formatPackets).slice(0, limit - counts.captured)
    counts.captured += formattedPackets.length
    counts.dropped += Math.max(0, next - from - traversals.length)
    from = next
    if (formattedPackets.length > 0) yield* streams.stdout.write(formattedPackets.join(''))
    if (counts.captured === limit) return
    if (traversals.length > 0) yield* sleep(BATCH_MICROS)
  }
  yield* streams.stderr.write(`tcpdump: a capture ends here after ${MAX_TRAVERSALS} packets on the machine\n`)
}

const formatPacketCount = (count: number): string => `${count} packet${count === 1 ? '' : 's'}`

export const tcpdump: NetworkTool = function* (call) {
  const { namespace, streams } = call
  const options = parseOptionsStrict(call, 'i:c:ntls:D', { interface: 'i', 'list-interfaces': 'D' })
  if (options.has('D'))
    return yield* streams.stdout.write(
      joinRows(listCaptureDevices(namespace).map((name, i) => `${i + 1}.${name} [Up, Running]`)),
    )
  const limit = Math.floor(Number(options.get('c') ?? Number.POSITIVE_INFINITY))
  if (Number.isNaN(limit) || limit <= 0)
    throw new NetworkToolError(`tcpdump: invalid packet count ${options.get('c')}`)
  const device = chooseDevice(namespace, options.get('i'))
  const formatPackets = createPacketFormatter(namespace, device, options)
  const { next } = yield* nextBatch(null)
  const link = device === 'any' ? 'LINUX_SLL2 (Linux cooked v2)' : 'EN10MB (Ethernet)'
  yield* streams.stderr.write(
    joinRows([
      'tcpdump: Vitrine simulates only the first packet of each request, and its reply',
      `listening on ${device}, link-type ${link}, snapshot length 262144 bytes`,
    ]),
  )
  const counts = { captured: 0, dropped: 0 }
  try {
    yield* capture(call, next, formatPackets, limit, counts)
  } catch (error) {
    if (!(error instanceof Interrupted)) throw error
  }
  const { captured, dropped } = counts
  yield* streams.stderr.write(
    joinRows([
      `${formatPacketCount(captured)} captured`,
      `${formatPacketCount(captured + dropped)} received by filter`,
      `${formatPacketCount(dropped)} dropped by kernel`,
    ]),
  )
}
