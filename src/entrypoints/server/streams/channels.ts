// The channels between a client and a command in a container: stdin, stdout, stderr and the exit status. Over
// a WebSocket, each message starts with its channel number. Over SPDY, each channel is a stream.
import type { WebSocket } from 'ws'
import type { Status } from '../../../cluster/api/status.ts'
import type { SpdyStream } from './spdy.ts'

export interface Channels {
  write(output: 'stdout' | 'stderr', bytes: Uint8Array): void
  /** Sends the command's final status and closes the channels. */
  end(status: Status): void
}

export interface ClientListener {
  /** Called with the client's input, or with null when the client closes stdin. */
  onStdin(bytes: Buffer | null): void
  onDisconnect(): void
}

const WEBSOCKET_NORMAL_CLOSURE = 1000
const CHANNEL_IDS = { stdin: 0, stdout: 1, stderr: 2, error: 3, closed: 255 } as const

/** `v5` can close stdin separately, while older versions can only close the whole connection. */
export const WEBSOCKET_PROTOCOLS: readonly string[] = ['v5.channel.k8s.io', 'v4.channel.k8s.io']

export function createWebSocketChannels(socket: WebSocket, client: ClientListener): Channels {
  socket.on('message', (data: Buffer) => {
    const [channel] = data
    if (channel === CHANNEL_IDS.stdin) client.onStdin(data.subarray(1))
    else if (channel === CHANNEL_IDS.closed && data[1] === CHANNEL_IDS.stdin) client.onStdin(null)
  })
  socket.once('close', () => client.onDisconnect())
  const send = (channel: number, bytes: Uint8Array): void =>
    socket.send(Buffer.concat([Buffer.from([channel]), bytes]))
  return {
    write: (output, bytes) => send(CHANNEL_IDS[output], bytes),
    end(status) {
      send(CHANNEL_IDS.error, Buffer.from(JSON.stringify(status)))
      socket.close(WEBSOCKET_NORMAL_CLOSURE)
    },
  }
}

export const SPDY_PROTOCOL = 'v4.channel.k8s.io'

/** @param streams the streams by their `streamtype` header */
export function createSpdyChannels(
  streams: ReadonlyMap<string, SpdyStream>,
  client: ClientListener,
): Channels {
  const stdin = streams.get('stdin')
  stdin?.on('data', (bytes: Buffer) => client.onStdin(bytes))
  stdin?.once('end', () => client.onStdin(null))
  return {
    write: (output, bytes) => void streams.get(output)?.write(bytes),
    end(status) {
      streams.get('error')?.end(JSON.stringify(status))
      for (const name of ['stdout', 'stderr', 'stdin']) streams.get(name)?.end()
    },
  }
}
