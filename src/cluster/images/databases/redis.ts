// Implements the most common Redis commands, for strings, lists and configuration. Performs no I/O.

import { compileGlob, PatternError } from '../../../linux/shell/pattern.ts'
import type { RedisReply } from '../../../linux/shell/programs/databases/protocol.ts'
import { isJsonObject, isStringArray } from '../../../simulator/json.ts'

export type RedisData = Record<string, string | readonly string[]>

export const isRedisData = (value: unknown): value is RedisData =>
  isJsonObject(value) &&
  Object.values(value).every((entry) => typeof entry === 'string' || isStringArray(entry))

export interface RedisRequest {
  readonly args: readonly string[]
  readonly data: RedisData
  /** The settings of `redis.conf`. */
  readonly settings: ReadonlyMap<string, string>
}

const WRONG_TYPE = { error: 'WRONGTYPE Operation against a key holding the wrong kind of value' }
const NOT_A_NUMBER = { error: 'ERR value is not an integer or out of range' }

/** The values of settings that `redis.conf` omits. */
const DEFAULT_SETTINGS = { maxmemory: '0', 'maxmemory-policy': 'noeviction', appendonly: 'no', port: '6379' }

/** Executes a command. Write commands modify `data` in place. */
export function executeRedisCommand({ args, data, settings }: RedisRequest): RedisReply {
  const [rawCommand = '', key = '', ...rest] = args
  const command = rawCommand.toUpperCase()
  const [value = ''] = rest
  const existing = data[key]
  const text = typeof existing === 'string' ? existing : undefined
  const list = typeof existing === 'object' ? existing : []
  switch (command) {
    case 'PING':
      return key === '' ? { status: 'PONG' } : { text: key }
    case 'ECHO':
      return { text: key }
    case 'SET':
      data[key] = value
      return { status: 'OK' }
    case 'GET':
      return typeof existing === 'object' ? WRONG_TYPE : { text: text ?? null }
    case 'INCR':
    case 'DECR': {
      if (typeof existing === 'object') return WRONG_TYPE
      const previous = Number(text ?? '0')
      if (!Number.isInteger(previous)) return NOT_A_NUMBER
      const number = previous + (command === 'INCR' ? 1 : -1)
      data[key] = String(number)
      return { number }
    }
    case 'DEL':
    case 'EXISTS': {
      const existingKeys = [key, ...rest].filter((name) => Object.hasOwn(data, name))
      if (command === 'DEL') for (const name of existingKeys) delete data[name]
      return { number: existingKeys.length }
    }
    case 'KEYS':
      return matchKeys(key, data)
    case 'DBSIZE':
      return { number: Object.keys(data).length }
    case 'FLUSHALL':
    case 'FLUSHDB':
      for (const name of Object.keys(data)) delete data[name]
      return { status: 'OK' }
    case 'LPUSH':
    case 'RPUSH': {
      if (text !== undefined) return WRONG_TYPE
      const updatedList = command === 'LPUSH' ? [...rest.toReversed(), ...list] : [...list, ...rest]
      data[key] = updatedList
      return { number: updatedList.length }
    }
    case 'LLEN':
      return text === undefined ? { number: list.length } : WRONG_TYPE
    case 'LRANGE': {
      const [from = 0, to = -1] = rest.map(Number)
      return text === undefined ? { list: list.slice(from, to === -1 ? undefined : to + 1) } : WRONG_TYPE
    }
    case 'CONFIG': {
      const allSettings = new Map([...Object.entries(DEFAULT_SETTINGS), ...settings])
      const setting = key.toUpperCase() === 'GET' ? allSettings.get(value) : undefined
      return { list: setting === undefined ? [] : [value, setting] }
    }
    default:
      return { error: `ERR unknown command '${rawCommand}', or not supported in this simulation` }
  }
}

function matchKeys(glob: string, data: RedisData): RedisReply {
  try {
    const pattern = compileGlob(glob)
    return { list: Object.keys(data).filter((name) => pattern.matchesFully(name)) }
  } catch (error) {
    if (error instanceof PatternError) return { error: `ERR ${error.message}` }
    throw error
  }
}

/** Parses `redis.conf`. Sizes such as `2mb` are converted to bytes. */
export function parseRedisConfig(text: string): ReadonlyMap<string, string> {
  const units: Readonly<Record<string, number>> = { kb: 1024, mb: 1_048_576, gb: 1_073_741_824 }
  const lines = text.split('\n').map((line) =>
    line
      .replace(/^\s*#.*/, '')
      .trim()
      .split(/\s+/),
  )
  return new Map(
    lines
      .filter(([name = '']) => name !== '')
      .map(([name = '', ...args]) => {
        const [, amount, unit = ''] = /^(\d+)([kmg]b)$/i.exec(args.join(' ')) ?? []
        const value =
          amount === undefined ? args.join(' ') : String(Number(amount) * (units[unit.toLowerCase()] ?? 1))
        return [name, value] as const
      }),
  )
}
