// The only module that decompresses input. A few bytes can expand to gigabytes, so all output counts against a `SizeBudget`.
import { Gunzip, Inflate, strFromU8, Unzlib } from 'fflate'

const KIB = 1024
const MIB = 1024 * KIB
/**
 * The size of the slices in which input is fed to the decoder. DEFLATE expands data at most 1,032 times, so
 * decompression overshoots the budget by at most about 16 MiB.
 */
const SLICE_BYTES = 16 * KIB
/**
 * The minimum charge to the budget for a ZIP entry or an additional gzip member, which limits the number of
 * empty ones.
 */
const MEMBER_BYTES = KIB
/** The size of the gzip header plus the trailer. */
const MIN_GZIP_BYTES = 18
/**
 * The limit on input that produces no output: twice DEFLATE's largest uncompressed block. fflate copies all
 * unconsumed input for each slice, so trailing data would take quadratic time.
 */
const MAX_STALLED_BYTES = 128 * KIB
const ZIP_STORED = 0
const ZIP_DEFLATED = 8

export class SizeLimitError extends RangeError {}

/** A limit on decompressed bytes. Nested archives share one budget. */
export class SizeBudget {
  private readonly maxBytes: number
  usedBytes = 0

  constructor(maxBytes: number) {
    this.maxBytes = maxBytes
  }

  get isExceeded(): boolean {
    return this.usedBytes > this.maxBytes
  }

  spend(bytes: number): void {
    this.usedBytes += bytes
    if (this.isExceeded)
      throw new SizeLimitError(`the decompressed data is larger than ${this.maxBytes / MIB} MiB`)
  }
}

function decode(
  decoder: Gunzip | Inflate | Unzlib,
  input: Uint8Array,
  budget: SizeBudget,
  isFinal: boolean,
): Uint8Array {
  const chunks: Uint8Array[] = []
  let stalledBytes = 0
  decoder.ondata = (chunk) => {
    if (chunk.length > 0) stalledBytes = 0
    budget.spend(chunk.length)
    chunks.push(chunk)
  }
  for (let start = 0; start < input.length; start += SLICE_BYTES) {
    if (decoder instanceof Inflate && stalledBytes > MAX_STALLED_BYTES)
      throw new Error('invalid deflate data')
    stalledBytes += SLICE_BYTES
    const end = start + SLICE_BYTES
    decoder.push(input.subarray(start, end), isFinal && end >= input.length)
  }
  const output = new Uint8Array(chunks.reduce((sum, chunk) => sum + chunk.length, 0))
  let offset = 0
  for (const chunk of chunks) {
    output.set(chunk, offset)
    offset += chunk.length
  }
  return output
}

/** Throws `SizeLimitError` if the output exceeds the budget, and another error if the input is invalid. */
export function decompress(format: 'gzip' | 'deflate', input: Uint8Array, budget: SizeBudget): Uint8Array {
  if (format === 'deflate') return decode(new Inflate(), input, budget, true)
  if (input.length < MIN_GZIP_BYTES) throw new Error('invalid gzip data')
  const decoder = new Gunzip()
  let memberStart = budget.usedBytes
  decoder.onmember = () => {
    budget.spend(MEMBER_BYTES)
    memberStart = budget.usedBytes
  }
  const output = decode(decoder, input, budget, true)
  // fflate ignores the trailer and misses some truncations. The last four bytes are the size of the last member (RFC 1952, ISIZE).
  const declaredSize = new DataView(input.buffer, input.byteOffset).getUint32(input.length - 4, true)
  if (declaredSize !== budget.usedBytes - memberStart) throw new Error('unexpected EOF')
  return output
}

/** Returns a function that decompresses the next flushed block of a zlib stream. It throws like `decompress`. */
export function openZlibStream(
  dictionary: Uint8Array,
  maxBlockBytes: number,
): (block: Uint8Array) => Uint8Array {
  const decoder = new Unzlib({ dictionary })
  return (block) => {
    const budget = new SizeBudget(maxBlockBytes)
    return decode(decoder, block, budget, false)
  }
}

/** Extracts the selected files of a ZIP archive. Throws like `decompress`. */
export function extractZip(
  archive: Uint8Array,
  budget: SizeBudget,
  isSelected: (name: string) => boolean,
): Record<string, Uint8Array> {
  const files: Record<string, Uint8Array> = Object.create(null)
  for (const { name, method, declaredSize, data } of readZipEntries(archive)) {
    if (!isSelected(name)) continue
    if (method !== ZIP_STORED && method !== ZIP_DEFLATED)
      throw new Error(`${name} uses the unsupported compression method ${method}`)
    // Compressed bytes count too, because entries can overlap.
    budget.spend(Math.max(data.length, declaredSize, MEMBER_BYTES))
    try {
      files[name] =
        method === ZIP_STORED
          ? new Uint8Array(data)
          : decompress('deflate', data, new SizeBudget(declaredSize))
    } catch (error) {
      throw error instanceof SizeLimitError
        ? new Error(`invalid zip data: ${name} is not the declared size`)
        : error
    }
  }
  return files
}

