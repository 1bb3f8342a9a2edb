// Serves a build like a typical static host (HTTP/1.1, gzip, immutable assets) over a simulated link. The
// server does the throttling, because the browser would give each worker a link of its own.

import { readFileSync, statSync } from 'node:fs'
import type { ServerResponse } from 'node:http'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { extname, join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { gzipSync } from 'node:zlib'
import { contentTypes } from '../../e2e/static-host.ts'

export interface Link {
  readonly bitsPerSecond: number
  readonly latencyMillis: number
}

export const LINKS = {
  local: { bitsPerSecond: Number.POSITIVE_INFINITY, latencyMillis: 0 },
  slow: { bitsPerSecond: 1_600_000, latencyMillis: 150 },
} as const satisfies Record<string, Link>

/** The times are values of `performance.now()`. */
export interface Download {
  readonly path: string
  readonly startedAt: number
  lastByteAt: number
  bytes: number
}

interface Transfer {
  readonly download: Download
  readonly body: Buffer
  readonly response: ServerResponse
}

const PACKET_BYTES = 1460
const TICK_MILLIS = 5

// cache: compression would otherwise be part of every measurement.
const compressedFiles = new Map<string, Buffer>()

export function readCompressed(file: string): Buffer {
  const body = compressedFiles.get(file) ?? gzipSync(readFileSync(file))
  compressedFiles.set(file, body)
  return body
}

/** Returns a function that starts a transfer. Concurrent transfers take turns, one packet at a time. */
function shareBandwidth(bitsPerSecond: number): (transfer: Transfer) => void {
  const packetBytes = Number.isFinite(bitsPerSecond) ? PACKET_BYTES : Number.POSITIVE_INFINITY
  const queue: Transfer[] = []
  const drain = async (): Promise<void> => {
    let busyUntil = performance.now()
    for (let transfer = queue[0]; transfer !== undefined; transfer = queue[0]) {
      const { download, body, response } = transfer
      const packet = body.subarray(download.bytes, download.bytes + packetBytes)
      busyUntil += (packet.length * 8000) / bitsPerSecond
      while (performance.now() < busyUntil) await sleep(TICK_MILLIS)
      queue.shift()
      if (response.destroyed) continue
      response.write(packet)
      download.bytes += packet.length
      download.lastByteAt = performance.now()
      if (download.bytes < body.length) queue.push(transfer)
      else response.end()
    }
  }
  return (transfer) => {
    if (queue.push(transfer) === 1) void drain()
  }
}

/** @param options.refusesPrefetches true to serve only what the page asks for because it needs it */
export async function serveOverLink(dist: string, link: Link, { refusesPrefetches = false } = {}) {
  const downloads: Download[] = []
  const send = shareBandwidth(link.bitsPerSecond)
  const server = createServer(async ({ url = '', headers }, response) => {
    if (refusesPrefetches && headers.purpose === 'prefetch') return response.writeHead(503).end()
    const path = new URL(url, 'http://host').pathname.slice(1) || 'index.html'
    const download = { path, startedAt: performance.now(), lastByteAt: Number.NaN, bytes: 0 }
    downloads.push(download)
    if (link.latencyMillis > 0) await sleep(link.latencyMillis)
    const file = join(dist, path)
    const stats = statSync(file, { throwIfNoEntry: false })
    if (stats?.isFile() !== true) return response.writeHead(404).end()
    const etag = `"${stats.mtimeMs}"`
    if (headers['if-none-match'] === etag) return response.writeHead(304).end()
    const body = readCompressed(file)
    response.writeHead(200, {
      'Content-Type': contentTypes[extname(file)] ?? 'text/plain',
      'Content-Encoding': 'gzip',
      'Content-Length': body.length,
      'Cache-Control': path.startsWith('assets/') ? 'public, max-age=31536000, immutable' : 'no-cache',
      ETag: etag,
    })
    send({ download, body, response })
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`,
    downloads,
    countKilobytes: (): number => Math.round(downloads.reduce((sum, { bytes }) => sum + bytes, 0) / 1000),
    close(): void {
      server.close()
      server.closeAllConnections()
    },
  }
}
