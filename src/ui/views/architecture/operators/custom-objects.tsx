// Draws the newest custom resource in etcd, between its CustomResourceDefinition and the objects that it
// owns. A `resource` property holds the API resource name, as `plural.group`.

import { ViewportPortal } from '@xyflow/react'
import type { CustomKindView, CustomResourceView, WorkloadView } from '../../../../session/protocol/views.ts'
import { classNames } from '../../../design/class-names.ts'
import { ObjectShape } from '../../../drawing/shapes/shapes.tsx'
import { useTexts } from '../../../i18n/use-texts.ts'
import { useSubjectClass } from '../../../store/step-subject.ts'
import { useView } from '../../../store/view.ts'
import type { BoxProps } from '../boxes/machines.tsx'
import { measureText, pickFittingText } from '../fit-text.ts'
import { useWalkthrough } from '../followed-pod.ts'
import type { Wire } from '../layout/figure.ts'
import { requestWireId } from '../layout/figure.ts'
import type { Point } from '../layout/geometry.ts'
import { bottom, center, point, pointAlong, right } from '../layout/geometry.ts'
import { useFigure } from '../use-figure.ts'
import { LoopBadge, useNewestResource } from './loop-badge.tsx'
import { operatorTexts } from './texts.ts'

const GAP = 6
const MARGIN = 18
const WIDTHS = { definition: 104, resource: 196, owned: 104 } as const
/** The space reserved for the badge beside the name. */
const BADGE_WIDTH = 62

export function CustomObjects({ box: { rect } }: BoxProps) {
  const customObject = useNewestResource()
  const kind = useView(({ views }) =>
    views.customResources?.kinds.findLast(
      (candidate) => customObject === undefined || candidate.resource === customObject.resource,
    ),
  )
  const workloads = useView(({ diagram }) => diagram.workloads)
  const showsBadges = useWalkthrough() === null
  const ownedWorkloads = Object.values(workloads)
    .filter(
      ({ namespace, owner }) =>
        namespace === customObject?.namespace && owner === `${customObject.kind}/${customObject.name}`,
    )
    .sort((a, b) => a.createdSeq - b.createdSeq)
  // The slots don't move when an object is created. If space is short, the CRD is hidden first.
  const width = Math.min(rect.width, WIDTHS.resource)
  const slotCount = Math.floor((rect.width - width) / (WIDTHS.owned + GAP))
  const hasDefinition = customObject === undefined || slotCount > 1
  return (
    <div className="figure-custom-objects">
      {kind !== undefined && hasDefinition ? <DefinitionCard kind={kind} /> : null}
      {customObject === undefined ? null : (
        <ResourceCard resource={customObject} width={width} hasBadge={showsBadges} />
      )}
      {ownedWorkloads.slice(0, slotCount - Number(hasDefinition)).map((workload) => (
        <OwnedObjectCard key={workload.key} workload={workload} />
      ))}
      {customObject !== undefined && showsBadges ? <WireBadges resource={customObject} /> : null}
    </div>
  )
}

const useWidth = (width: number) => ({ width: width * useFigure().scale })

function DefinitionCard({ kind: { resource, kind } }: { readonly kind: CustomKindView }) {
  const texts = useTexts(operatorTexts)
  const key = `customresourcedefinitions/${resource}`
  const subjectClass = useSubjectClass()('object', 'CustomResourceDefinition')
  const textWidth = WIDTHS.definition - MARGIN
  return (
    <ObjectShape
      item={{ subject: { kind: 'object', key }, object: key, name: texts.definition(kind) }}
      className={classNames('figure-object-card', subjectClass)}
      style={useWidth(WIDTHS.definition)}
    >
      <b>{pickFittingText(textWidth, `CRD ${kind}`, 'CRD')}</b>
      <em>{pickFittingText(textWidth, texts.newKind)}</em>
    </ObjectShape>
  )
}

interface ResourceCardProps {
  readonly resource: CustomResourceView
  readonly width: number
  readonly hasBadge: boolean
}

