// Selects the requests of the last few seconds, which the diagram animates as clients and which determine a
// Service's color.

import type { RequestView } from '../../../session/protocol/views.ts'

/** The parts of the view that this module reads. */
interface ViewSlice {
  readonly views: {
    readonly serviceRequests?:
      | {
          readonly latest: readonly RequestView[]
          readonly services?: Readonly<Record<string, { readonly successRate: number | null }>>
        }
      | undefined
  }
  readonly diagram: { readonly hosts: Readonly<Record<string, { readonly up: boolean }>> }
}

/** How far back requests count as recent, in virtual time. */
const RECENT_WINDOW_MICROS = 3_000_000

/**
 * Returns the most recent completed requests, oldest first. Omits those that would have a different result
 * now, because the rules have changed or their host has lost power. The result is empty between a power loss
 * and the first failure, since the remaining requests would suggest that there was no impact.
 * @param name the Service, as `namespace/name`
 */
export function getRecentRequests({ views, diagram }: ViewSlice, name: string): readonly RequestView[] {
  const completed = (views.serviceRequests?.latest ?? []).filter(
    (request) => request.service === name && request.end !== null,
  )
  const newest = Math.max(0, ...completed.map(({ at }) => at))
  const recent = completed.filter(({ at, isOutdated }) => at > newest - RECENT_WINDOW_MICROS && !isOutdated)
  const isPoweredOff = (machine: string): boolean => diagram.hosts[machine]?.up === false
  const isAwaitingFirstFailure =
    recent.every(({ end }) => end?.ok) && recent.some(({ to }) => to !== null && isPoweredOff(to.node))
  if (isAwaitingFirstFailure) return []
  const wouldFailNow = ({ to, entryNode, end }: RequestView): boolean =>
    end?.ok === true && isPoweredOff(to?.node ?? entryNode)
  return extractRoundRobinCycle(recent.filter((request) => !wouldFailNow(request)))
}

/**
 * If requests are distributed round-robin, returns exactly one cycle, because the animation loops over the
 * result. A partial cycle would break the pattern, as would the latest cycles, whose failing requests haven't
 * timed out yet.
 */
function extractRoundRobinCycle(serviceRequests: readonly RequestView[]): readonly RequestView[] {
  const outcomes = serviceRequests.map(({ to, end }) => `${to?.pod} ${end?.outcome}`)
  const cycleLength = new Set(outcomes).size
  const firstCycle = outcomes.slice(0, cycleLength)
  const isRoundRobin =
    cycleLength > 1 &&
    new Set(firstCycle).size === cycleLength &&
    firstCycle.every((outcome, index) => outcome === outcomes[cycleLength + index])
  return isRoundRobin ? serviceRequests.slice(cycleLength, 2 * cycleLength) : serviceRequests
}

/**
 * Returns a function that maps an animated client's index to the request it represents. There are too few
 * recent requests to reflect the Service's success rate, so failures are spread evenly according to that
 * rate.
 */
export function createRequestSampler(
  view: ViewSlice,
  name: string,
): (index: number) => RequestView | undefined {
  const recent = getRecentRequests(view, name)
  const failures = recent.filter(({ end }) => end?.ok !== true)
  const recentSuccesses = recent.filter(({ end }) => end?.ok === true)
  const successes = recentSuccesses.length > 0 ? recentSuccesses : getFallbackSuccesses(view, name)
  const percent = view.views.serviceRequests?.services?.[name]?.successRate ?? null
  if (failures.length === 0 || successes.length === 0 || percent === null)
    return (index) => recent.at(index % recent.length)
  const successRate = percent / 100
  return (index) => {
    const precedingSuccesses = Math.floor(index * successRate)
    const isSuccess = Math.floor((index + 1) * successRate) > precedingSuccesses
    return isSuccess
      ? successes.at(precedingSuccesses % successes.length)
      : failures.at((index - precedingSuccesses) % failures.length)
  }
}

/**
 * A paused diagram shows only a few clients and can miss a rare outcome. Returns a request with the missing
 * outcome, if any, so that one client can represent it.
 * @param visibleOutcomes whether each visible client's request succeeds
 */
export const findUnrepresentedRequest = (
  view: ViewSlice,
  name: string,
  visibleOutcomes: readonly boolean[],
): RequestView | undefined =>
  visibleOutcomes.length < 2
    ? undefined
    : getRecentRequests(view, name).find(({ end }) => !visibleOutcomes.includes(end?.ok === true))

/** Right after the rules change, the only successful requests are those routed by the old rules. */
const getFallbackSuccesses = ({ views, diagram }: ViewSlice, name: string): readonly RequestView[] =>
  (views.serviceRequests?.latest ?? [])
    .filter(({ service, end, to }) => service === name && end?.ok && diagram.hosts[to?.node ?? '']?.up)
    .slice(-1)
