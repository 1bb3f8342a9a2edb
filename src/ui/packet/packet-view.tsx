// The Packet view: one request, stopped at a hop. The picture shows where it is and what has changed, and the panel below shows why.

import './packet-view.css'
import './machine.css'
import './packet-card.css'
import { useRef } from 'react'
import type { PacketJourney, PacketStep } from '../../session/protocol/views.ts'
import { useSize } from '../design/use-size.ts'
import { useTexts } from '../i18n/use-texts.ts'
import { usePractice } from '../store/exercise.ts'
import { useMode } from '../store/mode.ts'
import { useView } from '../store/view.ts'
import { CommandButton, EvidencePanel } from './evidence-panel.tsx'
import { useJourney, useJourneySource } from './journey-store.ts'
import { frameOf } from './layout.ts'
import { Picture } from './picture.tsx'
import { usePacketTexts } from './texts.ts'

export function PacketView() {
  useJourneySource()
  const { app } = useTexts()
  const texts = usePacketTexts()
  const journey = useJourney((state) => state.journey)
  const step = useJourney((state) => state.journey?.steps[state.step])
  const isEmpty = useJourney(({ requests }) => requests?.length === 0)
  return (
    <section
      className="journey"
      id="stage"
      aria-label={app.views.packet}
      aria-busy={journey === undefined && !isEmpty}
    >
      {journey && step ? (
        <Step journey={journey} step={step} />
      ) : journey === null ? (
        <p className="journey-empty">{texts.unseen}</p>
      ) : isEmpty ? (
        <Suggestions />
      ) : null}
    </section>
  )
}

function Step({ journey, step }: { readonly journey: PacketJourney; readonly step: PacketStep }) {
  const texts = usePacketTexts()
  const room = useRef<HTMLDivElement>(null)
  const size = useSize(room)
  const isPresent = useMode(({ present }) => present)
  const isTravelling = useJourney(({ travel }) => travel !== null)
  const { place, packet } = journey.hops[step.to] ?? {}
  const where =
    place && 'machine' in place ? place.machine : place?.kind === 'wire' ? texts.network : texts.outside
  return (
    <>
      <div className="journey-room" ref={room}>
        {size === null ? null : <Picture journey={journey} step={step} frame={frameOf(size, isPresent)} />}
      </div>
      <EvidencePanel
        evidence={isTravelling ? null : step.evidence}
        at={journey.at}
        hasFailed={step.fate !== null}
      />
      <p className="visually-hidden" role="status">
        {`${texts.standsAt(where)} ${texts.source} ${packet?.source.address}, ${texts.destination} ${packet?.destination.address}`}
      </p>
    </>
  )
}

const NEW_SERVICE = [
  'kubectl create deployment web --image=nginx --replicas=3',
  'kubectl expose deployment web --port=80',
]
/** The Pod stays, and has the tools for the commands that the view shows. */
const NEW_CLIENT =
  'kubectl run client --image=nicolaka/netshoot -- sleep infinity && kubectl wait pod client --for=condition=Ready'

/** The lines that lead to a first request in this cluster. */
function Suggestions() {
  const texts = usePacketTexts()
  const service = useView(({ views }) =>
    Object.keys(views.services ?? {}).find(
      (name) => name.startsWith('default/') && name !== 'default/kubernetes',
    ),
  )
  // The lines could be the solution of an exercise.
  if (usePractice() !== null) return <p className="journey-empty">{texts.noRequest}</p>
  const request = `kubectl exec client -- curl -s ${service?.split('/')[1] ?? 'web'}`
  return (
    <div className="journey-empty">
      <p>{texts.tryLines}</p>
      {[...(service === undefined ? NEW_SERVICE : []), NEW_CLIENT, request].map((line) => (
        <CommandButton key={line} command={line} line={line} />
      ))}
    </div>
  )
}
