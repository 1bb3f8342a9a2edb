// The top of the side column outside lessons. It offers the walkthrough of the latest change in every view,
// and shows its steps while the Architecture view plays it.

import './panel.css'
import { useEffect } from 'react'
import type { WalkthroughView } from '../../../../session/protocol/walkthrough-view.ts'
import { Button } from '../../../design/controls/button.tsx'
import { Field, Select } from '../../../design/controls/field.tsx'
import { isSystem } from '../../../drawing/cluster-state/system-pods.ts'
import { useTexts, useTranslate } from '../../../i18n/use-texts.ts'
import { SaveFigure } from '../../../page/exports/save-figure.tsx'
import { useActiveView } from '../../../store/active-view.ts'
import { call } from '../../../store/backend.ts'
import { returnToLesson } from '../../../store/lesson.ts'
import { useView } from '../../../store/view.ts'
import { useFollowedPod } from '../followed-pod.ts'
import { performAction } from './actions.ts'
import { CaptionBar } from './caption-bar.tsx'
import { Icon } from './icon.tsx'
import { keepFocus } from './keep-focus.ts'
import { canStep } from './navigation.ts'
import { useIsBandLayout, useIsWalkthroughLayout } from './page-layout.ts'
import { StepRail } from './rail.tsx'
import { endReplay, isReplay, replaySlowly } from './slow-replay.ts'
import { walkthroughTexts } from './texts.ts'
import { useWalkthroughPart } from './use-walkthrough-part.ts'

function getSubject({
  host,
  createdPod,
  moments,
}: Pick<WalkthroughView, 'host' | 'createdPod' | 'moments'>): string {
  if (host === null) return (createdPod?.owner ?? createdPod?.workload ?? createdPod?.pod)?.name ?? ''
  // After several failures, the replay moves between their machines.
  return moments.filter(({ kind }) => kind === 'power-off').length > 1 ? '' : host
}

const selectSummary = ({
  title,
  host,
  createdPod,
  startedAt,
  status,
  moments,
  caption,
}: WalkthroughView) => ({
  title,
  subject: getSubject({ host, createdPod, moments }),
  isCreation: host === null,
  /** The last switch that interrupted a Pod's creation. */
  interruption:
    host === null
      ? moments.findLast(({ at, kind }) => at > startedAt && kind.startsWith('power'))?.label
      : undefined,
  /** Set if the creation continues only when the user repeats a failed command. */
  retry: caption.action?.kind === 'command' ? { heading: caption.heading, action: caption.action } : null,
  startedAt,
  status,
})

type Summary = ReturnType<typeof selectSummary>

export function WalkthroughPanel() {
  const texts = useTexts(walkthroughTexts)
  const translate = useTranslate()
  const summary = useWalkthroughPart(selectSummary)
  const isArchitecture = useActiveView() === 'architecture'
  const hasCaptionBar = useIsWalkthroughLayout()
  const isPaced = useView(({ clock }) => clock.mode === 'teaching')
  // A large cluster has no slow motion, so its steps can only be visited one by one.
  const canReplay = useView(({ fleet }) => fleet === null)
  useLatestChange(!isArchitecture && canReplay)
  if (useIsBandLayout()) return <Band summary={summary} />
  if (summary === null) return isArchitecture ? <PodSelect /> : null
  if (!isArchitecture && !canReplay) return null
  if (!isArchitecture || (canReplay && !isPaced))
    return (
      <>
        <Offer {...summary} />
        {isArchitecture && summary.isCreation ? <PodSelect /> : null}
      </>
    )
  return (
    <section
      className="walkthrough-panel"
      data-column-lead="walkthrough"
      data-alone={hasCaptionBar}
      aria-label={texts.walkthrough}
    >
      {hasCaptionBar ? (
        <h2>{translate(summary.title)}</h2>
      ) : (
        <CaptionBar className="walkthrough-caption" isBesideTimeline />
      )}
      <StepRail />
      {summary.isCreation ? <PodSelect /> : null}
      {summary.status === 'over' ? <SaveFigure /> : null}
    </section>
  )
}

/** Makes the backend follow the latest change while the Architecture view, which otherwise does, is closed. */
function useLatestChange(isEnabled: boolean): void {
  const isMissing = useView(({ architecture }) => architecture === null) && isEnabled
  const scenario = useView((view) => view.scenario)
  useEffect(() => {
    if (!isMissing || scenario === null) return
    useFollowedPod.setState({ pod: null })
    // A lost backend is reported elsewhere.
    call('follow', { pod: null, restMillis: null }).catch(() => undefined)
  }, [isMissing, scenario])
}

function Offer({ title, subject, isCreation, interruption, retry, startedAt }: Summary) {
  const texts = useTexts(walkthroughTexts)
  const translate = useTranslate()
  const headline = retry?.heading ?? interruption
  const replayLabel = texts.offer[isCreation && interruption === undefined ? 'creation' : 'power']
  const handleClick = () => (retry === null ? replaySlowly(startedAt) : void performAction(retry.action))
  return (
    <section ref={keepFocus} className="walkthrough-offer" aria-label={texts.walkthrough}>
      <p>
        <b>{translate(headline ?? title)}</b> {headline === undefined ? subject : null}
      </p>
      <Button variant="strong" data-focus-fallback onClick={handleClick}>
        <Icon name="play" />
        {retry === null ? replayLabel : translate(retry.action.label)}
      </Button>
    </section>
  )
}

/** The line above a presented walkthrough. After the last step, the presenter's remote leaves through it. */
function Band({ summary }: { readonly summary: Summary | null }) {
  const { app, kubectl } = useTexts()
  const hasLesson = useView(({ lesson }) => lesson !== null)
  const hasNextStep = useView((view) => canStep(view, 1))
  const isReplaying = useView(isReplay)
  return (
    <div className="walkthrough-band">
      {hasLesson || isReplaying ? (
        <Button
          variant="quiet"
          data-key-commands={hasNextStep ? undefined : 'next next-milestone'}
          onClick={hasLesson ? returnToLesson : endReplay}
        >
          <span aria-hidden="true">‹</span> {hasLesson ? app.backToLesson : kubectl.endReplay}
        </Button>
      ) : null}
      {summary === null ? null : <StepRail />}
    </div>
  )
}

function PodSelect() {
  const texts = useTexts().architecture
  const selectedPod = useFollowedPod(({ pod }) => pod)
  const podList = useView(({ diagram }) =>
    Object.values(diagram.pods)
      .filter((pod) => pod.existsInApi && !isSystem(pod))
      .map(({ namespace, name }) => `${namespace}/${name}`)
      .sort()
      .join(' '),
  )
  const pods = new Set([...podList.split(' '), selectedPod ?? ''].filter((pod) => pod !== ''))
  if (pods.size === 0) return null
  return (
    <Field className="walkthrough-pod">
      {texts.follow}
      <Select
        size="small"
        value={selectedPod ?? ''}
        onChange={({ target }) => useFollowedPod.setState({ pod: target.value || null })}
      >
        <option value="">{texts.newestPod}</option>
        {[...pods].map((pod) => (
          <option key={pod} value={pod}>
            {pod.replace(/^default\//, '')}
          </option>
        ))}
      </Select>
    </Field>
  )
}

// A selected Pod would hide the walkthrough of the user's next action.
useView.subscribe(({ timeline }, previous) => {
  if (timeline.markers.length > previous.timeline.markers.length) useFollowedPod.setState({ pod: null })
})
