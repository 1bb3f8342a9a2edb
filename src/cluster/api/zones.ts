// The zones of a cluster's nodes, and the labels that name them. A cloud provider sets these labels on a real Node.

import type { Labels } from './objects.ts'

export const ZONE_LABEL = 'topology.kubernetes.io/zone'
export const REGION_LABEL = 'topology.kubernetes.io/region'
const REGION = 'region-1'

/** One for each letter. */
export const MAX_ZONES = 26

/**
 * Nodes are dealt out in turn: with two zones, nodes 1 and 3 are in `zone-a`.
 * @param number the node's, from 1
 */
export const zoneOfNode = (number: number, zones: number): string =>
  `zone-${String.fromCharCode('a'.charCodeAt(0) + ((number - 1) % zones))}`

/** Clouds still set the deprecated labels, too, and older charts rely on them. */
export const zoneLabels = (zone: string): Labels => ({
  'failure-domain.beta.kubernetes.io/region': REGION,
  'failure-domain.beta.kubernetes.io/zone': zone,
  [REGION_LABEL]: REGION,
  [ZONE_LABEL]: zone,
})
