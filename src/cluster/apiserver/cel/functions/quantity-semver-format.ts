// Quantities, versions and named formats. Models apiserver/pkg/cel/library: quantity.go, semverlib.go and format.go.
import { decodeBytes } from '../../../../linux/encodings/base64.ts'
import { parseTime } from '../../../../linux/encodings/time.ts'
import {
  isDNS1035Label,
  isDNS1123Label,
  isDNS1123Subdomain,
  isLabelValue,
  isQualifiedName,
} from '../../../api/formats/name-formats.ts'
import type { Quantity } from '../../../api/formats/quantity.ts'
import {
  addQuantities,
  compareQuantities,
  parseQuantity,
  subtractQuantities,
} from '../../../api/formats/quantity.ts'
import type { Value } from '../values.ts'
import { List, OpaqueValue, Optional, QuantityValue } from '../values.ts'
import { isUrl } from './addresses.ts'
import { fail } from './operators.ts'
import type { Signature } from './signature.ts'
import { defineFunctions, defineMethods } from './signature.ts'

const NANOS_PER_UNIT = 1_000_000_000n

function parseQuantityValue(text: string): QuantityValue {
  const parsed = parseQuantity(text)
  return 'error' in parsed ? fail(parsed.error) : new QuantityValue(parsed)
}

const quantityFromInteger = (units: bigint): Quantity => ({
  nano: units * NANOS_PER_UNIT,
  format: 'DecimalExponent',
})

interface Version {
  /** Major, minor and patch. */
  readonly numbers: readonly bigint[]
  readonly prerelease: string
}

type Semver = OpaqueValue<Version>

const SEMVER =
  /^(0|[1-9][0-9]*)\.(0|[1-9][0-9]*)\.(0|[1-9][0-9]*)(?:-([0-9A-Za-z-]+(?:\.[0-9A-Za-z-]+)*))?(?:\+[0-9A-Za-z.-]+)?$/

/** `v1.02` becomes `1.2.0`. */
const normalizeVersion = (text: string): string => {
  const [, numbers = '', rest = ''] = /^v?([0-9.]*)(.*)$/.exec(text) ?? []
  const parts = numbers.split('.').map((part) => part.replace(/^0+(?=[0-9])/, ''))
  return [...parts, '0', '0'].slice(0, Math.max(3, parts.length)).join('.') + rest
}

function tryParseSemver(text: string): Semver | undefined {
  const [match, major = '', minor = '', patch = '', prerelease = ''] = SEMVER.exec(text) ?? []
  if (match === undefined) return undefined
  return new OpaqueValue('kubernetes.Semver', text, {
    numbers: [major, minor, patch].map(BigInt),
    prerelease,
  })
}

const parseSemver = (text: string): Semver =>
  tryParseSemver(text) ?? fail('No Major.Minor.Patch elements found')

const numberAt = ({ parts }: Semver, index: number): bigint => parts.numbers[index] ?? 0n

function compareVersions(a: Semver, b: Semver): bigint {
  for (const index of [0, 1, 2])
    if (numberAt(a, index) !== numberAt(b, index)) return numberAt(a, index) < numberAt(b, index) ? -1n : 1n
  const [left, right] = [a.parts.prerelease, b.parts.prerelease]
  if (left === right) return 0n
  // A release has higher precedence than its prereleases.
  if (left === '' || right === '') return left === '' ? 1n : -1n
  const [leftIds, rightIds] = [left.split('.'), right.split('.')]
  for (const [index, leftId] of leftIds.entries()) {
    const rightId = rightIds[index]
    if (rightId === undefined) return 1n
    if (leftId === rightId) continue
    const [isLeftNumeric, isRightNumeric] = [/^[0-9]+$/.test(leftId), /^[0-9]+$/.test(rightId)]
    if (isLeftNumeric && isRightNumeric) return BigInt(leftId) < BigInt(rightId) ? -1n : 1n
    if (isLeftNumeric !== isRightNumeric) return isLeftNumeric ? -1n : 1n
    return leftId < rightId ? -1n : 1n
  }
  return -1n
}

type Validator = (text: string) => readonly string[]
/** A CEL value whose `parts` property holds the format's validator. */
type Format = OpaqueValue<Validator>

/** A name prefix may end in a dash, so the dash is replaced with a letter before validation. */
const maskTrailingDash = (text: string): string => text.replace(/-$/, 'a')
const createValidator =
  (isValid: (text: string) => boolean, message: string): Validator =>
  (text) =>
    isValid(text) ? [] : [message]

const UUID = /^[0-9a-f]{8}-?[0-9a-f]{4}-?[0-9a-f]{4}-?[0-9a-f]{4}-?[0-9a-f]{12}$/i

