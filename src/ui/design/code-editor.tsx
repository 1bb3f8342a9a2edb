// A plain text area with line numbers. It can highlight the line of an error, or the lines that a lesson asks
// the learner to edit. The text area grows with its content, so that the numbers and the text scroll
// together.

import type { KeyboardEvent, MouseEvent, ReactNode, Ref } from 'react'
import { memo, useEffect, useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import { VERBATIM_INPUT } from './verbatim-input.ts'
import './code-editor.css'

export interface LineError {
  /** The one-based line number. */
  readonly line: number
  /** Renders the explanation. With `onFix`, it may offer a corrected text. */
  readonly renderNote: (onFix?: (text: string) => void) => ReactNode
}

interface CodeEditorProps {
  /**
   * Whenever this object changes, the editor scrolls to the error's line and shows the explanation below that
   * line.
   */
  readonly error?: LineError | null
  readonly text: string
  readonly label: string
  readonly placeholder: string
  readonly highlightedLines: ReadonlySet<number>
  readonly textAreaRef: Ref<HTMLTextAreaElement>
  /** True if Tab indents the line. Shift+Tab still leaves the field. */
  readonly indentsOnTab?: boolean
  readonly onChange: (text: string) => void
  readonly onSubmit: () => void
}

const MIN_ROWS = 3
/** In pixels. Must match the stylesheet. */
const LINE_HEIGHT = 20
const PADDING_TOP = 6
const getLineTop = (line: number): number => PADDING_TOP + (line - 1) * LINE_HEIGHT

/** Renders all numbers as a single text node, because a dropped file may have 30,000 lines. */
const LineNumbers = memo(
  ({ lineCount, first = 1 }: { readonly lineCount: number; readonly first?: number }) =>
    Array.from({ length: lineCount }, (_, index) => index + first).join('\n'),
)

/** Returns the character offset at which a one-based line ends. */
const getLineEndOffset = (text: string, line: number): number => text.split('\n', line).join('\n').length

/** Selects a one-based line and scrolls it to the middle of the editor. */
export function revealLine(textArea: HTMLTextAreaElement | null, line: number): void {
  if (textArea === null) return
  const start = textArea.value.split('\n', line - 1).reduce((sum, { length }) => sum + length + 1, 0)
  const end = textArea.value.indexOf('\n', start)
  textArea.focus({ preventScroll: true })
  textArea.setSelectionRange(start, end < 0 ? textArea.value.length : end)
  const scrollContainer = textArea.closest('.code')
  scrollContainer?.scrollTo({ top: getLineTop(line) - scrollContainer.clientHeight / 2 })
}

export function CodeEditor(props: CodeEditorProps) {
  const {
    error,
    text,
    label,
    placeholder,
    highlightedLines,
    textAreaRef,
    indentsOnTab = false,
    onChange,
    onSubmit,
  } = props
  const lineCount = text.split('\n').length
  // `ErrorMarker` covers the lines below the error with a read-only copy, so its note is dismissed when the
  // caret moves to those lines.
  const [dismissedError, setDismissedError] = useState<LineError | null>()
  const onKeyDown = (event: KeyboardEvent<HTMLTextAreaElement>): void => {
    if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) {
      event.preventDefault()
      event.stopPropagation()
      onSubmit()
    } else if (event.key === 'Enter') {
      const { value, selectionStart } = event.currentTarget
      const line = value.slice(value.lastIndexOf('\n', selectionStart - 1) + 1, selectionStart)
      const [indent = ''] = /^ */.exec(line) ?? []
      if (indent === '') return
      event.preventDefault()
      insertText(event.currentTarget, `\n${indent}`, onChange)
    } else if (event.key === 'Tab' && indentsOnTab && !event.shiftKey) {
      event.preventDefault()
      insertText(event.currentTarget, '  ', onChange)
    }
  }
  return (
    <div className="code mono">
      <div className="code-sheet">
        <div className="code-gutter" aria-hidden="true">
          <LineNumbers lineCount={lineCount} />
          {[...highlightedLines].map((line) => (
            <div key={line} data-marked style={{ top: getLineTop(line) }}>
              {line}
            </div>
          ))}
        </div>
        <textarea
          ref={textAreaRef}
          data-autofocus
          className="code-text"
          aria-label={label}
          placeholder={placeholder}
          rows={Math.max(lineCount, MIN_ROWS)}
          value={text}
          wrap="off"
          {...VERBATIM_INPUT}
          onChange={({ target }) => onChange(target.value)}
          onKeyDown={onKeyDown}
          onSelect={({ currentTarget }) => {
            if (error != null && currentTarget.selectionEnd > getLineEndOffset(text, error.line))
              setDismissedError(error)
          }}
        />
        {error == null ? null : (
          <ErrorMarker
            error={error}
            text={text}
            hasNote={error !== dismissedError}
            onFix={onChange}
            onDismiss={() => setDismissedError(error)}
          />
        )}
      </div>
    </div>
  )
}

interface MarkerProps {
  readonly error: LineError
  readonly text: string
  readonly hasNote: boolean
  readonly onDismiss: () => void
  readonly onFix: (text: string) => void
}

/** A text area can't have a gap, so the note is followed by a copy of the lines that it would otherwise cover. */
function ErrorMarker({ error, text, hasNote, onFix, onDismiss }: MarkerProps) {
  const marker = useRef<HTMLDivElement>(null)
  useEffect(() => focusError(marker.current, error.line), [error])
  const linesBelow = text.split('\n').slice(error.line)
  const applyFix = (fixedText: string): void => {
    findTextArea(marker.current)?.focus({ preventScroll: true })
    onFix(fixedText)
  }
  const editClickedLine = (event: MouseEvent): void => {
    event.preventDefault()
    const offset = event.clientY - event.currentTarget.getBoundingClientRect().top
    const caret = getLineEndOffset(text, error.line + 1 + Math.floor(offset / LINE_HEIGHT))
    const textArea = findTextArea(marker.current)
    textArea?.focus({ preventScroll: true })
    textArea?.setSelectionRange(caret, caret)
    onDismiss()
  }
  return (
    <div ref={marker} className="code-error" style={{ top: getLineTop(error.line) }}>
      {hasNote ? (
        <div className="code-error-gap">
          <div className="code-error-note" role="note">
            {error.renderNote(applyFix)}
          </div>
          <div className="code-error-lines" aria-hidden="true" onMouseDown={editClickedLine}>
            <div className="code-gutter">
              <LineNumbers lineCount={linesBelow.length} first={error.line + 1} />
            </div>
            <div className="code-text">{linesBelow.join('\n')}</div>
          </div>
        </div>
      ) : null}
    </div>
  )
}

const findTextArea = (marker: HTMLElement | null): HTMLTextAreaElement | null =>
  marker?.parentElement?.querySelector('textarea') ?? null

/** Selects the line, and scrolls it and its note into view. */
function focusError(marker: HTMLElement | null, line: number): void {
  revealLine(findTextArea(marker), line)
  marker?.querySelector('[role="note"]')?.scrollIntoView({ block: 'nearest' })
}

/** Replaces the selection and moves the caret to the end of the inserted text. */
function insertText(
  field: HTMLTextAreaElement,
  insertedText: string,
  onChange: (text: string) => void,
): void {
  const { value, selectionStart, selectionEnd } = field
  // Render the new text synchronously, so that the caret is in position before the next key arrives.
  flushSync(() => onChange(value.slice(0, selectionStart) + insertedText + value.slice(selectionEnd)))
  const caret = selectionStart + insertedText.length
  field.setSelectionRange(caret, caret)
}
