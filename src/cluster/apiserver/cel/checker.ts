// Type-checks a CEL expression before evaluation. Models cel-go's checker.

import { parseTime } from '../../../linux/encodings/time.ts'
import { parseDuration } from '../../api/formats/duration.ts'
import { compileGoRegexp } from '../../api/formats/go-regexp.ts'
import type { CelIssue } from './errors.ts'
import type { Comprehension, Expression, ListElement } from './expression.ts'
import type { Signature } from './functions/index.ts'
import { overloadsOf } from './functions/index.ts'
import type { Type, TypeBindings } from './types.ts'
import {
  formatType,
  isAssignable,
  isDynOrError,
  listOf,
  optionalOf,
  simpleType,
  substituteTypeParams,
} from './types.ts'

export type TypeScope = ReadonlyMap<string, Type>

const ERROR = simpleType('error')
const DYN = simpleType('dyn')
const BOOL = simpleType('bool')
const INT = simpleType('int')

/** Type names, which CEL also accepts as values. */
const TYPE_NAMES: ReadonlySet<string> = new Set(
  'bool bytes double int uint string list map null_type type google.protobuf.Timestamp google.protobuf.Duration'.split(
    ' ',
  ),
)

export const isTypeName = (name: string): boolean => TYPE_NAMES.has(name)

/** By function name, a predicate that is true if the function's last argument is malformed. */
const INVALID_LITERAL_CHECKS: Readonly<Record<string, (text: string) => boolean>> = {
  timestamp: (text) => parseTime(text) === undefined,
  duration: (text) => parseDuration(text) === undefined,
  matches: (text) => typeof compileGoRegexp(text) === 'string',
}

/**
 * Converts a chain of field selections to a name such as `google.protobuf.Duration`. Returns undefined for
 * other expressions.
 */
export function toQualifiedName(expression: Expression): string | undefined {
  if (expression.kind === 'name') return expression.name
  if (expression.kind !== 'member' || expression.optional) return undefined
  const qualifier = toQualifiedName(expression.operand)
  return qualifier === undefined ? undefined : `${qualifier}.${expression.name}`
}

export class Checker {
  readonly issues: CelIssue[] = []
  readonly types = new Map<Expression, Type>()
  /** List and map literals may mix types inside the arguments of `format`. */
  private allowMixedTypes = false

  private reportError(offset: number, message: string): Type {
    this.issues.push({ at: offset, message })
    return ERROR
  }

  private expect(expression: Expression, expected: Type, scope: TypeScope): Type {
    const actual = this.check(expression, scope)
    return isAssignable(actual, expected)
      ? actual
      : this.reportError(
          expression.at,
          `expected type '${formatType(expected)}' but found '${formatType(actual)}'`,
        )
  }

  check(expression: Expression, scope: TypeScope): Type {
    const type = this.inferType(expression, scope)
    this.types.set(expression, type)
    return type
  }

