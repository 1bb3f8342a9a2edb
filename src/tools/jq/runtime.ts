// Runs jq's WebAssembly code as one call, with its arguments, its input, the files that it reads and a clock. This file stands
// in for the operating system. The function names are those that the compiler has generated.
import { bytesOfText, textOfBytes } from '../../linux/encodings/byte-text.ts'
import { SUPPLY } from './metering.ts'
import type { BrokenTime } from './times.ts'
import { brokenTime, readTime, secondsOf, toTime } from './times.ts'

export interface JqCall {
  readonly args: readonly string[]
  readonly environment: ReadonlyMap<string, string>
  readonly stdin: () => string
  /** Null: there is no such file. */
  readonly read: (path: string) => string | null
  /** Milliseconds since 1970. */
  readonly now: number
}

export interface JqResult {
  readonly out: string
  readonly err: string
  readonly exitCode: number
}

/** Rounds of all loops together: some seconds of work. */
const MAX_ROUNDS = 200_000_000
/** The cost of a piece of output. It is work outside of the loops. */
const ROUNDS_PER_WRITE = 500
const MAX_MEMORY = 512 * 1024 * 1024
const PAGE = 65_536

/** The numbers of errors, as WASI has them. */
const ERROR = { badFile: 8, invalid: 28, missing: 44, noTerminal: 59, noSeek: 70 } as const

class Exit extends Error {
  readonly code: number

  constructor(code: number) {
    super()
    this.code = code
  }
}

interface Instance {
  readonly memory: WebAssembly.Memory
  readonly supply: WebAssembly.Global<'i32'>
  /** Prepares the program's data. */
  readonly begin: () => void
  readonly main: (argc: number, argv: number) => number
  /** Sets the upper half of a result of 64 bits. */
  readonly setUpperHalf: (value: number) => void
  /** Allocates memory for arguments. */
  readonly room: (bytes: number) => number
}

const instanceOf = ({ E, F, G, I, J, [SUPPLY]: supply }: WebAssembly.Exports): Instance => ({
  memory: E as WebAssembly.Memory,
  supply: supply as WebAssembly.Global<'i32'>,
  begin: F as Instance['begin'],
  main: G as Instance['main'],
  setUpperHalf: I as Instance['setUpperHalf'],
  room: J as Instance['room'],
})

class Surroundings {
  private readonly call: JqCall
  private instance: Instance | null = null
  private readonly written: Uint8Array[][] = [[], [], []]
  /** Open files by their descriptors; the input is 0. */
  private readonly files = new Map<number, { readonly bytes: () => Uint8Array; at: number }>()

  constructor(call: JqCall) {
    this.call = call
    let input: Uint8Array | null = null
    const bytes = (): Uint8Array => {
      input ??= bytesOfText(call.stdin())
      return input
    }
    this.files.set(0, { bytes, at: 0 })
  }

  run(module: WebAssembly.Module): JqResult {
    const instance = instanceOf(new WebAssembly.Instance(module, { a: this.functions() }).exports)
    this.instance = instance
    this.supply.value = MAX_ROUNDS
    let exitCode = 0
    let problem = ''
    try {
      instance.begin()
      const words = ['jq', ...this.call.args].map((word) => this.placed(word))
      const list = instance.room((words.length + 1) * 4)
      for (const [i, word] of [...words, 0].entries()) this.view.setInt32(list + i * 4, word, true)
      exitCode = instance.main(words.length, list)
    } catch (error) {
      if (error instanceof Exit) exitCode = error.code
      else if (error instanceof WebAssembly.RuntimeError || error instanceof RangeError) {
        exitCode = 5
        problem =
          instance.supply.value < 0
            ? 'jq: error: the calculation takes too long\n'
            : 'jq: error: out of memory\n'
      } else throw error
    }
    const textAt = (descriptor: number): string => textOfBytes(joined(this.written[descriptor] ?? []))
    return { out: textAt(1), err: textAt(2) + problem, exitCode }
  }

  private get memory(): WebAssembly.Memory {
    if (this.instance === null) throw new Error('jq has not begun')
    return this.instance.memory
  }

  private get supply(): WebAssembly.Global<'i32'> {
    if (this.instance === null) throw new Error('jq has not begun')
    return this.instance.supply
  }

  private get view(): DataView {
    return new DataView(this.memory.buffer)
  }

  /** Puts a text into the program's memory, with a zero at its end. */
  private placed(text: string): number {
    const bytes = bytesOfText(text)
    const at = this.instance?.room(bytes.length + 1) ?? 0
    new Uint8Array(this.memory.buffer).set([...bytes, 0], at)
    return at
  }

  private textAt(at: number): string {
    const bytes = new Uint8Array(this.memory.buffer)
    return textOfBytes(bytes.subarray(at, bytes.indexOf(0, at)))
  }

