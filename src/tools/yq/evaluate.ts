// Runs an expression of yq on the nodes of documents. Each part gets a list of candidates and gives another one; assignments change the
// documents themselves.
import type { Node } from 'yaml'
import { isMap, isScalar, isSeq, Scalar, YAMLMap, YAMLSeq } from 'yaml'
import { Candidate, isTrue } from './candidate.ts'
import type { Expression } from './expression.ts'
import { ExpressionError } from './expression.ts'
import { FUNCTIONS } from './functions.ts'
import {
  compared,
  dataIn,
  isNumber,
  merged,
  nodeOf,
  numberIn,
  put,
  scalarOf,
  tagOf,
  textOf,
  toTruth,
} from './nodes.ts'
import type { Run, Scope } from './scope.ts'

export function evaluate(
  expression: Expression,
  given: readonly Candidate[],
  scope: Scope,
): readonly Candidate[] {
  scope.effort.left -= 1 + given.length
  if (scope.effort.left < 0) throw new ExpressionError('the calculation takes too long')
  const run: Run = (part, candidates, within = scope) =>
    part === undefined ? [] : evaluate(part, candidates, within)
  const { name, text, tag, left, right } = expression
  switch (name) {
    case 'self':
      return given
    case 'path':
      return given.flatMap((one) =>
        isSeq(one.target) ? one.children().map((each) => each.child(text)) : [one.child(text)],
      )
    case 'value': {
      const [first] = given
      return first === undefined ? [] : [first.with(scalarOf(text, tag))]
    }
    case 'variable': {
      const found = scope.variables.get(text)
      if (found === undefined) throw new ExpressionError(`there is no variable named ${text}`)
      return found
    }
    case 'empty':
      return []
    case '..':
    case '...':
      return given.flatMap((one) => descended(one, name === '...'))
    case '|':
    case 'pipe':
      if (left?.name === 'as') return bound(left, right, given, scope, run)
      return run(right, run(left, given))
    case ',':
      return [...run(left, given), ...run(right, given)]
    case 'traverse':
      return traversed(left, right, given, run)
    case 'collect':
      return collected(right, given, scope, run)
    case 'object':
      return given.flatMap((one) => objects(right, one, run))
    case ':':
      return given.flatMap((one) => entries(left, right, one, run))
    case 'ireduce':
    case 'reduce':
      return reduced(left, right, given, scope, run)
    case '=':
    case '|=':
    case '+=':
    case '-=':
    case '*=':
    case '//=':
      return assigned(expression, given, run)
    case 'set': {
      const [found] = run(right, given)
      for (const one of run(left, given))
        setAttribute(one, text, found === undefined ? '' : textOf(found.node))
      return given
    }
    case 'and':
    case 'or':
      return given.map((one) => {
        const first = run(left, [one]).some(isTrue)
        return one.with(toTruth(first === (name === 'or') ? first : run(right, [one]).some(isTrue)))
      })
    case '//':
      return given.flatMap((one) => {
        const found = run(left, [one]).filter(isTrue)
        return found.length > 0 ? found : run(right, [one])
      })
    default: {
      const calculate = Object.hasOwn(BETWEEN_TWO, name) ? BETWEEN_TWO[name] : undefined
      if (calculate !== undefined) {
        return groupsOf(given, scope).flatMap((some) => crossed(run(left, some), run(right, some), calculate))
      }
      const own = Object.hasOwn(FUNCTIONS, name) ? FUNCTIONS[name] : undefined
      if (own === undefined) throw new ExpressionError(`${name} is not supported here`)
      return own(given, { run, argument: right, scope, text })
    }
  }
}

/** The candidates that a part of the expression gets together: all with `eval-all`, and otherwise each alone. */
const groupsOf = (given: readonly Candidate[], { isTogether }: Scope): readonly (readonly Candidate[])[] =>
  isTogether ? [given] : given.map((one) => [one])

type Calculate = (a: Candidate, b: Candidate) => Node

const crossed = (
  first: readonly Candidate[],
  second: readonly Candidate[],
  calculate: Calculate,
): readonly Candidate[] => second.flatMap((b) => first.map((a) => a.with(calculate(a, b))))

function isEqual(a: Candidate, b: Candidate): boolean {
  const [one, other] = [a.target, b.target]
  if (!isScalar(one) || !isScalar(other))
    return JSON.stringify(dataIn(one, a.source.tree)) === JSON.stringify(dataIn(other, b.source.tree))
  const [tag, otherTag] = [tagOf(one), tagOf(other)]
  if (tag === '!!null' || otherTag === '!!null') return tag === otherTag
  // `*` stands for any text.
  return fits(textOf(one), textOf(other))
}

