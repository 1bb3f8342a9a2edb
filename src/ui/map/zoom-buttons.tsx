// The zoom buttons of a fleet. A small cluster is laid out for its space.

import { Panel, useReactFlow } from '@xyflow/react'
import { Button } from '../design/controls/button.tsx'
import { useTexts } from '../i18n/use-texts.ts'
import type { Rect } from './layout/geometry.ts'

/** @param below the place of the tiles before any zoom */
export function ZoomButtons({ below }: { readonly below: Rect }) {
  const texts = useTexts().stage
  const flow = useReactFlow()
  return (
    <Panel position="top-left" className="stage-tools" style={{ left: below.x, top: below.y + below.height }}>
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
    </Panel>
  )
}
