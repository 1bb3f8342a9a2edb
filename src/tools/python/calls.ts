// Calls of functions: their arguments, methods of objects, and generators.
import type { Effect, Task } from '../../kernel/task.ts'
import { atOnce } from '../../kernel/task.ts'
import { methodOf } from './methods.ts'
import type { Named, Scope, Value } from './values.ts'
import {
  Class,
  Dict,
  END,
  Func,
  Group,
  Instance,
  Iterator,
  List,
  Native,
  native,
  raised,
  Tuple,
  typeName,
  typeOf,
} from './values.ts'

/** The running program, as far as a method needs it. */
interface Caller {
  call(callee: Value, args: readonly Value[], named?: Named): Task<Value>
}

/** The way in which a list of statements ends. */
export type Outcome = 'end' | 'break' | 'continue' | { readonly returned: Value }

export interface Yielded extends Effect {
  readonly effect: 'python-yield'
  readonly value: Value
}

export const nameOf = ({ owner }: Scope): string => owner?.name ?? '<module>'

export function iteratorOver(all: readonly Value[]): Iterator {
  let next = 0
  return new Iterator('iterator', () => atOnce(next < all.length ? (all[next++] ?? null) : END))
}

/** Each pull runs the body up to its next `yield`. All other effects of the body go on to the task that pulls. */
export function generatorOf(body: Task<Outcome>): Iterator {
  let answer: unknown
  let isOver = false
  return new Iterator('generator', function* () {
    while (!isOver) {
      const step = body.next(answer as never)
      if (step.done === true) isOver = true
      else if ((step.value as Effect).effect === 'python-yield') {
        answer = null
        return (step.value as Yielded).value
      } else answer = yield step.value
    }
    return END
  })
}

/** The function with its object as the first argument. */
export const bound = (callee: Value, owner: Value, machine: Caller): Native =>
  new Native(callee instanceof Func || callee instanceof Native ? callee.name : 'method', (args, named) =>
    machine.call(callee, [owner, ...args], named),
  )

/** `str.upper`, which takes its text as an argument. */
export function methodFromType(kind: Class, name: string): Native | undefined {
  const samples: Readonly<Record<string, Value>> = {
    str: '',
    list: new List(),
    dict: new Dict(),
    set: new Group(),
  }
  if (!Object.hasOwn(samples, kind.name) || methodOf(samples[kind.name] ?? null, name) === undefined)
    return undefined
  return new Native(name, function* ([own = null, ...args], named) {
    const method = methodOf(own, name)
    if (method === undefined)
      throw raised('TypeError', `descriptor '${name}' doesn't apply to a '${typeName(own)}' object`)
    return yield* method.call(args, named)
  })
}

export function superOf({ owner, names }: Scope): Value {
  const [first] = names.values()
  const home = owner?.home
  if (home == null || !(first instanceof Instance)) throw raised('RuntimeError', 'super(): no arguments')
  // `super()` shares the members of the object, and finds methods in the bases of the class alone.
  const parent = new Class('super', home.bases)
  if (parent.find('__init__') === undefined)
    parent.members.set(
      '__init__',
      native('__init__', ([own = null, ...args]) => {
        if (own instanceof Instance && own.members.has('args')) own.members.set('args', new Tuple(args))
        return null
      }),
    )
  const view = new Instance(parent)
  Object.defineProperty(view, 'members', { value: first.members })
  return view
}

export function isInstance(value: Value, kind: Value): boolean {
  if (kind instanceof Tuple) return kind.items.some((one) => isInstance(value, one))
  return (
    kind instanceof Class &&
    typeOf(value).line.some((one) => one === kind || (one.name === kind.name && kind.make !== null))
  )
}

export function argumentsOf(
  { name, parameters, defaults }: Func,
  args: readonly Value[],
  named: Named,
): Map<string, Value> {
  const names = new Map<string, Value>()
  const left = new Map(named)
  let next = 0
  for (const one of parameters) {
    if (one.star === '*') {
      names.set(one.name, new Tuple(args.slice(next)))
      next = args.length
    } else if (one.star === '**') {
      names.set(one.name, Dict.from(left))
      left.clear()
    } else {
      const value =
        one.isNamed !== true && next < args.length
          ? args[next++]
          : (left.get(one.name) ?? defaults.get(one.name))
      if (value === undefined) {
        const kind = one.isNamed === true ? 'keyword-only' : 'positional'
        throw raised('TypeError', `${name}() missing 1 required ${kind} argument: '${one.name}'`)
      }
      left.delete(one.name)
      names.set(one.name, value)
    }
  }
  const count = parameters.filter(({ star, isNamed }) => star === undefined && isNamed !== true).length
  if (next < args.length)
    throw raised(
      'TypeError',
      `${name}() takes ${count} positional argument${count === 1 ? '' : 's'} but ${args.length} ${args.length === 1 ? 'was' : 'were'} given`,
    )
  const [other] = left.keys()
  if (other !== undefined)
    throw raised('TypeError', `${name}() got an unexpected keyword argument '${other}'`)
  return names
}