function fits(text: string, pattern: string): boolean {
  if (!pattern.includes('*') && !pattern.includes('?')) return text === pattern
  const [first = '', ...parts] = pattern.split('*')
  const same = (part: string, at: number): boolean =>
    at + part.length <= text.length &&
    [...part].every((sign, i) => sign === '?' || sign === text.charAt(at + i))
  if (!same(first, 0)) return false
  let at = first.length
  const last = parts.pop()
  for (const part of parts) {
    while (at <= text.length && !same(part, at)) at++
    if (at > text.length) return false
    at += part.length
  }
  return last === undefined
    ? at === text.length
    : text.length - last.length >= at && same(last, text.length - last.length)
}

const calculated =
  (sign: string, calculate: (a: number, b: number) => number): Calculate =>
  (a, b) => {
    const [one, other] = [a.target, b.target]
    if (!isNumber(one) || !isNumber(other))
      throw new ExpressionError(
        `${tagOf(one)} (${a.path.join('.')}) cannot be ${sign} ${tagOf(other)} (${b.path.join('.')})`,
      )
    const result = calculate(numberIn(one), numberIn(other))
    return scalarOf(String(result), Number.isInteger(result) ? '!!int' : '!!float')
  }

function added(a: Candidate, b: Candidate): Node {
  const [one, other] = [a.target, b.target]
  if (isScalar(one) && tagOf(one) === '!!null') return other.clone() as Node
  if (isScalar(other) && tagOf(other) === '!!null') return one.clone() as Node
  if (isSeq(one)) {
    const list = one.clone() as YAMLSeq
    if (isSeq(other)) list.items.push(...(other.clone() as YAMLSeq).items)
    else list.items.push(other.clone())
    return list
  }
  if (isMap(one) && isMap(other)) {
    const map = one.clone() as YAMLMap
    for (const { key, value } of other.items)
      put(map, textOf(key as Node), ((value as Node | null) ?? new Scalar(null)).clone() as Node)
    return map
  }
  if (isNumber(one) && isNumber(other)) return calculated('added to', (x, y) => x + y)(a, b)
  const text = scalarOf(textOf(one) + textOf(other))
  if (isScalar(one) && one.type !== 'PLAIN' && one.type !== undefined) text.type = one.type
  return text
}

function subtracted(a: Candidate, b: Candidate): Node {
  const { target } = a
  if (!isSeq(target)) return calculated('subtracted from', (x, y) => x - y)(a, b)
  const gone = (isSeq(b.target) ? b.children() : [b]).map((one) =>
    JSON.stringify(dataIn(one.node, one.source.tree)),
  )
  const list = target.clone() as YAMLSeq
  list.items = list.items.filter(
    (item) => !gone.includes(JSON.stringify(dataIn(item as Node, a.source.tree))),
  )
  return list
}

function divided(a: Candidate, b: Candidate): Node {
  if (tagOf(a.target) === '!!str') return nodeOf(textOf(a.target).split(textOf(b.target)))
  return calculated('divided by', (x, y) => x / y)(a, b)
}

const BETWEEN_TWO: Readonly<Record<string, Calculate>> = {
  '==': (a, b) => toTruth(isEqual(a, b)),
  '!=': (a, b) => toTruth(!isEqual(a, b)),
  '<': (a, b) => toTruth(compared(a.target, b.target) < 0),
  '>': (a, b) => toTruth(compared(a.target, b.target) > 0),
  '<=': (a, b) => toTruth(compared(a.target, b.target) <= 0),
  '>=': (a, b) => toTruth(compared(a.target, b.target) >= 0),
  '+': added,
  '-': subtracted,
  '*': (a, b) =>
    isScalar(a.target) && isScalar(b.target) && tagOf(a.target) !== '!!null'
      ? calculated('multiplied by', (x, y) => x * y)(a, b)
      : merged(a.target, b.target, ''),
  '/': divided,
  '%': calculated('modulo by', (x, y) => x % y),
}

const descended = (one: Candidate, withKeys: boolean): readonly Candidate[] => [
  one,
  ...one
    .children()
    .flatMap((child) => [
      ...(withKeys && typeof child.key === 'string'
        ? [new Candidate(scalarOf(child.key), one.source, one, child.key, true)]
        : []),
      ...descended(child, withKeys),
    ]),
]

function traversed(
  left: Expression | undefined,
  right: Expression | undefined,
  given: readonly Candidate[],
  run: Run,
): readonly Candidate[] {
  const inside = right?.right
  if (inside === undefined || inside.name === 'empty')
    return run(left, given).flatMap((one) => one.children())
  return given.flatMap((one) =>
    run(left, [one]).flatMap((place) => {
      if (inside.name === 'slice') {
        const { target } = place
        const [from, to] = [run(inside.left, [place]), run(inside.right, [place])].map(([found]) => found)
        const length = isSeq(target) ? target.items.length : textOf(target).length
        const [start, end] = [numberOr(from, 0), numberOr(to, length)]
        if (!isSeq(target)) return [place.with(scalarOf(textOf(target).slice(start, end)))]
        const list = new YAMLSeq()
        list.items = target.items.slice(start, end)
        return [place.with(list)]
      }
      return run(inside, [one]).map((index) =>
        tagOf(index.node) === '!!int' ? place.child(numberIn(index.node)) : place.child(textOf(index.node)),
      )
    }),
  )
}

