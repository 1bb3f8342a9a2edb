// The recent share of answered requests to a Service. Only this file computes it. It weighs each Pod equally, so the figure stays
// steady while nothing changes.

/** A client's request and its result; null: still waiting. */
export interface ClientRequest {
  readonly seq: number
  readonly at: number
  readonly entrance: string
  /** The `ip:port` that the forwarding rules chose, and its machine; null: none. */
  readonly address: string | null
  readonly node: string | null
  readonly ok: boolean | null
  readonly isOutdated?: true
  /** The request was answered, but its path leads through a machine that has lost its power since. */
  readonly isCutOff?: true
}

/** The minimum and maximum number of requests that a share counts. */
const SHARED_BY = { least: 18, most: 36 }
/** With more Pods a share counts more requests, so that each of three machines has sent one to every Pod. */
const sharedBy = (targets = 0): number =>
  Math.min(SHARED_BY.most, Math.max(SHARED_BY.least, 3 * (targets + 1)))
/** So many losses in a row are no bad luck. */
const LOSSES_IN_A_ROW = 8
/** A loss counts this much longer if no request has been sent to its address since. */
const UNREFUTED_MICROS = 5_000_000

/**
 * The share of a Service counts the newest requests up to the first one that still waits. An answer is known at once and a loss
 * only a second later, so later requests would make the share look too good.
 * Also returns the requests that later shares may still count.
 * @param targets the number of addresses in the Service's newest rules
 */
export function answeredShare(
  all: readonly ClientRequest[],
  perSecond: number,
  targets: number | undefined,
): { readonly share: number | null; readonly kept: readonly ClientRequest[] } {
  const clients = afterChange(all)
  const waiting = clients.findIndex(({ ok }) => ok === null)
  const decided = waiting < 0 ? clients.length : waiting
  const counted = sharedBy(targets)
  // Machines without power send nothing. The time limit keeps the share from reaching further into the past then.
  const oldest = (clients[decided - 1]?.at ?? 0) - ((counted - 0.5) * 1_000_000) / perSecond
  const first = Math.max(
    0,
    decided - counted,
    clients.findIndex(({ at }) => at > oldest),
  )
  const recent = clients.slice(first, decided)
  // New rules change the order of the Pods, so recent requests may have missed a dead Pod by luck. Its last loss still counts.
  const unrefuted = clients
    .slice(0, first)
    .filter(
      ({ ok, address, isOutdated, at }) =>
        ok === false &&
        address !== null &&
        !isOutdated &&
        at > oldest - UNREFUTED_MICROS &&
        recent.every((one) => one.address !== address),
    )
  return {
    share: hasStopped(recent) ? 0 : shareOf([...unrefuted, ...recent]),
    kept: [...unrefuted, ...clients.slice(first)],
  }
}

/**
 * True if the newest requests were all lost, also at each Pod that answered before, as when the Pods lose their database. No rule
 * changes then, so the earlier answers aren't outdated, and the share would only sink with the seconds.
 */
function hasStopped(recent: readonly ClientRequest[]): boolean {
  const losses = recent.slice(recent.findLastIndex(({ ok }) => ok) + 1)
  return (
    losses.length >= LOSSES_IN_A_ROW &&
    recent.every(({ ok, address }) => !ok || losses.some((loss) => loss.address === address))
  )
}

/**
 * Drops the outdated requests if all current requests have the opposite outcome. Otherwise the share would lag behind the chart
 * by seconds. In all other cases every request counts: leaving out some would distort the share.
 */
function afterChange(clients: readonly ClientRequest[]): readonly ClientRequest[] {
  const present = clients.filter(({ isOutdated }) => !isOutdated)
  const now = present[0]?.ok ?? null
  if (now === null || present.some(({ ok }) => ok === !now)) return clients
  return clients.some(({ ok }) => ok === !now) ? present : clients
}

function shareOf(clients: readonly ClientRequest[]): number | null {
  if (clients.length === 0) return null
  const answered = clients.filter(({ ok }) => ok).length
  if (answered === clients.length) return 100
  // After the first loss, requests from before a power cut count as they would end now. So the share doesn't sink gradually. A
  // machine takes its Pods in turn. If the requests end within a round, some Pods got one more, and must not weigh more.
  const weighted = groupsOf(clients, 'entrance').map(
    (entered) =>
      entered.length *
      meanOf(
        groupsOf(entered, 'address').map((sent) =>
          meanOf(sent.map(({ ok, isCutOff }) => Number(ok && !isCutOff))),
        ),
      ),
  )
  const share = Math.round((100 * sumOf(weighted)) / clients.length)
  return answered === 0 ? 0 : Math.min(99, Math.max(1, share))
}

const groupsOf = (
  clients: readonly ClientRequest[],
  by: 'entrance' | 'address',
): readonly (readonly ClientRequest[])[] =>
  [...new Set(clients.map((one) => one[by]))].map((value) => clients.filter((one) => one[by] === value))

const sumOf = (numbers: readonly number[]): number => numbers.reduce((sum, one) => sum + one, 0)
const meanOf = (numbers: readonly number[]): number => sumOf(numbers) / numbers.length
