// `datetime`: points in time, all in UTC as the simulated machines are, and the lengths between them.

import type { Micros } from '../../../kernel/micros.ts'
import { micros } from '../../../kernel/micros.ts'
import { atOnce } from '../../../kernel/task.ts'
import { VIRTUAL_EPOCH_SECONDS } from '../../../linux/encodings/time.ts'
import { partsOf } from '../../../linux/shell/programs/dates/parts.ts'
import { strftime } from '../../../linux/shell/programs/dates/strftime.ts'
import { readWrittenDate } from '../../../linux/shell/programs/dates/written-date.ts'
import { step } from '../../../linux/shell/system.ts'
import { repr } from '../text.ts'
import type { Value } from '../values.ts'
import { Class, Instance, Module, method, Native, native, raised, toText, typeNamed } from '../values.ts'

const DAY = 86_400_000_000

const numberIn = (value: Value | undefined): number => {
  const found = value instanceof Instance ? value.members.get('_micros') : undefined
  if (typeof found !== 'number') throw raised('TypeError', 'unsupported operand type(s)')
  return found
}

const pad = (value: number, width = 2): string => String(value).padStart(width, '0')

const ORDER = [
  ['__lt__', (a: number, b: number) => a < b],
  ['__le__', (a: number, b: number) => a <= b],
  ['__gt__', (a: number, b: number) => a > b],
  ['__ge__', (a: number, b: number) => a >= b],
  ['__eq__', (a: number, b: number) => a === b],
] as const

const comparing = ORDER.map(
  ([name, fits]) => [name, native(name, ([a, b]) => fits(numberIn(a), numberIn(b)))] as const,
)

const lengthText = (all: number): string => {
  const days = Math.floor(all / DAY)
  const left = all - days * DAY
  const seconds = Math.floor(left / 1_000_000)
  const rest = left % 1_000_000
  const clock = `${Math.floor(seconds / 3600)}:${pad(Math.floor(seconds / 60) % 60)}:${pad(seconds % 60)}`
  return `${days === 0 ? '' : `${days} day${Math.abs(days) === 1 ? '' : 's'}, `}${clock}${rest === 0 ? '' : `.${pad(rest, 6)}`}`
}

const LENGTHS: Readonly<Record<string, number>> = {
  ...{ days: DAY, seconds: 1_000_000, microseconds: 1, milliseconds: 1_000 },
  ...{ minutes: 60_000_000, hours: 3_600_000_000, weeks: 7 * DAY },
}

const length = (all: number): Instance =>
  new Instance(LENGTH, [
    ['_micros', all],
    ['days', BigInt(Math.floor(all / DAY))],
    ['seconds', BigInt(Math.floor((all - Math.floor(all / DAY) * DAY) / 1_000_000))],
  ])

const LENGTH: Class = new Class(
  'timedelta',
  [typeNamed('object')],
  [
    ...comparing,
    method('total_seconds', ([own]) => numberIn(own) / 1_000_000),
    method('__str__', ([own]) => lengthText(numberIn(own))),
    method('__add__', ([a, b]) =>
      b instanceof Instance && b.of === LENGTH
        ? length(numberIn(a) + numberIn(b))
        : point(numberIn(a) + numberIn(b)),
    ),
    method('__sub__', ([a, b]) => length(numberIn(a) - numberIn(b))),
  ],
  function* (args, named) {
    const given = [...args.map((value, at) => [Object.keys(LENGTHS)[at] ?? '', value] as const), ...named]
    return length(given.reduce((sum, [name, value]) => sum + (LENGTHS[name] ?? 0) * Number(value), 0))
  },
)

const at = (own: Value | undefined): Micros => micros(numberIn(own))

const written = (own: Value | undefined, between: string): string => {
  const rest = ((numberIn(own) % 1_000_000) + 1_000_000) % 1_000_000
  const isAware = own instanceof Instance && own.members.get('tzinfo') !== null
  return (
    strftime(`%Y-%m-%d${between}%H:%M:%S`, at(own)) +
    (rest === 0 ? '' : `.${pad(rest, 6)}`) +
    (isAware ? '+00:00' : '')
  )
}

const point = (all: number, zone: Value = null): Instance => {
  const { year, month, day, secondOfDay } = partsOf(micros(all))
  const clock = { hour: Math.floor(secondOfDay / 3600), minute: Math.floor(secondOfDay / 60) % 60 }
  const fields = { year, month, day, ...clock, second: secondOfDay % 60 }
  return new Instance(POINT, [
    ['_micros', all],
    ['tzinfo', zone],
    ...Object.entries(fields).map(([name, value]) => [name, BigInt(value)] as const),
  ])
}

const read = (text: Value | undefined): Instance => {
  const found = readWrittenDate(toText(text).replace('Z', '+00:00'), micros(0))
  if (found === undefined) throw raised('ValueError', `Invalid isoformat string: ${repr(text ?? null)}`)
  return point(found, /Z|[+-]\d\d:?\d\d$/.test(toText(text)) ? 'UTC' : null)
}

const now = new Native('now', function* ([zone = null]) {
  return point(yield* step((system) => system.now), zone)
})

const POINT: Class = new Class(
  'datetime',
  [typeNamed('object')],
  [
    ...comparing,
    ...(['now', 'utcnow', 'today'] as const).map((name) => [name, now] as const),
    ...(['fromisoformat', 'strptime'] as const).map(
      (name) => [name, native(name, ([text]) => read(text))] as const,
    ),
    method('fromtimestamp', ([seconds = 0n]) => point((Number(seconds) - VIRTUAL_EPOCH_SECONDS) * 1_000_000)),
    method('isoformat', ([own]) => written(own, 'T')),
    method('__str__', ([own]) => written(own, ' ')),
    method('strftime', ([own, format]) => strftime(toText(format), at(own))),
    method('timestamp', ([own]) => numberIn(own) / 1_000_000 + VIRTUAL_EPOCH_SECONDS),
    method('date', ([own]) => strftime('%Y-%m-%d', at(own))),
    method('replace', ([own], named) => point(numberIn(own), named.get('tzinfo') ?? null)),
    method('__add__', ([a, b]) => point(numberIn(a) + numberIn(b))),
    method('__sub__', ([a, b]) => {
      const rest = numberIn(a) - numberIn(b)
      return b instanceof Instance && b.of === LENGTH ? point(rest) : length(rest)
    }),
  ],
  ([year, month, day, ...clock]) => {
    const [hour = 0, minute = 0, second = 0] = clock.map(Number)
    return atOnce(
      read(
        `${pad(Number(year), 4)}-${pad(Number(month))}-${pad(Number(day))}T${pad(hour)}:${pad(minute)}:${pad(second)}`,
      ),
    )
  },
)

export const datetime = (): Module =>
  new Module('datetime', {
    ...{ datetime: POINT, date: POINT, timedelta: LENGTH, UTC: 'UTC' },
    timezone: new Class('timezone', [typeNamed('object')], [['utc', 'UTC']]),
  })
