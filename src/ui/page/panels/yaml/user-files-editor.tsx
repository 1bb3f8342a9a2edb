// The YAML editor for a user-supplied application. It edits the original source files and reapplies all of
// them. It also lists the terminal's other files, each of which is applied on its own.

import { useEffect, useRef } from 'react'
import type { HomeFiles } from '../../../../session/protocol/calls.ts'
import { CodeEditor, revealLine } from '../../../design/code-editor.tsx'
import { Button } from '../../../design/controls/button.tsx'
import { Select } from '../../../design/controls/field.tsx'
import { useLazyTexts } from '../../../i18n/use-texts.ts'
import { getErrorMessage } from '../../../store/error-message.ts'
import { listSharedFiles, putFile } from '../../../store/files.ts'
import { notify } from '../../../store/notices.ts'
import type { UserApplication } from '../../../store/user-files.ts'
import {
  applyUserFiles,
  editUserFile,
  getErrorLines,
  listEditableFiles,
  useUserFiles,
} from '../../../store/user-files.ts'
import { applyFile, generateFileName } from './manifests.ts'

const selectFile = (file: string): void => useUserFiles.setState({ editorLocation: { file, line: null } })

export function UserFilesEditor({
  application,
  home,
}: {
  readonly application: UserApplication
  readonly home: HomeFiles
}) {
  const texts = useLazyTexts().userFiles
  const { yaml } = useLazyTexts()
  const { files, appliedFiles, report } = application
  const location = useUserFiles((state) => state.editorLocation)
  const isBusy = useUserFiles(({ operation }) => operation !== null)
  const editor = useRef<HTMLTextAreaElement>(null)
  const names = listEditableFiles(files)
  const valuesFiles = names
    .filter((path) => /(?:^|\/)values\.yaml$/.test(path))
    .sort((a, b) => a.length - b.length)
  const name = location?.file ?? valuesFiles[0] ?? names[0] ?? generateFileName([])
  const otherFiles = Object.fromEntries(
    Object.entries(listSharedFiles(home)).filter(([path]) => !Object.hasOwn(files, path)),
  )
  const isOther = Object.hasOwn(otherFiles, name)
  const content = isOther ? otherFiles[name] : files[name]
  const text = typeof content === 'string' ? content : ''
  useEffect(() => {
    if (location?.line != null) revealLine(editor.current, location.line)
  }, [location])
  const apply = (): void => {
    if (isBusy) return
    const applied = isOther ? applyFile(home, name, text, false) : applyUserFiles(application)
    applied.catch((error: unknown) => notify(getErrorMessage(error)))
  }
  const add = (): void => {
    const newName = generateFileName([...names, ...Object.keys(otherFiles)])
    editUserFile(newName, '')
    selectFile(newName)
  }
  const { length: errorCount } = report.mistakes
  const outcome = errorCount > 0 ? texts.errors(errorCount) : texts.applied
  return (
    <div className="yaml">
      <div className="yaml-bar">
        <Select
          size="small"
          className="yaml-user-file"
          aria-label={yaml.file}
          value={name}
          onChange={({ target }) => selectFile(target.value)}
        >
          {[...new Set([...names, ...Object.keys(otherFiles), name])].map((path) => (
            <option key={path}>{path}</option>
          ))}
        </Select>
        <Button size="small" onClick={add}>
          {yaml.newFile}
        </Button>
        <Button variant="primary" size="small" title={yaml.shortcut} aria-disabled={isBusy} onClick={apply}>
          {isOther ? yaml.apply : texts.applyAgain}
        </Button>
      </div>
      <div className="yaml-body">
        <CodeEditor
          key={name}
          text={text}
          label={yaml.editor(name)}
          placeholder=""
          highlightedLines={getErrorLines(content === appliedFiles[name] ? report.mistakes : [], name)}
          textAreaRef={editor}
          onChange={(next) => (isOther ? putFile(home, name, next) : editUserFile(name, next))}
          onSubmit={apply}
        />
      </div>
      <p className="yaml-status" role="status">
        {isBusy ? yaml.applying : files === appliedFiles ? outcome : texts.edited}
      </p>
    </div>
  )
}
