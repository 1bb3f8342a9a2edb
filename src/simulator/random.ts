// Per-process random number streams. The state of a stream is one 32-bit integer, which makes it trivial to
// checkpoint. The generator is mulberry32, which uses only integer operations and therefore gives the same
// results in every engine.

export const FNV_OFFSET_BASIS = 2_166_136_261
const FNV_PRIME = 16_777_619
/** 2^32, the number of distinct 32-bit values. */
export const UINT32_RANGE = 4_294_967_296

/** Computes the unsigned 32-bit FNV-1a hash of a string's UTF-16 code units, starting from `hash`. */
export function hashString(text: string, hash = FNV_OFFSET_BASIS): number {
  for (let i = 0; i < text.length; i++) {
    hash ^= text.charCodeAt(i)
    hash = Math.imul(hash, FNV_PRIME)
  }
  return hash >>> 0
}

/** The next state of a stream. */
export const advanceStream = (stream: number): number => (stream + 0x6d2b79f5) | 0

/** Maps a stream state to a number in [0, 1). */
export function streamValue(stream: number): number {
  let t = Math.imul(stream ^ (stream >>> 15), stream | 1)
  t ^= t + Math.imul(t ^ (t >>> 7), t | 61)
  return ((t ^ (t >>> 14)) >>> 0) / UINT32_RANGE
}
