// The vi editor: CodeMirror with Vim key bindings. This module is loaded lazily when the editor opens.

import { defaultKeymap, history, insertNewline, insertNewlineKeepIndent } from '@codemirror/commands'
import { indentUnit } from '@codemirror/language'
import { Compartment, EditorState, Facet } from '@codemirror/state'
import { drawSelection, EditorView, keymap, lineNumbers } from '@codemirror/view'
import { getCM, Vim, vim } from '@replit/codemirror-vim'
import { useEffect, useRef, useState } from 'react'
import { Sentence } from '../../../design/sentence.tsx'
import { useTexts } from '../../../i18n/use-texts.ts'
import { BACKSPACE, ENTER, useMode } from '../../../store/mode.ts'
import type { EditorProps } from './editor-props.ts'
import './vim-editor.css'

/**
 * Ex commands are registered globally, so they find the editor through this variable. Only one editor is open
 * at a time.
 */
let activeEditor: { readonly view: EditorView; readonly props: EditorProps } | null = null

function showMessage(message: string): void {
  const note = document.createElement('span')
  note.textContent = message
  const cm = activeEditor === null ? null : getCM(activeEditor.view)
  cm?.openNotification(note, { bottom: true, duration: 6_000 })
}

/**
 * Vim doesn't show an empty line after the final newline, and adds the newline back when it writes the file.
 */
const stripFinalNewline = (file: string): string => file.replace(/\n$/, '')
const getFileText = ({ doc }: EditorState): string => (doc.length === 0 ? '' : `${doc}\n`)

/** The text last written with `:w`, or null if nothing has been written. */
let writtenText: string | null = null

function write(): void {
  if (activeEditor === null) return
  const { state } = activeEditor.view
  writtenText = getFileText(state)
  const lines = writtenText === '' ? 0 : state.doc.lines
  showMessage(
    `"${activeEditor.props.name}" ${lines}L, ${new TextEncoder().encode(writtenText).length}B written`,
  )
}

function quit(isForced: boolean): void {
  if (activeEditor === null) return
  const { view, props } = activeEditor
  const savedText = writtenText ?? props.saved
  const hasUnsavedChanges = stripFinalNewline(getFileText(view.state)) !== stripFinalNewline(savedText)
  if (hasUnsavedChanges && !isForced)
    return showMessage('E37: No write since last change (add ! to override)')
  props.onClose(writtenText)
}

for (const [name, prefix] of Object.entries({ wq: 'wq', wqall: 'wqa', xit: 'x', xall: 'xa', exit: 'exi' }))
  Vim.defineEx(name, prefix, () => {
    write()
    quit(true)
  })
for (const [name, prefix] of Object.entries({ quit: 'q', qall: 'qa' }))
  Vim.defineEx(name, prefix, (_cm, { argString = '' }) => quit(argString.startsWith('!')))
Vim.defineEx('write', 'w', write)
// Use Vim's regular expression syntax instead of JavaScript's.
Vim.setOption('pcre', false)
Vim.map('ZZ', ':x<CR>', 'normal')
Vim.map('ZQ', ':q!<CR>', 'normal')

const lineNumbersCompartment = new Compartment()
const newlineCompartment = new Compartment()
const indentCompartment = new Compartment()

const createLineNumbersExtension = (isOn: boolean) => (isOn ? lineNumbers() : [])
const autoIndent = Facet.define<boolean, boolean>({ combine: (values) => values.includes(true) })
const createNewlineExtension = (keepsIndent: boolean) => [
  autoIndent.of(keepsIndent),
  keymap.of([{ key: 'Enter', run: keepsIndent ? insertNewlineKeepIndent : insertNewline }]),
]
const createIndentExtension = (width: number) => [
  EditorState.tabSize.of(width),
  indentUnit.of(' '.repeat(width)),
]

/** Applies one option of a command like `:set number ts=4`. Unsupported options are silently ignored. */
function setOption(option: string): void {
  const [, negation, name = '', count] = /^(no)?([a-z]+)(?:=(\d))?$/.exec(option) ?? []
  const isOn = negation === undefined
  const buildEffect = () => {
    if (/^nu(?:mber)?$/.test(name))
      return lineNumbersCompartment.reconfigure(createLineNumbersExtension(isOn))
    if (/^paste$/.test(name)) return newlineCompartment.reconfigure(createNewlineExtension(!isOn))
    if (/^(?:ai|autoindent)$/.test(name)) return newlineCompartment.reconfigure(createNewlineExtension(isOn))
    const isIndentWidth = /^(?:ts|tabstop|sw|shiftwidth|sts|softtabstop)$/.test(name)
    if (isIndentWidth && count !== undefined && count !== '0')
      return indentCompartment.reconfigure(createIndentExtension(Number(count)))
    return null
  }
  const effects = buildEffect()
  if (effects !== null) activeEditor?.view.dispatch({ effects })
}
Vim.defineEx('set', 'se', (_cm, { args = [] }) => args.forEach(setOption))

