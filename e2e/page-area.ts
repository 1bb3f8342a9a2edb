// The element that a layout check inspects.

/** A `Locator`, or an `ElementHandle` if several checks share one lookup. */
export interface PageArea {
  evaluate<Result>(check: (root: Element) => Result): Promise<Result>
  evaluate<Result>(check: (root: Element, limit: number) => Result, limit: number): Promise<Result>
}
