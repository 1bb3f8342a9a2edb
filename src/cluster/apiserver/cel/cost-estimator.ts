// Estimates the worst-case cost of an expression from the largest values that its schema allows. Models
// cel-go's checker/cost.go and apiserver/pkg/cel/library/cost.go. Upstream's quirks are reproduced, because
// they determine which CRD rules are accepted.
import { isTypeName, toQualifiedName } from './checker.ts'
import type { Comprehension, Expression } from './expression.ts'
import type { Type } from './types.ts'
import { formatType, isDynOrError } from './types.ts'

/** The maximum sizes of the values at a schema node and its children. */
export interface SchemaBounds {
  /** The maximum number of characters, list items or map entries, or 0 for other types. */
  readonly max: number
  readonly fields?: ReadonlyMap<string, SchemaBounds>
  readonly key?: SchemaBounds
  readonly item?: SchemaBounds
}

interface SizeEstimate {
  readonly min: number
  readonly max: number
}

/** The key and item sizes of a list or map. */
interface EntrySizes {
  readonly key: SizeEstimate
  readonly item: SizeEstimate
}

interface CostEstimate {
  readonly cost: number
  /**
   * The bounds of the value's schema node. It is null if the value has no schema path, and `lost` if the path
   * doesn't exist in the schema.
   */
  readonly bounds: SchemaBounds | 'lost' | null
  readonly size: SizeEstimate | null
  readonly entrySizes: EntrySizes | null
}

interface Operand extends CostEstimate {
  readonly type: Type
  readonly expression: Expression
}

type EstimateScope = ReadonlyMap<string, CostEstimate>

const UNIT_SIZE: SizeEstimate = { min: 1, max: 1 }
const ZERO_SIZE: SizeEstimate = { min: 0, max: 0 }
/** Unbounded: upstream uses the maximum uint64. */
const UNKNOWN_SIZE: SizeEstimate = { min: 0, max: 4_294_967_296 * 4_294_967_296 }

const LIST_CREATE_COST = 10
const MAP_CREATE_COST = 30
const AUTHZ_CHECK_COST = 350_000
/** The cost of traversing one character. */
const STRING_COST_FACTOR = 0.1
const REGEX_COST_FACTOR = 0.25
const MAX_FORMAT_REGEX_SIZE = 128
const MAX_FORMAT_SIZE = 64
const MAX_UTF8_BYTES = 4
const MAX_IP_BYTES = 16

const SCALARS: readonly string[] = ['bool', 'double', 'duration', 'int', 'timestamp', 'uint']
const isScalar = (type: Type): boolean =>
  type.kind === 'optional' ? isScalar(type.elementType) : SCALARS.includes(type.kind)

const sizeOf = ({ size }: CostEstimate): SizeEstimate => size ?? UNKNOWN_SIZE
const traversalCost = ({ max }: SizeEstimate, factor = STRING_COST_FACTOR): number => Math.ceil(max * factor)
const unionSizes = (a: SizeEstimate, b: SizeEstimate): SizeEstimate => ({
  min: Math.min(a.min, b.min),
  max: Math.max(a.max, b.max),
})
const addSizes = (a: SizeEstimate, b: SizeEstimate): SizeEstimate => ({
  min: a.min + b.min,
  max: a.max + b.max,
})
const unionEntrySizes = (a: EntrySizes | null, b: EntrySizes | null): EntrySizes | null =>
  a === null || b === null ? null : { key: unionSizes(a.key, b.key), item: unionSizes(a.item, b.item) }

export function estimateMaxCost(
  expression: Expression,
  types: ReadonlyMap<Expression, Type>,
  root: SchemaBounds,
): number {
  return new CostEstimator(types, root).estimate(expression, new Map()).cost
}

class CostEstimator {
  private readonly types: ReadonlyMap<Expression, Type>
  private readonly root: SchemaBounds

  constructor(types: ReadonlyMap<Expression, Type>, root: SchemaBounds) {
    this.types = types
    this.root = root
  }

  private typeOf(expression: Expression): Type {
    return this.types.get(expression) ?? { kind: 'dyn' }
  }

