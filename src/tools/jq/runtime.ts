// Runs jq's WebAssembly module synchronously, and implements the system calls for its arguments, stdin, files
// and clock. The single-letter import and export names were minified by Emscripten.
import { bytesToText, textToBytes } from '../../linux/encodings/byte-text.ts'
import { FUEL_EXPORT } from './metering.ts'
import type { BrokenDownTime } from './times.ts'
import { breakDownTime, strptime, timegm, toBrokenDownTime } from './times.ts'

export interface JqCall {
  readonly args: readonly string[]
  readonly environment: ReadonlyMap<string, string>
  readonly stdin: () => string
  /** Returns null if the file does not exist. */
  readonly read: (path: string) => string | null
  /** Milliseconds since 1970. */
  readonly now: number
}

export interface JqResult {
  readonly out: string
  readonly err: string
  readonly exitCode: number
}

/** The limit on total loop iterations, which amounts to a few seconds of work. */
const MAX_FUEL = 200_000_000
/** The fuel charged for each write, because that work happens outside the metered loops. */
const FUEL_PER_WRITE = 500
const MAX_MEMORY = 512 * 1024 * 1024
const EXIT_RUNTIME_ERROR = 5
const PAGE_SIZE = 65_536

/** WASI error numbers. */
const ERRNO = { EBADF: 8, EINVAL: 28, ENOENT: 44, ENOTTY: 59, ESPIPE: 70 } as const

class Exit extends Error {
  readonly code: number

  constructor(code: number) {
    super()
    this.code = code
  }
}

interface JqInstance {
  readonly memory: WebAssembly.Memory
  readonly fuel: WebAssembly.Global<'i32'>
  /** Initializes the module's data. */
  readonly initialize: () => void
  readonly main: (argc: number, argv: number) => number
  /** Sets the upper 32 bits of a 64-bit return value. */
  readonly setUpperHalf: (value: number) => void
  /** Allocates memory for arguments. */
  readonly allocate: (bytes: number) => number
}

const wrapExports = ({ E, F, G, I, J, [FUEL_EXPORT]: fuel }: WebAssembly.Exports): JqInstance => ({
  memory: E as WebAssembly.Memory,
  fuel: fuel as WebAssembly.Global<'i32'>,
  initialize: F as JqInstance['initialize'],
  main: G as JqInstance['main'],
  setUpperHalf: I as JqInstance['setUpperHalf'],
  allocate: J as JqInstance['allocate'],
})

class JqRuntime {
  private readonly call: JqCall
  private instance: JqInstance | null = null
  /** Indexed by file descriptor: 1 is stdout, and 2 is stderr. */
  private readonly outputChunks: Uint8Array[][] = [[], [], []]
  /** Open files by file descriptor. Descriptor 0 is stdin. */
  private readonly files = new Map<number, { readonly bytes: () => Uint8Array; offset: number }>()

  constructor(call: JqCall) {
    this.call = call
    let input: Uint8Array | null = null
    const bytes = (): Uint8Array => {
      input ??= textToBytes(call.stdin())
      return input
    }
    this.files.set(0, { bytes, offset: 0 })
  }

  run(module: WebAssembly.Module): JqResult {
    const instance = wrapExports(new WebAssembly.Instance(module, { a: this.createImports() }).exports)
    this.instance = instance
    this.fuel.value = MAX_FUEL
    let exitCode = 0
    let errorMessage = ''
    try {
      instance.initialize()
      const argPointers = ['jq', ...this.call.args].map((arg) => this.allocateString(arg))
      const argv = instance.allocate((argPointers.length + 1) * 4)
      for (const [i, pointer] of [...argPointers, 0].entries())
        this.view.setInt32(argv + i * 4, pointer, true)
      exitCode = instance.main(argPointers.length, argv)
    } catch (error) {
      if (error instanceof Exit) exitCode = error.code
      else if (error instanceof WebAssembly.RuntimeError || error instanceof RangeError) {
        exitCode = EXIT_RUNTIME_ERROR
        errorMessage =
          instance.fuel.value < 0
            ? 'jq: error: the calculation takes too long\n'
            : 'jq: error: out of memory\n'
      } else throw error
    }
    const readOutput = (descriptor: number): string =>
      bytesToText(concatBytes(this.outputChunks[descriptor] ?? []))
    return { out: readOutput(1), err: readOutput(2) + errorMessage, exitCode }
  }

