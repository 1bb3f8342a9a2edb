// Manifests for command lines: the files in the YAML editor, and those of the scenario's chapters.

import { create } from 'zustand'
import { turnNow } from './turn.ts'
import { useView } from './view.ts'

interface Files {
  /** The user's files, by name. They take precedence over the chapter's files. */
  readonly own: Readonly<Record<string, string>>
}

export const useFiles = create<Files>(() => ({ own: {} }))

export const putFile = (name: string, text: string): void =>
  useFiles.setState(({ own }) => ({ own: { ...own, [name]: text } }))

export const removeFile = (name: string): void =>
  useFiles.setState(({ own }) => ({
    own: Object.fromEntries(Object.entries(own).filter(([known]) => known !== name)),
  }))

/** The chapter at the cursor, or the first: the one whose command and files are ready. */
function chapterFiles(): Readonly<Record<string, string>> {
  const { scenario, story } = useView.getState()
  const chapters = scenario?.chapters ?? []
  const chapter = chapters.find(({ id }) => id === story.chapter) ?? chapters[0]
  return chapter?.files ?? {}
}

/** All files that a command line can name now. A turn has the lesson's files already, and the learner may have edited them. */
export const filesForCommand = (): Readonly<Record<string, string>> => ({
  ...(turnNow() === null ? chapterFiles() : {}),
  ...useFiles.getState().own,
})
