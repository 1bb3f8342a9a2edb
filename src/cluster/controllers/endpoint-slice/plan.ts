// Plans the slices to create, change and delete so that they hold exactly the desired endpoints, with as few
// writes as possible. Models reconcileByPortMapping and finalize of k8s.io/endpointslice/reconciler.go.
import { deepEqual } from '../../../simulator/json.ts'
import type { Endpoint, EndpointPort, EndpointSlice } from '../../api/objects.ts'

/** `--max-endpoints-per-slice`. Each write sends the whole slice to every node, so slices are kept small. */
export const MAX_ENDPOINTS = 100

/** Endpoints with the same ports, which can therefore share slices. */
export interface PortGroup {
  readonly ports: readonly EndpointPort[]
  readonly endpoints: readonly Endpoint[]
}

export interface NewSlice {
  readonly ports: readonly EndpointPort[]
  readonly endpoints: readonly Endpoint[]
}

export interface Plan {
  readonly create: readonly NewSlice[]
  readonly update: readonly EndpointSlice[]
  readonly delete: readonly EndpointSlice[]
}

/** Includes the Pod name, because host-network Pods share their node's address. */
const endpointKey = ({ addresses, targetRef }: Endpoint): string => `${addresses[0]} ${targetRef?.name}`

export function planSlices(
  groups: readonly PortGroup[],
  existing: readonly EndpointSlice[],
  hasOutdatedLabels: (slice: EndpointSlice) => boolean,
): Plan {
  const create: NewSlice[] = []
  const update: EndpointSlice[] = []
  const remove: EndpointSlice[] = []
  const unclaimed = new Set(existing)
  for (const group of groups) {
    const groupSlices = existing.filter((slice) => samePorts(slice.ports ?? [], group.ports))
    for (const slice of groupSlices) unclaimed.delete(slice)
    const plan = planGroup(group, groupSlices, hasOutdatedLabels)
    create.push(...plan.create)
    update.push(...plan.update)
    remove.push(...plan.delete)
  }
  remove.push(...unclaimed)
  if (create.length === 0 && remove.length === existing.length) {
    // A Service without endpoints keeps one empty placeholder slice, which tells consumers that it has none.
    const isPlaceholder = (slice: EndpointSlice): boolean => isEmpty(slice) && !hasOutdatedLabels(slice)
    if (remove.length === 1 && remove.every(isPlaceholder)) return { create, update, delete: [] }
    create.push({ ports: [], endpoints: [] })
  }
  // Rewriting a slice takes one request; replacing it takes two.
  const recycled = remove.splice(0, create.length)
  for (const slice of recycled) {
    const content = create.pop()
    update.push({ ...slice, ...content })
  }
  return { create, update, delete: remove }
}

const isEmpty = ({ endpoints, ports = [] }: EndpointSlice): boolean =>
  endpoints.length === 0 && ports.length === 0

/** Compares the ports regardless of order. */
const samePorts = (a: readonly EndpointPort[], b: readonly EndpointPort[]): boolean =>
  a.length === b.length && a.every((port) => b.some((other) => deepEqual(port, other)))

/** Prefers few writes to full slices, so it never rebalances. Models `reconcileByPortMapping`. */
function planGroup(
  { ports, endpoints }: PortGroup,
  groupSlices: readonly EndpointSlice[],
  hasOutdatedLabels: (slice: EndpointSlice) => boolean,
): Plan {
  const desired = new Map(endpoints.map((endpoint) => [endpointKey(endpoint), endpoint]))
  const changed: EndpointSlice[] = []
  const untouched: EndpointSlice[] = []
  const remove: EndpointSlice[] = []
  // 1. Update or drop the endpoints that are already in a slice. Only new ones remain in `desired`.
  for (const slice of groupSlices) {
    const retained: Endpoint[] = []
    let differs = false
    for (const endpoint of slice.endpoints) {
      const identity = endpointKey(endpoint)
      const desiredEndpoint = desired.get(identity)
      desired.delete(identity)
      if (desiredEndpoint === undefined || !deepEqual(desiredEndpoint, endpoint)) differs = true
      if (desiredEndpoint !== undefined) retained.push(desiredEndpoint)
    }
    if (differs && retained.length === 0) remove.push(slice)
    else if (differs || hasOutdatedLabels(slice)) changed.push({ ...slice, endpoints: retained })
    else untouched.push(slice)
  }
  const remaining = [...desired.values()]
  // 2. Fill the slices that need an update anyway.
  const update: EndpointSlice[] = []
  for (const slice of changed.sort(fullestFirst)) {
    const added = remaining.splice(0, spareCapacity(slice))
    update.push({ ...slice, endpoints: [...slice.endpoints, ...added] })
  }
  // 3. Create slices for the rest, unless it all fits into one existing slice.
  const create: NewSlice[] = []
  untouched.sort(fullestFirst)
  while (remaining.length > 0) {
    const sliceToFill = untouched.find((slice) => spareCapacity(slice) >= remaining.length)
    const added = remaining.splice(0, MAX_ENDPOINTS)
    if (sliceToFill === undefined) create.push({ ports, endpoints: added })
    else update.push({ ...sliceToFill, endpoints: [...sliceToFill.endpoints, ...added] })
  }
  return { create, update, delete: remove }
}

const spareCapacity = ({ endpoints }: EndpointSlice): number => MAX_ENDPOINTS - endpoints.length

const fullestFirst = (a: EndpointSlice, b: EndpointSlice): number => b.endpoints.length - a.endpoints.length