  private functions(): Readonly<Record<string, (...args: number[]) => number | undefined>> {
    const missing = (): number => -ERROR.missing
    const nothing = (): number => 0
    const exit = (code = 0): never => {
      throw new Exit(code)
    }
    return {
      a: (message = 0) => {
        throw new WebAssembly.RuntimeError(this.textAt(message))
      },
      D: () => {
        throw new WebAssembly.RuntimeError('abort')
      },
      b: exit,
      s: exit,
      r: nothing,
      t: nothing,
      e: nothing,
      c: (file = 0) => this.close(file),
      x: missing,
      y: missing,
      z: missing,
      p: () => -ERROR.invalid,
      h: () => -ERROR.noTerminal,
      A: (_file, place = 0) => {
        new Uint8Array(this.memory.buffer).fill(0, place, place + 96)
        return 0
      },
      q: (place = 0, size = 0) => {
        if (size < 2) return -ERROR.invalid
        new Uint8Array(this.memory.buffer).set([47, 0], place)
        return 2
      },
      f: (_directory, path = 0) => this.open(this.textAt(path)),
      w: (_file, place = 0) => {
        new Uint8Array(this.memory.buffer).fill(0, place, place + 24)
        return 0
      },
      g: (file = 0, parts = 0, count = 0, result = 0) => this.read(file, parts, count, result),
      d: (file = 0, parts = 0, count = 0, result = 0) => this.write(file, parts, count, result),
      n: () => ERROR.noSeek,
      C: (to = 0, from = 0, length = 0) => {
        new Uint8Array(this.memory.buffer).copyWithin(to, from, from + length)
        return undefined
      },
      o: (size = 0) => this.grow(size >>> 0),
      ...this.environment(),
      ...this.clock(),
    }
  }

  private grow(size: number): number {
    const { memory } = this
    if (size > MAX_MEMORY) return 0
    memory.grow(Math.ceil((size - memory.buffer.byteLength) / PAGE))
    return 1
  }

  private open(path: string): number {
    const text = this.call.read(path)
    if (text === null) return -ERROR.missing
    const file = Math.max(2, ...this.files.keys()) + 1
    const bytes = bytesOfText(text)
    this.files.set(file, { bytes: () => bytes, at: 0 })
    return file
  }

  private close(file: number): number {
    return file < 3 || this.files.delete(file) ? 0 : ERROR.badFile
  }

  /** The parts of memory that a call names, each with its place and length. */
  private partsAt(parts: number, count: number): readonly (readonly [at: number, length: number])[] {
    const { view } = this
    return Array.from({ length: count }, (_none, i) => [
      view.getUint32(parts + i * 8, true),
      view.getUint32(parts + i * 8 + 4, true),
    ])
  }

  private read(file: number, parts: number, count: number, result: number): number {
    const source = this.files.get(file)
    if (source === undefined) return ERROR.badFile
    let sum = 0
    for (const [at, length] of this.partsAt(parts, count)) {
      const some = source.bytes().subarray(source.at, source.at + length)
      new Uint8Array(this.memory.buffer).set(some, at)
      source.at += some.length
      sum += some.length
    }
    this.view.setUint32(result, sum, true)
    return 0
  }

  private write(file: number, parts: number, count: number, result: number): number {
    let sum = 0
    for (const [at, length] of this.partsAt(parts, count)) {
      this.written[file]?.push(new Uint8Array(this.memory.buffer).slice(at, at + length))
      sum += length
    }
    this.supply.value -= ROUNDS_PER_WRITE
    if (this.supply.value < 0) throw new WebAssembly.RuntimeError('no rounds left')
    this.view.setUint32(result, sum, true)
    return 0
  }

  private environment(): Readonly<Record<string, (...args: number[]) => number>> {
    const pairs = [...this.call.environment].map(([name, value]) => bytesOfText(`${name}=${value}\0`))
    return {
      j: (count = 0, size = 0) => {
        this.view.setUint32(count, pairs.length, true)
        this.view.setUint32(size, joined(pairs).length, true)
        return 0
      },
      i: (list = 0, texts = 0) => {
        let at = texts
        for (const [i, pair] of pairs.entries()) {
          this.view.setUint32(list + i * 4, at, true)
          new Uint8Array(this.memory.buffer).set(pair, at)
          at += pair.length
        }
        return 0
      },
    }
  }

  private clock(): Readonly<Record<string, (...args: number[]) => number | undefined>> {
    const timeAt = (place: number): BrokenTime =>
      toTime(Array.from({ length: 8 }, (_none, i) => this.view.getInt32(place + i * 4, true)))
    const put = (place: number, time: BrokenTime): void => {
      for (const [i, field] of time.entries()) this.view.setInt32(place + i * 4, field, true)
    }
    const broken = (low = 0, high = 0, place = 0): undefined => {
      put(place, brokenTime((low >>> 0) + high * 2 ** 32))
      // No summer time, and no distance to UTC.
      for (const field of [8, 9]) this.view.setInt32(place + field * 4, 0, true)
    }
    return {
      B: () => this.call.now,
      k: broken,
      l: broken,
      m: (place = 0) => {
        const seconds = secondsOf(timeAt(place))
        put(place, brokenTime(seconds))
        this.instance?.setUpperHalf(Math.floor(seconds / 2 ** 32))
        return seconds >>> 0
      },
      v: (zone = 0, summer = 0, name = 0, summerName = 0) => {
        this.view.setInt32(zone, 0, true)
        this.view.setInt32(summer, 0, true)
        for (const place of [name, summerName])
          new Uint8Array(this.memory.buffer).set(bytesOfText('UTC\0'), place)
        return undefined
      },
      u: (text = 0, format = 0, place = 0) => {
        const written = this.textAt(text)
        const read = readTime(written, this.textAt(format), timeAt(place))
        if (read === null) return 0
        put(place, read.time)
        return text + bytesOfText(written.slice(0, read.length)).length
      },
    }
  }
}

function joined(parts: readonly Uint8Array[]): Uint8Array {
  const whole = new Uint8Array(parts.reduce((sum, { length }) => sum + length, 0))
  let at = 0
  for (const part of parts) {
    whole.set(part, at)
    at += part.length
  }
  return whole
}

export const runJq = (module: WebAssembly.Module, call: JqCall): JqResult =>
  new Surroundings(call).run(module)
