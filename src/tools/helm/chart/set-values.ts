// Parses `--set` arguments such as `a.b=1,c[0]=x,d={e,f}`. Models pkg/strvals/parser.go.

import { getOwn, setOwnProperty } from '../../../simulator/json.ts'
import type { GoList, GoMap, GoValue } from '../../go-template/value.ts'
import { isGoList, isGoMap } from '../../go-template/value.ts'
import { HelmError } from '../errors.ts'

/** The largest list index that `--set` accepts. */
const MAX_INDEX = 65_536
const MAX_NESTING_LEVEL = 30

type PathSegment = string | number

/** Splits at each separator that is neither escaped nor inside braces. */
function splitUnescaped(text: string, separator: string): readonly string[] {
  const parts = ['']
  let depth = 0
  for (let i = 0; i < text.length; i++) {
    const character = text.charAt(i)
    if (character === '\\') {
      parts[parts.length - 1] += character + text.charAt(++i)
      continue
    }
    if (character === '{') depth++
    if (character === '}') depth--
    if (character === separator && depth <= 0) parts.push('')
    else parts[parts.length - 1] += character
  }
  return parts
}

const unescapeValue = (text: string): string => text.replace(/\\(.)/gs, '$1')

/** Parses a value as a boolean, null or an integer, falling back to a string. */
function parseTypedValue(text: string): GoValue {
  if (text === 'true' || text === 'false') return text === 'true'
  if (text === 'null') return null
  if (text === '0') return 0n
  const isInteger = /^[+-]?[1-9]\d*$/.test(text) && BigInt.asIntN(64, BigInt(text)) === BigInt(text)
  return isInteger ? BigInt(text) : unescapeValue(text)
}

function parseKeyPath(key: string): readonly PathSegment[] {
  const segments = splitUnescaped(key, '.').flatMap((part): readonly PathSegment[] => {
    // Splits `ports[0][1]` into `ports` and `[0][1]`.
    const [, name = '', indices = ''] = /^((?:\\.|[^[\\])*)((?:\[[^\]]*\])*)$/s.exec(part) ?? []
    if (name === '' && indices === '')
      throw new HelmError(`failed parsing --set data: key ${JSON.stringify(key)} has no value`)
    const listIndices = [...indices.matchAll(/\[([^\]]*)\]/g)].map(([, index = '']) => {
      if (!/^\d+$/.test(index))
        throw new HelmError(
          `failed parsing --set data: error parsing index: strconv.Atoi: parsing ${JSON.stringify(index)}: invalid syntax`,
        )
      if (Number(index) > MAX_INDEX)
        throw new HelmError(
          `failed parsing --set data: index of ${index} is greater than maximum supported index of ${MAX_INDEX}`,
        )
      return Number(index)
    })
    return name === '' ? listIndices : [unescapeValue(name), ...listIndices]
  })
  if (segments.length > MAX_NESTING_LEVEL)
    throw new HelmError(
      `failed parsing --set data: value name nested level is greater than maximum supported nested level of ${MAX_NESTING_LEVEL}`,
    )
  return segments
}

function setAtPath(container: GoValue, [segment, ...rest]: readonly PathSegment[], value: GoValue): GoValue {
  if (segment === undefined) return value
  if (typeof segment === 'number') {
    const list: GoList = isGoList(container) ? container : []
    const paddedList = Array.from({ length: Math.max(list.length, segment + 1) }, (_, i) => list[i] ?? null)
    return paddedList.map((item, i) => (i === segment ? setAtPath(item, rest, value) : item))
  }
  const map: GoMap = isGoMap(container) ? container : {}
  setOwnProperty(map, segment, setAtPath(getOwn(map, segment), rest, value))
  return map
}

/**
 * Parses a `--set` argument into `values`.
 * @param asString true for `--set-string`, which treats every value as a string
 * @param readFile returns the contents of a file, for `--set-file`
 */
export function setValues(
  values: GoMap,
  assignments: string,
  {
    asString = false,
    readFile,
  }: { readonly asString?: boolean; readonly readFile?: (path: string) => string } = {},
): void {
  const parseValue = (text: string): GoValue => {
    if (readFile !== undefined) return readFile(unescapeValue(text))
    return asString ? unescapeValue(text) : parseTypedValue(text)
  }
  for (const part of splitUnescaped(assignments, ',')) {
    if (part.trim() === '') continue
    const [key = '', ...rest] = splitUnescaped(part, '=')
    if (rest.length === 0)
      throw new HelmError(`failed parsing --set data: key ${JSON.stringify(key)} has no value`)
    const text = rest.join('=')
    const [, listBody] = /^\{(.*)\}$/s.exec(text) ?? []
    let value: GoValue
    if (listBody === undefined) value = parseValue(text)
    else value = listBody === '' ? [] : splitUnescaped(listBody, ',').map(parseValue)
    setAtPath(values, parseKeyPath(key), value)
  }
}
