// A Pod in its cell: a card, a chip or a square. A mark may also stand for several Pods, for one that has gone, or for one that the
// forecast sees coming.

import './grid-pod.css'
import type { ComponentProps } from 'react'
import { lazy, Suspense, useLayoutEffect, useRef } from 'react'
import { classNames } from '../design/class-names.ts'
import { clockAt } from '../design/format-time.ts'
import { DiagramItem } from '../diagram/diagram-item.tsx'
import { PodMark, VersionLabel } from '../marks/marks.tsx'
import { StandingClients } from '../service-requests/standing-clients.tsx'
import { useView } from '../store/view.ts'
import type { Mark, Point } from './layout/grid.ts'
import { firstFitting } from './layout/names.ts'
import { styleOf, units } from './places.ts'
import { useApplicationTexts } from './texts.ts'

// Few Pods show their probes or their use.
const Vitals = lazy(() => import('./vitals.tsx').then((module) => ({ default: module.Vitals })))

interface MarkProps {
  readonly mark: Mark
  readonly node: string | null
  readonly origin: Point
}

const SIZES = { card: 'medium', chip: 'small', square: 'small', count: 'small' } as const

type Drawing = Pick<ComponentProps<typeof PodMark>, 'look' | 'size' | 'isDark' | 'className'>

export function GridPod(props: MarkProps) {
  const { mark, node, origin } = props
  const { shape, look, box, title, subtitle, name, disk, uids } = mark
  const isDark = useView(({ stage }) => stage.hosts[node ?? '']?.up === false)
  const className = classNames(
    `grid-mark is-${shape}`,
    box.width < 72 && 'is-narrow',
    node === null && 'is-waiting',
  )
  const drawing = { look, size: SIZES[shape], isDark, className }
  if (look === 'coming') return <Coming {...props} drawing={drawing} />
  if (shape === 'count')
    return (
      <b
        className="grid-count"
        data-dark={isDark}
        role="img"
        aria-label={name}
        title={name}
        style={styleOf(box, origin)}
      >
        {title}
      </b>
    )
  return (
    <>
      {uids.length > 0 ? (
        <Pod {...props} drawing={drawing} />
      ) : (
        <PodMark {...drawing} label={name} style={styleOf(box, origin)}>
          <strong>{title}</strong>
          {subtitle === '' ? null : <small>{subtitle}</small>}
        </PodMark>
      )}
      {disk === null ? null : (
        <DiagramItem
          subject={{ kind: 'object', key: disk.key }}
          name={disk.name}
          className="grid-disk"
          style={styleOf(disk.box, origin)}
        >
          {disk.text}
        </DiagramItem>
      )}
    </>
  )
}

/** Where each Pod without a node stands, by uid. A Pod that gets a node slides from there along its line. */
const waitingAt = new Map<string, number>()
const SLIDE: KeyframeAnimationOptions = { duration: 450, easing: 'cubic-bezier(0.4, 0, 0.2, 1)' }

function useSlide(uid: string, node: string | null, x: number) {
  const place = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => {
    const from = waitingAt.get(uid)
    if (node === null) {
      waitingAt.set(uid, x)
      // Its mark in a node's cell comes with the same drawing.
      return () => queueMicrotask(() => waitingAt.delete(uid))
    }
    if (from === undefined || window.matchMedia('(prefers-reduced-motion: reduce)').matches) return
    place.current?.animate({ translate: [`calc(${from - x} * var(--unit))`, '0'] }, SLIDE)
  }, [uid, node, x])
  return place
}

function Pod({ mark, node, origin, drawing }: MarkProps & { readonly drawing: Drawing }) {
  const texts = useApplicationTexts()
  const { box, shape, look, title, subtitle, name, isPlugged, isRecent, isHeld, socket, note, hasVitals } =
    mark
  const [uid = ''] = mark.uids
  const id = useView(({ stage }) => `${stage.pods[uid]?.namespace}/${stage.pods[uid]?.name}`)
  const place = useSlide(uid, node, box.x)
  return (
    <div ref={place} className="grid-pod" style={styleOf(box, origin)}>
      <PodMark
        {...drawing}
        className={classNames(drawing.className, isRecent && 'is-recent', isHeld && 'is-held')}
        item={{
          subject: { kind: 'pod', uid },
          object: `pods/${id}`,
          name,
          describedBy: hasVitals ? `vitals-${uid}` : undefined,
          title: mark.uids.length === 1 ? id : name,
        }}
      >
        {title === '' ? null : <strong>{title}</strong>}
        {subtitle === '' ? null : (
          <small>
            {look === 'running' && mark.isNewer ? <VersionLabel>{subtitle}</VersionLabel> : subtitle}
          </small>
        )}
        {hasVitals ? (
          <Suspense fallback={null}>
            <Vitals uid={uid} width={box.width} />
          </Suspense>
        ) : null}
      </PodMark>
      {mark.hasClients ? (
        <StandingClients
          at={{ pod: id }}
          size="medium"
          className="grid-clients"
          style={{ left: units(socket.x - box.x + 10) }}
        />
      ) : null}
      {isRecent && shape === 'card' && (look === 'running' || look === 'done') ? (
        <small className="grid-new" aria-hidden="true">
          {texts.marks.recent}
        </small>
      ) : null}
      {isPlugged && shape === 'card' ? (
        <i className="grid-socket" data-look={look} style={{ left: units(socket.x - box.x) }} />
      ) : null}
      {note === '' ? null : (
        <small className="grid-pod-note" style={{ left: units(socket.x - box.x) }}>
          {note}
        </small>
      )}
    </div>
  )
}

function Coming({ mark: { box, at }, node, origin, drawing }: MarkProps & { readonly drawing: Drawing }) {
  const { marks } = useApplicationTexts()
  const time = useView(({ clock }) => clockAt(at ?? 0, clock.now))
  const name = marks.comingName(node ?? '', time)
  return (
    <PodMark {...drawing} label={name} style={styleOf(box, origin)}>
      <small>{firstFitting([marks.coming(time), time], box.width - 4, box.height > 50 ? 14 : 12)}</small>
    </PodMark>
  )
}