  private inferType(expression: Expression, scope: TypeScope): Type {
    switch (expression.kind) {
      case 'constant':
        return typeOfConstant(expression.value)
      case 'name':
        return this.checkIdentifier(expression.name, expression.at, scope)
      case 'member': {
        const qualifiedName = toQualifiedName(expression)
        if (qualifiedName !== undefined && isTypeName(qualifiedName))
          return { kind: 'type', elementType: DYN }
        const fieldType = this.checkSelect(
          expression.at,
          this.check(expression.operand, scope),
          expression.name,
        )
        return expression.optional && fieldType.kind !== 'optional' ? optionalOf(fieldType) : fieldType
      }
      case 'has':
        this.checkSelect(expression.at, this.check(expression.operand, scope), expression.name)
        return BOOL
      case 'call':
        return this.checkCall(expression, scope)
      case 'logic':
        for (const part of expression.operands) this.expect(part, BOOL, scope)
        return BOOL
      case 'choice': {
        // `choice` is the conditional operator, `a ? b : c`.
        const { condition, consequent, alternate } = expression
        const argTypes = [condition, consequent, alternate].map((arg) => this.check(arg, scope))
        return this.resolveOverload(expression.at, '_?_:_', false, argTypes)
      }
      case 'list':
        return listOf(this.joinItemTypes(expression.items, scope))
      case 'map': {
        const keys = expression.entries.map(({ key }) => ({ value: key, optional: false }))
        return {
          kind: 'map',
          key: this.joinItemTypes(keys, scope),
          value: this.joinItemTypes(expression.entries, scope),
        }
      }
      case 'loop':
        return this.checkComprehension(expression, scope)
      case 'with-content': {
        // `with-content` is the `optMap` macro, or `optFlatMap` if `flat` is set. It binds `name` to the
        // optional's value.
        const { operand, name, body, flat } = expression
        const operandType = this.check(operand, scope)
        const unwrappedType = operandType.kind === 'optional' ? operandType.elementType : DYN
        if (operandType.kind !== 'optional' && !isDynOrError(operandType))
          return this.reportError(
            expression.at,
            `found no matching overload for 'hasValue' applied to '${formatType(operandType)}.()'`,
          )
        const result = this.check(body, new Map([...scope, [name, unwrappedType]]))
        return flat ? result : optionalOf(result)
      }
    }
  }

  private checkIdentifier(name: string, offset: number, scope: TypeScope): Type {
    const type = scope.get(name)
    if (type !== undefined) return type
    if (isTypeName(name)) return { kind: 'type', elementType: DYN }
    return this.reportError(offset, `undeclared reference to '${name}' (in container '')`)
  }

  private checkSelect(offset: number, operandType: Type, name: string): Type {
    if (operandType.kind === 'optional')
      return optionalOf(this.checkSelect(offset, operandType.elementType, name))
    if (operandType.kind === 'map') return operandType.value
    if (operandType.kind === 'object')
      return operandType.fields.get(name)?.type ?? this.reportError(offset, `undefined field '${name}'`)
    return isDynOrError(operandType)
      ? DYN
      : this.reportError(offset, `type '${formatType(operandType)}' does not support field selection`)
  }

  private checkCall(call: Expression & { readonly kind: 'call' }, scope: TypeScope): Type {
    const { name, target, at: offset } = call
    const { allowMixedTypes } = this
    this.allowMixedTypes = allowMixedTypes || name === 'format'
    const argTypes = (target === null ? call.args : [target, ...call.args]).map((arg) =>
      this.check(arg, scope),
    )
    this.allowMixedTypes = allowMixedTypes
    this.checkConstants(call)
    return this.resolveOverload(offset, name, target !== null, argTypes)
  }

  /** Validates regex, timestamp and duration literals at compile time. */
  private checkConstants({ name, args }: Expression & { readonly kind: 'call' }): void {
    const last = args.at(-1)
    const isInvalid = Object.hasOwn(INVALID_LITERAL_CHECKS, name) ? INVALID_LITERAL_CHECKS[name] : undefined
    if (last?.kind === 'constant' && typeof last.value === 'string' && isInvalid?.(last.value) === true)
      this.reportError(last.at, `invalid ${name} argument`)
  }

  private resolveOverload(offset: number, name: string, isMember: boolean, argTypes: readonly Type[]): Type {
    const overloads = overloadsOf(name)
    if (overloads.length === 0)
      return this.reportError(offset, `undeclared reference to '${name}' (in container '')`)
    const results = overloads.flatMap((overload) => {
      const result = overload.isMember === isMember ? matchOverload(overload, argTypes) : undefined
      return result === undefined ? [] : [result]
    })
    const [first, ...others] = results
    if (first !== undefined) {
      const isUnambiguous = others.every((other) => formatType(other) === formatType(first))
      return isUnambiguous ? first : DYN
    }
    const [receiver, ...rest] = argTypes
    const receiverPrefix = isMember && receiver !== undefined ? `${formatType(receiver)}.` : ''
    const list = (isMember ? rest : argTypes).map(formatType).join(', ')
    return this.reportError(
      offset,
      `found no matching overload for '${name}' applied to '${receiverPrefix}(${list})'`,
    )
  }

