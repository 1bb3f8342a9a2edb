// The experiments on the start page: each one's question, which opens it without its lesson.

import './experiment-list.css'
import { Sentence } from '../../../../ui/design/sentence.tsx'
import { useTexts, useTranslated } from '../../../../ui/i18n/use-texts.ts'
import { ListPart, ListRow, ListRowState } from '../../../../ui/page-frame/list-page.tsx'
import { EXPERIMENT } from '../../../../ui/path/path.ts'
import { goalId } from '../../../../ui/path/progress.ts'
import { useProgress } from '../../../../ui/path/progress-store.ts'
import { useLessonAddress } from '../../../../ui/store/use-lesson-address.ts'
import { lessons } from '../course/lessons.ts'
import { useExperimentTexts } from './texts.ts'

export function ExperimentList() {
  const { course } = useTexts()
  const texts = useExperimentTexts()
  const translated = useTranslated()
  const address = useLessonAddress()
  const { won } = useProgress()
  return (
    <ListPart>
      <h2>{texts.list}</h2>
      <ul className="experiment-list">
        {lessons.map(({ name, experiment }, index) => {
          const isWon = won.includes(goalId({ id: name, goal: EXPERIMENT }))
          return experiment === undefined ? null : (
            <ListRow key={name}>
              <a href={`${address(name)}&experiment=1`} data-done={isWon}>
                <strong>
                  <Sentence text={translated(experiment.question)} />
                </strong>
                <ListRowState data-shown={isWon}>
                  {isWon ? course.done : texts.ofLesson(index + 1)}
                </ListRowState>
              </a>
            </ListRow>
          )
        })}
      </ul>
    </ListPart>
  )
}
