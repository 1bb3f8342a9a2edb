// The top of the column beside the Architecture view, outside a lesson: which Pod is followed, where it is, and its rail.

import { useTexts } from '../i18n/use-texts.ts'
import { isSystem } from '../stage/pods/system-pods.ts'
import { request } from '../store/host.ts'
import { comeBack } from '../store/lesson.ts'
import { useView } from '../store/view.ts'
import { useChosenPod, useCreation } from './followed-pod.ts'
import { Rail } from './rail.tsx'
import { SaveFigure } from './save-figure.tsx'
import { StepLine } from './step-line.tsx'

const FASTER = 3

export function CreationPanel() {
  const texts = useTexts().architecture
  const creation = useCreation()
  const chosen = useChosenPod(({ pod }) => pod)
  const listed = useView(({ stage }) =>
    Object.values(stage.pods)
      .filter((pod) => pod.recorded && !isSystem(pod))
      .map(({ namespace, name }) => `${namespace}/${name}`)
      .sort()
      .join(' '),
  )
  const pods = new Set([...listed.split(' '), chosen ?? ''].filter((pod) => pod !== ''))
  const isTask = useView(({ lesson }) => lesson?.challenge != null)
  if (isTask || (creation === null && pods.size === 0)) return null
  return (
    <section className="creation-panel" aria-label={texts.followedPod}>
      <label>
        {texts.follow}
        <select
          value={chosen ?? ''}
          onChange={({ target }) => useChosenPod.setState({ pod: target.value || null })}
        >
          <option value="">{texts.newestPod}</option>
          {[...pods].map((pod) => (
            <option key={pod} value={pod}>
              {pod.replace(/^default\//, '')}
            </option>
          ))}
        </select>
      </label>
      {creation === null ? null : <Rail />}
      <StepLine />
      {creation?.isOver === true && creation.stop === null ? <SaveFigure /> : null}
    </section>
  )
}

/** What a clicker does after a switch: the Pod plays by itself, and when nothing more will come, a press returns to the lesson. */
export function ClickerButton() {
  const { app, lesson, architecture } = useTexts()
  const creation = useCreation()
  const isPlaying = useView(({ clock }) => clock.playing)
  const isOver =
    creation === null || (creation.stop === null ? creation.isOver : !creation.stop.isReplaceable)
  const speed = useView(({ clock }) => clock.speed)
  const press = (): void =>
    isOver ? comeBack() : request('play', { speed: isPlaying && speed === 1 ? FASTER : 1 })
  return (
    <button
      type="button"
      className="go-on-button"
      aria-keyshortcuts="ArrowRight"
      data-phase={isOver || !isPlaying ? 'words' : 'moving'}
      onClick={press}
    >
      {isOver
        ? app.backToLesson
        : !isPlaying
          ? lesson.goOn
          : speed === 1
            ? architecture.faster
            : architecture.slower}
    </button>
  )
}
