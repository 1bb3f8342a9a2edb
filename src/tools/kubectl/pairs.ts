// Parses the `key=value` (set) and `key-` (remove) arguments that follow the resource names in `label`,
// `annotate`, `taint` and `set`. Models GetResourcesAndPairs and ParsePairs in kubectl/pkg/cmd/util.

import { normalizeQuantity } from '../../cluster/api/formats/quantity.ts'
import type { JsonObject } from '../../simulator/json.ts'
import { setOwnProperty } from '../../simulator/json.ts'
import { failure } from '../shared/failure.ts'

export interface Pairs {
  readonly set: ReadonlyMap<string, string>
  readonly removed: readonly string[]
}

const isPair = (arg: string): boolean => arg.indexOf('=') > 0 || (arg.endsWith('-') && arg !== '-')

/**
 * Splits the arguments into resource names and the pairs that follow them.
 * @param type the kind of pairs, for error messages: `label`, `annotation`, `image`
 */
export function splitPairs(
  args: readonly string[],
  type: string,
  isPairArg = isPair,
): { readonly resources: readonly string[]; readonly pairs: readonly string[] } {
  const firstPairIndex = args.findIndex(isPairArg)
  if (firstPairIndex < 0) return { resources: args, pairs: [] }
  const pairs = args.slice(firstPairIndex)
  const misplacedResource = pairs.find((arg) => !isPairArg(arg))
  if (misplacedResource !== undefined)
    throw failure(`all resources must be specified before ${type} changes: ${misplacedResource}`)
  return { resources: args.slice(0, firstPairIndex), pairs }
}

export function parsePairs(args: readonly string[], type: string, { supportRemove = true } = {}): Pairs {
  const set = new Map<string, string>()
  const removed: string[] = []
  const invalidArgs: string[] = []
  for (const arg of args) {
    const equalsIndex = arg.indexOf('=')
    if (equalsIndex > 0) set.set(arg.slice(0, equalsIndex), arg.slice(equalsIndex + 1))
    else if (supportRemove && arg.endsWith('-') && arg !== '-') removed.push(arg.slice(0, -1))
    else invalidArgs.push(arg)
  }
  if (invalidArgs.length > 0) throw failure(`invalid ${type} format: ${invalidArgs.join(', ')}`)
  return { set, removed }
}

/**
 * Validates an environment variable name. kubectl still applies the older rule, which is stricter than the
 * apiserver's.
 */
export function checkVariableName(name: string): void {
  if (!/^[-._a-zA-Z][-._a-zA-Z0-9]*$/.test(name))
    throw failure(
      `"${name}" is not a valid key name: a valid environment variable name must consist of alphabetic characters, digits, '_', '-', or '.', and must not start with a digit (e.g. 'my.env-name',  or 'MY_ENV.NAME',  or 'MyEnvName1', regex used for validation is '[-._a-zA-Z][-._a-zA-Z0-9]*')`,
    )
}

/** Parses labels such as `a=b,c=d`. Models ParseLabels in kubectl/pkg/generate. */
export function parseLabels(spec: string): JsonObject {
  const pairs: Record<string, string> = {}
  for (const pair of spec.split(',')) {
    const [key = '', value, extra] = pair.split('=')
    if (value === undefined || extra !== undefined) throw failure(`unexpected label spec: ${pair}`)
    if (key === '') throw failure('unexpected empty label key')
    setOwnProperty(pairs, key, value)
  }
  return pairs
}

/** Parses resource quantities such as `cpu=200m,memory=512Mi`. */
export function parseResourceList(spec: string): JsonObject {
  const resourceList: Record<string, string> = {}
  for (const part of spec.split(',')) {
    const [name = '', amount, extra] = part.split('=')
    if (amount === undefined || extra !== undefined)
      throw failure(`Invalid argument syntax ${part}, expected <resource>=<value>`)
    const quantity = normalizeQuantity(amount, true)
    if ('error' in quantity) throw failure(quantity.error)
    setOwnProperty(resourceList, name, amount)
  }
  return resourceList
}
