// Marks the switch that a turn asks for, on the picture. The mark's black label throws it, too: many things have no switch of their own.

import type { KeyboardEvent } from 'react'
import { useEffect, useRef, useState } from 'react'
import type { TurnSwitch } from '../../../../session/protocol/turn-view.ts'
import { Button } from '../../../design/controls/button.tsx'
import { powerAnchor } from '../../../diagram/power-switch.tsx'
import { useTranslated } from '../../../i18n/use-texts.ts'
import { centre, clamp } from '../../../marks/paths.ts'
import { PICTURE, useBoxes } from '../../../marks/use-boxes.ts'
import { notify } from '../../../store/notices.ts'
import { reasonOf } from '../../../store/reason-of.ts'
import { subjectKey } from '../../../store/selection.ts'
import { throwSwitch } from '../../../store/turn.ts'
import { useView } from '../../../store/view.ts'

/** In pixels: the room that the label needs above its switch, and to each side of it. */
const LABEL = { height: 52, reach: 130 }

/** Space only focuses a turn's control. */
function ignoreSpace(event: KeyboardEvent): void {
  if (event.key === ' ') event.preventDefault()
}

export function SwitchCallout({ target, action, label }: TurnSwitch) {
  const translated = useTranslated()
  const button = useRef<HTMLButtonElement>(null)
  const [stage, setStage] = useState<HTMLElement | null>(null)
  useEffect(() => {
    setStage(document.querySelector<HTMLElement>('.stage-place'))
    button.current?.focus({ preventScroll: true })
  }, [])
  const boxes = useBoxes(stage)
  const uid = useView(
    ({ stage: { pods } }) =>
      Object.values(pods).find((pod) => `${pod.namespace}/${pod.name}` === target)?.uid,
  )
  const [box] = [
    powerAnchor(target),
    subjectKey({ kind: 'member', id: target }),
    subjectKey({ kind: 'process', id: target }),
    subjectKey({ kind: 'pod', uid: uid ?? '' }),
    subjectKey({ kind: 'host', name: target }),
  ].flatMap((key) => boxes.get(key) ?? [])
  const [origin, picture] = [stage?.getBoundingClientRect(), boxes.get(PICTURE)]
  const isPlaced = box !== undefined && origin !== undefined && picture !== undefined
  const isInSight = isPlaced && box.y + box.height < picture.height
  const place = isInSight && {
    ring: { left: origin.x + box.x, top: origin.y + box.y, width: box.width, height: box.height },
    label: {
      left: origin.x + clamp(centre(box).x, LABEL.reach, picture.width - LABEL.reach),
      top: origin.y + (box.y < LABEL.height ? box.y + box.height + 14 : box.y - LABEL.height),
    },
  }
  const press = (): void => {
    if (!('line' in action)) throwSwitch(action).catch((error: unknown) => notify(reasonOf(error)))
  }
  return (
    <>
      {place ? <i className="switch-ring" style={place.ring} /> : null}
      <Button
        ref={button}
        variant="primary"
        className="switch-callout"
        data-autofocus
        data-placed={Boolean(place)}
        style={place ? place.label : undefined}
        onKeyDown={ignoreSpace}
        onKeyUp={ignoreSpace}
        onClick={press}
      >
        {translated(label)}
      </Button>
    </>
  )
}
