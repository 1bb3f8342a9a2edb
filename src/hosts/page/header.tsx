// The header: the title of the scenario, and controls for the view. Rarely used controls are in the lab or behind "?".

import './header.css'
import { lazy, Suspense } from 'react'
import { Button } from '../../ui/design/controls/button.tsx'
import { Segment, Segments } from '../../ui/design/controls/switch.tsx'
import { useTexts, useTranslated } from '../../ui/i18n/use-texts.ts'
import { shortcut } from '../../ui/keyboard/keys.ts'
import { HeaderPath, PageHeader } from '../../ui/page-frame/page-header.tsx'
import { LanguageSwitch, ThemeSwitch } from '../../ui/page-frame/switches.tsx'
import { usePractice } from '../../ui/store/exercise.ts'
import { openDialog, setLab, setPresent, useMode, VIEWS } from '../../ui/store/mode.ts'
import { chooseView, useShownView } from '../../ui/store/shown-view.ts'
import { useIsLab } from '../../ui/store/use-is-lab.ts'
import { useLessonAddress } from '../../ui/store/use-lesson-address.ts'
import { useView } from '../../ui/store/view.ts'
import { PracticeHeader } from './practice-parts.ts'

// Only the lab has it.
const ClusterSize = lazy(() =>
  import('../../features/lab/ui/cluster-size.tsx').then((module) => ({ default: module.ClusterSize })),
)

const EditorButton = lazy(() =>
  import('../../features/authoring/ui/entry-button.tsx').then((module) => ({ default: module.EditorButton })),
)

export function Header() {
  const texts = useTexts().app
  const translated = useTranslated()
  const { present, attached, draft, dropScreen } = useMode()
  const scenario = useView((view) => (dropScreen ? null : view.scenario))
  const isEditing = draft !== null
  const teaches = useView(({ lesson }) => lesson !== null)
  const isLab = useIsLab()
  const address = useLessonAddress()
  if (usePractice() !== null)
    return (
      <Suspense fallback={<PageHeader />}>
        <PracticeHeader>
          <LanguageSwitch />
          <ThemeSwitch />
          <HelpButton />
        </PracticeHeader>
      </Suspense>
    )
  return (
    <PageHeader>
      <HeaderPath>
        <a href={address(null)} title={texts.allLessons}>
          {texts.name}
        </a>
        {scenario === null ? null : (
          <>
            <span aria-hidden="true">/</span>
            <h1>{isEditing ? texts.editingLesson : translated(scenario.title)}</h1>
          </>
        )}
      </HeaderPath>
      {scenario === null || scenario.chapters.length > 0 || present || isEditing ? null : (
        <Suspense fallback={null}>
          <ClusterSize />
        </Suspense>
      )}
      {scenario === null ? null : <ViewSwitch />}
      <LanguageSwitch />
      <ThemeSwitch />
      {scenario !== null && !present && !isEditing && !attached && (isLab || scenario.hasSteps === true) ? (
        <Suspense fallback={null}>
          <EditorButton className="editor-button" hasSteps={scenario.hasSteps === true} />
        </Suspense>
      ) : null}
      {scenario !== null && !present && !isEditing ? (
        <Button variant="quiet" onClick={() => openDialog('share')}>
          {texts.share}
        </Button>
      ) : null}
      <Button
        variant="quiet"
        className="presenting"
        aria-pressed={present}
        aria-keyshortcuts={shortcut('present')}
        title={shortcut('present')}
        onClick={() => setPresent(!present)}
      >
        {present ? texts.endPresent : texts.present}
      </Button>
      {teaches && !present && !isEditing ? (
        <Button className="lab-button" aria-pressed={isLab} onClick={() => setLab(!isLab)}>
          {isLab ? texts.lessonOnly : texts.lab}
        </Button>
      ) : null}
      <HelpButton />
    </PageHeader>
  )
}

function HelpButton() {
  const texts = useTexts().app
  return (
    <Button
      variant="quiet"
      shape="square"
      aria-label={texts.help}
      title={texts.help}
      onClick={() => openDialog('help')}
    >
      ?
    </Button>
  )
}

const VIEW_ICONS = {
  architecture: 'M2 2h5v4H2ZM9 10h5v4H9ZM4.5 6v6H9',
  application: 'M1.500 5H9M1.500 11H5M9 3h4v4H9ZM5 9h4v4H5Z',
  sequence: 'M3 2v12M13 2v12M3 5.5h7M6 10.5h7',
  packet: 'M2 3.5h12v9H2ZM2.5 4.5 8 9l5.5-4.5',
} as const

function ViewSwitch() {
  const texts = useTexts().app
  const view = useShownView()
  return (
    <Segments className="view-switch">
      <legend className="visually-hidden">{texts.view}</legend>
      {VIEWS.map((each) => (
        <Segment
          key={each}
          aria-pressed={each === view}
          aria-keyshortcuts={shortcut('switch-view')}
          title={shortcut('switch-view')}
          onClick={() => chooseView(each)}
        >
          <svg viewBox="0 0 16 16" width="15" height="15" aria-hidden="true">
            <path d={VIEW_ICONS[each]} />
          </svg>
          <span>{texts.views[each]}</span>
        </Segment>
      ))}
    </Segments>
  )
}
