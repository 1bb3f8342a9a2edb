// Upgrades HTTP connections to streams for `exec`, `attach` and `port-forward`. Newer clients request a
// WebSocket and older ones SPDY. kubectl's port-forward tunnels SPDY through a WebSocket.

import type { IncomingMessage } from 'node:http'
import { STATUS_CODES } from 'node:http'
import { Duplex } from 'node:stream'
import type { WebSocket } from 'ws'
import { createWebSocketStream, WebSocketServer } from 'ws'
import type { Status } from '../../../cluster/api/status.ts'
import { badRequest, isStatus, serviceUnavailable } from '../../../cluster/api/status.ts'
import type { ExternalRequest } from '../../../session/input/external-request.ts'
import { LIMITS } from '../../../session/input/limits.ts'
import type { Authenticator } from '../access/callers.ts'
import { screenRequest } from '../access/request-gate.ts'
import type { ServerClock } from '../clock.ts'
import type { Cluster } from '../cluster.ts'
import type { ApiContext } from '../kubernetes-api.ts'
import { getRejectionReason } from '../loopback.ts'
import { readRequest } from '../read-request.ts'
import {
  createSpdyChannels,
  createWebSocketChannels,
  SPDY_PROTOCOL,
  WEBSOCKET_PROTOCOLS,
} from './channels.ts'
import type { PodLocation } from './port-forward.ts'
import { PortForward } from './port-forward.ts'
import type { StreamEndpoint } from './remote-command.ts'
import { RemoteCommand } from './remote-command.ts'
import type { SpdyStream } from './spdy.ts'
import { SpdyConnection } from './spdy.ts'

const STREAMING_PATH = /^\/api\/v1\/namespaces\/[^/]+\/pods\/[^/]+\/(exec|attach|portforward)$/
const PORT_FORWARD_PROTOCOL = 'portforward.k8s.io'
const TUNNEL_PROTOCOL = `SPDY/3.1+${PORT_FORWARD_PROTOCOL}`

interface Connection {
  readonly request: IncomingMessage
  readonly socket: Duplex
  /** The bytes that arrived after the request headers. */
  readonly head: Buffer
}

export class UpgradeHandler {
  private readonly cluster: Cluster
  private readonly clock: ServerClock
  private readonly identify: Authenticator
  private readonly webSocketServer = new WebSocketServer({
    noServer: true,
    maxPayload: LIMITS.body,
    handleProtocols: (clientProtocols) =>
      WEBSOCKET_PROTOCOLS.find((protocol) => clientProtocols.has(protocol)) ?? false,
  })

  constructor({ cluster, clock, identify }: ApiContext) {
    this.cluster = cluster
    this.clock = clock
    this.identify = identify
    this.webSocketServer.on('headers', (headers, request) => {
      if (isTunnel(request)) headers.push(`Sec-WebSocket-Protocol: ${TUNNEL_PROTOCOL}`)
    })
  }

  serve(connection: Connection): void {
    const { request, socket } = connection
    socket.on('error', () => {})
    const rejection = getRejectionReason(request)
    if (rejection !== null)
      return rejectUpgrade(socket, { ...badRequest(rejection), reason: 'Forbidden', code: 403 })
    const parsedRequest = readRequest(request, this.identify(request))
    if ('status' in parsedRequest) return rejectUpgrade(socket, parsedRequest)
    const [, subresource] = STREAMING_PATH.exec(parsedRequest.path) ?? []
    const protocol = String(request.headers.upgrade).toLowerCase()
    if (subresource === undefined || (protocol !== 'websocket' && protocol !== 'spdy/3.1'))
      return rejectUpgrade(socket, badRequest(`there is no ${protocol} at ${parsedRequest.path}`))
    const decision = screenRequest(this.cluster, { ...parsedRequest, method: 'POST' })
    if (decision.type === 'reject') return rejectUpgrade(socket, decision.status)
    if (subresource === 'portforward')
      this.servePortForward(connection, { ...parsedRequest, method: 'POST', query: {} })
    else this.serveRemoteCommand(connection, parsedRequest)
  }

  private serveRemoteCommand(connection: Connection, parsedRequest: ExternalRequest): void {
    const { url = '' } = connection.request
    // The query has one `command` parameter per argument.
    const command = new URLSearchParams(url.split('?')[1]).getAll('command')
    const apiRequest: ExternalRequest = {
      ...parsedRequest,
      method: 'POST',
      body: JSON.stringify({ command }),
    }
    const remoteCommand = new RemoteCommand(
      this.cluster,
      this.clock,
      this.createEndpoint(connection, parsedRequest.query),
      isFlagSet(parsedRequest.query.tty),
    )
    remoteCommand.start(() => this.cluster.sendRequest(apiRequest, remoteCommand))
  }

