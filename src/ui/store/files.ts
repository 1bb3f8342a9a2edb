// The files that the editor and the terminal share. They live in the terminal's home directory. Each command carries
// the editor's texts and the chapter's files there, and the terminal writes those that have changed since the last time.

import { create } from 'zustand'
import type { HomeFiles } from '../../session/protocol/calls.ts'
import { getCurrentHandsOnStep } from './hands-on-step.ts'
import { useView } from './view.ts'

export type FileTexts = Readonly<Record<string, string>>

interface Files {
  /**
   * The last text that the user gave each file in the editor. It stays here after a command has carried it, for a
   * timeline or a cluster that lacks that command. It takes precedence over the chapter's file.
   */
  readonly userFiles: FileTexts
}

export const useFiles = create<Files>(() => ({ userFiles: {} }))

export const toName = (path: string): string => path.replace(/^(\.\/)+/, '')

const omitFiles = (files: FileTexts, paths: readonly string[]): FileTexts => {
  const names = paths.map(toName)
  return Object.fromEntries(Object.entries(files).filter(([path]) => !names.includes(toName(path))))
}

/**
 * Returns `files` with a text that the terminal is sure to write. If it has seen that text before the shell changed
 * the file, it would skip it, so the path is then spelled `./name`.
 */
export function addFile(files: FileTexts, home: HomeFiles, name: string, text: string): FileTexts {
  let path = name
  while (home.attached[path] === text && home.files[name] !== text) path = `./${path}`
  return { ...omitFiles(files, [name]), [path]: text }
}

/** Sets a file's text. A file with the chapter's text follows the chapters again. */
export function putFile(home: HomeFiles, name: string, text: string): void {
  const userFiles = addFile(useFiles.getState().userFiles, home, name, text)
  const isChapterText = userFiles[name] === getChapterFiles()[name] && Object.hasOwn(userFiles, name)
  useFiles.setState({ userFiles: isChapterText ? omitFiles(userFiles, [name]) : userFiles })
}

/** Returns the files of a command that must find `text` in the file `name`, such as an example that nobody has edited. */
export function getCommandFilesWith(home: HomeFiles, name: string, text: string): FileTexts {
  if (listSharedFiles(home)[name] === text) return getCommandFiles()
  // The editor's text of a deleted file would come back with the following command.
  useFiles.setState(({ userFiles }) => ({ userFiles: omitFiles(userFiles, [name]) }))
  return addFile(getCommandFiles(), home, name, text)
}

/** Returns the files by name, as the next command will find them. */
export function listSharedFiles({ files, attached }: HomeFiles): FileTexts {
  const unwritten = Object.entries(getCommandFiles()).filter(([path, text]) => attached[path] !== text)
  return { ...files, ...Object.fromEntries(unwritten.map(([path, text]) => [toName(path), text])) }
}

/**
 * Returns the files of the chapter at the cursor, falling back to the first chapter. A hands-on step has none,
 * because they already exist there and the learner may have edited them.
 */
function getChapterFiles(): FileTexts {
  if (getCurrentHandsOnStep() !== null) return {}
  const { scenario, scenarioProgress } = useView.getState()
  const chapters = scenario?.chapters ?? []
  const chapter = chapters.find(({ id }) => id === scenarioProgress.chapter) ?? chapters[0]
  return chapter?.files ?? {}
}

/** Returns the files to send with a command. */
export function getCommandFiles(): FileTexts {
  const { userFiles } = useFiles.getState()
  return { ...omitFiles(getChapterFiles(), Object.keys(userFiles)), ...userFiles }
}
