// The Map draws a lesson's close-ups and a fleet: the cluster between two lines, from the view store alone. It is laid out for the
// available space, and the reader controls zoom and pan. Arrow keys move from item to item.

import '@xyflow/react/dist/base.css'
import '../diagram/diagram-item.css'
import './map-view.css'
import type { CoordinateExtent, Node } from '@xyflow/react'
import { ReactFlow, ReactFlowProvider, useReactFlow, ViewportPortal } from '@xyflow/react'
import type { ReactNode } from 'react'
import { lazy, Suspense, useEffect, useMemo, useRef } from 'react'
import type { Size } from '../design/use-size.ts'
import { useSize } from '../design/use-size.ts'
import { moveFocus } from '../diagram/arrow-focus.ts'
import { ContextMenuLayer } from '../diagram/context-menu/menu-layer.tsx'
import { READ_ONLY_FLOW } from '../diagram/react-flow-options.ts'
import { useTexts } from '../i18n/use-texts.ts'
import { useFollowed } from '../store/lesson.ts'
import { select } from '../store/selection.ts'
import { useView } from '../store/view.ts'
import { nodeTypes } from './components/flow-nodes.tsx'
import { Silence } from './components/node-lease.tsx'
import type { Rect } from './layout/geometry.ts'
import { EVERY_POD, PHONE } from './layout/geometry.ts'
import type { Layout, Topology } from './layout/scene.ts'
import type { Plan } from './layout/topology.ts'
import { usePlan } from './layout/topology.ts'
import type { Focus } from './lesson-focus.ts'
import { useFocus } from './lesson-focus.ts'
import { HopLayer } from './messages/hop-layer.tsx'
import { SchedulingLayer } from './messages/scheduling-layer.tsx'
import { edgeTypes, linkHandlers, useLinks } from './messages/watch-and-request-lines.tsx'
import { PodLayer } from './pods/pods.tsx'
import { ZoomButtons } from './zoom-buttons.tsx'

// Only a Service, or a container with a port, has clients.
const ServiceRequestLayer = lazy(() =>
  import('./service-requests/service-request-layer.tsx').then((module) => ({
    default: module.ServiceRequestLayer,
  })),
)
// Only a few steps are about volumes and configuration.
const ContentsLayer = lazy(() =>
  import('./contents/contents-layer.tsx').then((module) => ({ default: module.ContentsLayer })),
)
// Small clusters never need it.
const FleetLayer = lazy(() =>
  import('./fleet/fleet-layer.tsx').then((module) => ({ default: module.FleetLayer })),
)

// Few clusters have an autoscaler.
const AutoscalerStrip = lazy(() =>
  import('./autoscalers/autoscaler-strip.tsx').then((module) => ({ default: module.AutoscalerStrip })),
)

/** The height of an autoscaler above the Map. Each one needs `STAGE_PER_AUTOSCALER` of the stage's height. */
const AUTOSCALER = 82
const STAGE_PER_AUTOSCALER = 260

/** @param children what stands above the picture */
export function MapView({ children }: { readonly children?: ReactNode }) {
  const texts = useTexts().stage
  const box = useRef<HTMLDivElement>(null)
  const size = useSize(box)
  const autoscalers = useView(({ views }) => Object.keys(views.autoscalers ?? {}).length)
  const rows = Math.min(autoscalers, Math.floor((size?.height ?? 0) / STAGE_PER_AUTOSCALER))
  const top = rows * AUTOSCALER
  return (
    <>
      <section
        id="stage"
        className="stage"
        aria-label={texts.stage}
        onKeyDown={(event) => moveFocus(event.nativeEvent, event.currentTarget)}
      >
        {children}
        <div ref={box} className="stage-room">
          {rows === 0 ? null : (
            <Suspense fallback={null}>
              <AutoscalerStrip rows={rows} height={top} />
            </Suspense>
          )}
          <div className="stage-canvas" style={{ top }}>
            <ReactFlowProvider>
              {size === null ? null : <StageCanvas width={size.width} height={size.height - top} />}
            </ReactFlowProvider>
          </div>
        </div>
      </section>
      <ContextMenuLayer />
    </>
  )
}

