// Starts the `vitrine serve` server in this process. Its clock is paused, and only moves to serve requests or
// through `advance`.
import type { MachineOptions } from '../../cluster/api/machine-options.ts'
import { loadAllCode } from '../backend/lazy-code.ts'
import { startServer } from '../server/server.ts'
import { ApiClient } from './api-client.ts'

export interface SimulatedCluster {
  readonly api: ApiClient
  /** A client of the control API. */
  readonly control: ApiClient
  /** Advances the clock by a duration such as `40s`. */
  advance(duration: string): Promise<void>
  /** Rejects if an exception has ended the simulation. */
  stop(): Promise<void>
}

export async function startSimulatedCluster(
  nodes: number,
  machines: MachineOptions = {},
  seed = 1,
): Promise<SimulatedCluster> {
  await loadAllCode()
  const server = await startServer({ scenario: 'lab', nodes, machines, etcd: 1, seed, speed: 0, port: 0 })
  // Suppress the unhandled rejection. `stop` reports the failure instead.
  server.closed.catch(() => {})
  const control = new ApiClient(server.control)
  return {
    api: new ApiClient(server.url),
    control,
    async advance(duration) {
      await control.requestOrThrow('POST', '/clock', { body: { advance: duration } })
    },
    stop() {
      server.close()
      return server.closed
    },
  }
}
