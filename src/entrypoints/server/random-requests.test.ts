// The server and its cluster survive random requests. `npm run test:full` sends ten thousand.
import { connect } from 'node:net'
import { expect, test } from 'vitest'
import { isFullRun } from '../../simulator/testing/sample.ts'
import { startServer } from './server.ts'
import { getJson } from './testing/client.ts'
import { RandomRequests } from './testing/random-requests.ts'

const CONNECTIONS = isFullRun ? 500 : 40
const REQUESTS_PER_CONNECTION = 20
const CONCURRENCY = 10

/**
 * Pipelines `requests`, and sends `finalRequest` after their responses have arrived. Returns the number of
 * responses.
 */
function sendPipelined(
  port: number,
  requests: readonly string[],
  finalRequest: string,
  waitsForAll: boolean,
): Promise<number> {
  return new Promise((resolve) => {
    let responseCount = 0
    const socket = connect(port, '127.0.0.1')
    socket.on('error', () => {})
    socket.on('close', () => resolve(responseCount))
    socket.on('data', (data) => {
      responseCount += data.toString('latin1').split('HTTP/1.1 ').length - 1
      // Some clients disconnect before all responses have arrived.
      if (responseCount > requests.length || !waitsForAll) socket.destroy()
      else if (responseCount === requests.length) socket.end(finalRequest)
    })
    socket.write(requests.join(''))
  })
}

test.each(['url', 'control'] as const)(
  'random requests to the %s endpoint do not crash the server',
  async (address) => {
    const server = await startServer({ scenario: 'lab', nodes: 1, etcd: 1, port: 0, speed: 0 })
    const { host, port } = new URL(server[address])
    const random = new RandomRequests(host, 1)
    let responseCount = 0
    const runClient = async (): Promise<void> => {
      for (let remaining = CONNECTIONS / CONCURRENCY; remaining > 0; remaining--) {
        const requests = Array.from({ length: REQUESTS_PER_CONNECTION - 1 }, () => random.next())
        const receivedCount = await sendPipelined(
          Number(port),
          requests,
          random.finalRequest(),
          random.randomInt(20) > 0,
        )
        responseCount += receivedCount
      }
    }
    await Promise.all(Array.from({ length: CONCURRENCY }, runClient))
    expect(responseCount).toBeGreaterThan(CONNECTIONS * REQUESTS_PER_CONNECTION * 0.8)
    expect(await getJson(`${server.url}/api/v1/nodes`)).toMatchObject({ kind: 'NodeList' })
    server.close()
    await server.closed
  },
)
