// Computes the recent success rate of requests to a Service. Pods are weighted equally, so the rate stays
// steady while the cluster doesn't change.

/** A client request and its result. `ok` is null while the request is pending. */
export interface ClientRequest {
  readonly seq: number
  readonly at: number
  /** The machine at which the request entered the cluster or started. */
  readonly entryNode: string
  /** The `ip:port` that the forwarding rules selected, and its node. Null if there was no endpoint. */
  readonly address: string | null
  readonly node: string | null
  readonly ok: boolean | null
  /**
   * Set if the request would be handled differently now, for example because the forwarding rules have
   * changed.
   */
  readonly isOutdated?: true
  /** Set if the request succeeded, but passed through a machine that has since lost power. */
  readonly isCutOff?: true
}

/** The minimum and maximum number of requests in the sample. */
const SAMPLE_SIZE = { min: 18, max: 36 }
/**
 * The sample grows with the number of Pods, so that it includes a request from each of three nodes to every
 * Pod.
 */
const getSampleSize = (endpointCount = 0): number =>
  Math.min(SAMPLE_SIZE.max, Math.max(SAMPLE_SIZE.min, 3 * (endpointCount + 1)))
/** This many consecutive failures are unlikely to be a coincidence. */
const OUTAGE_FAILURE_THRESHOLD = 8
/** A failure stays in the sample this much longer if its endpoint has received no recent request. */
const FAILURE_RETENTION_MICROS = 5_000_000

/**
 * Returns a Service's success rate in percent (null without completed requests), and the requests to retain
 * for later calls. The sample ends before the first pending request: successes are known immediately but
 * failures only a second later, so later requests would inflate the rate.
 * @param endpointCount the number of addresses in the Service's latest rules
 */
export function computeSuccessRate(
  allRequests: readonly ClientRequest[],
  perSecond: number,
  endpointCount: number | undefined,
): { readonly successRate: number | null; readonly retainedRequests: readonly ClientRequest[] } {
  const requests = dropOutdatedRequests(allRequests)
  const firstPendingIndex = requests.findIndex(({ ok }) => ok === null)
  const completedCount = firstPendingIndex < 0 ? requests.length : firstPendingIndex
  const sampleSize = getSampleSize(endpointCount)
  // Powered-off machines send no requests, so also bound the window by time to keep it from extending further
  // back.
  const windowEnd = requests[completedCount - 1]?.at ?? 0
  // Half an interval less puts the boundary between two requests.
  const windowMicros = ((sampleSize - 0.5) * 1_000_000) / perSecond
  const windowStart = windowEnd - windowMicros
  const startIndex = Math.max(
    0,
    completedCount - sampleSize,
    requests.findIndex(({ at }) => at > windowStart),
  )
  const recent = requests.slice(startIndex, completedCount)
  // Recent requests may have missed a dead Pod by chance, so keep counting its failures.
  const retainedFailures = requests
    .slice(0, startIndex)
    .filter(
      ({ ok, address, isOutdated, at }) =>
        ok === false &&
        address !== null &&
        !isOutdated &&
        at > windowStart - FAILURE_RETENTION_MICROS &&
        recent.every((request) => request.address !== address),
    )
  return {
    successRate: isTotalOutage(recent)
      ? 0
      : computeWeightedRate([...retainedFailures, ...recent], endpointCount),
    retainedRequests: [...retainedFailures, ...requests.slice(startIndex)],
  }
}

/**
 * Returns true if the latest requests all failed, including at every Pod that previously responded, as when
 * the Pods lose their database. No rule changes in that case, so earlier successes aren't marked outdated and
 * the rate would otherwise fall only gradually.
 */
function isTotalOutage(recent: readonly ClientRequest[]): boolean {
  const failures = recent.slice(recent.findLastIndex(({ ok }) => ok) + 1)
  return (
    failures.length >= OUTAGE_FAILURE_THRESHOLD &&
    recent.every(({ ok, address }) => !ok || failures.some((failure) => failure.address === address))
  )
}

/**
 * Drops outdated requests if all current requests have the opposite outcome, because the rate would otherwise
 * lag the chart by seconds. In all other cases, dropping requests would bias the rate.
 */
function dropOutdatedRequests(requests: readonly ClientRequest[]): readonly ClientRequest[] {
  const currentRequests = requests.filter(({ isOutdated }) => !isOutdated)
  const currentOutcome = currentRequests[0]?.ok ?? null
  if (currentOutcome === null || currentRequests.some(({ ok }) => ok === !currentOutcome)) return requests
  return requests.some(({ ok }) => ok === !currentOutcome) ? currentRequests : requests
}

/**
 * Groups the requests by the rules that routed them. With random balancing, one node's few requests often miss
 * an endpoint, so the nodes are combined unless their endpoints or their results differ.
 */
function groupByRules(
  requests: readonly ClientRequest[],
  endpointCount: number,
): readonly (readonly ClientRequest[])[] {
  const routed = requests.filter(({ address }) => address !== null)
  const unrouted = requests.filter(({ address }) => address === null)
  const byEndpoint = groupRequestsBy(routed, 'address')
  const doNodesAgree =
    byEndpoint.length <= endpointCount &&
    byEndpoint.every((group) => group.every(isSuccess) || !group.some(isSuccess))
  return doNodesAgree
    ? [routed, unrouted].filter((group) => group.length > 0)
    : groupRequestsBy(requests, 'entryNode')
}

const isSuccess = ({ ok, isCutOff }: ClientRequest): boolean => ok === true && !isCutOff

const getSuccessRatio = (requests: readonly ClientRequest[]): number =>
  requests.filter(isSuccess).length / requests.length

function computeWeightedRate(requests: readonly ClientRequest[], endpointCount = 0): number | null {
  if (requests.length === 0) return null
  const successCount = requests.filter(({ ok }) => ok).length
  if (successCount === requests.length) return 100
  // After the first failure, `isCutOff` requests count as failures, so that the rate drops immediately.
  // Results are averaged per endpoint, because all are equally likely, but a small sample overweights some.
  const weightedSuccesses = groupByRules(requests, endpointCount).map(
    (group) => group.length * meanOf(groupRequestsBy(group, 'address').map(getSuccessRatio)),
  )
  const percent = Math.round((100 * sumOf(weightedSuccesses)) / requests.length)
  // Mixed results must not round to 0% or 100%.
  return successCount === 0 ? 0 : Math.min(99, Math.max(1, percent))
}

const groupRequestsBy = (
  requests: readonly ClientRequest[],
  field: 'entryNode' | 'address',
): readonly (readonly ClientRequest[])[] =>
  [...new Set(requests.map((request) => request[field]))].map((value) =>
    requests.filter((request) => request[field] === value),
  )

const sumOf = (numbers: readonly number[]): number => numbers.reduce((sum, value) => sum + value, 0)
const meanOf = (numbers: readonly number[]): number => sumOf(numbers) / numbers.length
