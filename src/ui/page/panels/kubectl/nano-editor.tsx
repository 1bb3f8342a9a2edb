// Emulates nano with a plain text area and nano's shortcuts for saving and exiting. Prompts appear on the
// last line, as in the real editor.

import type { KeyboardEvent } from 'react'
import { useEffect, useRef, useState } from 'react'
import { CodeEditor, revealLine } from '../../../design/code-editor.tsx'
import { useTexts } from '../../../i18n/use-texts.ts'
import type { EditorProps } from './editor-props.ts'

/**
 * `name` prompts for the file name to write, `leave` asks whether to save before exiting, and
 * `name-and-leave` prompts for the name and then exits.
 */
type NanoPrompt = 'name' | 'leave' | 'name-and-leave'

export function NanoEditor({
  name,
  label,
  saved,
  draft,
  highlightedLine,
  error,
  onChange,
  onClose,
}: EditorProps) {
  const texts = useTexts().kubectl
  const [text, setText] = useState(draft)
  /** The text last written with Ctrl+O, or null if nothing has been written. */
  const [writtenText, setWrittenText] = useState<string | null>(null)
  const [prompt, setPrompt] = useState<NanoPrompt | null>(null)
  const editor = useRef<HTMLTextAreaElement>(null)
  // Take the focus together with the caret's final position, or an early keystroke would land elsewhere. If
  // there is an error, `CodeEditor` has just done both.
  useEffect(() => {
    const area = editor.current
    if (area === null || area === document.activeElement) return
    area.focus()
    area.setSelectionRange(0, 0)
    if (highlightedLine === undefined) return
    revealLine(area, highlightedLine)
    area.setSelectionRange(area.selectionEnd, area.selectionEnd)
  }, [highlightedLine])
  // `CodeEditor` selects the line of an error, and Ctrl+X would then cut it instead of exiting.
  useEffect(() => {
    const area = editor.current
    if (error !== null) area?.setSelectionRange(area.selectionEnd, area.selectionEnd)
  }, [error])

  const handlePromptKey = (key: string, isCanceled: boolean): void => {
    if (isCanceled) setPrompt(null)
    else if (prompt === 'leave') {
      if (key === 'y') setPrompt('name-and-leave')
      if (key === 'n') onClose(writtenText)
    } else if (key === 'enter') {
      setWrittenText(text)
      setPrompt(null)
      if (prompt === 'name-and-leave') onClose(text)
    }
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    const { ctrlKey, altKey, metaKey } = event
    const key = event.key.toLowerCase()
    if (altKey || metaKey || event.nativeEvent.isComposing) return
    if (prompt !== null) handlePromptKey(key, key === 'escape' || (ctrlKey && key === 'c'))
    else if (ctrlKey && key === 'o') setPrompt('name')
    // If text is selected, Ctrl+X keeps the browser's cut behavior.
    else if (ctrlKey && key === 'x' && editor.current?.selectionStart === editor.current?.selectionEnd) {
      if (text === (writtenText ?? saved)) onClose(writtenText)
      else setPrompt('leave')
    } else return
    event.preventDefault()
    event.stopPropagation()
  }
  const promptTexts = {
    name: texts.nanoName(name),
    'name-and-leave': texts.nanoName(name),
    leave: texts.nanoLeave,
  }
  return (
    <div className="nano-editor" onKeyDownCapture={onKeyDown}>
      <CodeEditor
        text={text}
        label={label}
        placeholder={texts.emptyFile}
        highlightedLines={new Set(highlightedLine === undefined ? [] : [highlightedLine])}
        textAreaRef={editor}
        error={error}
        indentsOnTab
        onChange={(newText) => {
          setText(newText)
          onChange(newText)
        }}
        onSubmit={() => onClose(text)}
      />
      <p className="nano-prompt mono" role="status">
        {prompt === null ? '' : promptTexts[prompt]}
      </p>
    </div>
  )
}
