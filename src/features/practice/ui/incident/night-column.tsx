// Beside the street and the terminal: the alarm, what seems to be well, and how long everybody has been served.

import '../../../../ui/column/reading-column.css'
import '../exercise/exercise.css'
import './night.css'
import { useState } from 'react'
import { isSystem } from '../../../../ui/cluster-state/system-pods.ts'
import { LabColumn } from '../../../../ui/column/lab-column.tsx'
import { useHowLong } from '../../../../ui/design/moment.ts'
import { Sentence } from '../../../../ui/design/sentence.tsx'
import { WholeWords } from '../../../../ui/design/whole-words.tsx'
import { usePracticeTexts } from '../../../../ui/i18n/use-practice-texts.ts'
import { useTranslated } from '../../../../ui/i18n/use-texts.ts'
import { request } from '../../../../ui/store/host.ts'
import { runInTerminal } from '../../../../ui/store/terminal-lines.ts'
import { useView } from '../../../../ui/store/view.ts'
import { noteHint } from '../exercise/help-opened.ts'
import { nightPlace, tellStory, useLosses, useNight, useNightText, useServed } from './night.ts'

export function NightColumn() {
  const texts = usePracticeTexts().night
  const night = useNight()
  const howLong = useHowLong()
  const now = useView((view) => view.clock.now)
  const place = nightPlace()
  if (night?.over != null) return <Afterwards />
  return (
    <div className="lesson night">
      <p className="night-where">
        <span>{place.number === 0 ? texts.title : texts.place(place)}</span>
        {night === null ? null : <time>{texts.sinceAlarm(howLong(now - night.alarmAt))}</time>}
      </p>
      <h2>
        <WholeWords>{night === null ? texts.evening : texts.find}</WholeWords>
      </h2>
      {night === null ? (
        <>
          <p className="night-about">
            <WholeWords>{texts.eveningAbout}</WholeWords>
          </p>
          <footer className="go-on">
            <p className="exercise-setup" role="status">
              <i aria-hidden="true" />
              {texts.hoursPass}
            </p>
          </footer>
        </>
      ) : (
        <>
          <Where />
          <Signs />
          <Until />
        </>
      )}
    </div>
  )
}

/** When the night is over, the reader may go on in its cluster, with the lab's column. */
function Afterwards() {
  const texts = usePracticeTexts().night
  return (
    <>
      <button type="button" className="column-back framed" onClick={tellStory}>
        {texts.was}
      </button>
      <LabColumn />
    </>
  )
}

/** kubectl looks in `default`, so the reader has to know where the shop is. */
function Where() {
  const texts = usePracticeTexts().night
  const [namespace = ''] = (useNightText()?.service ?? '').split('/')
  return (
    <p className="night-about">
      <Sentence text={texts.inNamespace(namespace)} />
    </p>
  )
}

function Signs() {
  const texts = usePracticeTexts().night
  const service = (useNightText()?.service ?? '').replace(/^.*\//, '')
  const losses = useLosses()
  const { nodes, pods, processes } = useView(({ stage }) => stage)
  const ready = Object.values(nodes).filter((node) => node.ready === 'True').length
  const all = Object.keys(nodes).length
  const own = Object.values(pods).filter((pod) => !isSystem(pod) && pod.recorded)
  const notRunning = own.filter(({ status }) => status !== 'Running' && status !== 'Completed').length
  const apiserver = Object.values(processes).find(({ kind }) => kind === 'kube-apiserver')
  return (
    <ul className="night-signs">
      <li className="night-alarm" data-bad={losses !== null}>
        <span>{losses === null ? texts.works(service) : texts.fails(losses.some, losses.of, service)}</span>
      </li>
      <Sign isWell={ready === all} name={texts.machines} says={texts.ready(ready, all)} />
      <Sign
        isWell={own.length > 0 && notRunning === 0}
        name={texts.pods}
        says={
          own.length === 0 ? texts.noPods : notRunning === 0 ? texts.allRunning : texts.notRunning(notRunning)
        }
      />
      <Sign
        isWell={apiserver?.up === true}
        name={texts.controlPlane}
        says={apiserver?.up === true ? texts.answers : texts.silent}
      />
    </ul>
  )
}

interface SignProps {
  readonly isWell: boolean
  readonly name: string
  readonly says: string
}

const Sign = ({ isWell, name, says }: SignProps) => (
  <li data-bad={!isWell}>
    <i aria-hidden="true">{isWell ? '✓' : '✕'}</i>
    <span>{name}</span>
    <em>{says}</em>
  </li>
)

function Until() {
  const served = useServed()
  const texts = usePracticeTexts().night
  const causes = useNightText()?.causes ?? []
  const translated = useTranslated()
  const [hints, setHints] = useState(0)
  // For each thing that broke: where to look, and then what one sees there.
  const cause = causes[Math.ceil(hints / 2) - 1]
  return (
    <footer className="go-on night-until">
      {cause === undefined ? null : (
        <p className="night-hint">
          {texts.lookAt}{' '}
          <button type="button" className="exercise-listing" onClick={() => runInTerminal(cause.look, false)}>
            <code>{cause.look}</code> <span aria-hidden="true">⏎</span>
          </button>
        </p>
      )}
      {cause === undefined || hints % 2 === 1 ? null : (
        <p className="night-hint">
          <Sentence text={translated(cause.clue)} />
        </p>
      )}
      <p>
        <WholeWords>{texts.overWhen}</WholeWords>
      </p>
      <p className="night-meter">
        <span>{texts.servedFor}</span> <span>{texts.ofMinute(served)}</span>
        <progress value={served} max={60} aria-label={texts.servedFor} />
      </p>
      {served === 0 ? null : (
        <button type="button" className="go-on-button" onClick={() => request('skipWait')}>
          {texts.skip} <span aria-hidden="true">→</span>
        </button>
      )}
      <div className="go-on-others">
        <button
          type="button"
          className="quiet"
          disabled={hints >= 2 * causes.length}
          onClick={() => {
            noteHint(`night ${hints}`)
            setHints(hints + 1)
          }}
        >
          {hints === 0 ? texts.hint : texts.anotherHint}
        </button>
        <button type="button" className="quiet" onClick={tellStory}>
          {texts.giveUp}
        </button>
      </div>
    </footer>
  )
}