  private createEndpoint(connection: Connection, query: ExternalRequest['query']): StreamEndpoint {
    const { socket } = connection
    return {
      reject: (status) => rejectUpgrade(socket, status),
      open: (client) =>
        new Promise((resolve) => {
          if (isWebSocket(connection))
            return this.upgradeToWebSocket(connection, (webSocket) =>
              resolve(createWebSocketChannels(webSocket, client)),
            )
          const requiredStreams = [
            'error',
            ...['stdin', 'stdout', 'stderr'].filter((name) => isFlagSet(query[name])),
          ]
          const streams = new Map<string, SpdyStream>()
          socket.once('close', () => client.onDisconnect())
          this.upgradeToSpdy(connection, SPDY_PROTOCOL, (stream) => {
            const { streamtype = '' } = stream.headers
            streams.set(streamtype, stream)
            // Don't wait for the terminal resize stream, which may be opened later.
            if (requiredStreams.includes(streamtype) && requiredStreams.every((name) => streams.has(name)))
              resolve(createSpdyChannels(streams, client))
          })
        }),
    }
  }

  private servePortForward(connection: Connection, apiRequest: ExternalRequest): void {
    const { socket } = connection
    const noop = (): void => {}
    const onConnectionError = (reason: string): void => rejectUpgrade(socket, serviceUnavailable(reason))
    this.clock.perform(() =>
      this.cluster.sendRequest(apiRequest, {
        onWatchEvent: noop,
        onStreamPart: noop,
        onEnd: noop,
        onConnectionError,
        onResponse: ({ body }) => {
          if (isStatus(body)) return rejectUpgrade(socket, body)
          this.openPorts(connection, new PortForward(this.cluster, this.clock, body as PodLocation))
        },
      }),
    )
  }

  private openPorts(connection: Connection, portForward: PortForward): void {
    const onStream = (stream: SpdyStream): void => portForward.handleStream(stream)
    if (!isWebSocket(connection)) return this.upgradeToSpdy(connection, PORT_FORWARD_PROTOCOL, onStream)
    this.upgradeToWebSocket(connection, (socket) => {
      if (isTunnel(connection.request))
        void new SpdyConnection(createWebSocketStream(socket), onStream).serve()
      else forwardOverChannels(socket, parsePorts(connection.request.url), portForward)
    })
  }

  private upgradeToWebSocket(
    { request, socket, head }: Connection,
    onOpen: (socket: WebSocket) => void,
  ): void {
    // The `ws` library rejects protocol names that contain a slash.
    if (isTunnel(request)) delete request.headers['sec-websocket-protocol']
    this.webSocketServer.handleUpgrade(request, socket, head, (webSocket) => {
      webSocket.on('error', () => webSocket.terminate())
      onOpen(webSocket)
    })
  }

  private upgradeToSpdy(
    { socket, head }: Connection,
    protocol: string,
    onStream: (stream: SpdyStream) => void,
  ): void {
    socket.write(
      `HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: SPDY/3.1\r\nX-Stream-Protocol-Version: ${protocol}\r\n\r\n`,
    )
    if (head.length > 0) socket.unshift(head)
    void new SpdyConnection(socket, onStream).serve()
  }
}

/**
 * Returns true if the client requests SPDY over a WebSocket. Checks the raw headers, because
 * `upgradeToWebSocket` deletes the parsed `Sec-WebSocket-Protocol` header.
 */
const isTunnel = ({ rawHeaders }: IncomingMessage): boolean =>
  rawHeaders.some((value) => value.split(/\s*,\s*/).includes(TUNNEL_PROTOCOL))

const isWebSocket = ({ request }: Connection): boolean =>
  String(request.headers.upgrade).toLowerCase() === 'websocket'

const parsePorts = (url = ''): readonly number[] =>
  new URLSearchParams(url.split('?')[1])
    .getAll('ports')
    .flatMap((ports) => ports.split(','))
    .map(Number)
    .filter((port) => port > 0 && port < 65_536)

const isFlagSet = (value: string | undefined): boolean => value === 'true' || value === '1'

function rejectUpgrade(socket: Duplex, status: Status): void {
  const { code = 500 } = status
  const body = JSON.stringify(status)
  socket.end(
    `HTTP/1.1 ${code} ${STATUS_CODES[code] ?? ''}\r\nConnection: close\r\nContent-Type: application/json\r\nContent-Length: ${Buffer.byteLength(body)}\r\n\r\n${body}`,
  )
}

/**
 * Serves `port-forward` to client libraries that don't support SPDY. They open a WebSocket with one data
 * channel and one error channel for each port.
 */
function forwardOverChannels(socket: WebSocket, ports: readonly number[], forward: PortForward): void {
  const streams = ports.map((port, i) => {
    const [dataChannel, errorChannel] = [2 * i, 2 * i + 1]
    const send = (channel: number, bytes: Buffer): void =>
      socket.send(Buffer.concat([Buffer.from([channel]), bytes]))
    const stream = new Duplex({
      read() {},
      write(chunk: Buffer, _encoding, done) {
        send(dataChannel, chunk)
        done()
      },
    })
    stream.on('error', () => {})
    // The first message on each channel is the port number.
    const portBytes = Buffer.alloc(2)
    portBytes.writeUInt16LE(port)
    for (const channel of [dataChannel, errorChannel]) send(channel, portBytes)
    forward.connect(stream, port, (message) => send(errorChannel, Buffer.from(message)))
    return stream
  })
  socket.on('message', (message: Buffer) => {
    const [channel = 0] = message
    if (channel % 2 === 0) streams[channel / 2]?.push(message.subarray(1))
  })
  socket.once('close', () => {
    for (const stream of streams) stream.destroy()
  })
}