function StageCanvas({ width, height }: Size) {
  const isTaught = useFollowed() !== null
  const plan = usePlan(width, height)
  const { layout } = plan
  const focus = useFocus()
  const nodes = useMemo(() => nodesOf(plan, focus), [plan, focus])
  const edges = useLinks(layout, focus)
  const flow = useReactFlow()
  const step = useView(({ lesson }) => lesson?.step)
  // The Map is laid out for its space. The reader's own zoom lasts until the layout changes.
  useEffect(() => {
    flow.setViewport({ x: 0, y: 0, zoom: 1 })
  }, [flow, width, height, step])
  // Only a fleet has a button that brings the picture back, so no other picture can be dragged past its edges.
  const [right, bottom] = [Math.max(width, layout.width), Math.max(height, layout.height)]
  const extent = useMemo(
    (): CoordinateExtent => [
      [0, 0],
      [right, bottom],
    ],
    [right, bottom],
  )
  const hasServiceRequests = layout.band !== null || Object.keys(layout.trafficLanes).length > 0
  return (
    <ReactFlow
      className={classesOf(layout)}
      nodes={nodes}
      edges={edges}
      nodeTypes={nodeTypes}
      edgeTypes={edgeTypes}
      {...linkHandlers}
      {...READ_ONLY_FLOW}
      minZoom={layout.fleet === null ? 1 : 0.2}
      maxZoom={layout.fleet === null ? 4 : 24}
      {...(layout.fleet === null ? { translateExtent: extent } : {})}
      onPaneClick={() => select(null)}
    >
      <ViewportPortal>
        {hasServiceRequests ? (
          <Suspense fallback={null}>
            <ServiceRequestLayer layout={layout} />
          </Suspense>
        ) : null}
        <PodLayer layout={layout} />
        {layout.opened === EVERY_POD ? (
          <Suspense fallback={null}>
            <ContentsLayer layout={layout} />
          </Suspense>
        ) : null}
        {layout.fleet === null && layout.line.width > 0 ? <Silence layout={layout} /> : null}
        {isTaught ? (
          <>
            <SchedulingLayer layout={layout} />
            <HopLayer layout={layout} />
          </>
        ) : null}
      </ViewportPortal>
      {layout.fleet === null ? null : (
        <Suspense fallback={null}>
          <FleetLayer layout={layout} fleet={layout.fleet} />
        </Suspense>
      )}
      {layout.fleet === null ? null : <ZoomButtons below={layout.fleet.rect} />}
    </ReactFlow>
  )
}

const lookOf = ({ clientBoxes, masters, isMemory }: Layout, kind: string): string => {
  if (clientBoxes !== 'open' || Object.keys(masters).length > 0) return 'tab'
  return kind === 'etcd' && isMemory ? 'subject' : 'open'
}

function lineLookOf({ balancer, records }: Layout): string {
  if (balancer !== null) return 'piece'
  return Object.keys(records).length > 0 ? 'records' : 'whole'
}

const timingOf = ({ isMemory, opened }: Layout): string =>
  isMemory ? 'writes' : opened === null ? 'requests' : 'lives'

/** Such a node keeps its colours in every step, and ignores the pointer. */
const still = (node: Node): Node => ({ ...node, className: '', style: { pointerEvents: 'none' } })

/** In the line there is one row of records. */
const PAPER_HEIGHT = 29
const MIN_PAPER = 150

