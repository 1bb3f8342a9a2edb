// Chooses the picture of the Application tab. It is the grid, except in a lesson's close-up and for a fleet, which the Map draws.

import './application-tab.css'
import { lazy, Suspense } from 'react'
import { useMode } from '../../ui/store/mode.ts'
import { followed, useView } from '../../ui/store/view.ts'
import { ApplicationView, MapView } from './diagram-views.ts'

const ControlStrip = lazy(() =>
  import('../../ui/application/control-strip.tsx').then((module) => ({ default: module.ControlStrip })),
)

export function ApplicationTab() {
  const isLab = useMode(({ lab }) => lab)
  const isFleet = useView(({ fleet }) => fleet !== null)
  const isCloseUp =
    useView((view) => view.scenario?.steps[(followed(view)?.step ?? 0) - 1]?.hasGrid === false) && !isLab
  if (isCloseUp) return <MapView />
  if (!isFleet) return <ApplicationView />
  return (
    <MapView>
      <div className="fleet-strip">
        <Suspense fallback={null}>
          <ControlStrip />
        </Suspense>
      </div>
    </MapView>
  )
}
