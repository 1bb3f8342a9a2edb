// The subset of SPDY/3.1 that kubectl uses: multiple client-initiated streams over one connection. Flow
// control, priorities and server-initiated streams are not implemented.
import { Duplex } from 'node:stream'
import type { Headers } from './spdy-headers.ts'
import { encodeEmptyHeaders, HeaderReader, uint32 } from './spdy-headers.ts'

/** The first 16 bits of a control frame: the control bit and version 3. */
const CONTROL_FRAME_PREFIX = 0x8003
const FRAME_TYPE = { synStream: 1, synReply: 2, rstStream: 3, ping: 6 }
const NO_FLAGS = 0
const FIN = 1
const RST_STATUS_CANCEL = 5
const FRAME_HEADER_BYTES = 8
/** Clients normally write 32 KiB at a time. */
const MAX_FRAME_BYTES = 4 * 1024 * 1024

/** One SPDY stream. Reading returns the client's data, and writing sends data to the client. */
export class SpdyStream extends Duplex {
  readonly headers: Headers
  private readonly id: number
  private readonly connection: SpdyConnection

  constructor(connection: SpdyConnection, id: number, headers: Headers) {
    super()
    this.connection = connection
    this.id = id
    this.headers = headers
  }

  override _read(): void {}

  override _write(chunk: Buffer, _encoding: BufferEncoding, done: () => void): void {
    this.connection.sendData(this.id, NO_FLAGS, chunk)
    done()
  }

  override _final(done: () => void): void {
    this.connection.sendData(this.id, FIN, Buffer.alloc(0))
    done()
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    if (!this.writableFinished)
      this.connection.sendControl(FRAME_TYPE.rstStream, NO_FLAGS, uint32(this.id), uint32(RST_STATUS_CANCEL))
    done(error)
  }
}

export class SpdyConnection {
  private readonly socket: Duplex
  private readonly onStream: (stream: SpdyStream) => void
  private readonly streams = new Map<number, SpdyStream>()
  private readonly headerReader = new HeaderReader()
  private hasReplied = false
  private isClosed = false

  constructor(socket: Duplex, onStream: (stream: SpdyStream) => void) {
    this.socket = socket
    this.onStream = onStream
    socket.on('error', () => {})
  }

  /** Serves the connection until either side closes it. */
  async serve(): Promise<void> {
    let buffer = Buffer.alloc(0)
    try {
      for await (const chunk of this.socket as AsyncIterable<Buffer>) {
        buffer = Buffer.concat([buffer, chunk])
        for (let end = findFrameEnd(buffer); end <= buffer.length; end = findFrameEnd(buffer)) {
          this.handleFrame(buffer.subarray(0, FRAME_HEADER_BYTES), buffer.subarray(FRAME_HEADER_BYTES, end))
          buffer = buffer.subarray(end)
        }
      }
    } catch {
      // The client has disconnected, or uses another protocol.
      this.socket.destroy()
    } finally {
      this.isClosed = true
      for (const stream of this.streams.values()) stream.destroy()
    }
  }

  private handleFrame(header: Buffer, body: Buffer): void {
    const flags = header.readUInt8(4)
    const isDataFrame = header.readUInt16BE(0) !== CONTROL_FRAME_PREFIX
    if (isDataFrame) return this.handleData(header.readUInt32BE(0), flags, body)
    switch (header.readUInt16BE(2)) {
      case FRAME_TYPE.synStream: {
        const id = body.readUInt32BE(0)
        // The header block follows 10 bytes of stream IDs and priority.
        const stream = new SpdyStream(this, id, this.headerReader.read(body.subarray(10)))
        stream.on('error', () => {})
        stream.once('close', () => this.streams.delete(id))
        this.streams.set(id, stream)
        this.sendControl(FRAME_TYPE.synReply, NO_FLAGS, uint32(id), encodeEmptyHeaders(!this.hasReplied))
        this.hasReplied = true
        this.onStream(stream)
        return this.handleData(id, flags, Buffer.alloc(0))
      }
      case FRAME_TYPE.rstStream:
        this.streams.get(body.readUInt32BE(0))?.destroy()
        return
      case FRAME_TYPE.ping:
        return this.sendControl(FRAME_TYPE.ping, NO_FLAGS, body)
    }
  }

  private handleData(id: number, flags: number, bytes: Buffer): void {
    const stream = this.streams.get(id)
    if (bytes.length > 0) stream?.push(bytes)
    if ((flags & FIN) !== 0) stream?.push(null)
  }

  sendControl(type: number, flags: number, ...parts: readonly Buffer[]): void {
    const body = Buffer.concat(parts)
    this.send(uint32(CONTROL_FRAME_PREFIX * 0x1_0000 + type), flags, body)
  }

  sendData(id: number, flags: number, bytes: Buffer): void {
    this.send(uint32(id), flags, bytes)
  }

  private send(firstWord: Buffer, flags: number, body: Buffer): void {
    if (this.isClosed || !this.socket.writable) return
    // The second word holds 8 bits of flags and a 24-bit length.
    this.socket.write(Buffer.concat([firstWord, uint32(flags * 0x100_0000 + body.length), body]))
  }
}

/** Returns the end offset of the first frame, or Infinity if its header is incomplete. */
function findFrameEnd(bytes: Buffer): number {
  if (bytes.length < FRAME_HEADER_BYTES) return Number.POSITIVE_INFINITY
  const length = bytes.readUIntBE(5, 3)
  if (length > MAX_FRAME_BYTES) throw new Error(`a frame of ${length} bytes`)
  return FRAME_HEADER_BYTES + length
}
