// Offers to restore the learner's files that a retry, an undo or the next step of a lesson has removed.

import { create } from 'zustand'
import type { LostFile } from '../../../session/protocol/snapshot.ts'
import { quoteMessage, quoteName } from '../../../session/shared/quote-value.ts'
import { getErrorMessage } from '../../../ui/store/error-message.ts'
import { getCommandFiles } from '../../../ui/store/files.ts'
import { getCurrentHandsOnStep } from '../../../ui/store/hands-on-step.ts'
import { notify, showNotice } from '../../../ui/store/notices.ts'
import { runCommand } from '../../../ui/store/run-command.ts'
import { DEFAULT_PROMPT, getPromptText } from '../../../ui/store/terminal.ts'
import { buildRestoreCommands } from './restore-commands.ts'
import { currentAutosaveTexts } from './texts.ts'

const MAX_NAMED_FILES = 3

/** The files on offer, which are saved with the session. */
export const useLostFiles = create<{ readonly files: readonly LostFile[] }>(() => ({ files: [] }))

let hideNotice = (): void => {}

const withMachine = ({ machine }: LostFile, path: string): string =>
  machine === undefined ? path : `${machine}:${path}`

const isSameFile = (a: LostFile, b: LostFile): boolean => a.path === b.path && a.machine === b.machine

/** Names a backup as `cp --backup=numbered` does. */
function toBackup(file: LostFile, otherFiles: readonly LostFile[]): LostFile {
  for (let number = 1; ; number++) {
    const backup = { ...file, path: `${file.path}.~${number}~` }
    if (!otherFiles.some((other) => isSameFile(other, backup))) return backup
  }
}

/** Adds files to the offer. An earlier version with other content stays on offer under a backup name. */
export function offerLostFiles(newFiles: readonly LostFile[]): void {
  if (newFiles.length === 0) return
  const files = [...newFiles, ...listOfferedExcept(newFiles)]
  for (const offered of useLostFiles.getState().files)
    if (newFiles.some((file) => isSameFile(file, offered) && file.text !== offered.text))
      files.push(toBackup(offered, files))
  setOffer(files)
}

const listOfferedExcept = (files: readonly LostFile[]): readonly LostFile[] =>
  useLostFiles.getState().files.filter((offered) => !files.some((file) => isSameFile(file, offered)))

function setOffer(files: readonly LostFile[]): void {
  hideNotice()
  useLostFiles.setState({ files })
  if (files.length === 0) return
  const texts = currentAutosaveTexts()
  const names = files
    .slice(0, MAX_NAMED_FILES)
    .map((file) => quoteName(withMachine(file, file.path.slice(file.path.lastIndexOf('/') + 1))))
  hideNotice = showNotice(texts.lostFiles(names, files.length), {
    severity: 'info',
    actions: [{ label: texts.restoreFiles, run: () => restoreFiles(files) }],
    onClose: () => setOffer([]),
  })
}

/** A file that can't be restored, for example because its node is down, stays on offer. */
async function restoreFiles(files: readonly LostFile[]): Promise<void> {
  const restoredFiles: LostFile[] = []
  for (const command of buildRestoreCommands(files)) {
    // A line that isn't typed leaves a hands-on step, but a typed one would go to a program that waits for input.
    const isTyped = getCurrentHandsOnStep() !== null && getPromptText() === DEFAULT_PROMPT
    // The lesson's files are attached first, because the next command would overwrite the restored ones otherwise.
    const attachments = { ...getCommandFiles(), ...command.attachments }
    try {
      const { exitCode, stderr } = await runCommand(command.line, attachments, isTyped)
      if (exitCode === 0) restoredFiles.push(...command.files)
      else notify(quoteMessage(stderr))
    } catch (error) {
      notify(getErrorMessage(error))
    }
  }
  setOffer(listOfferedExcept(restoredFiles))
}
