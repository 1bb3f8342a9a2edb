// Variables as `declare -p`, `export -p` and `${x@A}` write them.
import type { Variable } from '../variables.ts'
import { ordered } from './arrays.ts'
import { inDoubleQuotes, inSingleQuotes } from './quoting.ts'

export const attributesText = (variable: Variable | undefined): string => variable?.attributes ?? ''

const keyText = (key: string): string => (/^[\w.-]+$/.test(key) ? key : inDoubleQuotes(key))

/** The value after the equals sign; empty: it has none. */
function valueText({ value, attributes }: Variable): string {
  if (value === undefined) return ''
  if (typeof value === 'string') return `=${inDoubleQuotes(value)}`
  const isAssociative = attributes.includes('A')
  const parts = ordered(value, isAssociative).map(
    ([key, text]) => `[${keyText(key)}]=${inDoubleQuotes(text)}`,
  )
  return `=(${parts.join(' ')}${isAssociative && parts.length > 0 ? ' ' : ''})`
}

/** `declare -ax list=([0]="a")` */
export const declared = (name: string, variable: Variable): string =>
  `declare -${variable.attributes === '' ? '-' : variable.attributes} ${name}${valueText(variable)}`

/** Like `declared`, for `${x@A}`, which is shorter for a plain text. */
export function declaration(name: string, variable: Variable | undefined, isWhole: boolean): string {
  if (variable?.value === undefined) return ''
  if (isWhole || typeof variable.value !== 'string') return declared(name, variable)
  const start = variable.attributes === '' ? '' : `declare -${variable.attributes} `
  return `${start}${name}=${inSingleQuotes(variable.value)}`
}
