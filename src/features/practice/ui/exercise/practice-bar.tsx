// The bar between the map of the cluster and the terminal. It collapses the map, and then still shows what runs.

import { useLayoutEffect } from 'react'
import { isSystem } from '../../../../ui/cluster-state/system-pods.ts'
import { Button } from '../../../../ui/design/controls/button.tsx'
import { usePracticeTexts } from '../../../../ui/i18n/use-practice-texts.ts'
import { useTexts } from '../../../../ui/i18n/use-texts.ts'
import { useHasIncident } from '../../../../ui/store/exercise.ts'
import { openPacketView } from '../../../../ui/store/packet-choice.ts'
import { changeSettings, useSettings } from '../../../../ui/store/settings.ts'
import { leavePacketView, nextView, useShownView } from '../../../../ui/store/shown-view.ts'
import { useView } from '../../../../ui/store/view.ts'
import { isQuiet } from './quiet.ts'

/** More Pods are only counted. */
const MAX_SQUARES = 12

export function PracticeBar() {
  const texts = useTexts()
  const { exercise, incident } = usePracticeTexts()
  const isIncident = useHasIncident()
  const [hide, show] = isIncident
    ? [incident.hideScene, incident.showScene]
    : [exercise.hideMap, exercise.showMap]
  const hasMap = useSettings(({ map }) => map)
  const showsPacket = useShownView() === 'packet'
  // The Packet view names a failure's cause. So an exam has no button for it, and the key for the next view skips it.
  useLayoutEffect(() => {
    if (isQuiet && showsPacket) nextView()
  }, [showsPacket])
  return (
    <div className="practice-bar">
      <strong>{texts.kubectl.title}</strong>
      {hasMap ? null : <Summary />}
      {isQuiet ? null : (
        <Button
          variant="quiet"
          aria-pressed={showsPacket}
          onClick={() => (showsPacket ? leavePacketView() : openPacketView(null))}
        >
          {texts.app.views.packet}
        </Button>
      )}
      <Button
        variant="quiet"
        aria-expanded={hasMap}
        onClick={() => {
          if (showsPacket) leavePacketView()
          changeSettings({ map: !hasMap })
        }}
      >
        {hasMap ? hide : show}
        <svg viewBox="0 0 16 16" width="12" height="12" aria-hidden="true">
          <path d={hasMap ? 'M3 10 8 5 13 10' : 'M3 6 8 11 13 6'} />
        </svg>
      </Button>
    </div>
  )
}

/** The reader's Pods as small squares: full if ready. */
function Summary() {
  const texts = usePracticeTexts().exercise
  const pods = useView(({ stage }) => stage.pods)
  const own = Object.values(pods).filter((pod) => !isSystem(pod) && pod.recorded)
  const ready = own.filter((pod) => pod.ready).length
  if (own.length === 0) return null
  return (
    <span className="practice-summary">
      <span aria-hidden="true">
        {own.slice(0, MAX_SQUARES).map(({ uid, ready: isReady }) => (
          <i key={uid} data-ready={isReady} />
        ))}
      </span>
      {texts.podsReady(ready, own.length)}
    </span>
  )
}