  /** Returns the common type of the items, and reports those that don't match it. */
  private joinItemTypes(items: readonly ListElement[], scope: TypeScope): Type {
    let commonType: Type | undefined
    for (const { value, optional } of items) {
      const valueType = this.check(value, scope)
      if (optional && valueType.kind !== 'optional' && !isDynOrError(valueType))
        this.reportError(
          value.at,
          `expected type '${formatType(optionalOf(valueType))}' but found '${formatType(valueType)}'`,
        )
      const type = optional && valueType.kind === 'optional' ? valueType.elementType : valueType
      if (commonType === undefined || commonType.kind === 'null') commonType = type
      else if (this.allowMixedTypes) commonType = isAssignable(type, commonType) ? commonType : DYN
      else if (!isAssignable(type, commonType))
        this.reportError(
          value.at,
          `expected type '${formatType(commonType)}' but found '${formatType(type)}'`,
        )
      else if (isDynOrError(type)) commonType = DYN
    }
    return commonType ?? DYN
  }

  private checkComprehension(
    { macro, range, variables, filter, body, at: offset }: Comprehension & Expression,
    scope: TypeScope,
  ): Type {
    const rangeType = this.check(range, scope)
    const [key, item] = this.getIterationTypes(range, rangeType)
    const [first = '', second] = variables
    const innerScope = new Map(scope)
    if (second === undefined) innerScope.set(first, rangeType.kind === 'list' ? item : key)
    else innerScope.set(first, key).set(second, item)
    if (filter !== null) this.expect(filter, BOOL, innerScope)
    switch (macro) {
      case 'all':
      case 'exists':
      case 'existsOne':
        this.expect(body, BOOL, innerScope)
        return BOOL
      case 'filter': {
        const filteredType = listOf(rangeType.kind === 'list' ? item : key)
        return this.resolveOverload(offset, '_?_:_', false, [
          this.check(body, innerScope),
          filteredType,
          filteredType,
        ])
      }
      case 'map':
      case 'transformList':
        return listOf(this.check(body, innerScope))
      case 'transformMap':
        return { kind: 'map', key, value: this.check(body, innerScope) }
      case 'transformMapEntry': {
        const entry = this.check(body, innerScope)
        return entry.kind === 'map' || isDynOrError(entry)
          ? entry
          : this.reportError(
              offset,
              `found no matching overload for 'cel.@mapInsert' applied to '(map(dyn, dyn), ${formatType(entry)})'`,
            )
      }
      case 'sortBy':
        this.check(body, innerScope)
        return rangeType
    }
  }

  private getIterationTypes(range: Expression, rangeType: Type): readonly [key: Type, item: Type] {
    if (rangeType.kind === 'list') return [INT, rangeType.elementType]
    if (rangeType.kind === 'map') return [rangeType.key, rangeType.value]
    if (isDynOrError(rangeType)) return [DYN, DYN]
    const message = `expression of type '${formatType(rangeType)}' cannot be range of a comprehension (must be list, map, or dynamic)`
    return [this.reportError(range.at, message), ERROR]
  }
}

function matchOverload({ paramTypes, result }: Signature, argTypes: readonly Type[]): Type | undefined {
  if (paramTypes.length !== argTypes.length) return undefined
  const bindings: TypeBindings = new Map()
  const isMatch = paramTypes.every((expected, index) =>
    isAssignable(argTypes[index] ?? ERROR, expected, bindings),
  )
  return isMatch ? substituteTypeParams(result, bindings) : undefined
}

function typeOfConstant(value: unknown): Type {
  switch (typeof value) {
    case 'boolean':
      return BOOL
    case 'bigint':
      return INT
    case 'number':
      return simpleType('double')
    case 'string':
      return simpleType('string')
  }
  if (value === null) return simpleType('null')
  return simpleType(value instanceof Uint8Array ? 'bytes' : 'uint')
}
