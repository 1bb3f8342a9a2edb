// Many effects need two acts: a command asks for Pods, and a repair lets them start. The card of the earlier act names the later one
// above such a line, so that the reader doesn't have to choose between them.
import type { Act, Told } from './story.ts'

/** The sentences that count as results of their acts, by the `seq` of their event. */
export function resultsByEvent(told: readonly Told[]): ReadonlyMap<number, readonly Told[]> {
  const results = new Map<number, readonly Told[]>()
  for (const one of told) if (!one.isNoResult) results.set(one.seq, [...(results.get(one.seq) ?? []), one])
  return results
}

/**
 * The latest act after this card's own that has the same event among its results. Undefined: no later card has it.
 * @param ofEvent the results of all acts that tell of the line's event
 */
export function secondActOf(
  line: Told,
  own: Act,
  ofEvent: readonly Told[],
  acts: readonly Act[],
): Act | undefined {
  // Two faults with the same trouble would each have been enough.
  const isTwin = (act: Act, { key }: Told): boolean =>
    own.what.kind === 'fault' && act.what.kind === 'fault' && key === line.key && !line.isNoResult
  // A fault that spoils the outcome of an event didn't bring the event about: the scheduler would have chosen that node anyway.
  const onlySpoils = (act: Act, { key, tone }: Told): boolean =>
    act.what.kind === 'fault' && tone === 'trouble' && line.tone === 'plain' && key !== line.key
  return acts.findLast(
    (act) =>
      act.seq > own.seq &&
      act.at <= line.at &&
      ofEvent.some((other) => other.act === act.seq && !isTwin(act, other) && !onlySpoils(act, other)),
  )
}
