// The random number generator for generated test cases, such as the fuzzer's. It is independent of the simulated cluster's
// random numbers.
import { advanceStream, hashString, streamValue } from './random.ts'

export class Random {
  private stream: number

  constructor(seed: number, purpose: string) {
    this.stream = hashString(`${seed}/${purpose}`) | 0
  }

  /** Returns a number in the range [0, 1). */
  fraction(): number {
    this.stream = advanceStream(this.stream)
    return streamValue(this.stream)
  }

  /** Returns an integer from `from` to `to`, inclusive. */
  integer(from: number, to: number): number {
    return from + Math.floor(this.fraction() * (to - from + 1))
  }

  /**
   * Returns an integer from `from` to `to`, with each power-of-two interval equally likely. If `from` is 0,
   * it returns 0 with a fixed probability.
   */
  logUniform(from: number, to: number): number {
    if (from === 0 && this.chance(0.15)) return 0
    const low = Math.max(1, from)
    const maxDoublings = floorLog2(Math.max(1, Math.floor(to / low)))
    const doublings = this.integer(0, maxDoublings)
    const base = low * 2 ** doublings
    return Math.min(to, Math.max(from, this.integer(base, base * 2 - 1)))
  }

  chance(probability: number): boolean {
    return this.fraction() < probability
  }

  pick<T>(choices: readonly [T, ...T[]]): T
  pick<T>(choices: readonly T[]): T | undefined
  pick<T>(choices: readonly T[]): T | undefined {
    return choices[Math.floor(this.fraction() * choices.length)]
  }

  /** Picks a key with a probability proportional to its weight. Returns undefined if all weights are 0. */
  pickWeighted<K extends string>(weights: ReadonlyMap<K, number>): K | undefined {
    let total = 0
    for (const weight of weights.values()) total += weight
    let remainingWeight = this.fraction() * total
    for (const [key, weight] of weights) {
      remainingWeight -= weight
      if (remainingWeight < 0) return key
    }
    return undefined
  }

  /** Keeps each choice with the given probability. The order stays the same. */
  subset<T>(choices: readonly T[], probability: number): T[] {
    return choices.filter(() => this.chance(probability))
  }
}

const floorLog2 = (value: number): number => 31 - Math.clz32(value)
