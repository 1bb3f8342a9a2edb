// A text as data. A page renders each kind of block itself, so untrusted text never becomes markup.

export interface Heading {
  readonly kind: 'heading'
  /** From 1 to 6. */
  readonly level: number
  readonly content: readonly Inline[]
}

export interface List {
  readonly kind: 'list'
  /** The number of the first item. Null: the items have no numbers. */
  readonly start: number | null
  readonly items: readonly (readonly Block[])[]
}

/** A text that the reader can click to run it in the terminal, or to copy it. */
export interface Code {
  readonly kind: 'code'
  readonly text: string
  /** `interrupt`: a Ctrl+C comes first. Null: the text is only for reading. */
  readonly use: 'exec' | 'interrupt' | 'copy' | null
}

export interface Table {
  readonly kind: 'table'
  readonly head: readonly (readonly Inline[])[]
  readonly rows: readonly (readonly (readonly Inline[])[])[]
}

/** A part that the reader opens, such as a hint or a solution. */
export interface Details {
  readonly kind: 'details'
  readonly summary: readonly Inline[]
  readonly blocks: readonly Block[]
}

/** A link to a program on one of the machines. */
export interface PortLink {
  readonly kind: 'port'
  /** From 1. */
  readonly machine: number
  /** Null: the reader chooses. */
  readonly port: number | null
  /** The path after the port, such as `/index.html`. */
  readonly path: string
  readonly content: readonly Inline[]
}

export type Block =
  | Heading
  | List
  | Table
  | Details
  | { readonly kind: 'paragraph'; readonly content: readonly Inline[] }
  | { readonly kind: 'quote'; readonly blocks: readonly Block[] }
  /** A block of code. `language` is empty if the author doesn't name it. */
  | { readonly kind: 'listing'; readonly language: string; readonly code: Code }
  | { readonly kind: 'rule' }

export type Inline =
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'strong' | 'emphasis' | 'deleted'; readonly content: readonly Inline[] }
  | Code
  /** `address` begins with `http://`, `https://` or `mailto:`. */
  | { readonly kind: 'link'; readonly address: string; readonly content: readonly Inline[] }
  | PortLink
  /** `path` is that of the picture in the folder of the exercise. */
  | { readonly kind: 'picture'; readonly path: string; readonly description: string }
  | { readonly kind: 'break' }
