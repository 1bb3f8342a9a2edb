// The start page's command line, with history and completion. It receives text that is typed elsewhere on the
// page. Typing pauses a story.

import './start-command.css'
import type { ClipboardEvent, FormEvent, KeyboardEvent } from 'react'
import { useRef, useState } from 'react'
import { Input } from '../../../../ui/design/controls/field.tsx'
import { VERBATIM_INPUT } from '../../../../ui/design/verbatim-input.ts'
import { courseTexts } from '../../../../ui/i18n/course-texts.ts'
import { useTexts } from '../../../../ui/i18n/use-texts.ts'
import { routeKey } from '../../../../ui/page/keyboard/key-routing.ts'
import { useAnyKey } from '../../../../ui/page/keyboard/use-shortcuts.ts'
import { useMode } from '../../../../ui/store/mode.ts'
import { select } from '../../../../ui/store/selection.ts'
import { holdStep } from '../../../../ui/views/architecture/walkthrough/navigation.ts'
import { enterLine, loadLineTools, usePendingAction } from './start-cluster.ts'

const HISTORY_KEYS: Readonly<Record<string, number>> = { ArrowUp: -1, ArrowDown: 1 }

/** Stands for a pasted line break, which an input can't contain. */
const LINE_BREAK = '⏎'

const OWNS_ITS_KEYS = 'input, textarea, select, [contenteditable="true"], [role="menu"], [role="dialog"]'

/** False for Space and Enter, which operate the focused control until a character has moved the focus. */
function startsTyping(event: globalThis.KeyboardEvent): boolean {
  const { target, defaultPrevented } = event
  if (defaultPrevented || useMode.getState().dialog !== null) return false
  if (!(target instanceof Element) || target.closest(OWNS_ITS_KEYS) !== null) return false
  return (
    routeKey(event, { focus: 'page', isPointerFocus: false, line: 'empty', isPresenting: false }) === 'type'
  )
}

export function StartCommand() {
  const texts = useTexts(courseTexts)
  const { input, running, completions } = useTexts().kubectl
  const [draft, setDraft] = useState('')
  const [candidates, setCandidates] = useState<readonly string[]>([])
  /** The entered lines, followed by the one being typed. */
  const history = useRef({ lines: [''], index: 0 })
  const isPending = usePendingAction(({ action }) => action === 'line')
  const inputRef = useRef<HTMLInputElement>(null)
  useAnyKey('bubble', (event) => {
    if (!startsTyping(event)) return
    // The inspector would cover the command line.
    select(null)
    // The browser then enters the text itself, which also works for accents and pasted text.
    inputRef.current?.focus()
  })
  const show = (line: string, shownCandidates: readonly string[] = []): void => {
    setDraft(line)
    setCandidates(shownCandidates)
  }
  const submit = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault()
    const line = draft.trim()
    if (line === '') return
    const lines = [...history.current.lines.slice(0, -1).filter((other) => other !== line), line, '']
    history.current = { lines, index: lines.length - 1 }
    enterLine(line.replaceAll(LINE_BREAK, '\n'))
    show('')
    // On a touch screen, the keyboard would cover the result.
    if (matchMedia('(pointer: coarse)').matches) event.currentTarget.querySelector('input')?.blur()
  }
  const moveInHistory = (steps: number): void => {
    const { lines, index } = history.current
    if (index === lines.length - 1) lines[index] = draft
    history.current.index = Math.max(0, Math.min(lines.length - 1, index + steps))
    show(lines[history.current.index] ?? '')
  }
  const completeDraft = async (field: HTMLInputElement): Promise<void> => {
    const { line, candidates: matches } = await (await loadLineTools()).completeLine(draft)
    if (field.value === draft) show(line, matches.length > 1 ? matches : [])
  }
  const onPaste = (event: ClipboardEvent<HTMLInputElement>): void => {
    const text = event.clipboardData.getData('text').trim()
    if (!/[\r\n]/.test(text)) return
    event.preventDefault()
    const field = event.currentTarget
    const [start, end] = [field.selectionStart ?? 0, field.selectionEnd ?? 0]
    field.setRangeText(text.replaceAll(/\r\n?|\n/g, LINE_BREAK), start, end, 'end')
    holdStep()
    show(field.value)
  }
  const onKeyDown = (event: KeyboardEvent<HTMLInputElement>): void => {
    const steps = HISTORY_KEYS[event.key]
    // On an empty line, Tab moves the focus as usual.
    const completes = event.key === 'Tab' && !event.shiftKey && draft.trim() !== ''
    if (event.nativeEvent.isComposing || (steps === undefined && !completes)) return
    event.preventDefault()
    if (steps !== undefined) moveInHistory(steps)
    else completeDraft(event.currentTarget).catch(() => undefined)
  }
  return (
    <form className="start-command" onSubmit={submit}>
      <b aria-hidden="true">$</b>
      <Input
        ref={inputRef}
        aria-label={input}
        placeholder={isPending ? running : texts.typeCommand}
        value={draft}
        {...VERBATIM_INPUT}
        enterKeyHint="go"
        // A failed download is reported when a line is entered.
        onFocus={() => loadLineTools().catch(() => undefined)}
        onBlur={() => setCandidates([])}
        onChange={({ target }) => {
          holdStep()
          show(target.value)
        }}
        onKeyDown={onKeyDown}
        onPaste={onPaste}
      />
      <p aria-live="polite">
        {candidates.length === 0 ? null : <span className="visually-hidden">{completions}: </span>}
        {candidates.length === 0 ? null : candidates.join('  ')}
      </p>
    </form>
  )
}
