// A listening port. On close, clients get a short grace period to read their remaining data.
import type { Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import type { Duplex } from 'node:stream'
import type { UpgradeHandler } from './streams/upgrade.ts'

const CLOSE_GRACE_MILLIS = 500
/** Go's clients keep idle connections for 90 s. If the server closed one first, the next request on it would be lost. */
const KEEP_ALIVE_MILLIS = 120_000

export class Listener {
  private readonly server: Server
  /** Upgraded sockets are tracked separately, because `closeAllConnections` doesn't close them. */
  private readonly upgradedSockets = new Set<Duplex>()
  private boundAddress = { port: 0, address: '' }
  private state: 'closed' | 'accepting' | 'refusing' = 'closed'
  /** Listening is asynchronous, so each change of state waits for the previous one. */
  private transition = Promise.resolve()

  /** @param upgrades the handler for connection upgrades, or null if this port doesn't support them */
  constructor(server: Server, upgrades: UpgradeHandler | null) {
    this.server = server
    server.keepAliveTimeout = KEEP_ALIVE_MILLIS
    if (upgrades === null) return
    server.on('upgrade', (request, socket, head) => {
      this.upgradedSockets.add(socket)
      socket.once('close', () => this.upgradedSockets.delete(socket))
      upgrades.serve({ request, socket, head })
    })
  }

  get port(): number {
    return this.boundAddress.port
  }

  /** Rejects if the port is in use. */
  async open(port: number, address: string): Promise<void> {
    await this.listen(port, address)
    this.boundAddress = this.server.address() as AddressInfo
    this.state = 'accepting'
  }

  /**
   * If `isRefusing`, releases the port and drops all connections, as a killed process does. Otherwise listens
   * again, and rejects if the port has been taken in the meantime.
   */
  async setRefusing(isRefusing: boolean): Promise<void> {
    const nextState = isRefusing ? 'refusing' : 'accepting'
    if (this.state === 'closed' || this.state === nextState) return
    this.state = nextState
    this.transition = this.transition.then(async () => {
      if (!isRefusing) return await this.listen(this.boundAddress.port, this.boundAddress.address)
      this.server.close()
      this.dropConnections()
    })
    await this.transition
  }

  private dropConnections(): void {
    this.server.closeAllConnections()
    for (const socket of this.upgradedSockets) socket.destroy()
  }

  private listen(port: number, address: string): Promise<void> {
    const { server } = this
    return new Promise((resolve, reject) => {
      server.once('error', reject)
      server.listen(port, address, () => {
        server.off('error', reject)
        resolve()
      })
    })
  }

  async close(): Promise<void> {
    const { server } = this
    this.state = 'closed'
    await Promise.allSettled([this.transition])
    return new Promise((resolve) => {
      server.close(() => resolve())
      server.closeIdleConnections()
      setTimeout(() => this.dropConnections(), CLOSE_GRACE_MILLIS).unref()
    })
  }
}
