// The small picture on the start page: the real stage, on which a lesson plays. All of it is one link into that lesson.

import { useTexts, useTranslated } from '../i18n/use-texts.ts'
import { Sentence } from '../narrator/sentence.tsx'
import { Stage } from '../stage/stage.tsx'
import { useView } from '../store/view.ts'
import type { Invitation } from './next-lesson.ts'

export function Miniature({ invitation }: { readonly invitation: Invitation }) {
  const isOpen = useView(({ lesson }) => lesson !== null)
  if (!isOpen) return <Coming />
  return (
    <>
      {/* Nothing of it can be chosen by itself. */}
      <div className="miniature-stage" inert>
        <Stage small />
      </div>
      <Caption invitation={invitation} />
    </>
  )
}

/** The cluster is being made. */
function Coming() {
  const texts = useTexts().app
  return <p className="miniature-coming">{texts.loading}</p>
}

/** The picture has told the rest. */
const lastSentence = (text: string): string => text.split(/(?<=[.。])\s*/).at(-1) ?? text

/** The heading of the beat; once something has happened, the question. */
function Caption({ invitation: { lesson, beat: reached } }: { readonly invitation: Invitation }) {
  const texts = useTexts().course
  const translated = useTranslated()
  const beat = useView(({ lesson }) => lesson?.beat ?? 0)
  const scenario = useView((view) => view.scenario)
  const title = scenario?.beats[beat - 1]?.title
  const question = scenario?.chapters.flatMap(({ questions }) => questions)[0]
  const isAsked = reached === 1 && question !== undefined && beat > lesson.asks
  if (title === undefined) return null
  return (
    <div className="miniature-caption" data-asks={isAsked}>
      <span className="miniature-says">
        <Sentence text={isAsked ? lastSentence(translated(question.ask)) : translated(title)} />
      </span>
      <span className="miniature-touch">{isAsked ? texts.findOut : texts.playYourself}</span>
    </div>
  )
}