  /**
   * Returns the bounds of a field, key or item of a value. If the value has no schema path, the result is the
   * root's bounds, because upstream drops the first path segment on the assumption that it names a variable.
   */
  private childBounds(
    bounds: CostEstimate['bounds'],
    find: (bounds: SchemaBounds) => SchemaBounds | undefined,
  ): SchemaBounds | 'lost' {
    if (bounds === null) return this.root
    return bounds === 'lost' ? 'lost' : (find(bounds) ?? 'lost')
  }

  private sizeAt(bounds: CostEstimate['bounds'], type: Type): SizeEstimate | null {
    if (bounds !== null && bounds !== 'lost') return { min: 0, max: bounds.max }
    return isScalar(type) ? UNIT_SIZE : null
  }

  estimate(expression: Expression, scope: EstimateScope): CostEstimate {
    const type = this.typeOf(expression)
    const makeEstimate = (
      cost: number,
      size = this.sizeAt(null, type),
      entrySizes: EntrySizes | null = null,
    ): CostEstimate => ({
      cost,
      size,
      entrySizes,
      bounds: null,
    })
    switch (expression.kind) {
      case 'constant': {
        const { value } = expression
        if (typeof value === 'string') return makeEstimate(0, fixedSize([...value].length))
        return makeEstimate(0, value instanceof Uint8Array ? fixedSize(value.length) : UNIT_SIZE)
      }
      case 'name': {
        const local = scope.get(expression.name)
        const bounds = local === undefined ? this.root : local.bounds
        const size = this.sizeAt(bounds, type) ?? local?.size ?? null
        return { cost: 1, bounds, size, entrySizes: local?.entrySizes ?? null }
      }
      case 'member': {
        const { operand, name, optional } = expression
        if (isTypeName(toQualifiedName(expression) ?? ''))
          return { ...makeEstimate(1, this.sizeAt(this.root, type)), bounds: this.root }
        const operandEstimate = this.estimate(operand, scope)
        if (optional) return makeEstimate(1 + operandEstimate.cost)
        const bounds = this.childBounds(operandEstimate.bounds, ({ fields }) => fields?.get(name))
        const hasSelectCost = ['map', 'object', 'named'].includes(this.typeOf(operand).kind)
        return {
          cost: operandEstimate.cost + (hasSelectCost ? 1 : 0),
          bounds,
          size: this.sizeAt(bounds, type),
          entrySizes: null,
        }
      }
      case 'has':
        return makeEstimate(this.estimate(expression.operand, scope).cost)
      case 'logic':
        return makeEstimate(
          expression.operands.reduce((cost, part) => cost + this.estimate(part, scope).cost, 0),
        )
      case 'choice': {
        const [consequent, alternate] = [
          this.estimate(expression.consequent, scope),
          this.estimate(expression.alternate, scope),
        ]
        const cost =
          this.estimate(expression.condition, scope).cost + Math.max(consequent.cost, alternate.cost)
        return makeEstimate(
          cost,
          unionSizes(sizeOf(consequent), sizeOf(alternate)),
          unionEntrySizes(consequent.entrySizes, alternate.entrySizes),
        )
      }
      case 'list': {
        const items = expression.items.map(({ value }) => this.estimate(value, scope))
        const entrySizes = { key: UNIT_SIZE, item: unionAllSizes(items) }
        return makeEstimate(LIST_CREATE_COST + totalCost(items), fixedSize(items.length), entrySizes)
      }
      case 'map': {
        const keys = expression.entries.map(({ key }) => this.estimate(key, scope))
        const values = expression.entries.map(({ value }) => this.estimate(value, scope))
        const entrySizes = { key: unionAllSizes(keys), item: unionAllSizes(values) }
        return makeEstimate(
          MAP_CREATE_COST + totalCost(keys) + totalCost(values),
          fixedSize(keys.length),
          entrySizes,
        )
      }
      case 'with-content': {
        // `with-content` is the `optMap` macro, or `optFlatMap` if `flat` is set.
        const operandEstimate = this.estimate(expression.operand, scope)
        const unwrappedValue: CostEstimate = { ...makeEstimate(0, null), cost: 1 }
        const body = this.estimate(expression.body, new Map([...scope, [expression.name, unwrappedValue]]))
        const bodyCost = LIST_CREATE_COST + operandEstimate.cost + 1 + body.cost + (expression.flat ? 0 : 1)
        return makeEstimate(operandEstimate.cost + 1 + bodyCost)
      }
      case 'loop':
        return this.estimateComprehension(expression, scope)
      case 'call':
        return this.estimateCall(expression, scope)
    }
  }

