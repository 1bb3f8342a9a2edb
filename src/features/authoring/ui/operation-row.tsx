// One operation of a step. Commands, their files and waits are editable. Other operations are read-only and
// use the Lab's labels.

import { useState } from 'react'
import type { FaultEntry } from '../../../session/protocol/calls.ts'
import type { DraftOperation, StepReport } from '../../../session/protocol/lesson-draft.ts'
import { interpolateTarget } from '../../../session/shared/names.ts'
import { Field, Input, TextArea } from '../../../ui/design/controls/field.tsx'
import { VERBATIM_INPUT } from '../../../ui/design/verbatim-input.ts'
import { DURATION_UNIT_ALIASES } from '../../../ui/i18n/text-patterns.ts'
import { useLazyTexts, useTranslate } from '../../../ui/i18n/use-texts.ts'
import { parseMicros } from '../../../ui/page/frame/page-url.ts'
import { SIGINT_EXIT_CODE } from '../../../ui/store/terminal.ts'
import { commandLineOf } from './draft.ts'

const MAX_COMMAND_ROWS = 8

export interface OperationContext {
  readonly catalog: readonly FaultEntry[]
  /** The operations of all steps, used to look up the fault that a `heal` refers to. */
  readonly operations: readonly DraftOperation[]
}

interface RowProps {
  readonly operation: DraftOperation
  readonly context: OperationContext
  /** The command's result. Undefined if the operation is not a command or has not run yet. */
  readonly outcome: StepReport['commands'][number] | undefined
  /** True if the step has run successfully before, so a failure is probably due to an edit. */
  readonly hasWorked: boolean
  onChange(operation: DraftOperation): void
}

/** Calls `onChange` on blur instead of on every keystroke, because each change replays the lesson. */
function useCommitOnBlur(value: string, onChange: (value: string) => void) {
  const [pendingValue, setPendingValue] = useState<string | null>(null)
  return {
    value: pendingValue ?? value,
    onChange: ({ target }: { readonly target: { readonly value: string } }) => setPendingValue(target.value),
    onBlur() {
      if (pendingValue !== null && pendingValue !== value) onChange(pendingValue)
      setPendingValue(null)
    },
  }
}

export function OperationRow(props: RowProps) {
  const { operation, context, onChange } = props
  const line = commandLineOf(operation)
  if (line !== undefined) return <CommandRow {...props} line={line} />
  if ('wait' in operation) return <WaitRow wait={operation.wait} onChange={(wait) => onChange({ wait })} />
  return <ReadOnlyOperationRow operation={operation} context={context} />
}

function CommandRow({ operation, line, outcome, hasWorked, onChange }: RowProps & { readonly line: string }) {
  const texts = useLazyTexts().authoring
  const field = useCommitOnBlur(line, (newValue) =>
    onChange({ ...operation, ['shell' in operation ? 'shell' : 'kubectl']: newValue }),
  )
  const files = ('files' in operation ? operation.files : undefined) ?? {}
  const hasFailed = outcome !== undefined && ![null, 0, SIGINT_EXIT_CODE].includes(outcome.exitCode)
  return (
    <>
      <TextArea
        className="editor-command mono"
        rows={Math.min(MAX_COMMAND_ROWS, field.value.split('\n').length)}
        {...VERBATIM_INPUT}
        aria-label={texts.command}
        placeholder={texts.commandPlaceholder}
        onKeyDown={(event) => {
          const shouldCommit =
            event.key === 'Enter' &&
            !event.shiftKey &&
            !event.nativeEvent.isComposing &&
            !field.value.includes('\n')
          if (!shouldCommit) return
          event.preventDefault()
          event.currentTarget.blur()
        }}
        {...field}
      />
      {'background' in operation && operation.background === true ? (
        <p className="editor-outcome">{texts.inBackground}</p>
      ) : null}
      {Object.entries(files).map(([name, text]) => (
        <FileRow
          key={name}
          name={name}
          text={text}
          onChange={(newValue) => onChange({ ...operation, files: { ...files, [name]: newValue } })}
        />
      ))}
      {outcome === undefined || (outcome.excerpt === '' && !hasFailed) ? null : (
        <p className="editor-outcome" data-failure={hasFailed ? (hasWorked ? 'new' : 'old') : undefined}>
          {hasFailed ? <strong>{hasWorked ? texts.failsNow : texts.fails} </strong> : null}
          <samp>{outcome.excerpt}</samp>
        </p>
      )}
    </>
  )
}

