// The tree of a program in Python.

export interface Parameter {
  readonly name: string
  readonly value?: Expression
  /** `*args` and `**more`. */
  readonly star?: '*' | '**'
  /** True after `*`: it can only be given by its name. */
  readonly isNamed?: boolean
}

export interface Argument {
  readonly value: Expression
  readonly name?: string
  readonly star?: '*' | '**'
}

/** `for target in source if …`, one after the other. */
export interface Loop {
  readonly target: Expression
  readonly source: Expression
  readonly conditions: readonly Expression[]
}

export type Expression =
  | { readonly is: 'value'; readonly value: null | boolean | bigint | number | string }
  | { readonly is: 'bytes'; readonly text: string }
  | { readonly is: 'name'; readonly name: string }
  | { readonly is: 'format'; readonly parts: readonly FormatPart[] }
  | { readonly is: 'list' | 'tuple' | 'set'; readonly items: readonly Expression[] }
  /** A pair without a key is `**more`. */
  | { readonly is: 'dict'; readonly pairs: readonly (readonly [key: Expression | null, value: Expression])[] }
  | {
      readonly is: 'comprehension'
      readonly makes: 'list' | 'set' | 'dict' | 'generator'
      readonly key?: Expression
      readonly value: Expression
      readonly loops: readonly Loop[]
    }
  | { readonly is: 'attribute'; readonly of: Expression; readonly name: string }
  | { readonly is: 'item'; readonly of: Expression; readonly key: Expression }
  | {
      readonly is: 'slice'
      readonly from: Expression | null
      readonly to: Expression | null
      readonly by: Expression | null
    }
  | {
      readonly is: 'call'
      readonly of: Expression
      readonly args: readonly Argument[]
      readonly line: number
    }
  | { readonly is: 'unary'; readonly sign: string; readonly of: Expression }
  | { readonly is: 'binary'; readonly sign: string; readonly left: Expression; readonly right: Expression }
  | {
      readonly is: 'compare'
      readonly first: Expression
      readonly rest: readonly (readonly [sign: string, right: Expression])[]
    }
  | { readonly is: 'and' | 'or'; readonly left: Expression; readonly right: Expression }
  | {
      readonly is: 'if'
      readonly test: Expression
      readonly value: Expression
      readonly otherwise: Expression
    }
  | { readonly is: 'lambda'; readonly parameters: readonly Parameter[]; readonly body: Expression }
  | { readonly is: 'star'; readonly of: Expression }
  | { readonly is: 'walrus'; readonly name: string; readonly value: Expression }
  | { readonly is: 'yield'; readonly value: Expression | null; readonly isFrom: boolean }

export type FormatPart =
  | string
  | {
      readonly value: Expression
      readonly conversion: string
      readonly format: readonly FormatPart[]
    }

export interface Handler {
  readonly type: Expression | null
  readonly name: string
  readonly body: readonly Statement[]
}

export type Statement = { readonly line: number } & (
  | { readonly is: 'expression'; readonly value: Expression }
  | { readonly is: 'assign'; readonly targets: readonly Expression[]; readonly value: Expression }
  | { readonly is: 'augment'; readonly target: Expression; readonly sign: string; readonly value: Expression }
  | {
      readonly is: 'if'
      readonly test: Expression
      readonly then: readonly Statement[]
      readonly otherwise: readonly Statement[]
    }
  | {
      readonly is: 'while'
      readonly test: Expression
      readonly body: readonly Statement[]
      readonly otherwise: readonly Statement[]
    }
  | {
      readonly is: 'for'
      readonly target: Expression
      readonly source: Expression
      readonly body: readonly Statement[]
      readonly otherwise: readonly Statement[]
    }
  | {
      readonly is: 'def'
      readonly name: string
      readonly parameters: readonly Parameter[]
      readonly body: readonly Statement[]
      readonly decorators: readonly Expression[]
      /** True if there is a `yield` in its body. */
      readonly isGenerator: boolean
    }
  | {
      readonly is: 'class'
      readonly name: string
      readonly bases: readonly Argument[]
      readonly body: readonly Statement[]
      readonly decorators: readonly Expression[]
    }
  | { readonly is: 'return'; readonly value: Expression | null }
  | { readonly is: 'raise'; readonly value: Expression | null }
  | { readonly is: 'break' | 'continue' | 'pass' }
  | { readonly is: 'import'; readonly names: readonly (readonly [path: string, as: string])[] }
  | {
      readonly is: 'from'
      readonly path: string
      readonly names: readonly (readonly [name: string, as: string])[]
    }
  | {
      readonly is: 'try'
      readonly body: readonly Statement[]
      readonly handlers: readonly Handler[]
      readonly otherwise: readonly Statement[]
      readonly last: readonly Statement[]
    }
  | {
      readonly is: 'with'
      readonly items: readonly (readonly [value: Expression, as: Expression | null])[]
      readonly body: readonly Statement[]
    }
  | { readonly is: 'global' | 'nonlocal'; readonly names: readonly string[] }
  | { readonly is: 'delete'; readonly targets: readonly Expression[] }
  | { readonly is: 'assert'; readonly test: Expression; readonly message: Expression | null }
)
