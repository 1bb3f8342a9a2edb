// Offers to restore the learner's files that a retry, an undo or the next step of a lesson has removed.

import { create } from 'zustand'
import type { LostFile } from '../../../session/protocol/snapshot.ts'
import { getErrorMessage } from '../../../ui/store/error-message.ts'
import { getCommandFiles } from '../../../ui/store/files.ts'
import { getCurrentHandsOnStep } from '../../../ui/store/hands-on-step.ts'
import { notify, showNotice } from '../../../ui/store/notices.ts'
import { runCommand } from '../../../ui/store/run-command.ts'
import { DEFAULT_PROMPT, getPromptText } from '../../../ui/store/terminal.ts'
import { currentAutosaveTexts } from './texts.ts'

const MAX_NAMED_FILES = 3
/** Keeps each command within the backend's limits on attached files and on the length of a line. */
const FILES_PER_COMMAND = 12

/** The files on offer, which are saved with the session. */
export const useLostFiles = create<{ readonly files: readonly LostFile[] }>(() => ({ files: [] }))

let hideNotice = (): void => {}

function endOffer(): void {
  hideNotice()
  useLostFiles.setState({ files: [] })
}

/** Adds files to the offer. A file replaces an earlier version with the same path. */
export function offerLostFiles(newFiles: readonly LostFile[]): void {
  if (newFiles.length === 0) return
  const earlierFiles = useLostFiles
    .getState()
    .files.filter(({ path }) => newFiles.every((file) => file.path !== path))
  const files = [...newFiles, ...earlierFiles]
  useLostFiles.setState({ files })
  const texts = currentAutosaveTexts()
  const names = files.slice(0, MAX_NAMED_FILES).map(({ path }) => path.slice(path.lastIndexOf('/') + 1))
  const run = (): void =>
    void restoreFiles(files).then(endOffer, (error: unknown) => notify(getErrorMessage(error)))
  hideNotice()
  hideNotice = showNotice(texts.lostFiles(names, files.length), {
    severity: 'info',
    actions: [{ label: texts.restoreFiles, run }],
    onClose: endOffer,
  })
}

const quotePaths = (files: readonly LostFile[]): string =>
  files.map(({ path }) => (/^[\w./-]+$/.test(path) ? path : `'${path.replaceAll("'", "'\\''")}'`)).join(' ')

/** Attaches the files to a command that lists them, because only commands change the history. */
async function restoreFiles(files: readonly LostFile[]): Promise<void> {
  for (let start = 0; start < files.length; start += FILES_PER_COMMAND) {
    const batch = files.slice(start, start + FILES_PER_COMMAND)
    const executables = batch.filter(({ isExecutable }) => isExecutable)
    const chmod = executables.length === 0 ? '' : `chmod +x ${quotePaths(executables)}; `
    const contents = Object.fromEntries(batch.map(({ path, text }) => [path, text]))
    // A line that isn't typed leaves a hands-on step, but a typed one would go to a program that waits for input.
    const isTyped = getCurrentHandsOnStep() !== null && getPromptText() === DEFAULT_PROMPT
    const line = `${chmod}ls ${quotePaths(batch)}`
    // The lesson's files are attached first, because the next command would overwrite the restored ones otherwise.
    const { exitCode, stderr } = await runCommand(line, { ...getCommandFiles(), ...contents }, isTyped)
    if (exitCode !== 0) throw new Error(stderr)
  }
}
