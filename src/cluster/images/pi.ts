// Pi to as many digits as somebody asks a Job for, by Machin's formula.

/** Digits that are worked out and not shown, since the last ones are wrong. */
const GUARD = 10
const tenTo = (zeros: number): bigint => BigInt(`1${'0'.repeat(zeros)}`)

/** With the three before the point, and the last digit rounded, as perl's `bpi` does. */
export function digitsOfPi(digits: number): string {
  const unit = tenTo(digits + GUARD)
  const pi = 4n * (4n * inverseTangent(5n, unit) - inverseTangent(239n, unit))
  const text = String((pi + 5n * tenTo(GUARD)) / tenTo(GUARD + 1))
  return `3.${text.slice(1)}`
}

/** The arc tangent of 1/x, times the unit. */
function inverseTangent(x: bigint, unit: bigint): bigint {
  let power = unit / x
  let sum = power
  for (let n = 3n, sign = -1n; power !== 0n; n += 2n, sign = -sign) {
    power /= x * x
    sum += (sign * power) / n
  }
  return sum
}