const numberOr = (found: Candidate | undefined, other: number): number =>
  found === undefined || tagOf(found.node) === '!!null' ? other : numberIn(found.node)

function collected(
  inside: Expression | undefined,
  given: readonly Candidate[],
  scope: Scope,
  run: Run,
): readonly Candidate[] {
  return groupsOf(given, scope).flatMap((some) => {
    const list = new YAMLSeq()
    for (const { node } of run(inside, some)) list.items.push(node.clone())
    return some[0]?.with(list) ?? []
  })
}

/** `{"a": .b, "c": .d}`. A member with several values makes several objects. */
function objects(inside: Expression | undefined, one: Candidate, run: Run): readonly Candidate[] {
  if (inside === undefined || inside.name === 'empty') return [one.with(new YAMLMap())]
  if (inside.name !== ',') return run(inside, [one])
  const others = objects(inside.right, one, run)
  return objects(inside.left, one, run).flatMap((first) =>
    others.map((other) => one.with(merged(first.node, other.node, ''))),
  )
}

function entries(
  left: Expression | undefined,
  right: Expression | undefined,
  one: Candidate,
  run: Run,
): readonly Candidate[] {
  return run(left, [one]).flatMap((key) =>
    run(right, [one]).map((member) => {
      const map = new YAMLMap()
      put(map, textOf(key.node), member.node.clone() as Node)
      return one.with(map)
    }),
  )
}

const named = (scope: Scope, name: string, found: readonly Candidate[]): Scope => ({
  ...scope,
  variables: new Map([...scope.variables, [name, found]]),
})

const bound = (
  { left, right: variable }: Expression,
  then: Expression | undefined,
  given: readonly Candidate[],
  scope: Scope,
  run: Run,
): readonly Candidate[] =>
  given.flatMap((one) =>
    run(left, [one]).flatMap((found) => run(then, [one], named(scope, variable?.text ?? '', [found]))),
  )

/** `.[] as $item ireduce (0; . + $item)` */
function reduced(
  source: Expression | undefined,
  block: Expression | undefined,
  given: readonly Candidate[],
  scope: Scope,
  run: Run,
): readonly Candidate[] {
  let sum = run(block?.left, given)
  for (const item of run(source?.left, given))
    sum = run(block?.right, sum, named(scope, source?.right?.text ?? '', [item]))
  return sum
}

function assigned(
  { name, left, right }: Expression,
  given: readonly Candidate[],
  run: Run,
): readonly Candidate[] {
  const places = run(left, given)
  const [value] = name === '=' ? run(right, given) : []
  for (const place of places) {
    if (name === '=') {
      if (value !== undefined) place.write(styledLike(place.node, value.node.clone() as Node))
      continue
    }
    const [found] = run(right, name === '|=' ? [place] : given)
    if (found === undefined) continue
    const sign = name.slice(0, -1)
    if (sign === '//') {
      if (!isTrue(place)) place.write(found.node.clone() as Node)
    } else
      place.write(
        sign === '|'
          ? styledLike(place.node, found.node.clone() as Node)
          : (BETWEEN_TWO[sign]?.(place, found) ?? found.node),
      )
  }
  return given
}

/** A new text keeps the comment and the quotes of the old one. */
function styledLike(before: Node, after: Node): Node {
  if (!isScalar(before) || !isScalar(after)) return after
  if (after.comment == null && before.comment != null) after.comment = before.comment
  const hadQuotes = before.type === 'QUOTE_DOUBLE' || before.type === 'QUOTE_SINGLE'
  if (hadQuotes && tagOf(after) === '!!str') after.type = before.type ?? 'PLAIN'
  return after
}

const STYLES = {
  double: 'QUOTE_DOUBLE',
  single: 'QUOTE_SINGLE',
  literal: 'BLOCK_LITERAL',
  folded: 'BLOCK_FOLDED',
} as const

function setAttribute(one: Candidate, which: string, text: string): void {
  const { target } = one
  if (which === 'style') {
    if (isScalar(target))
      target.type = Object.hasOwn(STYLES, text) ? STYLES[text as keyof typeof STYLES] : 'PLAIN'
    else if (isMap(target) || isSeq(target)) target.flow = text === 'flow'
  } else if (which === 'tag') {
    if (isScalar(target)) one.write(scalarOf(textOf(target), text))
  } else {
    const comment = text === '' ? null : ` ${text}`
    if (which !== 'head_comment') target.comment = comment
    if (which !== 'line_comment') target.commentBefore = comment
  }
}