  private get memory(): WebAssembly.Memory {
    if (this.instance === null) throw new Error('jq is not instantiated')
    return this.instance.memory
  }

  private get fuel(): WebAssembly.Global<'i32'> {
    if (this.instance === null) throw new Error('jq is not instantiated')
    return this.instance.fuel
  }

  private get view(): DataView {
    return new DataView(this.memory.buffer)
  }

  /** Copies a NUL-terminated string into the module's memory and returns its address. */
  private allocateString(text: string): number {
    const bytes = textToBytes(text)
    const pointer = this.instance?.allocate(bytes.length + 1) ?? 0
    new Uint8Array(this.memory.buffer).set([...bytes, 0], pointer)
    return pointer
  }

  private readString(pointer: number): string {
    const bytes = new Uint8Array(this.memory.buffer)
    return bytesToText(bytes.subarray(pointer, bytes.indexOf(0, pointer)))
  }

  private createImports(): Readonly<Record<string, (...args: number[]) => number | undefined>> {
    const failNotFound = (): number => -ERRNO.ENOENT
    const noop = (): number => 0
    const exit = (code = 0): never => {
      throw new Exit(code)
    }
    return {
      // `__assert_fail`
      a: (message = 0) => {
        throw new WebAssembly.RuntimeError(this.readString(message))
      },
      D: () => {
        throw new WebAssembly.RuntimeError('abort')
      },
      b: exit,
      s: exit,
      r: noop,
      t: noop,
      e: noop,
      c: (fd = 0) => this.close(fd),
      x: failNotFound,
      y: failNotFound,
      z: failNotFound,
      p: () => -ERRNO.EINVAL,
      h: () => -ERRNO.ENOTTY,
      // `fstat`: zeroes the 96-byte `stat` struct.
      A: (_fd, pointer = 0) => {
        new Uint8Array(this.memory.buffer).fill(0, pointer, pointer + 96)
        return 0
      },
      // `getcwd`: always writes "/".
      q: (pointer = 0, size = 0) => {
        if (size < 2) return -ERRNO.EINVAL
        new Uint8Array(this.memory.buffer).set(textToBytes('/\0'), pointer)
        return 2
      },
      f: (_directory, path = 0) => this.open(this.readString(path)),
      // `fd_fdstat_get`: zeroes the 24-byte `fdstat` struct.
      w: (_fd, pointer = 0) => {
        new Uint8Array(this.memory.buffer).fill(0, pointer, pointer + 24)
        return 0
      },
      g: (fd = 0, iovecs = 0, count = 0, result = 0) => this.read(fd, iovecs, count, result),
      d: (fd = 0, iovecs = 0, count = 0, result = 0) => this.write(fd, iovecs, count, result),
      n: () => ERRNO.ESPIPE,
      // `memcpy`
      C: (to = 0, from = 0, length = 0) => {
        new Uint8Array(this.memory.buffer).copyWithin(to, from, from + length)
        return undefined
      },
      o: (size = 0) => this.grow(size >>> 0),
      ...this.environmentImports(),
      ...this.clockImports(),
    }
  }

  /** Grows the memory to `size` bytes. Returns 1 on success, and 0 if that would exceed the limit. */
  private grow(size: number): number {
    const { memory } = this
    if (size > MAX_MEMORY) return 0
    memory.grow(Math.ceil((size - memory.buffer.byteLength) / PAGE_SIZE))
    return 1
  }

  private open(path: string): number {
    const text = this.call.read(path)
    if (text === null) return -ERRNO.ENOENT
    const fd = Math.max(2, ...this.files.keys()) + 1
    const bytes = textToBytes(text)
    this.files.set(fd, { bytes: () => bytes, offset: 0 })
    return fd
  }

  private close(fd: number): number {
    return fd < 3 || this.files.delete(fd) ? 0 : ERRNO.EBADF
  }

  /** Reads an array of `iovec` structs as pairs of address and length. */
  private readIovecs(iovecs: number, count: number): readonly (readonly [at: number, length: number])[] {
    const { view } = this
    return Array.from({ length: count }, (_none, i) => [
      view.getUint32(iovecs + i * 8, true),
      view.getUint32(iovecs + i * 8 + 4, true),
    ])
  }

