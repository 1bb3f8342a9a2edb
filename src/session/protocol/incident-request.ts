// The request to generate an incident (a troubleshooting exercise). The page selects and fetches files from
// `nights/`, and the worker randomizes them.

/** From easy to hard. */
export const INCIDENT_LEVELS = [1, 2, 3, 4] as const

/** An incident as `nights/structure.json` lists it. */
export interface IncidentItem {
  readonly path: string
  /** One of `INCIDENT_LEVELS`. */
  readonly level: number
  /**
   * The error that failed requests receive. Set for incidents in which only some requests fail. Such
   * incidents can be combined with each other.
   */
  readonly loses?: string
}

/**
 * The replaceable strings of an incident. Each has the same number of alternatives, and those at the same
 * index are used together.
 */
export type IncidentVariations = Readonly<Record<string, readonly string[]>>

/** The file `nights/structure.json`. */
export interface IncidentCatalog {
  readonly items: readonly IncidentItem[]
  /** The variations that apply to all incidents. */
  readonly varies: IncidentVariations
}

/** The same request always gives the same incident. */
export interface IncidentRequest {
  /** The catalog to choose from. */
  readonly order: IncidentCatalog
  readonly level: number
  /** The incident number from the page's URL, which seeds every random choice. */
  readonly number: number
}
