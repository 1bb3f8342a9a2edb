// The way of a probe: from the kubelet to the upper edge of a Pod, and back with the answer.

import type { StageView } from '../../../session/protocol/views.ts'
import type { Path } from '../layout/geometry.ts'
import { bottomOf, pathOf, topOf } from '../layout/geometry.ts'
import { corners } from '../layout/routes.ts'
import type { Layout } from '../layout/scene.ts'
import { placePods } from './pod-places.ts'

/** @param to `pods/NAMESPACE/NAME` */
export function probeRoute(
  layout: Layout,
  { pods, nodes }: StageView,
  kubelet: string,
  to: string,
): Path | null {
  const pod = Object.values(pods).find(({ namespace, name }) => `pods/${namespace}/${name}` === to)
  const place = placePods(layout, pods, nodes).places.get(pod?.uid ?? '')
  const asker = layout.processes[kubelet]
  if (place === undefined || asker === undefined) return null
  // The machine's name stands below the kubelet, so the way leaves it sideways.
  const start = { x: asker.x + asker.width, y: asker.y + asker.height / 2 }
  const end = topOf(place.rect, 0.6)
  const turn = { x: end.x, y: start.y }
  return pathOf(
    corners(end.x > start.x ? [start, turn, end, turn, start] : [bottomOf(asker), end, bottomOf(asker)]),
  )
}
