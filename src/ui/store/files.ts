// The manifests available to commands: files from the YAML editor and from the scenario's chapters.

import { create } from 'zustand'
import { getCurrentHandsOnStep } from './hands-on-step.ts'
import { useView } from './view.ts'

interface Files {
  /** The user's files, by name. They take precedence over the chapter's files. */
  readonly userFiles: Readonly<Record<string, string>>
}

export const useFiles = create<Files>(() => ({ userFiles: {} }))

export const putFile = (name: string, text: string): void =>
  useFiles.setState(({ userFiles }) => ({ userFiles: { ...userFiles, [name]: text } }))

export const removeFile = (name: string): void =>
  useFiles.setState(({ userFiles }) => ({
    userFiles: Object.fromEntries(Object.entries(userFiles).filter(([fileName]) => fileName !== name)),
  }))

/** Returns the files of the chapter at the cursor, falling back to the first chapter. */
function getChapterFiles(): Readonly<Record<string, string>> {
  const { scenario, scenarioProgress } = useView.getState()
  const chapters = scenario?.chapters ?? []
  const chapter = chapters.find(({ id }) => id === scenarioProgress.chapter) ?? chapters[0]
  return chapter?.files ?? {}
}

/**
 * Returns the files to send with a command. Chapter files are omitted in a hands-on step, where they already
 * exist and the learner may have edited them.
 */
export const getCommandFiles = (): Readonly<Record<string, string>> => ({
  ...(getCurrentHandsOnStep() === null ? getChapterFiles() : {}),
  ...useFiles.getState().userFiles,
})
