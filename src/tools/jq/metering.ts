// Adds fuel metering to a WebAssembly module: each loop iteration consumes one unit of fuel, and the module
// traps when none is left. The module runs synchronously within one simulation step, so there is no other way
// to interrupt it. Fuel consumption is identical in every engine.

/** The export name of the mutable global that holds the remaining fuel. */
export const FUEL_EXPORT = 'rounds left'

/** The IDs of the WebAssembly sections that are rewritten. */
const GLOBAL_SECTION = 6
const EXPORT_SECTION = 7
const CODE_SECTION = 10

const MUTABLE_I32 = [0x7f, 0x01]
const GLOBAL_EXPORT = 3
const EMPTY_BLOCK_TYPE = 0x40

const OPCODE = {
  unreachable: 0x00,
  loop: 0x03,
  if: 0x04,
  end: 0x0b,
  brTable: 0x0e,
  typedSelect: 0x1c,
  globalGet: 0x23,
  globalSet: 0x24,
  i32Const: 0x41,
  f32Const: 0x43,
  f64Const: 0x44,
  i32LtS: 0x48,
  i32Sub: 0x6b,
  miscPrefix: 0xfc,
  simdPrefix: 0xfd,
} as const

class ByteReader {
  offset: number
  readonly bytes: Uint8Array

  constructor(bytes: Uint8Array, offset = 0) {
    this.bytes = bytes
    this.offset = offset
  }

  readByte(): number {
    return this.bytes[this.offset++] ?? 0
  }

  /** Reads a LEB128 number, which has seven bits in each byte. */
  readLeb128(): number {
    let [value, multiplier] = [0, 1]
    for (;;) {
      const byte = this.readByte()
      value += (byte & 0x7f) * multiplier
      if (byte < 0x80) return value
      multiplier *= 0x80
    }
  }

  skipLeb128(count: number): void {
    for (let i = 0; i < count; i++) while (this.readByte() >= 0x80);
  }
}

function encodeLeb128(value: number): readonly number[] {
  const bytes: number[] = []
  for (let rest = value; ; rest = Math.floor(rest / 0x80)) {
    if (rest < 0x80) return [...bytes, rest]
    bytes.push((rest & 0x7f) | 0x80)
  }
}

/** Advances the reader past the immediate operands of an instruction. */
function skipOperands(code: ByteReader, opcode: number): void {
  if (opcode === OPCODE.brTable || opcode === OPCODE.typedSelect) {
    const count = code.readLeb128()
    return code.skipLeb128(opcode === OPCODE.brTable ? count + 1 : count)
  }
  if (opcode === OPCODE.f32Const) code.offset += 4
  else if (opcode === OPCODE.f64Const) code.offset += 8
  else if (opcode === OPCODE.miscPrefix) {
    const subOpcode = code.readLeb128()
    // Saturating truncations (0 to 7) have no operands. The memory and table `init` and `copy` instructions have two.
    if (subOpcode >= 8) code.skipLeb128([8, 10, 12, 14].includes(subOpcode) ? 2 : 1)
  } else if (opcode === OPCODE.simdPrefix)
    throw new Error('this program has instructions that cannot be metered')
  else code.skipLeb128(countOperands(opcode))
}

/** Returns the number of LEB128 operands that follow an opcode. */
function countOperands(opcode: number): number {
  // `block`, `loop` and `if`.
  if (opcode >= 0x02 && opcode <= 0x04) return 1
  // Indirect calls.
  if (opcode === 0x11 || opcode === 0x13) return 2
  // Branches, direct calls, `ref.null` and `ref.func`.
  if ([0x0c, 0x0d, 0x10, 0x12, 0xd0, 0xd2].includes(opcode)) return 1
  // Access to locals, globals and tables.
  if (opcode >= 0x20 && opcode <= 0x26) return 1
  // Loads and stores.
  if (opcode >= 0x28 && opcode <= 0x3e) return 2
  // `memory.size`, `memory.grow` and integer constants.
  return opcode >= 0x3f && opcode <= 0x42 ? 1 : 0
}

