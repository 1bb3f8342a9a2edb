// A line for teachers: present a lesson, read notes in a second window, or embed the page.

import './for-teachers.css'
import { useState } from 'react'
import { Button } from '../../../../ui/design/controls/button.tsx'
import { Select } from '../../../../ui/design/controls/field.tsx'
import { FrameLine } from '../../../../ui/design/frame-line.tsx'
import { useLanguage, useTexts, useTranslated } from '../../../../ui/i18n/use-texts.ts'
import { openNotes } from '../../../../ui/page-frame/open-notes.ts'
import { addressWith, pageWith } from '../../../../ui/store/address-with.ts'
import { lessonAddress } from '../../../../ui/store/use-lesson-address.ts'
import { lessons } from './lessons.ts'

export function ForTeachers({ first }: { readonly first: string }) {
  const texts = useTexts().course
  const translated = useTranslated()
  const [lesson, choose] = useState(first)
  const presented = lessonAddress(lesson, window.location.search, useLanguage(), true)
  const embedded = new URL(pageWith(`scenario=${lesson}&embed=1`), window.location.href).href
  const presentWithNotes = (): void => {
    openNotes()
    window.location.assign(presented)
  }
  return (
    <section className="course-teachers" aria-label={texts.teachers}>
      <b aria-hidden="true">{texts.teachers}</b>
      <Select
        size="small"
        aria-label={texts.lessonToShow}
        value={lesson}
        onChange={({ target }) => choose(target.value)}
      >
        {lessons.map(({ name, title }, index) => (
          <option key={name} value={name}>
            {index + 1} {translated(title)}
          </option>
        ))}
      </Select>
      <a href={presented}>{texts.present}</a>
      <Button variant="plain" onClick={presentWithNotes}>
        {texts.presentWithNotes}
      </Button>
      <a href={addressWith({ draft: 'new' })}>{texts.makeLesson}</a>
      <a href={addressWith({ results: '1' })}>{texts.readResults}</a>
      <FrameLine address={embedded} />
    </section>
  )
}
