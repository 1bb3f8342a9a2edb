// The page header of an exercise or incident, with its title and menu entries.

import { useEffect, useState } from 'react'
import { copyText } from '../../../../ui/design/copy-text.ts'
import { practiceTexts } from '../../../../ui/i18n/practice-texts.ts'
import { useTexts, useTranslate } from '../../../../ui/i18n/use-texts.ts'
import type { MenuEntry, MenuSection } from '../../../../ui/page/header/menu-entry.ts'
import { PageHeader } from '../../../../ui/page/header/page-header.tsx'
import { leavePacketView, useActiveView } from '../../../../ui/store/active-view.ts'
import { useExerciseText, useHasIncident } from '../../../../ui/store/exercise.ts'
import { useMode } from '../../../../ui/store/mode.ts'
import { notify } from '../../../../ui/store/notices.ts'
import { openPacketView } from '../../../../ui/store/packet-choice.ts'
import { buildPageUrl, isLocalUrl } from '../../../../ui/store/page-url.ts'
import { getExerciseFolder } from '../../../../ui/store/route.ts'
import { changeSettings, useSettings } from '../../../../ui/store/settings.ts'
import { getAssignmentQuery } from '../results/result-link.ts'
import { buildExerciseUrl, isImportedFolder } from './folders/index.ts'

export function PracticeHeader({ onStartOver }: { onStartOver(): void }) {
  const { app } = useTexts()
  const { exercise: texts, incident } = useTexts(practiceTexts)
  const translate = useTranslate()
  const title = useExerciseText(({ text }) => text?.title)
  const isIncident = useHasIncident()
  const folder = getExerciseFolder()
  const copyLink = useCopyLink()
  const links = [
    { label: app.startOver, run: onStartOver },
    !isImportedFolder(folder ?? '') && copyLink,
    folder !== null && {
      label: texts.others,
      run: () => window.location.assign(buildExerciseUrl(folder, null)),
    },
  ]
  const exerciseTitle = title === undefined ? '' : translate(title)
  return (
    <PageHeader sections={[useDiagramSection(), links]}>
      <h1>{isIncident ? incident.title : exerciseTitle}</h1>
    </PageHeader>
  )
}

function useDiagramSection(): MenuSection {
  const { exercise, incident } = useTexts(practiceTexts)
  const { views } = useTexts().app
  const [hideLabel, showLabel] = useHasIncident()
    ? [incident.hideScene, incident.showScene]
    : [exercise.hideDiagram, exercise.showDiagram]
  const isDiagramVisible = useSettings(({ map }) => map)
  const showsPacket = useActiveView() === 'packet'
  return [
    showsPacket
      ? { label: exercise.leavePacket, run: leavePacketView }
      : { label: views.packet, run: () => openPacketView(null) },
    {
      label: isDiagramVisible ? hideLabel : showLabel,
      run() {
        if (showsPacket) leavePacketView()
        changeSettings({ map: !isDiagramVisible })
      },
    },
  ]
}

/** A menu entry for teachers that copies a link to the start of this exercise or incident. */
function useCopyLink(): MenuEntry {
  const texts = useTexts(practiceTexts).results
  const { app } = useTexts()
  const [isCopied, setCopied] = useState(false)
  const isMenuOpen = useMode(({ dialog }) => dialog === 'menu')
  useEffect(() => {
    if (!isMenuOpen) setCopied(false)
  }, [isMenuOpen])
  const copy = async (): Promise<void> => {
    const link = new URL(buildPageUrl(getAssignmentQuery()), window.location.href).href
    if (isLocalUrl(link)) notify(texts.linkIsLocal)
    if (await copyText(link)) setCopied(true)
    else notify(`${app.copyFailed} ${link}`)
  }
  return {
    label: isCopied ? texts.copied : texts.copyLink,
    staysOpen: true,
    description: texts.linkAbout,
    run: () => void copy(),
  }
}
