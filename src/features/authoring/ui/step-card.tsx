// One step in the editor, laid out in execution order: the question (`ask`), the operations (`do`) with their
// results, and the narration (`say`).

import { DETAIL_VIEWS } from '../../../session/protocol/detail-views.ts'
import type { DraftStep, StepReport } from '../../../session/protocol/lesson-draft.ts'
import { Button } from '../../../ui/design/controls/button.tsx'
import { Select, TextArea } from '../../../ui/design/controls/field.tsx'
import { Sentence } from '../../../ui/design/sentence.tsx'
import { useLanguage, useLazyTexts, useTexts, useTranslate } from '../../../ui/i18n/use-texts.ts'
import { useMode } from '../../../ui/store/mode.ts'
import type { StepEntry } from './draft.ts'
import {
  commandLineOf,
  getDraftText,
  mergeWithPreviousStep,
  moveFirstStepToSetup,
  moveStep,
  withText,
} from './draft.ts'
import {
  INTRODUCTION_INDEX,
  selectStep,
  updateDraft,
  updateEntriesWithUndo,
  updateWithUndo,
} from './editing.ts'
import type { OperationContext } from './operation-row.tsx'
import { OperationRow } from './operation-row.tsx'
import { NEW_QUESTION, QuestionForm } from './question-form.tsx'

/** The Packet view is excluded because it needs a script that specifies a request. */
const VIEWS = ['application', 'architecture'] as const

interface CardProps {
  readonly entry: StepEntry
  readonly index: number
  readonly isLast: boolean
  readonly isSelected: boolean
  /** Undefined if no replay has reached this step yet. */
  readonly report: StepReport | undefined
  readonly context: OperationContext
}

const withStep = (entries: readonly StepEntry[], { key }: StepEntry, step: DraftStep): readonly StepEntry[] =>
  entries.map((entry) => (entry.key === key ? { ...entry, step } : entry))

export function StepCard({ entry, index, isLast, isSelected, report, context }: CardProps) {
  const texts = useLazyTexts().authoring
  const language = useLanguage()
  const translate = useTranslate()
  const { step, hasWorked = false } = entry
  const { ask, ...stepWithoutQuestion } = step
  const operations = step.do ?? []
  const updateStep = (newStep: DraftStep): void =>
    updateDraft(({ entries }) => ({ entries: withStep(entries, entry, newStep) }))
  const updateStepWithUndo = (newStep: DraftStep): void =>
    updateEntriesWithUndo(index, (entries) => withStep(entries, entry, newStep))
  const commands = operations.filter((operation) => (commandLineOf(operation) ?? '').trim() !== '')
  const rows = operations.map((operation, position) => ({
    operation,
    position,
    key: `${position} of ${operations.length}`,
  }))
  return (
    <li
      className="editor-step"
      aria-label={texts.step(index + 1)}
      aria-current={isSelected ? 'step' : undefined}
      onFocus={() => void selectStep(index)}
      onPointerDown={() => void selectStep(index)}
    >
      <b aria-hidden="true">{index + 1}</b>
      {ask === undefined ? null : (
        <QuestionForm
          quiz={ask}
          onChange={(question) => updateStep({ ...step, ask: question })}
          onRemove={() => updateStepWithUndo(stepWithoutQuestion)}
        />
      )}
      {rows.map(({ operation, position, key }) => (
        <div className="editor-operation" key={key}>
          <div>
            <OperationRow
              operation={operation}
              context={context}
              outcome={report?.commands[commands.indexOf(operation)]}
              hasWorked={hasWorked}
              onChange={(newOperation) =>
                updateStepWithUndo({ ...step, do: operations.with(position, newOperation) })
              }
            />
          </div>
          {operations.length < 2 ? null : (
            <Button
              variant="quiet"
              size="small"
              shape="square"
              aria-label={texts.removeOperation}
              title={texts.removeOperation}
              onClick={() => updateStepWithUndo({ ...step, do: operations.toSpliced(position, 1) })}
            >
              ✕
            </Button>
          )}
        </div>
      ))}
      {report?.error == null ? null : (
        <p className="editor-outcome" data-failure="new">
          <Sentence text={translate(report.error)} />
        </p>
      )}
      <TextArea
        className="editor-narration"
        rows={1}
        aria-label={texts.narration(index + 1)}
        placeholder={texts.narrationPlaceholder}
        value={getDraftText(step.say, language)}
        onChange={({ target }) => updateStep({ ...step, say: withText(step.say, language, target.value) })}
      />
      <StepTools step={step} index={index} isLast={isLast} onChange={updateStep} />
    </li>
  )
}

interface ToolsProps extends Pick<CardProps, 'index' | 'isLast'> {
  readonly step: DraftStep
  onChange(step: DraftStep): void
}

function StepTools({ step, index, isLast, onChange }: ToolsProps) {
  const texts = useLazyTexts().authoring
  const { views } = useTexts().app
  const renderMoveButton = (direction: 1 | -1, icon: string, name: string) => (
    <Button
      variant="quiet"
      size="small"
      shape="square"
      aria-label={name}
      title={name}
      disabled={direction === 1 ? isLast : index === 0}
      onClick={() =>
        updateEntriesWithUndo(index + direction, (entries) => moveStep(entries, index, direction))
      }
    >
      {icon}
    </Button>
  )
  const chooseView = (name: string): void => {
    useMode.setState({ view: null })
    onChange({ ...step, view: [...VIEWS, ...DETAIL_VIEWS].find((view) => view === name) })
  }
  return (
    <div className="editor-tools">
      <Select
        size="small"
        aria-label={texts.view}
        title={texts.view}
        value={step.view ?? 'application'}
        onChange={({ target }) => chooseView(target.value)}
      >
        {VIEWS.map((view) => (
          <option key={view} value={view}>
            {views[view]}
          </option>
        ))}
        <optgroup label={texts.detailView}>
          {DETAIL_VIEWS.map((view) => (
            <option key={view} value={view}>
              {texts.detailViews[view]}
            </option>
          ))}
        </optgroup>
      </Select>
      <Button variant="quiet" size="small" onClick={() => void selectStep(index, { animate: true })}>
        {texts.watch}
      </Button>
      <Button
        variant="quiet"
        size="small"
        disabled={step.ask !== undefined}
        onClick={() => onChange({ ...step, ask: NEW_QUESTION })}
      >
        {texts.quiz.add}
      </Button>
      {index === 0 ? (
        <Button
          variant="quiet"
          size="small"
          title={texts.setUp.hint}
          disabled={step.ask !== undefined || (step.do ?? []).length === 0}
          onClick={() => updateWithUndo(INTRODUCTION_INDEX, moveFirstStepToSetup)}
        >
          {texts.setUp.add}
        </Button>
      ) : (
        <Button
          variant="quiet"
          size="small"
          onClick={() => updateEntriesWithUndo(index - 1, (entries) => mergeWithPreviousStep(entries, index))}
        >
          {texts.join}
        </Button>
      )}
      {renderMoveButton(-1, '↑', texts.up)}
      {renderMoveButton(1, '↓', texts.down)}
      <Button
        variant="quiet"
        size="small"
        onClick={() => updateEntriesWithUndo(index, (entries) => entries.toSpliced(index, 1))}
      >
        {texts.drop}
      </Button>
    </div>
  )
}