  private read(fd: number, iovecs: number, count: number, result: number): number {
    const source = this.files.get(fd)
    if (source === undefined) return ERRNO.EBADF
    let totalBytes = 0
    for (const [pointer, length] of this.readIovecs(iovecs, count)) {
      const chunk = source.bytes().subarray(source.offset, source.offset + length)
      new Uint8Array(this.memory.buffer).set(chunk, pointer)
      source.offset += chunk.length
      totalBytes += chunk.length
    }
    this.view.setUint32(result, totalBytes, true)
    return 0
  }

  private write(fd: number, iovecs: number, count: number, result: number): number {
    let totalBytes = 0
    for (const [pointer, length] of this.readIovecs(iovecs, count)) {
      this.outputChunks[fd]?.push(new Uint8Array(this.memory.buffer).slice(pointer, pointer + length))
      totalBytes += length
    }
    this.fuel.value -= FUEL_PER_WRITE
    if (this.fuel.value < 0) throw new WebAssembly.RuntimeError('no rounds left')
    this.view.setUint32(result, totalBytes, true)
    return 0
  }

  private environmentImports(): Readonly<Record<string, (...args: number[]) => number>> {
    const pairs = [...this.call.environment].map(([name, value]) => textToBytes(`${name}=${value}\0`))
    return {
      // `environ_sizes_get`
      j: (count = 0, size = 0) => {
        this.view.setUint32(count, pairs.length, true)
        this.view.setUint32(size, concatBytes(pairs).length, true)
        return 0
      },
      // `environ_get`
      i: (environ = 0, buffer = 0) => {
        let pointer = buffer
        for (const [i, pair] of pairs.entries()) {
          this.view.setUint32(environ + i * 4, pointer, true)
          new Uint8Array(this.memory.buffer).set(pair, pointer)
          pointer += pair.length
        }
        return 0
      },
    }
  }

  private clockImports(): Readonly<Record<string, (...args: number[]) => number | undefined>> {
    const readTm = (pointer: number): BrokenDownTime =>
      toBrokenDownTime(Array.from({ length: 8 }, (_none, i) => this.view.getInt32(pointer + i * 4, true)))
    const writeTm = (pointer: number, time: BrokenDownTime): void => {
      for (const [i, field] of time.entries()) this.view.setInt32(pointer + i * 4, field, true)
    }
    const gmtime = (low = 0, high = 0, pointer = 0): undefined => {
      writeTm(pointer, breakDownTime((low >>> 0) + high * 2 ** 32))
      // Clear `tm_isdst` and `tm_gmtoff`, because the time zone is UTC.
      for (const field of [8, 9]) this.view.setInt32(pointer + field * 4, 0, true)
    }
    return {
      B: () => this.call.now,
      k: gmtime,
      l: gmtime,
      // `timegm`
      m: (pointer = 0) => {
        const seconds = timegm(readTm(pointer))
        writeTm(pointer, breakDownTime(seconds))
        this.instance?.setUpperHalf(Math.floor(seconds / 2 ** 32))
        return seconds >>> 0
      },
      // `tzset`
      v: (zone = 0, daylight = 0, name = 0, daylightName = 0) => {
        this.view.setInt32(zone, 0, true)
        this.view.setInt32(daylight, 0, true)
        for (const pointer of [name, daylightName])
          new Uint8Array(this.memory.buffer).set(textToBytes('UTC\0'), pointer)
        return undefined
      },
      // `strptime`
      u: (text = 0, format = 0, pointer = 0) => {
        const input = this.readString(text)
        const parsed = strptime(input, this.readString(format), readTm(pointer))
        if (parsed === null) return 0
        writeTm(pointer, parsed.time)
        return text + textToBytes(input.slice(0, parsed.length)).length
      },
    }
  }
}

function concatBytes(parts: readonly Uint8Array[]): Uint8Array {
  const result = new Uint8Array(parts.reduce((sum, { length }) => sum + length, 0))
  let offset = 0
  for (const part of parts) {
    result.set(part, offset)
    offset += part.length
  }
  return result
}

export const runJq = (module: WebAssembly.Module, call: JqCall): JqResult => new JqRuntime(call).run(module)
