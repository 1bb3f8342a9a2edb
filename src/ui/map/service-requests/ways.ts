// Paths of clients and of requests between Pods: along the upper edge of a Service's line, and up a lane to a Pod's port. They
// never cross the control plane, which takes no part in them.

import type { StageView } from '../../../session/protocol/views.ts'
import { rememberLast } from '../../store/remember-last.ts'
import type { View } from '../../store/view.ts'
import type { Path, Point } from '../layout/geometry.ts'
import { pathOf } from '../layout/geometry.ts'
import { corners } from '../layout/routes.ts'
import type { Layout } from '../layout/scene.ts'
import { placePods } from '../pods/pod-places.ts'

/** Half the distance between the requests and the answers, which pass each other at the entry. */
export const HALF_ENTRY = 22
/** The offset below the port, so that a client covers no name. */
const UNDER_PORT = 12

/**
 * The name under which requests are counted. Docker's clients call its machine, and their Service is named after the machine.
 * @param name of a Service, or of Docker's machine
 */
export function requestedName({ views, stage }: Pick<View, 'views' | 'stage'>, name: string): string {
  if (stage.hosts[name]?.role !== 'docker') return name
  return Object.keys(views.serviceRequests?.services ?? {}).find((one) => one.startsWith(`${name}/`)) ?? name
}

/** Ports by `namespace/name` of their Pods. */
export const portsOf = rememberLast(
  (layout: Layout, pods: StageView['pods'], nodes: StageView['nodes']): ReadonlyMap<string, Point> => {
    const { places } = placePods(layout, pods, nodes)
    return new Map(
      Object.values(pods).flatMap(({ uid, namespace, name }) => {
        const place = places.get(uid)
        return place === undefined ? [] : [[`${namespace}/${name}`, place.port] as const]
      }),
    )
  },
)

/**
 * The height at which requests turn towards their machine: the upper edge of the Service's line.
 * @param name of the Service, or of Docker's machine, which has no such line
 */
export function crossingOf({ band, nodes }: Layout, name: string | null = null): number {
  const own = name === null ? undefined : nodes[name]
  if (own !== undefined) return own.y + own.height + 16
  if (band !== null) return band.y - 2
  return Math.max(0, ...Object.values(nodes).map(({ y, height }) => y + height)) + 14
}

/**
 * The path of one client from the traffic lane to a Pod's port.
 * @param name of the request's target: see `crossingOf`
 * @param side 1: inbound; -1: outbound
 */
export function wayToPort(layout: Layout, name: string, port: Point, side: 1 | -1): Path | null {
  const trafficLane = layout.trafficLanes[name]
  if (trafficLane === undefined) return null
  const x = trafficLane.entryX + side * HALF_ENTRY
  const y = crossingOf(layout, name)
  return pathOf(
    corners([
      { x, y: trafficLane.y },
      { x, y },
      { x: port.x, y },
      { x: port.x, y: port.y + UNDER_PORT },
    ]),
  )
}

/** The route of a lesson's message between clients, machines and Pods. Null: one end is not on the stage. */
export function trafficRoute(layout: Layout, stage: StageView, from: string, to: string): Path | null {
  const [a, b] = [endOf(layout, stage, from), endOf(layout, stage, to)]
  if (a === null || b === null) return null
  const y = crossingOf(layout)
  const curves = corners([a, { x: a.x, y }, { x: b.x, y }, b])
  return curves.length === 0 ? null : pathOf(curves)
}

function endOf(layout: Layout, stage: StageView, id: string): Point | null {
  if (id.startsWith('pods/')) return portsOf(layout, stage.pods, stage.nodes).get(id.slice(5)) ?? null
  const machine = layout.nodes[id.split('/')[0] ?? '']
  if (machine !== undefined) return { x: machine.x + machine.width / 2, y: crossingOf(layout) }
  const [trafficLane] = Object.values(layout.trafficLanes)
  return trafficLane === undefined
    ? { x: layout.width / 2, y: Math.min(layout.height - 10, crossingOf(layout) + 60) }
    : { x: trafficLane.entryX, y: trafficLane.y }
}
