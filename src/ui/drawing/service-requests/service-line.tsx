// The footer of a single-Service diagram: the Service's card, the connector line below the nodes, and the
// clients moving along it. It is shared by the detail views and the Architecture view. The Docker host has
// the same line, but no card.

import './clients.css'
import { useMemo } from 'react'
import type { RequestView } from '../../../session/protocol/views.ts'
import { classNames } from '../../design/class-names.ts'
import { useTexts } from '../../i18n/use-texts.ts'
import { useSubjectClass } from '../../store/step-subject.ts'
import type { View } from '../../store/view.ts'
import { useView } from '../../store/view.ts'
import { isSystem } from '../cluster-state/system-pods.ts'
import type { ServiceAppearance } from '../shapes/appearances.ts'
import { isUnresponsive } from '../shapes/appearances.ts'
import type { Point, Route } from '../shapes/geometry.ts'
import { buildArrowHead, buildRoundedPath, center } from '../shapes/geometry.ts'
import { ServiceCardContent } from '../shapes/service-card.tsx'
import type { ShapeSize } from '../shapes/shapes.tsx'
import { ServiceShape } from '../shapes/shapes.tsx'
import type { Boxes } from '../shapes/use-boxes.ts'
import type { Wire } from '../shapes/wires.tsx'
import { ServiceWires } from '../shapes/wires.tsx'
import { AnimatedClients } from './animated-clients.tsx'
import type { Endpoint } from './branches.ts'
import { buildBranches } from './branches.ts'
import { useIsServiceFailing } from './is-failing.ts'
import { RecentClients } from './recent-clients.tsx'
import { isDockerTarget } from './request-targets.ts'

type ViewSlice = Pick<View, 'diagram' | 'views' | 'fleet'>

/**
 * Lists the user's scheduled Pods, whether or not they are endpoints, plus the endpoints that have no Pod in
 * the diagram. In a large cluster (`fleet` is set), the latter are Pods whose details aren't loaded.
 */
function listEndpoints({ diagram, views, fleet }: ViewSlice, service: string): readonly Endpoint[] {
  const isDocker = isDockerTarget({ diagram }, service)
  const unmatchedEndpoints = new Set(views.services?.[service]?.endpointPods)
  const podEndpoints = Object.values(diagram.pods)
    .filter((pod) => pod.node !== null && !isSystem(pod) && (pod.isDocker === true) === isDocker)
    .map((pod): Endpoint => {
      const id = `${pod.namespace}/${pod.name}`
      const isEndpoint = unmatchedEndpoints.has(id)
      unmatchedEndpoints.delete(id)
      const status = isUnresponsive(pod.state.summary) ? 'lost' : 'live'
      return {
        pod: id,
        node: pod.node ?? '',
        status: isEndpoint || isDocker ? status : 'unlisted',
      }
    })
  return [
    ...podEndpoints,
    ...[...unmatchedEndpoints].map(
      (pod): Endpoint => ({ pod, node: '', status: fleet === null ? 'lost' : 'live' }),
    ),
  ]
}

const CLUSTER_IP = 'ClusterIP'
const LOAD_BALANCER = 'LoadBalancer'

const startAnchor = (service: string): string => `start ${service}`

interface ServiceNameProps {
  readonly service: string
  /** Size M also shows the ClusterIP, unless clients arrive through a load balancer and never use that address. */
  readonly size?: 'M' | 'S' | 'XS'
}

export function ServiceName({ service, size = 'S' }: ServiceNameProps) {
  const texts = useTexts().diagram
  const subjectClass = useSubjectClass()
  const clusterIP = useView(({ views }) => views.services?.[service]?.clusterIP)
  const hasLoadBalancer = useView(({ views }) => views.services?.[service]?.type === LOAD_BALANCER)
  const count = useView(({ views }) => views.services?.[service]?.endpointPods.length)
  const hasLiveEndpoint = useView((view) =>
    listEndpoints(view, service).some(({ status }) => status === 'live'),
  )
  const isFailing = useIsServiceFailing(service)
  const hasLosses = useView(
    ({ views }) => (views.serviceRequests?.services[service]?.successRate ?? 100) < 100,
  )
  const reachableStatus = isFailing ? 'failing' : 'answers'
  const unreachableStatus = hasLosses ? 'down' : 'idle'
  const status: ServiceAppearance = hasLiveEndpoint ? reachableStatus : unreachableStatus
  const name = service.slice(service.indexOf('/') + 1)
  const state = count === undefined ? texts.deleted : texts.endpoints(count)
  return (
    <ServiceShape
      appearance={status}
      size="medium"
      className={classNames('service-card service-name', subjectClass('service', name))}
      item={{
        subject: { kind: 'object', key: `services/${service}` },
        name: `${texts.service(name)}, ${state}`,
      }}
    >
      <ServiceCardContent name={name} status={state} size={size === 'XS' ? 'XS' : 'S'}>
        {size === 'M' && clusterIP ? (
          <span className="service-address">
            {hasLoadBalancer ? (
              LOAD_BALANCER
            ) : (
              <>
                {CLUSTER_IP} <code>{clusterIP}</code>
              </>
            )}
          </span>
        ) : undefined}
      </ServiceCardContent>
    </ServiceShape>
  )
}

