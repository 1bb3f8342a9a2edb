// The ways on from a lesson that ends in the report: the rehearsals of its own cluster, and then the reader's own files.

import './report-offer.css'
import { GoOnButton } from '../../../../ui/column/reading-column.tsx'
import { ButtonLink } from '../../../../ui/design/controls/button.tsx'
import { useTexts } from '../../../../ui/i18n/use-texts.ts'
import { openReport } from '../../../../ui/store/rehearsals.ts'
import { useLessonAddress } from '../../../../ui/store/use-lesson-address.ts'

export function ReportOffer() {
  const texts = useTexts().lesson
  return (
    <GoOnButton data-key-commands="play-pause next next-milestone" onClick={openReport}>
      <span>
        <small>{texts.rehearse}</small>
        {texts.willItSurvive}
      </span>
      <kbd>{texts.space}</kbd>
    </GoOnButton>
  )
}

export function OwnFilesLink() {
  const texts = useTexts().lesson
  const address = useLessonAddress()
  return (
    <ButtonLink className="own-files-link" href={`${address('lab')}&application=new`}>
      {texts.ownYaml} <span aria-hidden="true">›</span>
    </ButtonLink>
  )
}