const FORMATS: Readonly<Record<string, Validator>> = {
  dns1123Label: isDNS1123Label,
  dns1123Subdomain: isDNS1123Subdomain,
  dns1035Label: isDNS1035Label,
  qualifiedName: isQualifiedName,
  dns1123LabelPrefix: (text) => isDNS1123Label(maskTrailingDash(text)),
  dns1123SubdomainPrefix: (text) => isDNS1123Subdomain(maskTrailingDash(text)),
  dns1035LabelPrefix: (text) => isDNS1035Label(maskTrailingDash(text)),
  labelValue: isLabelValue,
  uri: (text) => (isUrl(text) ? [] : [`parse ${JSON.stringify(text)}: invalid URI for request`]),
  uuid: createValidator((text) => UUID.test(text), 'does not match the UUID format'),
  byte: createValidator((text) => decodeBytes(text) !== undefined, 'invalid base64'),
  date: createValidator(
    (text) => text.length === 10 && parseTime(`${text}T00:00:00Z`) !== undefined,
    'invalid date',
  ),
  datetime: createValidator((text) => parseTime(text) !== undefined, 'invalid datetime'),
}

const findNamedFormat = (name: string): Format | undefined => {
  const validate = Object.hasOwn(FORMATS, name) ? FORMATS[name] : undefined
  return validate && new OpaqueValue('kubernetes.NamedFormat', name, validate)
}

export const QUANTITY_SEMVER_FORMAT_FUNCTIONS: readonly Signature[] = [
  ...defineFunctions({
    'quantity(string): Quantity': parseQuantityValue,
    'isQuantity(string): bool': (text: string) => !('error' in parseQuantity(text)),
    'sign(Quantity): int': ({ quantity }: QuantityValue) => {
      if (quantity.nano === 0n) return 0n
      return quantity.nano < 0n ? -1n : 1n
    },
    'semver(string): Semver': parseSemver,
    'semver(string, bool): Semver': (text: string, normalize: boolean) =>
      parseSemver(normalize ? normalizeVersion(text) : text),
    'isSemver(string): bool': (text: string) => tryParseSemver(text) !== undefined,
    'isSemver(string, bool): bool': (text: string, normalize: boolean) =>
      tryParseSemver(normalize ? normalizeVersion(text) : text) !== undefined,
    'format.named(string): optional(Format)': (name: string) => new Optional(findNamedFormat(name)),
    ...Object.fromEntries(
      Object.keys(FORMATS).map((name) => [
        `format.${name}(): Format`,
        (): Value => findNamedFormat(name) ?? null,
      ]),
    ),
  }),
  ...defineMethods({
    'Format.validate(string): optional(list(string))': ({ parts: validate }: Format, text: string) => {
      const errors = validate(text)
      return new Optional(errors.length === 0 ? undefined : new List(errors))
    },
    'Quantity.isGreaterThan(Quantity): bool': (a: QuantityValue, b: QuantityValue) =>
      compareQuantities(a.quantity, b.quantity) > 0,
    'Quantity.isLessThan(Quantity): bool': (a: QuantityValue, b: QuantityValue) =>
      compareQuantities(a.quantity, b.quantity) < 0,
    'Quantity.compareTo(Quantity): int': (a: QuantityValue, b: QuantityValue) =>
      BigInt(compareQuantities(a.quantity, b.quantity)),
    'Quantity.asApproximateFloat(): double': ({ quantity }: QuantityValue) => Number(quantity.nano) / 1e9,
    'Quantity.asInteger(): int': ({ quantity }: QuantityValue) =>
      quantity.nano % NANOS_PER_UNIT === 0n
        ? quantity.nano / NANOS_PER_UNIT
        : fail('cannot convert value to integer'),
    'Quantity.isInteger(): bool': ({ quantity }: QuantityValue) => quantity.nano % NANOS_PER_UNIT === 0n,
    'Quantity.add(Quantity): Quantity': (a: QuantityValue, b: QuantityValue) =>
      new QuantityValue(addQuantities(a.quantity, b.quantity)),
    'Quantity.add(int): Quantity': ({ quantity }: QuantityValue, units: bigint) =>
      new QuantityValue(addQuantities(quantity, quantityFromInteger(units))),
    'Quantity.sub(Quantity): Quantity': (a: QuantityValue, b: QuantityValue) =>
      new QuantityValue(subtractQuantities(a.quantity, b.quantity)),
    'Quantity.sub(int): Quantity': ({ quantity }: QuantityValue, units: bigint) =>
      new QuantityValue(subtractQuantities(quantity, quantityFromInteger(units))),
    'Semver.isGreaterThan(Semver): bool': (a: Semver, b: Semver) => compareVersions(a, b) > 0n,
    'Semver.isLessThan(Semver): bool': (a: Semver, b: Semver) => compareVersions(a, b) < 0n,
    'Semver.compareTo(Semver): int': compareVersions,
    'Semver.major(): int': (version: Semver) => numberAt(version, 0),
    'Semver.minor(): int': (version: Semver) => numberAt(version, 1),
    'Semver.patch(): int': (version: Semver) => numberAt(version, 2),
  }),
]
