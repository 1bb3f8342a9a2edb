// A Pod in its cell: a card, a chip or a square. A mark may also stand for several Pods, for one that has gone, or for one that the
// forecast sees coming.

import './marks.css'
import { lazy, Suspense, useLayoutEffect, useRef } from 'react'
import { clockAt } from '../design/format-time.ts'
import { DiagramItem } from '../diagram/diagram-item.tsx'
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

export function PodMark(props: MarkProps) {
  const { mark, node, origin } = props
  const { shape, look, box, title, subtitle, name, disk, uids } = mark
  const isDark = useView(({ stage }) => stage.hosts[node ?? '']?.up === false)
  const className = `grid-mark is-${shape} is-${look}${isDark ? ' is-dark' : ''}${box.width < 72 ? ' is-narrow' : ''}${node === null ? ' is-waiting' : ''}`
  if (look === 'coming') return <Coming {...props} className={className} />
  return (
    <>
      {uids.length > 0 && shape !== 'count' ? (
        <Pod {...props} className={className} />
      ) : (
        <span className={className} role="img" aria-label={name} title={name} style={styleOf(box, origin)}>
          <strong>{title}</strong>
          {subtitle === '' ? null : <small>{subtitle}</small>}
        </span>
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

function Pod({ mark, node, origin, className }: MarkProps & { readonly className: string }) {
  const texts = useApplicationTexts()
  const { box, shape, look, title, subtitle, name, isPlugged, isRecent, isHeld, socket, note, hasVitals } =
    mark
  const [uid = ''] = mark.uids
  const id = useView(({ stage }) => `${stage.pods[uid]?.namespace}/${stage.pods[uid]?.name}`)
  const place = useSlide(uid, node, box.x)
  return (
    <div ref={place} className="grid-pod" style={styleOf(box, origin)}>
      <DiagramItem
        subject={{ kind: 'pod', uid }}
        object={`pods/${id}`}
        name={name}
        describedBy={hasVitals ? `vitals-${uid}` : undefined}
        className={`${className}${isRecent ? ' is-recent' : ''}${isHeld ? ' is-held' : ''}`}
        title={mark.uids.length === 1 ? id : name}
      >
        {title === '' ? null : <strong>{title}</strong>}
        {subtitle === '' ? null : <small>{subtitle}</small>}
        {hasVitals ? (
          <Suspense fallback={null}>
            <Vitals uid={uid} width={box.width} />
          </Suspense>
        ) : null}
      </DiagramItem>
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

function Coming({ mark: { box, at }, node, origin, className }: MarkProps & { readonly className: string }) {
  const { marks } = useApplicationTexts()
  const time = useView(({ clock }) => clockAt(at ?? 0, clock.now))
  const name = marks.comingName(node ?? '', time)
  return (
    <span className={className} role="img" aria-label={name} title={name} style={styleOf(box, origin)}>
      <small>{firstFitting([marks.coming(time), time], box.width - 4, box.height > 50 ? 14 : 12)}</small>
    </span>
  )
}