  /**
   * The numeric literals below are the fixed costs of the comprehensions that upstream's macros expand to.
   */
  private estimateComprehension(
    { macro, range, variables, filter, body }: Comprehension,
    scope: EstimateScope,
  ): CostEstimate {
    const rangeEstimate = this.estimate(range, scope)
    const isList = this.typeOf(range).kind === 'list'
    const item: CostEstimate = {
      cost: 1,
      entrySizes: null,
      size: rangeEstimate.entrySizes?.item ?? null,
      bounds: this.childBounds(rangeEstimate.bounds, (bounds) => bounds.item),
    }
    const key: CostEstimate = {
      cost: 1,
      entrySizes: null,
      size: rangeEstimate.entrySizes?.key ?? null,
      bounds: this.childBounds(rangeEstimate.bounds, (bounds) => (isList ? undefined : bounds.key)),
    }
    const [first = '', second] = variables
    const innerScope = new Map(scope)
    if (second === undefined) innerScope.set(first, isList ? item : key)
    else innerScope.set(first, key).set(second, item)
    const bodyEstimate = this.estimate(body, innerScope)
    const filterCost = filter === null ? 0 : this.estimate(filter, innerScope).cost
    const iterations = sizeOf(rangeEstimate)
    const loopCost = (initCost: number, stepCost: number, resultCost = 1): number =>
      rangeEstimate.cost + initCost + iterations.max * (filterCost + stepCost) + resultCost
    const makeLoopEstimate = (
      cost: number,
      size: SizeEstimate,
      item: SizeEstimate | null = null,
    ): CostEstimate => ({
      cost,
      size,
      bounds: null,
      entrySizes: item === null ? null : { key: UNIT_SIZE, item: unionSizes(ZERO_SIZE, item) },
    })
    switch (macro) {
      case 'all':
        return makeLoopEstimate(loopCost(0, 3 + bodyEstimate.cost), UNIT_SIZE)
      case 'exists':
        return makeLoopEstimate(loopCost(0, 4 + bodyEstimate.cost), UNIT_SIZE)
      case 'existsOne':
        return makeLoopEstimate(loopCost(0, 2 + bodyEstimate.cost, 2), UNIT_SIZE)
      case 'filter':
        return makeLoopEstimate(
          loopCost(LIST_CREATE_COST, bodyEstimate.cost + LIST_CREATE_COST + 3),
          iterations,
          sizeOf(isList ? item : key),
        )
      case 'map':
      case 'transformList':
        return makeLoopEstimate(
          loopCost(LIST_CREATE_COST, bodyEstimate.cost + LIST_CREATE_COST + 2),
          iterations,
          sizeOf(bodyEstimate),
        )
      case 'transformMap':
        return makeLoopEstimate(loopCost(MAP_CREATE_COST, bodyEstimate.cost + 3), iterations)
      case 'transformMapEntry':
        return makeLoopEstimate(loopCost(MAP_CREATE_COST, bodyEstimate.cost + 2), iterations)
      case 'sortBy':
        return makeLoopEstimate(
          loopCost(2 * LIST_CREATE_COST, bodyEstimate.cost + LIST_CREATE_COST + 2, 4),
          iterations,
        )
    }
  }

