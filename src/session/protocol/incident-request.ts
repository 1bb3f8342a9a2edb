// What the page sends to have an incident generated. The page fetches the files, and the worker chooses and varies them.

/** From easy to hard. */
export const LEVELS = [1, 2, 3, 4] as const

/** A night as `nights/structure.json` lists it. */
export interface IncidentItem {
  readonly path: string
  /** From 1. */
  readonly level: number
  /** The error of those who are lost, on a night on which only some are. Such nights can come together. */
  readonly loses?: string
}

/** The words of a night that can change, each with as many others. The first ones belong together, and so do the second ones. */
export type Varies = Readonly<Record<string, readonly string[]>>

/** The file `nights/structure.json`. */
export interface Order {
  readonly items: readonly IncidentItem[]
  /** For all nights. */
  readonly varies: Varies
}

/** The same request always gives the same incident. */
export interface IncidentRequest {
  readonly order: Order
  readonly level: number
  /** The number in the page's address. It seeds every random choice. */
  readonly number: number
}
