// The link to the next lesson. After the last lesson, it leads to the list of all lessons.

import { GoOnLink } from '../../../../ui/column/reading-column.tsx'
import { WholeWords } from '../../../../ui/design/whole-words.tsx'
import { useTexts, useTranslated } from '../../../../ui/i18n/use-texts.ts'
import { useLessonAddress } from '../../../../ui/store/use-lesson-address.ts'
import { lessons } from '../course/lessons.ts'

/** @param isNext false while something else is the next thing to do */
export function NextLesson({ after, isNext = true }: { readonly after: string; readonly isNext?: boolean }) {
  const variant = isNext ? 'primary' : 'secondary'
  const texts = useTexts().lesson
  const translated = useTranslated()
  const address = useLessonAddress()
  const index = lessons.findIndex(({ name }) => name === after)
  const next = index < 0 ? undefined : lessons[index + 1]
  return next === undefined ? (
    <GoOnLink variant={variant} href={address(null)}>
      {texts.allLessons}
      <span aria-hidden="true">›</span>
    </GoOnLink>
  ) : (
    <GoOnLink variant={variant} href={address(next.name)}>
      <span>
        <small>{texts.nextLesson}</small>
        <WholeWords>{translated(next.title)}</WholeWords>
      </span>
      <span aria-hidden="true">›</span>
    </GoOnLink>
  )
}