  private estimateCall(
    expression: Expression & { readonly kind: 'call' },
    scope: EstimateScope,
  ): CostEstimate {
    const { name, target, args } = expression
    const parts = target === null ? args : [target, ...args]
    const operands = parts.map(
      (arg): Operand => ({ ...this.estimate(arg, scope), type: this.typeOf(arg), expression: arg }),
    )
    const [first] = operands
    const type = this.typeOf(expression)
    const cost = totalCost(operands)
    if (first === undefined) return { cost: 1, bounds: null, size: this.sizeAt(null, type), entrySizes: null }
    if (name === 'dyn') return { ...first, cost: cost + 1, bounds: null }
    if (name === '_[_]' && first.type.kind !== 'optional') {
      const bounds = this.childBounds(first.bounds, ({ item }) => item)
      return {
        cost: cost + 1,
        bounds,
        size: first.entrySizes?.item ?? this.sizeAt(bounds, type),
        entrySizes: null,
      }
    }
    const {
      callCost,
      size,
      entrySizes = null,
    } = this.estimateFunction(name, target !== null, first, operands)
    return { cost: cost + callCost, bounds: null, size: size ?? this.sizeAt(null, type), entrySizes }
  }

  /** The cost of the function itself, without its operands. */
  private estimateFunction(
    name: string,
    isMember: boolean,
    first: Operand,
    operands: readonly Operand[],
  ): { readonly callCost: number; readonly size?: SizeEstimate; readonly entrySizes?: EntrySizes | null } {
    const size = sizeOf(first)
    const second = operands[1]
    const secondSize = second === undefined ? UNKNOWN_SIZE : sizeOf(second)
    const operandKind = operands.find(({ type }) => !isDynOrError(type))?.type.kind
    /**
     * Returns `cost` for string or bytes operands, the greater of `cost` and 1 for dynamic operands, and 1
     * for other types.
     */
    const costIfString = (cost: number): number => {
      if (operandKind === 'string' || operandKind === 'bytes') return cost
      return operandKind === undefined ? Math.max(1, cost) : 1
    }
    switch (name) {
      case 'check':
        return { callCost: AUTHZ_CHECK_COST }
      case 'isSorted':
      case 'sum':
      case 'max':
      case 'min':
      case 'indexOf':
      case 'lastIndexOf':
      case 'includes':
        return { callCost: this.searchCost(name, first) }
      case 'url':
      case 'lowerAscii':
      case 'upperAscii':
      case 'substring':
      case 'trim':
        return { callCost: traversalCost(size), size }
      case 'replace':
        return {
          callCost: traversalCost(size, 2 * STRING_COST_FACTOR),
          size: sizeAfterReplace(size, secondSize, sizeOf(operands[2] ?? first)),
        }
      case 'split': {
        const limit = operands[2]?.expression
        const max = limit?.kind === 'constant' ? Number(limit.value) : size.max
        return { callCost: traversalCost(size, 2 * STRING_COST_FACTOR), size: { min: 0, max } }
      }
      case 'join': {
        const item = this.itemSize(first)
        const separatorsSize = second === undefined ? 0 : secondSize.max * Math.max(0, size.max - 1)
        const resultSize = { min: 0, max: (item === null ? 0 : size.max * item.size.max) + separatorsSize }
        return { callCost: traversalCost(resultSize), size: resultSize }
      }
      case 'find':
      case 'findAll':
        return {
          callCost: traversalCost(addSizes(size, UNIT_SIZE)) * traversalCost(secondSize, REGEX_COST_FACTOR),
          size: { min: 0, max: size.max },
        }
      case 'matches':
        return {
          callCost: isMember
            ? traversalCost(addSizes(size, UNIT_SIZE)) * traversalCost(secondSize, REGEX_COST_FACTOR)
            : 1,
        }
      case 'contains':
        return { callCost: traversalCost(size) * traversalCost(secondSize) }
      case 'startsWith':
      case 'endsWith':
        return { callCost: traversalCost(secondSize) }
      case 'ip':
        return { callCost: isMember ? 1 : traversalCost(size) }
      case 'cidr':
      case 'isIP':
      case 'isCIDR':
      case 'quantity':
      case 'isQuantity':
      case 'semver':
      case 'isSemver':
      case 'format':
        return { callCost: traversalCost(size) }
      case 'ip.isCanonical':
        return { callCost: traversalCost(size, 2 * STRING_COST_FACTOR) }
      case 'containsIP':
      case 'containsCIDR': {
        const compareCost = traversalCost({ min: 0, max: 2 * MAX_IP_BYTES })
        const parseCost = second?.type.kind === 'string' ? traversalCost(secondSize) : 0
        const maskCost = name === 'containsIP' ? 0 : traversalCost({ min: 0, max: MAX_IP_BYTES }) + 1
        return { callCost: compareCost + parseCost + maskCost }
      }
      case 'validate':
        return { callCost: Math.ceil(traversalCost(secondSize) * MAX_FORMAT_REGEX_SIZE * REGEX_COST_FACTOR) }
      case 'bytes':
        return {
          callCost: costIfString(traversalCost(size)),
          size: { min: size.min, max: size.max * MAX_UTF8_BYTES },
        }
      case 'string':
        return first.type.kind === 'bytes' || isDynOrError(first.type)
          ? { callCost: costIfString(traversalCost(size)), size }
          : { callCost: 1 }
      case 'sets.contains':
      case 'sets.intersects':
        return { callCost: size.max * secondSize.max + 1 }
      case 'sets.equivalent':
        return { callCost: 2 * size.max * secondSize.max + 1 }
      case '@in':
        return { callCost: second?.type.kind === 'map' ? 1 : secondSize.max }
      case '_==_':
        if (
          first.type.kind === 'named' &&
          second !== undefined &&
          formatType(first.type) === formatType(second.type)
        )
          return { callCost: costOfEquality(first.type.name, secondSize) }
        return { callCost: Math.ceil(Math.min(size.max, secondSize.max) * STRING_COST_FACTOR) }
      case '_!=_':
        return { callCost: Math.ceil(Math.min(size.max, secondSize.max) * STRING_COST_FACTOR) }
      case '_<_':
      case '_<=_':
      case '_>_':
      case '_>=_':
        return { callCost: costIfString(Math.ceil(Math.min(size.max, secondSize.max) * STRING_COST_FACTOR)) }
      case '_+_': {
        const resultSize = addSizes(size, secondSize)
        if (operandKind === 'list')
          return {
            callCost: 1,
            size: resultSize,
            entrySizes: unionEntrySizes(first.entrySizes, second?.entrySizes ?? null),
          }
        if (operandKind !== undefined && operandKind !== 'string' && operandKind !== 'bytes')
          return { callCost: 1 }
        return { callCost: costIfString(traversalCost(resultSize)), size: resultSize }
      }
      default:
        return { callCost: 1 }
    }
  }

