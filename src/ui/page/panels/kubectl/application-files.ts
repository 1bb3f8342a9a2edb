// Gives the terminal the files of the user's application, and the editor the terminal's changes to them. Whatever a
// command carries enters the history, so the files lose their Secret values, and go only with a line that may use them.

import type { FolderFiles, HomeFiles } from '../../../../session/protocol/calls.ts'
import {
  MAX_COMMAND_FILE_BYTES,
  MAX_COMMAND_FILES,
  MAX_FILE_BYTES,
} from '../../../../session/protocol/calls.ts'
import type { OutputView } from '../../../../session/protocol/page-api.ts'
import { getOwn } from '../../../../simulator/json.ts'
import { call } from '../../../store/backend.ts'
import type { FileTexts } from '../../../store/files.ts'
import { addFile, toName } from '../../../store/files.ts'
import { getUserApplication, redactFiles, updateApplication } from '../../../store/user-files.ts'
import { useRedactedPaths } from '../../user-files/redacted-paths.ts'

const KUBECTL_LINE = /^(?:kubectl|k)\s/
const FILE_USE = /\s(?:-[fk]|--[\w-]*(?:file|kustomize)|(?:cp|kustomize)\b)|[<>|;&$`]/

const mayUseFiles = (line: string): boolean => !KUBECTL_LINE.test(line) || FILE_USE.test(line)

/** `HomeFiles` leaves out hidden files, of which only the text that was sent is known. */
const isHidden = (path: string): boolean => /(?:^|\/)\./.test(path)

const getFolder = (path: string): string => path.slice(0, path.indexOf('/') + 1)

/** Adds the files that the terminal lacks. If one command can't carry all, those that it names go first. */
function attachFiles(
  line: string,
  attached: FileTexts,
  home: HomeFiles,
  files: FolderFiles,
  redacted: FolderFiles,
): FileTexts {
  const words = line.split(/[\s=<>|;&'"]+/).map((word) => toName(word.replace(/^~\//, '')))
  const rank = (path: string): number =>
    Math.max(0, ...words.map((word) => (path.startsWith(word) ? word.length : 0)))
  let result = attached
  for (const path of Object.keys(redacted).sort((a, b) => rank(b) - rank(a))) {
    const text = redacted[path]
    const current = getOwn(isHidden(path) ? home.attached : home.files, path)
    if (typeof text !== 'string' || text.includes('\0') || text.length > MAX_FILE_BYTES) continue
    if (current === text || current === files[path]) continue
    const extended = addFile(result, home, path, text)
    const texts = Object.values(extended)
    const size = texts.reduce((sum, { length }) => sum + length, 0)
    if (texts.length <= MAX_COMMAND_FILES && size <= MAX_COMMAND_FILE_BYTES) result = extended
  }
  return result
}

/** Applies what a command has changed in the application's files, and adds what it has created in their folders. */
function adoptChanges(before: FileTexts, after: FileTexts): void {
  const application = getUserApplication()
  if (application === null) return
  const files = new Map(Object.entries(application.files))
  const folders = new Set([...files.keys()].map(getFolder).filter((folder) => folder !== ''))
  const changedPaths = Object.keys({ ...before, ...after }).filter(
    (path) =>
      !isHidden(path) &&
      getOwn(before, path) !== getOwn(after, path) &&
      (files.has(path) || folders.has(getFolder(path))),
  )
  if (changedPaths.length === 0) return
  const redactedPaths = changedPaths.filter((path) => files.has(path) && files.get(path) !== before[path])
  for (const path of changedPaths) {
    const text = getOwn(after, path)
    if (text === undefined) files.delete(path)
    else files.set(path, text)
  }
  updateApplication({ files: Object.fromEntries(files) })
  useRedactedPaths.setState(({ paths }) => ({ paths: [...new Set([...paths, ...redactedPaths])] }))
}

/**
 * @param attached the files that the line carries anyway
 * @param isLocalShell false if the line goes to a program or to another machine
 */
export async function runWithApplicationFiles(
  line: string,
  attached: FileTexts,
  isLocalShell: boolean,
  run: (files: FileTexts) => Promise<OutputView>,
): Promise<OutputView> {
  const application = getUserApplication()
  if (application === null || (isLocalShell && !mayUseFiles(line))) return run(attached)
  const home = await call('homeFiles')
  const files = isLocalShell
    ? attachFiles(line, attached, home, application.files, await redactFiles(application.files))
    : attached
  const output = await run(files)
  const written = Object.entries(files).filter(([path, text]) => getOwn(home.attached, path) !== text)
  const before = { ...home.files, ...Object.fromEntries(written.map(([path, text]) => [toName(path), text])) }
  const after = await call('homeFiles')
  // The user may have rewound to before the command.
  if (written.every(([path, text]) => after.attached[path] === text)) adoptChanges(before, after.files)
  return output
}