/** Inserts `fuelCheck` at the start of every loop in a function body. */
function instrumentBody(body: Uint8Array, fuelCheck: readonly number[]): readonly Uint8Array[] {
  const code = new ByteReader(body)
  // Skip the declarations of local variables.
  for (let groups = code.readLeb128(); groups > 0; groups--) code.skipLeb128(2)
  const parts: Uint8Array[] = []
  let from = 0
  while (code.offset < body.length) {
    const opcode = code.readByte()
    skipOperands(code, opcode)
    if (opcode !== OPCODE.loop) continue
    parts.push(body.subarray(from, code.offset), Uint8Array.from(fuelCheck))
    from = code.offset
  }
  return [...parts, body.subarray(from)]
}

const totalLength = (parts: readonly Uint8Array[]): number =>
  parts.reduce((sum, { length }) => sum + length, 0)

function instrumentCodeSection(section: Uint8Array, fuelIndex: number): readonly Uint8Array[] {
  const index = encodeLeb128(fuelIndex)
  const decrement = [
    OPCODE.globalGet,
    ...index,
    OPCODE.i32Const,
    1,
    OPCODE.i32Sub,
    OPCODE.globalSet,
    ...index,
  ]
  const testNegative = [OPCODE.globalGet, ...index, OPCODE.i32Const, 0, OPCODE.i32LtS]
  const trapIfTrue = [OPCODE.if, EMPTY_BLOCK_TYPE, OPCODE.unreachable, OPCODE.end]
  const fuelCheck = [...decrement, ...testNegative, ...trapIfTrue]
  const code = new ByteReader(section)
  const functionCount = code.readLeb128()
  const parts: Uint8Array[] = [Uint8Array.from(encodeLeb128(functionCount))]
  for (let i = 0; i < functionCount; i++) {
    const length = code.readLeb128()
    const body = instrumentBody(section.subarray(code.offset, code.offset + length), fuelCheck)
    parts.push(Uint8Array.from(encodeLeb128(totalLength(body))), ...body)
    code.offset += length
  }
  return parts
}

/** Appends an entry to a section and increments its entry count. */
function appendEntry(section: Uint8Array, entry: readonly number[]): readonly Uint8Array[] {
  const list = new ByteReader(section)
  const count = list.readLeb128()
  return [Uint8Array.from(encodeLeb128(count + 1)), section.subarray(list.offset), Uint8Array.from(entry)]
}

/**
 * Returns a copy of `module` with a fuel check in every loop.
 * @param module A WebAssembly binary that imports no globals.
 */
export function addMetering(module: Uint8Array): Uint8Array<ArrayBuffer> {
  // The first 8 bytes are the magic number and the version.
  const parts: Uint8Array[] = [module.subarray(0, 8)]
  let fuelIndex = 0
  for (const reader = new ByteReader(module, 8); reader.offset < module.length; ) {
    const sectionId = reader.readByte()
    const length = reader.readLeb128()
    const section = module.subarray(reader.offset, reader.offset + length)
    reader.offset += length
    let sectionParts: readonly Uint8Array[] = [section]
    if (sectionId === GLOBAL_SECTION) {
      fuelIndex = new ByteReader(section).readLeb128()
      sectionParts = appendEntry(section, [...MUTABLE_I32, OPCODE.i32Const, 0, OPCODE.end])
    } else if (sectionId === EXPORT_SECTION) {
      const name = [...FUEL_EXPORT].map((letter) => letter.charCodeAt(0))
      sectionParts = appendEntry(section, [
        ...encodeLeb128(name.length),
        ...name,
        GLOBAL_EXPORT,
        ...encodeLeb128(fuelIndex),
      ])
    } else if (sectionId === CODE_SECTION) sectionParts = instrumentCodeSection(section, fuelIndex)
    parts.push(Uint8Array.from([sectionId, ...encodeLeb128(totalLength(sectionParts))]), ...sectionParts)
  }
  const output = new Uint8Array(totalLength(parts))
  let offset = 0
  for (const part of parts) {
    output.set(part, offset)
    offset += part.length
  }
  return output
}
