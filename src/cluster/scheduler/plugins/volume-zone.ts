// Restricts a Pod to the zones and regions that its volumes are labeled with. These labels predate volume
// node affinity. Models plugins/volumezone.

import type { Labels } from '../../api/objects.ts'
import { buildObjectKey } from '../../api/objects.ts'
import { getClaimNames, PERSISTENT_VOLUME_CLAIMS, PERSISTENT_VOLUMES } from '../../api/volumes/objects.ts'
import type { Plugin } from '../framework/plugin.ts'
import type { Status } from '../framework/status.ts'
import { SKIP, unresolvable } from '../framework/status.ts'

const ZONE_CONFLICT: Status = Object.freeze(unresolvable('node(s) had no available volume zone'))
const DEPRECATED_PREFIX = 'failure-domain.beta.'
const TOPOLOGY_LABEL_PATTERN = /^(topology|failure-domain\.beta)\.kubernetes\.io\/(zone|region)$/

type TopologyLabel = readonly [label: string, value: string]

const getTopologyLabels = (labels: Labels = {}): readonly TopologyLabel[] =>
  Object.entries(labels).filter(([label]) => TOPOLOGY_LABEL_PATTERN.test(label))

export const volumeZone: Plugin<readonly TopologyLabel[]> = {
  name: 'VolumeZone',
  preFilter({ pod }, { objects }) {
    const volumeTopology = getClaimNames(pod).flatMap((name) => {
      const claim = objects.get(PERSISTENT_VOLUME_CLAIMS, buildObjectKey(pod.metadata.namespace, name))
      return getTopologyLabels(objects.get(PERSISTENT_VOLUMES, claim?.spec.volumeName ?? '')?.metadata.labels)
    })
    return volumeTopology.length === 0 ? { status: SKIP } : { state: volumeTopology }
  },
  filter(_pod, { node }, volumeTopology) {
    const { labels = {} } = node.metadata
    // A node without zone or region labels can use any volume.
    if (getTopologyLabels(labels).length === 0) return null
    const matchesNode = ([label, value]: TopologyLabel): boolean => {
      // An old volume may have the deprecated label, while the node has only its replacement.
      const nodeValue = labels[label] ?? labels[label.replace(DEPRECATED_PREFIX, 'topology.')] ?? ''
      // A volume in several zones lists them as `a__b`.
      return value.split('__').includes(nodeValue)
    }
    return volumeTopology.every(matchesNode) ? null : ZONE_CONFLICT
  },
  queueingHint: (_pod, { resource }) => (resource === 'node' || resource === 'storage' ? 'queue' : 'skip'),
}
