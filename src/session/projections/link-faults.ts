// Matches the target of a network fault against the link between two processes.

interface LinkFault {
  readonly fault: string
  /** The hosts or process IDs on each side of the `~` in the fault's target. */
  readonly sides: readonly (readonly string[])[]
}

/** Returns true if the two ends of a link are on opposite sides of the fault. */
export function affectsLink(
  { fault, sides }: LinkFault,
  from: string,
  to: string,
  findHost: (id: string) => string | undefined,
): boolean {
  // Traffic within a host doesn't use the network.
  if ((findHost(from) ?? from) === (findHost(to) ?? to)) return false
  const [left = [], right = []] = sides
  const isOnSide = (side: readonly string[], id: string): boolean =>
    side.includes('*') || side.includes(id) || side.includes(findHost(id) ?? id)
  // A partition with only one side isolates each of its hosts, even from the others on that side.
  if (fault === 'partition' && right.length === 0) return isOnSide(left, from) || isOnSide(left, to)
  return (isOnSide(left, from) && isOnSide(right, to)) || (isOnSide(left, to) && isOnSide(right, from))
}
