// Finds the files that the learner wrote on one branch and that another lacks, so that the page can offer them
// back. It covers the machine on which the terminal starts, but not other nodes or containers.

import { readNodeFiles } from '../../cluster/node/runtime/programs/node-disk.ts'
import type { FileEntry } from '../../linux/files/files.ts'
import { processId } from '../../simulator/process.ts'
import { getScriptTarget } from '../../tools/terminal/logins.ts'
import type { TerminalState } from '../../tools/terminal/terminal-state.ts'
import type { LostFile } from '../protocol/snapshot.ts'
import type { Branch } from './branch.ts'

/** Programs keep their own state in these directories. */
const PROGRAM_STATE_PATTERN = /^\/(?:run|var\/(?:cache|lib|log))\/|\/\.(?:cache|config)\//

const getTerminal = ({ simulator }: Branch) =>
  simulator.stateOf(processId('kubectl')) as TerminalState | undefined

/** Returns the files at the branch's head. A null entry is a deleted file. */
function readFiles(branch: Branch): ReadonlyMap<string, FileEntry | null> {
  const terminal = getTerminal(branch)
  if (terminal === undefined) return new Map()
  const { machine } = getScriptTarget(terminal)
  if (machine === undefined) return terminal.laptop.files
  const disk = branch.simulator.diskOf('containerd', processId(`${machine}/containerd`))
  const bufferedWrites = branch.simulator.diskOf('systemd', processId(`${machine}/systemd`))?.files ?? []
  return new Map([...(disk === undefined ? [] : readNodeFiles(disk)), ...bufferedWrites])
}

/** Files have no author, so a write is attributed to the latest line or script before it. */
function isWrittenByLearner({ commands }: Branch, modifiedAt: number): boolean {
  const writer = commands.findLast(
    ({ at, command }) => at <= modifiedAt && (command.do === 'kubectl' || command.do === 'script'),
  )
  return writer?.command.do === 'kubectl' && !writer.scripted
}

/** @param includesChanged false to omit the files of which `next` has another version */
export function findLostFiles(previous: Branch, next: Branch, includesChanged: boolean): readonly LostFile[] {
  const remainingFiles = readFiles(next)
  // The page and the lesson attach these files again, by their relative names.
  const attachedFiles = Object.entries(getTerminal(previous)?.laptop.attachedFiles ?? {})
  return [...readFiles(previous)].flatMap(([path, entry]) => {
    if (entry?.kind !== 'file' || PROGRAM_STATE_PATTERN.test(path) || !isWrittenByLearner(previous, entry.at))
      return []
    const { text, mode } = entry
    const remaining = remainingFiles.get(path)
    if (remaining?.kind === 'file' && (remaining.text === text || !includesChanged)) return []
    const isAttached = attachedFiles.some(([name, content]) => content === text && path.endsWith(`/${name}`))
    return isAttached ? [] : [{ path, text, isExecutable: (mode & 0o100) !== 0 }]
  })
}
