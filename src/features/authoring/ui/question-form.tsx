// The form for the quiz question that precedes a step: its text, options and correct answer.

import { useId } from 'react'
import { Button } from '../../../ui/design/controls/button.tsx'
import { Field, Input, Radio } from '../../../ui/design/controls/field.tsx'
import { useLanguage, useLazyTexts } from '../../../ui/i18n/use-texts.ts'
import type { Question } from './draft.ts'
import { getDraftText, normalizeQuestion, withText } from './draft.ts'

const MAX_OPTIONS = 6

/** `right` is 1-based, so 0 means that the author has not selected the correct answer yet. */
export const NEW_QUESTION: Question = { question: '', options: ['', ''], right: 0 }

interface FormProps {
  readonly quiz: Question
  onChange(quiz: Question): void
  onRemove(): void
}

export function QuestionForm({ quiz, onChange, onRemove }: FormProps) {
  const texts = useLazyTexts().authoring.quiz
  const language = useLanguage()
  const radioGroupName = useId()
  const { question, options, right } = quiz
  const letters = options.map((_, index) => String.fromCharCode('A'.charCodeAt(0) + index))
  return (
    <fieldset className="editor-question" aria-label={texts.question}>
      <Input
        autoFocus={quiz === NEW_QUESTION}
        aria-label={texts.question}
        placeholder={texts.questionPlaceholder}
        value={getDraftText(question, language)}
        onChange={({ target }) => onChange({ ...quiz, question: withText(question, language, target.value) })}
      />
      {letters.map((letter, index) => (
        <div key={letter}>
          <b aria-hidden="true">{letter}</b>
          <Input
            size="small"
            aria-label={texts.option(letter)}
            placeholder={texts.option(letter)}
            value={getDraftText(options[index], language)}
            onChange={({ target }) =>
              onChange({
                ...quiz,
                options: options.with(index, withText(options[index], language, target.value)),
              })
            }
          />
          <Field>
            <Radio
              name={radioGroupName}
              aria-label={texts.markCorrect(letter)}
              checked={right === index + 1}
              onChange={() => onChange({ ...quiz, right: index + 1 })}
            />
            {texts.right}
          </Field>
        </div>
      ))}
      <div>
        <Button
          variant="quiet"
          size="small"
          disabled={options.length >= MAX_OPTIONS}
          onClick={() => onChange({ ...quiz, options: [...options, ''] })}
        >
          <span aria-hidden="true">+</span> {texts.addOption}
        </Button>
        <Button variant="quiet" size="small" onClick={onRemove}>
          {texts.remove}
        </Button>
      </div>
      {normalizeQuestion(quiz) === null ? <p>{texts.incomplete}</p> : null}
    </fieldset>
  )
}