function FileRow({
  name,
  text,
  onChange,
}: {
  readonly name: string
  readonly text: string
  onChange(text: string): void
}) {
  const label = useLazyTexts().authoring.file(name)
  const field = useCommitOnBlur(text, onChange)
  return (
    <details className="editor-file">
      <summary>{label}</summary>
      <TextArea className="mono" rows={10} wrap="off" {...VERBATIM_INPUT} aria-label={label} {...field} />
    </details>
  )
}

function WaitRow({ wait, onChange }: { readonly wait: string; onChange(wait: string): void }) {
  const texts = useLazyTexts().authoring
  const [isInvalid, setInvalid] = useState(false)
  const field = useCommitOnBlur(wait, (input) => {
    const duration = DURATION_UNIT_ALIASES.reduce(
      (text, [pattern, unit]) => text.replace(pattern, unit),
      input.replaceAll(/\s/g, ''),
    )
    const isValid = parseMicros(duration) !== null
    const lacksUnit = /\d$/.test(duration)
    setInvalid(!isValid)
    if (isValid) onChange(lacksUnit ? `${duration}s` : duration)
  })
  return (
    <Field className="editor-operation-label">
      {texts.wait}
      <Input
        size="small"
        className="editor-wait mono"
        title={texts.waitHint}
        onKeyDown={({ key, currentTarget }) => key === 'Enter' && currentTarget.blur()}
        {...field}
      />
      {isInvalid ? <small role="alert">{texts.waitHint}</small> : null}
    </Field>
  )
}

export function ReadOnlyOperationRow({
  operation,
  context: { catalog, operations },
}: Pick<RowProps, 'operation' | 'context'>) {
  const texts = useLazyTexts().authoring
  const translate = useTranslate()
  // In the fault catalog, `does` is the label for injecting a fault, and `heals` the label for healing it.
  const describeFault = (
    faultOperation: DraftOperation | undefined,
    labelKey: 'does' | 'heals',
  ): string | undefined => {
    if (faultOperation === undefined || !('fault' in faultOperation)) return undefined
    const template = catalog.find(({ name }) => name === faultOperation.fault.fault)?.[labelKey]
    return template == null
      ? undefined
      : translate(interpolateTarget(template, faultOperation.fault.target.replace(/\(.*\//, '(')))
  }
  const describeOperation = (): string | undefined => {
    if ('fault' in operation)
      return describeFault(operation, 'does') ?? `${operation.fault.fault} ${operation.fault.target}`
    if ('heal' in operation) {
      const healedFault = operations.find((candidate) => 'as' in candidate && candidate.as === operation.heal)
      return describeFault(healedFault, 'heals') ?? texts.heal(operation.heal)
    }
    if ('requests' in operation) return texts.sendRequests(operation.requests.service)
    if ('stop' in operation) return texts.stopRequests(operation.stop)
    if ('wait' in operation) return `${texts.wait} ${operation.wait}`
    if ('add' in operation) return texts.addNode
    if ('settle' in operation) return texts.settle
    return 'interrupt' in operation ? 'Ctrl+C' : undefined
  }
  return (
    <p className="editor-operation-label" data-kind={Object.keys(operation)[0]}>
      {describeOperation() ?? <code>{JSON.stringify(operation)}</code>}
    </p>
  )
}
