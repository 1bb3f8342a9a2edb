// The first screen of the start page: the introduction, next to a live Architecture view. A button or a power
// switch starts a walkthrough, whose steps replace the introduction.

import './live-cluster.css'
import type { ReactNode } from 'react'
import { lazy, Suspense, useEffect, useRef } from 'react'
import type { Direction } from '../../../../session/protocol/page-api.ts'
import type { WalkthroughView } from '../../../../session/protocol/walkthrough-view.ts'
import { Card } from '../../../../ui/design/controls/card.tsx'
import { courseTexts } from '../../../../ui/i18n/course-texts.ts'
import { useTexts, useTranslate } from '../../../../ui/i18n/use-texts.ts'
import { SaveFigure } from '../../../../ui/page/exports/save-figure.tsx'
import { useSelection } from '../../../../ui/store/selection.ts'
import { useView } from '../../../../ui/store/view.ts'
import { ArchitectureView } from '../../../../ui/views/architecture/architecture-view.tsx'
import { selectWalkthrough } from '../../../../ui/views/architecture/followed-pod.ts'
import { CaptionBar } from '../../../../ui/views/architecture/walkthrough/caption-bar.tsx'
import {
  STEP_PAUSE_MILLIS,
  stepWalkthrough,
} from '../../../../ui/views/architecture/walkthrough/navigation.ts'
import { StepRail } from '../../../../ui/views/architecture/walkthrough/rail.tsx'
import { TrafficStrip } from '../../../../ui/views/architecture/walkthrough/traffic-strip.tsx'
import { useWalkthroughPart } from '../../../../ui/views/architecture/walkthrough/use-walkthrough-part.ts'
import { ActionList, StartButtons } from './start-actions.tsx'
import { usePendingAction } from './start-cluster.ts'
import { useStartClock } from './use-start-clock.ts'

const StartPageInspector = lazy(() =>
  import('./start-page-inspector.tsx').then((module) => ({ default: module.StartPageInspector })),
)

const DIRECTION_BY_KEY: Readonly<Record<string, Direction>> = { ArrowLeft: -1, ArrowRight: 1 }

function stepWithArrowKeys({ key, altKey, metaKey, defaultPrevented, target }: KeyboardEvent): void {
  const direction = DIRECTION_BY_KEY[key]
  const targetHandlesKeys =
    target instanceof Element && target.closest('input, select, [role="menu"], .live-details') !== null
  if (direction === undefined || altKey || metaKey || defaultPrevented || targetHandlesKeys) return
  stepWalkthrough(direction)
}

/** @param children the introduction */
export function LiveCluster({ children }: { readonly children: ReactNode }) {
  const texts = useTexts(courseTexts)
  const figureRef = useRef<HTMLDivElement>(null)
  const isPending = usePendingAction(({ action }) => action !== null)
  const hasStarted = useView(({ timeline }) => timeline.markers.length > 0) || isPending
  const isLoading = useView((view) => selectWalkthrough(view) === null) && isPending
  const isDisconnected = useView(({ disconnectReason }) => disconnectReason !== null)
  const isInspecting = useSelection(({ selected }) => selected !== null)
  const message = isDisconnected ? texts.disconnected : isLoading ? texts.starting : undefined
  useStartClock(figureRef)
  useEffect(() => {
    document.addEventListener('keydown', stepWithArrowKeys)
    return () => document.removeEventListener('keydown', stepWithArrowKeys)
  }, [])
  // In a narrow window, the buttons can be in view while most of the figure isn't.
  useEffect(() => {
    if (isPending) figureRef.current?.scrollIntoView({ block: 'nearest' })
  }, [isPending])
  return (
    <section className="live" data-started={hasStarted}>
      <div className="live-lead">{children}</div>
      <Card ref={figureRef} isFloating className="live-figure">
        <CaptionBar className="live-bar" message={message}>
          {hasStarted || isDisconnected ? null : <StartButtons />}
        </CaptionBar>
        <ArchitectureView restMillis={STEP_PAUSE_MILLIS} />
        <TrafficStrip />
      </Card>
      {hasStarted ? (
        <div className="live-side">
          <Steps />
          <ActionList />
        </div>
      ) : null}
      {isInspecting ? (
        <Suspense fallback={null}>
          <StartPageInspector />
        </Suspense>
      ) : null}
    </section>
  )
}

const selectProgress = ({ title, status }: WalkthroughView) => ({ title, isOver: status === 'over' })

function Steps() {
  const translate = useTranslate()
  const progress = useWalkthroughPart(selectProgress)
  if (progress === null) return null
  return (
    <div className="live-steps">
      <h1>{translate(progress.title)}</h1>
      <StepRail />
      {progress.isOver ? <SaveFigure className="live-save" /> : null}
    </div>
  )
}
