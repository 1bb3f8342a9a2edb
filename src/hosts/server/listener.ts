// A port at which the server listens. Closing it gives clients a moment to read their last data.
import type { Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import type { Duplex } from 'node:stream'
import type { Upgrades } from './streams/upgrade.ts'

const FAREWELL_MILLIS = 500
/** Go's clients keep idle connections for 90 s. If the server closed one first, the next request on it would be lost. */
const IDLE_MILLIS = 120_000

export class Listener {
  private readonly server: Server
  /** Sockets that no longer speak HTTP. The server doesn't close them. */
  private readonly upgraded = new Set<Duplex>()

  /** @param upgrades null: no streams are served here */
  constructor(server: Server, upgrades: Upgrades | null) {
    this.server = server
    server.keepAliveTimeout = IDLE_MILLIS
    if (upgrades === null) return
    server.on('upgrade', (request, socket, head) => {
      this.upgraded.add(socket)
      socket.once('close', () => this.upgraded.delete(socket))
      upgrades.serve({ request, socket, head })
    })
  }

  get port(): number {
    return (this.server.address() as AddressInfo).port
  }

  /** Rejects if the port is in use. */
  open(port: number, address: string): Promise<void> {
    const { server } = this
    return new Promise((resolve, reject) => {
      server.once('error', reject)
      server.listen(port, address, () => {
        server.off('error', reject)
        resolve()
      })
    })
  }

  close(): Promise<void> {
    const { server, upgraded } = this
    return new Promise((resolve) => {
      server.close(() => resolve())
      server.closeIdleConnections()
      setTimeout(() => {
        server.closeAllConnections()
        for (const socket of upgraded) socket.destroy()
      }, FAREWELL_MILLIS).unref()
    })
  }
}
