// The input line, with history and completion. It is used by the Lab's terminal, and by the command bar that
// replaces the terminal in lessons and exercises.

import type { ClipboardEvent, FormEvent, KeyboardEvent, ReactNode, RefObject, UIEvent } from 'react'
import { useEffect, useLayoutEffect, useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import type { KindEntry } from '../../../../session/protocol/calls.ts'
import { Button } from '../../../design/controls/button.tsx'
import { VERBATIM_INPUT } from '../../../design/verbatim-input.ts'
import { useTexts } from '../../../i18n/use-texts.ts'
import { call } from '../../../store/backend.ts'
import { holdWhileTyping } from '../../../store/click-guard.ts'
import { useDiagnosis } from '../../../store/diagnosis.ts'
import { closeExplanation, isReplay } from '../../../store/explain.ts'
import { getCommandFiles } from '../../../store/files.ts'
import { getCurrentHandsOnStep } from '../../../store/hands-on-step.ts'
import { useMode } from '../../../store/mode.ts'
import {
  abbreviatePrompt,
  CONTINUATION_PROMPT,
  DEFAULT_PROMPT,
  usePromptText,
  useTerminal,
} from '../../../store/terminal.ts'
import { getUserApplication } from '../../../store/user-files.ts'
import { useView } from '../../../store/view.ts'
import { buildCompletionContext, complete } from './completion.ts'
import type { HistorySearch } from './history-search.ts'
import { applySearchKey, beginSearch, formatSearchPrompt } from './history-search.ts'
import {
  cancelDraft,
  clearTerminal,
  getLessonCommand,
  interrupt,
  restoreHistory,
  runLine,
  SHELL_PROMPT_PATTERN,
  setDraft,
  TERMINAL_INPUT_ID,
  typeKeys,
  useTerminalInput,
} from './terminal.ts'
import { useAboveKeyboard } from './use-above-keyboard.ts'
import './kubectl.css'

/** The EOT character (^D), which exits a shell in a container. */
const END_OF_INPUT = '\u0004'
/** The `keyCode` reported for keys that an input method editor (IME) is handling. */
const IME_KEY_CODE = 229

/**
 * Prefills an empty input with the lesson's next command, and removes it when the lesson moves on. The text
 * is selected so that typing replaces it.
 */
function usePrefilledLine(field: RefObject<HTMLInputElement | null>, isEnabled: boolean): string | null {
  const prefill = useView((view) => (isEnabled ? getLessonCommand(view) : null))
  const previousPrefill = useRef<string | null>(null)
  const shouldSelect = useRef(false)
  useEffect(() => {
    const { draft } = useTerminalInput.getState()
    if (draft === '' || draft === prefill || draft === previousPrefill.current) {
      shouldSelect.current = true
      setDraft(prefill ?? '')
    }
    previousPrefill.current = prefill
  }, [prefill])
  const draft = useTerminalInput((state) => state.draft)
  // Use a layout effect so that the text is selected before the next key event.
  useLayoutEffect(() => {
    const input = field.current
    if (shouldSelect.current && input !== null && input === document.activeElement && draft === prefill)
      input.select()
    shouldSelect.current = false
  }, [draft, prefill, field])
  return prefill
}

/** Replays the keys that the user pressed before the terminal was ready. */
function useBufferedKeys(prefill: string | null): void {
  const bufferedKeys = useMode((mode) => mode.bufferedKeys)
  useEffect(() => {
    if (bufferedKeys === '') return
    // More keys may have arrived since this render.
    const keys = useMode.getState().bufferedKeys
    useMode.setState({ bufferedKeys: '' })
    typeKeys(keys, prefill)
  }, [bufferedKeys, prefill])
}

/**
 * Fills the input with a command from elsewhere on the page, such as a hint. Any placeholder in it (`NAME`)
 * is selected so that the user can type over it.
 */
function useSuggestedLine(hasPrefill: boolean): void {
  const suggestedLine = useMode((mode) => mode.suggestedLine)
  useEffect(() => {
    if (suggestedLine === null) return
    useMode.setState({ suggestedLine: null })
    // An empty suggestion discards the user's text. It may arrive after the prefill, which must survive it.
    const prefill = hasPrefill ? getLessonCommand(useView.getState()) : null
    setDraft(suggestedLine === '' ? (prefill ?? '') : suggestedLine)
    // A placeholder is an uppercase word or a run of Chinese characters.
    const placeholder = /\b[A-Z]{4,}\b|[\u4e00-\u9fff]+/.exec(suggestedLine)
    if (placeholder === null) return
    window.requestAnimationFrame(() => {
      const input = document.getElementById(TERMINAL_INPUT_ID)
      if (!(input instanceof HTMLInputElement)) return
      input.focus()
      input.setSelectionRange(placeholder.index, placeholder.index + placeholder[0].length)
    })
  }, [suggestedLine, hasPrefill])
}

/** Returns the resource kinds that the cluster serves, or an empty list until the backend responds. */
function useKinds(): readonly KindEntry[] {
  const [kinds, setKinds] = useState<readonly KindEntry[]>([])
  useEffect(() => {
    call('kinds').then(setKinds, () => undefined)
  }, [])
  return kinds
}

/** Options for a prompt inside the command bar, where the prompt doesn't suggest commands itself. */
interface CommandBarOptions {
  readonly field: RefObject<HTMLInputElement | null>
  /** True if the learner is expected to run a command next. */
  readonly isAwaitingCommand: boolean
  /**
   * True until the learner fills in the blank in the prefilled command. Until then, submitting calls
   * `onSubmitUnfilled` instead of running the command.
   */
  readonly hasUnfilledBlank: boolean
  /** The ID of the element that contains the instructions. */
  readonly describedBy: string
  /** Rendered behind the input field. */
  readonly backdrop: ReactNode
  onSubmitUnfilled(): void
  onFillBlank(value: string): void
  onFocus(): void
  onScroll(event: UIEvent): void
}

export function Prompt({ bar }: { readonly bar?: CommandBarOptions }) {
  const texts = useTexts().kubectl
  const { draft, history } = useTerminalInput()
  const localRef = useRef<HTMLInputElement>(null)
  const field = bar?.field ?? localRef
  useAboveKeyboard(field)
  // The order matters: buffered keys are applied to the draft that the first two hooks set.
  useSuggestedLine(bar === undefined)
  const prefill = usePrefilledLine(field, bar === undefined)
  useBufferedKeys(prefill)
  const kinds = useKinds()
  const promptText = usePromptText()
  const isRunning = useTerminal().some(({ exitCode }) => exitCode === null)
  const isProgramReadingInput = !SHELL_PROMPT_PATTERN.test(promptText)
  const isPrefilled = draft === prefill || bar?.hasUnfilledBlank === true
  const hasStartedTyping = draft === '' ? isProgramReadingInput : !isPrefilled
  const isReplaying = useView(isReplay)
  const diagnosticCommand = useDiagnosis(({ hovered }) => hovered?.diagnosticCommand ?? null)
  // In the Lab's real-time mode, the clock keeps running while the user types.
  const isRealTime = useView(({ clock, practice }) => clock.mode === 'real' && practice === null)
  /** The gray placeholder, which is run if the user submits an empty line. */
  const placeholderCommand = getPlaceholderCommand()

  function getPlaceholderCommand(): string {
    if (bar !== undefined || isReplaying) return ''
    if (promptText !== DEFAULT_PROMPT) return 'ls'
    return diagnosticCommand ?? texts.placeholder
  }

  const showsDiagnosticCommand = draft === '' && placeholderCommand === diagnosticCommand
  const [completions, setCompletions] = useState<readonly string[]>([])
  /** The number of entries back in the history, or 0 for the line being typed. */
  const [historyOffset, setHistoryOffset] = useState(0)
  const savedDraft = useRef('')
  /** Null unless a history search is active. */
  const [search, setSearch] = useState<HistorySearch | null>(null)
  const isOpened = useView((view) => view.opened)
  useEffect(() => {
    if (isOpened) restoreHistory()
  }, [isOpened])
  // Don't pause the clock for typing while a command is running, because that would stall the command too.
  const pendingLine = isRunning || isRealTime || !hasStartedTyping ? '' : draft
  useEffect(() => holdWhileTyping(pendingLine), [pendingLine])
  useEffect(() => () => holdWhileTyping(''), [])

  const handleChange = (line: string): void => {
    if (isReplaying) closeExplanation()
    setSearch(null)
    setDraft(line)
    setCompletions([])
    setHistoryOffset(0)
  }
  const submit = (event: FormEvent): void => {
    event.preventDefault()
    setSearch(null)
    setCompletions([])
    setHistoryOffset(0)
    if (bar?.hasUnfilledBlank === true) bar.onSubmitUnfilled()
    else if (isReplaying && draft.trim() === '') closeExplanation()
    else runLine(draft.trim() === '' ? placeholderCommand : draft, prefill).catch(() => undefined)
  }
  const navigateHistory = (steps: number): void => {
    const next = Math.min(history.length, Math.max(0, historyOffset + steps))
    if (historyOffset === 0) savedDraft.current = draft
    setHistoryOffset(next)
    setDraft(next === 0 ? savedDraft.current : (history.at(-next) ?? ''))
  }
  const handleTab = (event: KeyboardEvent): void => {
    const files = [
      ...Object.keys({ ...getUserApplication()?.files, ...getCommandFiles() }),
      ...(getCurrentHandsOnStep()?.files ?? []),
    ]
    const { diagram, fleet } = useView.getState()
    const { line, candidates } = complete(draft, buildCompletionContext(diagram, files, kinds, fleet?.names))
    // On an empty line, Tab moves the focus as usual. In a partial command it must not, or the next key could
    // activate the Run button.
    if (event.shiftKey || draft.trim() === '' || !hasStartedTyping) return
    event.preventDefault()
    if (candidates.length === 0 || (line === draft && completions.length > 0)) return
    setDraft(line)
    setCompletions(candidates.length > 1 ? candidates : [])
  }
  /** Returns true if the history search consumed the key. */
  const handleSearchKey = ({ key, ctrlKey, altKey, metaKey }: KeyboardEvent): boolean => {
    if (altKey || metaKey || key === 'Shift' || key === 'Control') return search !== null
    const startsSearch = search === null && ctrlKey && key === 'r'
    if (startsSearch) savedDraft.current = draft
    const next = startsSearch ? beginSearch(history) : search && applySearchKey(key, ctrlKey, history, search)
    const isCanceled = search !== null && ctrlKey && (key === 'g' || key === 'c')
    setSearch(next)
    if (next !== null) setDraft(history[next.matchIndex] ?? '')
    else if (isCanceled) setDraft(savedDraft.current)
    return next !== null || isCanceled
  }
  /** Enters a multiline paste line by line, because the input element would join the lines. */
  const onPaste = (event: ClipboardEvent<HTMLInputElement>): void => {
    const text = event.clipboardData.getData('text').replace(/\r\n?/g, '\n')
    if (!text.includes('\n')) return
    event.preventDefault()
    if (bar?.hasUnfilledBlank === true) {
      // A copied value often ends with a line break.
      if (!text.trim().includes('\n')) return bar.onFillBlank(text.trim())
      setDraft('')
    }
    typeKeys(text, prefill)
  }
  const handleCtrlC = ({ selectionStart, selectionEnd }: HTMLInputElement): void => {
    // If any text is selected, the browser copies it instead.
    if (selectionStart !== selectionEnd || document.getSelection()?.isCollapsed === false) return
    // A pending line may be waiting for a download.
    const hasPendingLine = useTerminalInput.getState().pendingLines.length > 0
    if (promptText === CONTINUATION_PROMPT) {
      setDraft('')
      interrupt()
    } else if (draft === '' && (isRunning || hasPendingLine)) interrupt()
    else cancelDraft()
  }
  const onKeyDown = (event: KeyboardEvent<HTMLInputElement>): void => {
    // Leave composition keys to the IME. Safari sends the last one after the composition has ended, so check
    // `keyCode` too.
    if (event.nativeEvent.isComposing || event.keyCode === IME_KEY_CODE) return event.stopPropagation()
    if (handleSearchKey(event)) event.preventDefault()
    else if (event.key === 'Tab') handleTab(event)
    else if (event.key === 'ArrowUp' || event.key === 'ArrowDown') {
      event.preventDefault()
      navigateHistory(event.key === 'ArrowUp' ? 1 : -1)
    } else if (event.ctrlKey && event.key === 'd' && draft === '' && promptText !== DEFAULT_PROMPT) {
      event.preventDefault()
      runLine(END_OF_INPUT, null).catch(() => undefined)
    } else if (event.ctrlKey && ['a', 'e', 'k', 'u'].includes(event.key)) {
      // In a hands-on step, beginners expect Ctrl+A to select all.
      if (event.key === 'a' && bar?.isAwaitingCommand === true) return
      event.preventDefault()
      applyReadlineKey(event.key, event.currentTarget)
    } else if (event.ctrlKey && event.key === 'l') {
      event.preventDefault()
      clearTerminal()
    } else if (event.ctrlKey && event.key === 'c') {
      handleCtrlC(event.currentTarget)
    }
  }
  return (
    <form className="terminal-prompt mono" onSubmit={submit}>
      <span className="terminal-prompt-text" aria-hidden="true">
        {search === null ? abbreviatePrompt(promptText) : formatSearchPrompt(search)}
      </span>
      {bar?.backdrop}
      <input
        ref={field}
        data-autofocus
        data-line={hasStartedTyping ? 'typing' : draft === '' ? 'empty' : 'ready'}
        data-reveals={showsDiagnosticCommand}
        className="terminal-input"
        id={TERMINAL_INPUT_ID}
        aria-label={texts.input}
        aria-describedby={bar?.describedBy}
        placeholder={placeholderCommand}
        value={draft}
        {...VERBATIM_INPUT}
        enterKeyHint="go"
        onChange={({ target }) => handleChange(target.value)}
        onFocus={({ target }) => {
          if (target.value === prefill) target.select()
          bar?.onFocus()
        }}
        onMouseDown={(event) => {
          // The browser would place the caret at the mouse instead of selecting the line or its blank.
          const selectsLine = draft === prefill && document.activeElement !== event.currentTarget
          if (!selectsLine && bar?.hasUnfilledBlank !== true) return
          event.preventDefault()
          event.currentTarget.focus()
        }}
        onClick={bar?.onFocus}
        onScroll={bar?.onScroll}
        onKeyDown={onKeyDown}
        onPaste={onPaste}
      />
      <span className="terminal-aside">{showsDiagnosticCommand ? texts.realClusterHint : null}</span>
      <Button
        type="submit"
        variant={bar?.isAwaitingCommand === true ? 'primary' : 'secondary'}
        className="terminal-run"
      >
        {texts.run} <span aria-hidden="true">⏎</span>
      </Button>
      {completions.length > 0 && (
        <p className="terminal-completions" aria-live="polite">
          <span className="visually-hidden">{texts.completions}: </span>
          {completions.join('  ')}
        </p>
      )}
    </form>
  )
}

/**
 * Applies a readline shortcut. Ctrl+A and Ctrl+E move to the start and end, and Ctrl+K and Ctrl+U delete the
 * text after and before the caret.
 */
function applyReadlineKey(key: string, field: HTMLInputElement): void {
  const { value } = field
  const caret = field.selectionStart ?? value.length
  // Render the new text synchronously, so that the caret is in position before the next key arrives.
  if (key === 'k') flushSync(() => setDraft(value.slice(0, caret)))
  else if (key === 'u') flushSync(() => setDraft(value.slice(field.selectionEnd ?? caret)))
  let newCaret = value.length
  if (key === 'a' || key === 'u') newCaret = 0
  else if (key === 'k') newCaret = caret
  field.setSelectionRange(newCaret, newCaret)
}
