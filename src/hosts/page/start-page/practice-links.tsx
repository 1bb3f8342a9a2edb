// The doors to practice on the start page: a night on which something breaks, the exercises, an exam, and the lab.

import type { ReactNode } from 'react'
import { lab } from '../../../features/lessons/ui/course/lessons.ts'
import { addressOf, OWN } from '../../../features/practice/ui/exercise/folders/index.ts'
import { nextNight, useFixed } from '../../../features/practice/ui/incident/levels.ts'
import { addressOfNight } from '../../../features/practice/ui/incident/night.ts'
import { Shop } from '../../../features/practice/ui/incident/shop.tsx'
import { WholeWords } from '../../../ui/design/whole-words.tsx'
import { useTexts } from '../../../ui/i18n/use-texts.ts'
import { keptCluster } from '../../../ui/store/kept-cluster.ts'
import { useLessonAddress } from '../../../ui/store/use-lesson-address.ts'

export function PracticeLinks() {
  const texts = useTexts().course.practice
  const address = useLessonAddress()
  const kept = keptCluster()
  return (
    <>
      <a className="night-door" href={addressOfNight(nextNight(useFixed()))}>
        <svg viewBox="164 52 620 236" preserveAspectRatio="xMaxYMax slice" aria-hidden="true">
          <Shop name="" />
          <use href="#night-lost" transform="translate(366 266) scale(1.1)" />
          <use href="#night-lost" transform="translate(470 254) scale(.86)" />
          <use href="#night-served" transform="translate(720 248) scale(.72)" />
          <use href="#night-served" transform="translate(760 248) scale(.72)" />
        </svg>
        <strong>{texts.night}</strong>
        <span>
          <WholeWords>{texts.nightAbout}</WholeWords>
        </span>
      </a>
      <ul>
        <Door to={addressOf(OWN, null)} note={texts.yearNote}>
          {texts.year}
        </Door>
        <Door to="./?exam=developer" note={texts.examNote}>
          {texts.exam}
        </Door>
        {lab === null || kept === null ? null : (
          <Door to={`${address(lab.name)}#${kept}`} note="">
            {texts.backToCluster}
          </Door>
        )}
        {lab === null ? null : (
          <Door to={address(lab.name)} note={texts.labNote}>
            {kept === null ? texts.lab : texts.startAnew}
          </Door>
        )}
      </ul>
    </>
  )
}

interface DoorProps {
  readonly to: string
  readonly note: string
  readonly children: ReactNode
}

function Door({ to, note, children }: DoorProps) {
  return (
    <li className="shelf-lesson">
      <a href={to}>
        <strong>{children}</strong>
        <span className="shelf-state">{note}</span>
      </a>
    </li>
  )
}
