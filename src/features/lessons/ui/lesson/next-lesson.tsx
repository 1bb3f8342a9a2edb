// The link to the next lesson. After the last lesson, it leads to the list of all lessons.

import { GoOnLink } from '../../../../ui/column/reading-column.tsx'
import { WholeWords } from '../../../../ui/design/whole-words.tsx'
import { useTexts, useTranslated } from '../../../../ui/i18n/use-texts.ts'
import { useLessonAddress } from '../../../../ui/store/use-lesson-address.ts'
import { lessons } from '../course/lessons.ts'

export function NextLesson({ after }: { readonly after: string }) {
  const texts = useTexts().lesson
  const translated = useTranslated()
  const address = useLessonAddress()
  const index = lessons.findIndex(({ name }) => name === after)
  const next = index < 0 ? undefined : lessons[index + 1]
  return next === undefined ? (
    <GoOnLink href={address(null)}>
      {texts.allLessons}
      <span aria-hidden="true">›</span>
    </GoOnLink>
  ) : (
    <GoOnLink href={address(next.name)}>
      <span>
        <small>{texts.nextLesson}</small>
        <WholeWords>{translated(next.title)}</WholeWords>
      </span>
      <span aria-hidden="true">›</span>
    </GoOnLink>
  )
}
