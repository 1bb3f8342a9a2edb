// What the page sends to have an incident generated. The page fetches the files, and the worker chooses and varies them.

/** From easy to hard. */
export const LEVELS = [1, 2, 3, 4] as const

/** An incident as `nights/structure.json` lists it. */
export interface IncidentItem {
  readonly path: string
  /** From 1. */
  readonly level: number
  /** The error that failed requests get, in an incident in which only some requests fail. Such incidents can be combined. */
  readonly loses?: string
}

/**
 * The words of an incident that can vary, each with the same number of alternatives. Alternatives at the same index belong
 * together.
 */
export type Varies = Readonly<Record<string, readonly string[]>>

/** The file `nights/structure.json`. */
export interface Order {
  readonly items: readonly IncidentItem[]
  /** Applies to all incidents. */
  readonly varies: Varies
}

/** The same request always gives the same incident. */
export interface IncidentRequest {
  readonly order: Order
  readonly level: number
  /** The number in the page's address. It seeds every random choice. */
  readonly number: number
}