function nodesOf({ topology, layout }: Plan, focus: Focus | null): Node[] {
  const isAside = (id: string): boolean => focus !== null && !focus.has(id)
  const node = (id: string, type: string, rect: Rect, zIndex: number, data: object = {}): Node => ({
    id,
    type,
    className: isAside(data !== null && 'id' in data ? String(data.id) : id) ? 'is-aside' : '',
    position: { x: rect.x, y: rect.y },
    width: rect.width,
    height: rect.height,
    zIndex,
    domAttributes: { 'aria-roledescription': undefined },
    // The flow graph lets the pointer through what cannot be dragged or chosen by it; the buttons inside want it.
    style: { pointerEvents: zIndex === -2 ? 'none' : 'all' },
    data: { id, ...data },
  })
  const { etcd, service, band } = layout
  return [
    ...(etcd === null ? [] : [node('etcd', 'etcd', etcd, -2)]),
    ...(layout.balancer === null
      ? []
      : [{ ...node('balancer', 'balancer', layout.balancer, -2), className: '' }]),
    ...(layout.recordRow.width === 0
      ? []
      : [still(node('record-row', 'record-row', layout.recordRow, 2, recordRowData(layout)))]),
    ...(layout.admission === null ? [] : [still(node('admission', 'admission', layout.admission, 1))]),
    ...(layout.timing === null
      ? []
      : [still(node('timing', timingOf(layout), layout.timing, 0, { id: layout.opened }))]),
    ...Object.entries(layout.records).map(([host, rect]) =>
      still(node(`record ${host}`, 'record', rect, 1, { id: host })),
    ),
    ...Object.entries(layout.stacks).map(([host, rect]) => still(node(`calls ${host}`, 'calls', rect, 0))),
    ...Object.entries(layout.masters).map(([host, rect]) =>
      node(`host ${host}`, 'master', rect, -1, { id: host }),
    ),
    ...(layout.fleet === null ? Object.entries(layout.nodes) : []).map(([host, rect]) =>
      node(`host ${host}`, 'machine', rect, -1, { id: host }),
    ),
    // If machines have lists, the lists replace the Service's line.
    ...(service === null || band === null || layout.lists !== null
      ? []
      : [{ ...node(`band ${service}`, 'band', band, 0, { id: service }), className: '' }]),
    ...topology.processes.flatMap((process) => {
      const rect = layout.processes[process.id]
      const drawn = rect === undefined ? null : drawnAs(layout, process, rect)
      if (rect === undefined || drawn === null) return []
      const { type, look } = drawn
      const own = node(process.id, type, rect, type === 'line' ? 0 : 1, { look })
      return [type === 'line' || type === 'windows' ? { ...own, className: '' } : own]
    }),
  ]
}

/** The type and the look of a process's node. Null: it has none. */
function drawnAs(
  layout: Layout,
  { id, kind, host }: Topology['processes'][number],
  rect: Rect,
): { readonly type: string; readonly look?: string } | null {
  if (rect.width === 0 || rect.height === 0) return null
  if (kind === 'kube-apiserver') return { type: 'line', look: lineLookOf(layout) }
  if (kind === 'kubectl' && layout.windows.length > 0) return { type: 'windows' }
  const type = kind === 'etcd' ? 'member' : id.includes('/') ? 'program' : 'client-box'
  const isStacked = host in layout.stacks && rect.y > (layout.nodes[host]?.y ?? 0)
  return { type, look: isStacked ? 'stacked' : lookOf(layout, kind) }
}

const classesOf = (layout: Layout): string =>
  Object.entries({
    'is-large': layout.large,
    'is-memory': layout.isMemory,
    'is-line-open':
      layout.admission !== null || layout.opened === EVERY_POD || Object.keys(layout.records).length > 0,
    'has-masters': layout.balancer !== null,
  })
    .flatMap(([name, isSo]) => (isSo ? [name] : []))
    .join(' ')

function recordRowData({ recordRow, clientBoxes, large, width, service }: Layout): object {
  const rows = Math.max(1, Math.floor((recordRow.height + 4) / PAPER_HEIGHT))
  const columns = Math.max(1, Math.floor(recordRow.width / MIN_PAPER))
  return {
    rows,
    columns,
    width: recordRow.width,
    isOnLine: clientBoxes !== 'open',
    service,
    letter: large && width > PHONE ? 16 : 13,
  }
}