// Make both `o` and `O` copy the current line's indentation. By default, the library indents `O` like the
// line above.
Vim.defineAction('newLineAndEnterInsertMode', function (this: VimActions, cm, { after, repeat }, state) {
  const view = cm.cm6
  const line = view.state.doc.lineAt(view.state.selection.main.head)
  const indent = view.state.facet(autoIndent) ? (/^\s*/.exec(line.text)?.[0] ?? '') : ''
  const [from, insert] = after ? [line.to, `\n${indent}`] : [line.from, `${indent}\n`]
  state.insertMode = true
  view.dispatch({
    changes: { from, insert },
    selection: { anchor: from + indent.length + (after ? 1 : 0) },
    scrollIntoView: true,
  })
  this.enterInsertMode(cm, { repeat }, state)
})

type VimAction = Parameters<typeof Vim.defineAction>[1]
interface VimActions {
  readonly enterInsertMode: VimAction
}

const insertSpaces = ({ state, dispatch }: EditorView): boolean => {
  dispatch(state.replaceSelection(state.facet(indentUnit)))
  return true
}

/** Replays the keys that the user pressed while this module was loading. */
function replayBufferedKeys(view: EditorView, cm: NonNullable<ReturnType<typeof getCM>>): void {
  const { bufferedKeys } = useMode.getState()
  useMode.setState({ bufferedKeys: '' })
  for (const key of bufferedKeys) {
    const isCommand = Vim.handleKey(cm, key === ENTER ? '<CR>' : key === BACKSPACE ? '<BS>' : key, 'user')
    if (isCommand !== true) view.dispatch(view.state.replaceSelection(key))
  }
}

export function VimEditor(props: EditorProps) {
  const containerRef = useRef<HTMLDivElement>(null)
  const initialProps = useRef(props)
  const texts = useTexts().kubectl
  const [isInsertMode, setInsertMode] = useState(false)
  useEffect(() => {
    const { current } = initialProps
    if (containerRef.current === null) return
    const view = new EditorView({
      parent: containerRef.current,
      doc: stripFinalNewline(current.draft),
      extensions: [
        vim({ status: true }),
        lineNumbersCompartment.of(createLineNumbersExtension(true)),
        newlineCompartment.of(createNewlineExtension(true)),
        indentCompartment.of(createIndentExtension(2)),
        keymap.of([{ key: 'Tab', run: insertSpaces }, ...defaultKeymap]),
        history(),
        // Disable blinking so that beginners can find the cursor more easily.
        drawSelection({ cursorBlinkRate: 0 }),
        // Visual block mode needs one cursor per line.
        EditorState.allowMultipleSelections.of(true),
        EditorView.contentAttributes.of({ 'aria-label': current.label, 'data-autofocus': '' }),
        EditorView.updateListener.of(({ docChanged, state }) => {
          if (docChanged) current.onChange(getFileText(state))
        }),
      ],
    })
    const cm = getCM(view)
    if (cm !== null) {
      // The library ignores case by default. Match case as Vim does, so that `:%s/replicas/…/` doesn't change
      // `readyReplicas`.
      const originalGetSearchCursor = cm.getSearchCursor.bind(cm)
      cm.getSearchCursor = ({ source, flags }, position) =>
        originalGetSearchCursor(new RegExp(source, flags.replace('i', '')), position)
      cm.on('vim-mode-change', ({ mode }: { readonly mode: string }) =>
        setInsertMode(mode === 'insert' || mode === 'replace'),
      )
      replayBufferedKeys(view, cm)
    }
    // Keep keys from triggering page shortcuts. Escape, for example, must only leave insert mode.
    view.dom.addEventListener('keydown', (event) => event.stopPropagation())
    activeEditor = { view, props: current }
    writtenText = null
    view.focus()
    return () => {
      activeEditor = null
      view.destroy()
    }
  }, [])
  const { error } = props
  useEffect(() => {
    if (error === null || activeEditor === null) return
    const { view } = activeEditor
    const { from } = view.state.doc.line(Math.min(error.line, view.state.doc.lines))
    view.dispatch({ selection: { anchor: from }, effects: EditorView.scrollIntoView(from, { y: 'center' }) })
    view.focus()
  }, [error])
  return (
    <>
      <p className="vim-mode" data-typing={isInsertMode}>
        <Sentence text={isInsertMode ? texts.vimTyping : texts.vimKeys} />
      </p>
      <div ref={containerRef} className="vim-editor mono" />
      {error === null ? null : (
        <div className="file-editor-error" role="note">
          {error.renderNote()}
        </div>
      )}
    </>
  )
}
