// The other forms of Vitrine, at the foot of the start page: the single file, and the course as text.

import { SingleFileButton } from '../../../ui/exports/single-file.tsx'
import { useLanguage, useLateTexts, useTexts } from '../../../ui/i18n/use-texts.ts'
import { isSingleFile } from '../../../ui/store/page-files.ts'

export function FileLinks() {
  const { course } = useTexts()
  const { singleFile } = useLateTexts()
  const language = useLanguage()
  return (
    <div className="course-files">
      <SingleFileButton variant="plain" />
      <small>{singleFile.about}</small>
      {isSingleFile ? (
        <small>{singleFile.noText}</small>
      ) : (
        <a href={`./course/${language}/index.html`}>{course.asText}</a>
      )}
    </div>
  )
}
