// The zoom buttons of a large cluster.

import { useReactFlow } from '@xyflow/react'
import { Button } from '../design/controls/button.tsx'
import { useTexts } from '../i18n/use-texts.ts'
import { useView } from '../store/view.ts'

export function ZoomButtons() {
  const texts = useTexts().stage
  const isFleet = useView(({ fleet }) => fleet !== null)
  const flow = useReactFlow()
  // A small cluster is laid out for its space.
  if (!isFleet) return null
  return (
    <div className="zoom">
      <Button
        size="small"
        shape="square"
        aria-label={texts.zoomOut}
        title={texts.zoomOut}
        onClick={() => flow.zoomOut()}
      >
        −
      </Button>
      <Button
        size="small"
        shape="square"
        aria-label={texts.fit}
        title={texts.fit}
        onClick={() => flow.setViewport({ x: 0, y: 0, zoom: 1 })}
      >
        ⤢
      </Button>
      <Button
        size="small"
        shape="square"
        aria-label={texts.zoomIn}
        title={texts.zoomIn}
        onClick={() => flow.zoomIn()}
      >
        +
      </Button>
    </div>
  )
}