interface ServiceFooterProps {
  readonly service: string
  readonly size: ShapeSize
  /** Applies only to a large footer. */
  readonly showsClusterIP?: boolean
}

/** The row below the nodes. Clients for which the Service had no endpoint are drawn beside its card. */
export function ServiceFooter({ service, size, showsClusterIP = false }: ServiceFooterProps) {
  const cardSize = size !== 'large' ? 'XS' : showsClusterIP ? 'M' : 'S'
  const isDocker = useView((view) => isDockerTarget(view, service))
  return (
    <div className="service-footer" data-size={size}>
      <div className="service-start" data-anchor={startAnchor(service)}>
        {isDocker ? null : <ServiceName service={service} size={cardSize} />}
      </div>
      <RecentClients target={{ service }} size={size} className="service-refused" />
    </div>
  )
}

/** The routes that a Service's requests take through the diagram. */
export interface Traffic {
  readonly service: string
  /** The path from outside to the point where an endpoint is selected. */
  readonly entryPath: readonly Point[]
  readonly wires: readonly Wire[]
}

/** Returns null until the Service's footer has been measured. */
export function useTraffic(boxes: Boxes, service: string | null): Traffic | null {
  const diagram = useView((view) => view.diagram)
  const services = useView(({ views }) => views.services)
  const fleet = useView((view) => view.fleet)
  return useMemo(() => {
    const start = boxes.get(startAnchor(service ?? ''))
    if (service === null || start === undefined) return null
    const wires = buildBranches(
      boxes,
      start,
      listEndpoints({ diagram, fleet, views: { ...(services && { services }) } }, service),
    )
    return {
      service,
      entryPath: [start.x - ENTRY_ARROW_LENGTH, start.x].map((x) => ({ x, y: center(start).y })),
      wires,
    }
  }, [boxes, service, diagram, services, fleet])
}

/** In pixels. */
const ENTRY_ARROW_LENGTH = 20
/** A client stops this many pixels below its Pod, so that it doesn't cover the Pod's status. */
const CLIENT_CLEARANCE = 10

/** @param pod `namespace/name`, or undefined for a request that isn't routed to any Pod */
export const getRouteToPod = ({ entryPath, wires }: Traffic, pod: string | undefined): readonly Point[] => [
  ...entryPath,
  ...(wires.find(({ uids }) => uids.includes(pod ?? ''))?.points ?? []),
]

export function TrafficLayer({ traffic, size }: { readonly traffic: Traffic; readonly size: ShapeSize }) {
  const { service, entryPath, wires } = traffic
  const [from, tip] = entryPath.slice(-2)
  const getRoute = ({ via, to }: RequestView): Route => {
    const points = getRouteToPod(traffic, (via ?? to)?.pod)
    const end = points.at(-1)
    const endsAtPod = end !== undefined && points.length > entryPath.length
    return [endsAtPod ? points.with(-1, { x: end.x, y: end.y + CLIENT_CLEARANCE }) : points]
  }
  return (
    <>
      <ServiceWires className="traffic-layer" wires={wires} socketRadius={4.5} data-overlay="" />
      {from === undefined || tip === undefined ? null : (
        <svg className="traffic-layer traffic-entry-arrow" aria-hidden="true" data-overlay="">
          <path d={buildRoundedPath(entryPath, 8)} />
          <path d={buildArrowHead(from, tip, 9)} />
        </svg>
      )}
      <AnimatedClients size={size} isDrawn={(id) => id === service} getRoute={getRoute} />
    </>
  )
}