// Reads the central directory of a ZIP archive (PKWARE APPNOTE.TXT, section 4.3). fflate's `unzipSync` doesn't expose the
// compressed data, and keeps inflating an entry after it has exceeded its declared size.

const END_SIGNATURE = 0x06054b50
const ZIP64_LOCATOR_SIGNATURE = 0x07064b50
const ENTRY_SIGNATURE = 0x02014b50
const END_BYTES = 22
const ZIP64_LOCATOR_BYTES = 20
const MAX_COMMENT_BYTES = 0xffff
const ZIP64_EXTRA_ID = 1
const ZIP64_PLACEHOLDER = 0xffffffff
const UTF8_FLAG = 0x800

/** The byte offsets of the fields in a central directory entry. */
const ENTRY_OFFSETS = {
  flags: 8,
  method: 10,
  compressedSize: 20,
  size: 24,
  nameLength: 28,
  extraLength: 30,
  commentLength: 32,
  localHeader: 42,
  name: 46,
} as const
const ZIP64_FIELDS = [ENTRY_OFFSETS.size, ENTRY_OFFSETS.compressedSize, ENTRY_OFFSETS.localHeader]

interface ZipEntry {
  readonly name: string
  readonly method: number
  readonly declaredSize: number
  readonly data: Uint8Array
}

function* readZipEntries(archive: Uint8Array): Generator<ZipEntry> {
  const slice = (start: number, length: number): Uint8Array => {
    if (start < 0 || start + length > archive.length) throw new Error('invalid zip data')
    return archive.subarray(start, start + length)
  }
  const readUint = (start: number, length: number): number =>
    slice(start, length).reduceRight((value, byte) => value * 256 + byte, 0)

  let end = archive.length - END_BYTES
  while (readUint(end, 4) !== END_SIGNATURE)
    if (--end < archive.length - END_BYTES - MAX_COMMENT_BYTES) throw new Error('invalid zip data')
  const locator = end - ZIP64_LOCATOR_BYTES
  const isZip64 = locator >= 0 && readUint(locator, 4) === ZIP64_LOCATOR_SIGNATURE
  const end64 = isZip64 ? readUint(locator + 8, 8) : null
  const count = end64 === null ? readUint(end + 10, 2) : readUint(end64 + 32, 8)
  let headerOffset = end64 === null ? readUint(end + 16, 4) : readUint(end64 + 48, 8)

  for (let i = 0; i < count; i++) {
    if (readUint(headerOffset, 4) !== ENTRY_SIGNATURE) throw new Error('invalid zip data')
    const name = slice(
      headerOffset + ENTRY_OFFSETS.name,
      readUint(headerOffset + ENTRY_OFFSETS.nameLength, 2),
    )
    let extra = headerOffset + ENTRY_OFFSETS.name + name.length
    const extraEnd = extra + readUint(headerOffset + ENTRY_OFFSETS.extraLength, 2)
    while (extra < extraEnd && readUint(extra, 2) !== ZIP64_EXTRA_ID) extra += 4 + readUint(extra + 2, 2)
    // The ZIP64 extra field contains only the values that have a placeholder, in this order.
    let zip64Index = 0
    const [declaredSize = 0, compressedSize = 0, localHeaderOffset = 0] = ZIP64_FIELDS.map((offset) => {
      const value = readUint(headerOffset + offset, 4)
      return value === ZIP64_PLACEHOLDER && extra < extraEnd
        ? readUint(extra + 4 + 8 * zip64Index++, 8)
        : value
    })
    yield {
      name: strFromU8(name, (readUint(headerOffset + ENTRY_OFFSETS.flags, 2) & UTF8_FLAG) === 0),
      method: readUint(headerOffset + ENTRY_OFFSETS.method, 2),
      declaredSize,
      // The data follows the local header: 30 fixed bytes, the name and the extra field.
      data: slice(
        localHeaderOffset + 30 + readUint(localHeaderOffset + 26, 2) + readUint(localHeaderOffset + 28, 2),
        compressedSize,
      ),
    }
    headerOffset = extraEnd + readUint(headerOffset + ENTRY_OFFSETS.commentLength, 2)
  }
}