  private itemSize({ type, bounds }: Operand): { readonly type: Type; readonly size: SizeEstimate } | null {
    if (type.kind !== 'list' && type.kind !== 'map') return null
    const item = bounds === null || bounds === 'lost' ? undefined : bounds.item
    const size = item === undefined ? UNKNOWN_SIZE : { min: 0, max: item.max }
    return { type: type.kind === 'list' ? type.elementType : type.key, size }
  }

  private searchCost(name: string, list: Operand): number {
    const item = this.itemSize(list)
    const size = sizeOf(list)
    if (item === null) return traversalCost(size, name === 'includes' ? 1 : STRING_COST_FACTOR)
    const isText = item.type.kind === 'string' || item.type.kind === 'bytes'
    return size.max * (1 + (isText ? traversalCost(item.size) : 0))
  }
}

const fixedSize = (size: number): SizeEstimate => ({ min: size, max: size })
const totalCost = (estimates: readonly CostEstimate[]): number =>
  estimates.reduce((cost, estimate) => cost + estimate.cost, 0)
const unionAllSizes = (items: readonly CostEstimate[]): SizeEstimate =>
  items.length === 0 ? ZERO_SIZE : items.map(sizeOf).reduce((a, b) => unionSizes(a, b))

function costOfEquality(name: string, size: SizeEstimate): number {
  if (name === 'kubernetes.NamedFormat') return Math.ceil(MAX_FORMAT_SIZE * STRING_COST_FACTOR)
  return name === 'kubernetes.URL' ? traversalCost(size) : 1
}

/** Estimates the size of a string after replacing every `search` with `replacement`. */
function sizeAfterReplace(size: SizeEstimate, search: SizeEstimate, replacement: SizeEstimate): SizeEstimate {
  if (search.min === 0) return { min: 0, max: (size.max + 1) * replacement.max + size.max }
  if (replacement.max <= search.min) return { min: 0, max: size.max }
  return { min: 0, max: Math.ceil(size.max / search.min) * replacement.max }
}
