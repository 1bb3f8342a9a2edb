// The entry links to practice on the start page: an incident, the exercises, an exam, the lab, and the reader's own files.

import type { ReactNode } from 'react'
import { lab } from '../../../features/lessons/ui/course/lessons.ts'
import { addressOf, OWN } from '../../../features/practice/ui/exercise/folders/index.ts'
import { addressOfIncident } from '../../../features/practice/ui/incident/incident.ts'
import { nextIncident, useFixed } from '../../../features/practice/ui/incident/levels.ts'
import { Shop } from '../../../features/practice/ui/incident/shop.tsx'
import { WholeWords } from '../../../ui/design/whole-words.tsx'
import { useTexts } from '../../../ui/i18n/use-texts.ts'
import { ListRow, ListRowState } from '../../../ui/page-frame/list-page.tsx'
import { addressWith } from '../../../ui/store/address-with.ts'
import { keptCluster } from '../../../ui/store/kept-cluster.ts'
import { useLessonAddress } from '../../../ui/store/use-lesson-address.ts'

export function PracticeLinks() {
  const texts = useTexts().course.practice
  const address = useLessonAddress()
  const kept = keptCluster()
  return (
    <div className="practice-links">
      <a className="incident-link" href={addressOfIncident(nextIncident(useFixed()))}>
        <svg viewBox="164 52 620 236" preserveAspectRatio="xMaxYMax slice" aria-hidden="true">
          <Shop name="" />
          <use href="#incident-lost" transform="translate(366 266) scale(1.1)" />
          <use href="#incident-lost" transform="translate(470 254) scale(.86)" />
          <use href="#incident-served" transform="translate(720 248) scale(.72)" />
          <use href="#incident-served" transform="translate(760 248) scale(.72)" />
        </svg>
        <strong>{texts.incident}</strong>
        <span>
          <WholeWords>{texts.incidentAbout}</WholeWords>
        </span>
      </a>
      <ul>
        <EntryLink to={addressOf(OWN, null)} note={texts.yearNote}>
          {texts.year}
        </EntryLink>
        <EntryLink to={addressWith({ exam: 'developer' })} note={texts.examNote}>
          {texts.exam}
        </EntryLink>
        {lab === null || kept === null ? null : (
          <EntryLink to={`${address(lab.name)}#${kept}`} note="">
            {texts.backToCluster}
          </EntryLink>
        )}
        {lab === null ? null : (
          <EntryLink to={address(lab.name)} note={texts.labNote}>
            {kept === null ? texts.lab : texts.startOver}
          </EntryLink>
        )}
        {lab === null ? null : (
          <EntryLink to={`${address(lab.name)}&application=new`} note={texts.ownFilesNote}>
            {texts.ownFiles}
          </EntryLink>
        )}
      </ul>
    </div>
  )
}

interface EntryLinkProps {
  readonly to: string
  readonly note: string
  readonly children: ReactNode
}

function EntryLink({ to, note, children }: EntryLinkProps) {
  return (
    <ListRow>
      <a href={to}>
        <strong>{children}</strong>
        <ListRowState>{note}</ListRowState>
      </a>
    </ListRow>
  )
}
