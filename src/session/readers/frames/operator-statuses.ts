// Derives what each operator watches, and whether it is still listing.

import { KINDS } from '../../../cluster/apiserver/kinds/index.ts'
import type { CustomKindView, CustomResourcesView } from '../../projections/custom-resources.ts'
import type { OperatorStatus, OperatorStatuses, WatchState, WatchStates } from '../../protocol/status-view.ts'
import type { Clients } from './watch-states.ts'

/** The name of a CustomResourceDefinition is always `plural.group`. */
const pluralOf = ({ resource }: CustomKindView): string => resource.slice(0, resource.indexOf('.'))

function describeOperator(
  id: string,
  watchState: WatchState,
  clients: Clients,
  { kinds, resources }: CustomResourcesView,
): OperatorStatus {
  const watches = clients.watches.filter(({ client }) => client === id)
  const reads = clients.requests.filter(
    ({ client, method }) => client === id && (method === 'GET' || method === 'WATCH'),
  )
  const isWatched = (kind: CustomKindView): boolean =>
    watches.some(({ resource }) => resource === pluralOf(kind))
  const isRequested = (kind: CustomKindView): boolean =>
    reads.some(({ path }) => path.endsWith(`/${pluralOf(kind)}`))
  const newestObject = resources.at(-1)
  // The watch opens only after the list response has arrived.
  const isListResponseInFlight = newestObject?.notification?.client === id && !isWatched(newestObject)
  const isListing = reads.length > 0 || isListResponseInFlight
  const firstResource = watches[0]?.resource ?? ''
  return {
    watchState: watchState === 'open' && isListing ? 'listing' : watchState,
    primaryKind: (kinds.find(isWatched) ?? KINDS.find(firstResource))?.kind ?? firstResource,
    customResources: kinds.flatMap((kind) => (isWatched(kind) || isRequested(kind) ? [kind.resource] : [])),
  }
}

/** @param getCustomResources called only if an operator is running, because this runs for every frame */
export function readOperatorStatuses(
  clients: Clients,
  watchStates: WatchStates,
  getCustomResources: () => CustomResourcesView,
): OperatorStatuses {
  return Object.fromEntries(
    clients.processes
      .filter(({ pod }) => pod !== undefined)
      .map(({ id }) => [id, describeOperator(id, watchStates[id] ?? 'none', clients, getCustomResources())]),
  )
}
