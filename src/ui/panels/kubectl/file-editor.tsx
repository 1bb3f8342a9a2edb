// Replaces the terminal while a command waits for the user to edit a file, such as `vi pod.yaml` or `kubectl edit deploy web`.

import { lazy, Suspense, useEffect, useState } from 'react'
import type { CommandView } from '../../../session/protocol/views.ts'
import { Button } from '../../design/controls/button.tsx'
import { useTexts } from '../../i18n/use-texts.ts'
import { keepDraft, keptDraft } from '../../store/kept-draft.ts'
import { useMode } from '../../store/mode.ts'
import { useTerminal } from '../../store/terminal.ts'
import { useTurn } from '../../store/turn.ts'
import { NanoEditor } from './nano-editor.tsx'
import { closeEditor, TERMINAL_LINE, useTyping } from './terminal.ts'

const VimEditor = lazy(() => import('./vim-editor.tsx').then((module) => ({ default: module.VimEditor })))

/** `kubectl edit` opens a refused file again, with the reasons in comments at its start. Null: there are none. */
function refusalIn(text: string): string | null {
  const [head = ''] = text.split(/^(?!#)/m)
  const reasons = [...head.matchAll(/^# \* (.*)$/gm)].map(([, reason = '']) => reason)
  return reasons.length === 0 ? null : reasons.join('\n')
}

/** The file that the newest command has opened, with that command's `seq`. Null once the reader has closed it. */
export function useOpenFile() {
  const isAsked = useTyping(({ asked }) => asked.length > 0)
  const { seq = 0, editor = null } = useTerminal().at(-1) ?? {}
  return editor === null || isAsked ? null : { seq, editor }
}

/** @param file the file when the editor opened. The caller sets another key for another file. */
export function FileEditor({ file }: { readonly file: NonNullable<CommandView['editor']> }) {
  const texts = useTexts().kubectl
  const { name, text: saved } = file
  const [draft] = useState(() => keptDraft(name, saved))
  const [text, setText] = useState(draft)
  // The terminal gets the focus when the editor closes.
  useEffect(() => {
    // Earlier keys were meant for the terminal's line.
    useMode.setState({ typed: '' })
    return () => {
      window.requestAnimationFrame(() => document.getElementById(TERMINAL_LINE)?.focus())
    }
  }, [])
  const turn = useTurn()
  const refusal = refusalIn(saved)
  const close = (changed: string | null): void => {
    keepDraft(name, null)
    closeEditor(name, changed)
  }
  // `kubectl edit` opens vi, whose modes would stop a newcomer in the middle of a lesson.
  const isVim = /^(?:vim?|nvim)\b/.test(file.program) && !(turn !== null && name.startsWith('kubectl-edit-'))
  const edits = turn?.edits ?? null
  const marked =
    edits === null ? -1 : saved.split('\n').findIndex((line) => line.trimStart().startsWith(edits))
  const Editor = isVim ? VimEditor : NanoEditor
  return (
    <section className="file-editor" data-editor aria-label={texts.editing(name)}>
      <div className="file-editor-bar">
        <strong className="mono">{name}</strong>
        {isVim ? null : <span>{texts.nanoKeys}</span>}
        <Button size="small" onClick={() => close(null)}>
          {texts.closeUnsaved}
        </Button>
        <Button variant="primary" size="small" onClick={() => close(text)}>
          {texts.saveAndClose}
        </Button>
      </div>
      {refusal === null ? null : (
        <p className="file-editor-refusal" role="alert">
          <strong>{texts.notSaved}</strong> {refusal}
        </p>
      )}
      <Suspense fallback={null}>
        <Editor
          name={name}
          label={texts.editing(name)}
          saved={saved}
          draft={draft}
          markedLine={marked < 0 ? undefined : marked + 1}
          onChange={(changed) => {
            setText(changed)
            keepDraft(name, { from: saved, text: changed })
          }}
          onClose={close}
        />
      </Suspense>
    </section>
  )
}