function ResourceCard({ resource: { key, kind, name, spec, phase }, width, hasBadge }: ResourceCardProps) {
  const { objectLabel } = useTexts().architecture
  const texts = useTexts(operatorTexts)
  const textWidth = width - MARGIN
  const subjectClass = useSubjectClass()('object', kind)
  const field = pickFittingText(textWidth, spec)
  return (
    <ObjectShape
      item={{
        subject: { kind: 'object', key },
        object: key,
        name: [objectLabel(kind, name), spec, phase ?? texts.noStatus]
          .filter((part) => part !== '')
          .join(', '),
      }}
      className={classNames('figure-object-card is-custom', subjectClass)}
      style={useWidth(width)}
    >
      <span className="figure-object-card-row">
        <b>{pickFittingText(textWidth - (hasBadge ? BADGE_WIDTH : 0), `${kind} ${name}`, kind, name)}</b>
        {hasBadge ? <LoopBadge step={2} detail={`${kind} ${name}`} /> : null}
      </span>
      <span className="figure-object-card-row">
        <span>{field}</span>{' '}
        <em>{pickFittingText(textWidth - measureText(field) - GAP, phase ?? texts.noStatus)}</em>
      </span>
    </ObjectShape>
  )
}

function OwnedObjectCard({ workload: { key, kind, name, progress } }: { readonly workload: WorkloadView }) {
  const { objectLabel } = useTexts().architecture
  const subjectClass = useSubjectClass()('object', kind)
  const textWidth = WIDTHS.owned - MARGIN
  return (
    <ObjectShape
      item={{ subject: { kind: 'object', key }, object: key, name: objectLabel(kind, name) }}
      className={classNames('figure-object-card is-owned', subjectClass)}
      style={useWidth(WIDTHS.owned)}
    >
      <b>{pickFittingText(textWidth, kind)}</b>
      <em>{pickFittingText(textWidth, progress === null ? name : `replicas: ${progress.desired}`)}</em>
    </ObjectShape>
  )
}

const BADGE_HALF_WIDTH = 34
/** kube-apiserver is shorter than this only in the bar layout. */
const MIN_HUB_HEIGHT = 50
const BADGE_WIRE_FRACTION = 0.28

/**
 * Positions the badge in the first half of the wire, clear of its message label. In the bar layout the gutter
 * is narrower than a badge, so the badge goes where the wire meets the bar.
 */
function findBadgePosition({ points }: Wire, isBar: boolean): Point {
  const { x, y } = pointAlong(points, isBar ? 1 : BADGE_WIRE_FRACTION)
  return point(Math.max(x, BADGE_HALF_WIDTH), y)
}

/**
 * Draws the write badge on the client's wire and, if no Pod watches the resource, a "no controller" notice at
 * kube-apiserver.
 */
function WireBadges({
  resource: { resource, write, notification },
}: {
  readonly resource: CustomResourceView
}) {
  const texts = useTexts(operatorTexts)
  const { wires, boxes, scale } = useFigure()
  const isWatched = useView(({ operators }) =>
    Object.values(operators).some(({ customResources }) => customResources.includes(resource)),
  )
  const wire = wires.find(({ id }) => id === requestWireId(write?.client ?? ''))
  const server = boxes.find(({ id }) => id.startsWith('kube-apiserver'))?.rect
  const toPositionStyle = ({ x, y }: Point) => ({ left: x * scale, top: y * scale })
  const isBar = server !== undefined && server.height < MIN_HUB_HEIGHT
  return (
    <ViewportPortal>
      {wire === undefined || write === null ? null : (
        <LoopBadge
          step={1}
          detail={write.method}
          position={toPositionStyle(findBadgePosition(wire, isBar))}
        />
      )}
      {notification !== null || isWatched || server === undefined ? null : (
        <span
          className="figure-unwatched"
          data-bar={isBar}
          style={toPositionStyle(
            isBar
              ? point(right(server) - 4, bottom(server) + 14)
              : point(center(server).x, center(server).y + 30),
          )}
        >
          <LoopBadge step={3} detail={texts.unwatched} isMissing /> {texts.unwatched}
        </span>
      )}
    </ViewportPortal>
  )
}
