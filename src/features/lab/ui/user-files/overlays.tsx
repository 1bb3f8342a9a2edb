// The overlay shown while files are being dragged or opened, and the editor for files that have not been
// applied to a cluster yet.

import './overlays.css'
import { useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import type { ManifestError } from '../../../../session/protocol/application-report.ts'
import type { FolderFiles } from '../../../../session/protocol/calls.ts'
import { CodeEditor, revealLine } from '../../../../ui/design/code-editor.tsx'
import { Button } from '../../../../ui/design/controls/button.tsx'
import { Card } from '../../../../ui/design/controls/card.tsx'
import { Dialog } from '../../../../ui/design/controls/dialog.tsx'
import { Select } from '../../../../ui/design/controls/field.tsx'
import { useLazyTexts } from '../../../../ui/i18n/use-texts.ts'
import { AssumptionList } from '../../../../ui/page/user-files/assumption-list.tsx'
import type { PendingFiles } from '../../../../ui/store/user-files.ts'
import { getErrorLines, listEditableFiles, useUserFiles } from '../../../../ui/store/user-files.ts'
import { useView } from '../../../../ui/store/view.ts'
import { FileErrorList } from './file-error-list.tsx'

export function DropOverlay({ isDragOver }: { readonly isDragOver: boolean }) {
  const texts = useLazyTexts().userFiles
  const isOpening = useUserFiles(({ operation }) => operation === 'opening')
  const progress = useView(({ openingProgress }) => openingProgress)
  if (!isDragOver && !isOpening) return null
  return (
    <div className="drop-overlay" data-over={!isOpening} role="status">
      <Card isFloating>
        <b>{isOpening ? texts.opening : texts.dropToOpen}</b>
        {isOpening ? (
          <progress {...(progress > 0 && { value: progress })} aria-label={texts.opening} />
        ) : null}
        <p>{texts.privacyNote}</p>
      </Card>
    </div>
  )
}

type OpenFiles = (files: FolderFiles) => Promise<void>

export function PendingFilesDialog({ onOpen }: { readonly onOpen: OpenFiles }) {
  const texts = useLazyTexts().userFiles
  const pendingFiles = useUserFiles((state) => (state.showsPendingFiles ? state.pendingFiles : null))
  if (pendingFiles === null) return null
  return (
    <Dialog
      title={pendingFiles.report === null ? texts.pasteTitle : texts.emptyTitle}
      onClose={() => useUserFiles.setState({ showsPendingFiles: false })}
    >
      <PendingFilesEditor pendingFiles={pendingFiles} onOpen={onOpen} />
    </Dialog>
  )
}

function PendingFilesEditor({
  pendingFiles,
  onOpen,
}: {
  readonly pendingFiles: PendingFiles
  readonly onOpen: OpenFiles
}) {
  const texts = useLazyTexts().userFiles
  const { yaml } = useLazyTexts()
  const { files, report } = pendingFiles
  const errors = report?.mistakes ?? []
  const [selectedFile, setSelectedFile] = useState('')
  const editor = useRef<HTMLTextAreaElement>(null)
  const editableFiles = listEditableFiles(files)
  const namesByPriority = [selectedFile, ...errors.map(({ file }) => file), ...editableFiles]
  const name = namesByPriority.find((candidate) => editableFiles.includes(candidate))
  const text = name === undefined ? '' : String(files[name])
  const goToError = ({ file, line }: ManifestError): void => {
    flushSync(() => setSelectedFile(file))
    revealLine(editor.current, line ?? 1)
  }
  const submit = (): void => void onOpen(files)
  const reportHint = errors.length > 0 ? texts.fixFirst : texts.nothingToApply
  return (
    <div className="pending-files">
      <p>{report === null ? texts.pasteHint : reportHint}</p>
      <FileErrorList errors={errors} onSelect={goToError} />
      {report === null ? null : <AssumptionList assumptions={report.assumptions} />}
      {name === undefined ? null : (
        <>
          {editableFiles.length > 1 ? (
            <Select
              aria-label={yaml.file}
              value={name}
              onChange={({ target }) => setSelectedFile(target.value)}
            >
              {editableFiles.map((path) => (
                <option key={path}>{path}</option>
              ))}
            </Select>
          ) : null}
          <div className="pending-files-editor">
            <CodeEditor
              text={text}
              label={yaml.editor(name)}
              placeholder={texts.pastePlaceholder}
              highlightedLines={getErrorLines(errors, name)}
              textAreaRef={editor}
              onChange={(newText) =>
                useUserFiles.setState({ pendingFiles: { report, files: { ...files, [name]: newText } } })
              }
              onSubmit={submit}
            />
          </div>
          <Button variant="primary" disabled={text.trim() === ''} onClick={submit}>
            {texts.open}
          </Button>
        </>
      )}
    </div>
  )
}
