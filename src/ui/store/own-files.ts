// The reader's own application: its files as they were written, and the host's report about them. The files have the real values of
// Secrets, so they are stored nowhere, and no command line gets them.

import { create } from 'zustand'
import type {
  ApplicationMachines,
  ApplicationReport,
  Mistake,
  WantedMachines,
} from '../../session/protocol/application-report.ts'
import type { FolderFiles } from '../../session/protocol/calls.ts'
import type { ScenarioView } from '../../session/protocol/scenario.ts'
import { call } from './host.ts'
import { useView } from './view.ts'

export interface OwnApplication {
  /** With the reader's edits. */
  readonly files: FolderFiles
  /** The files that the report is about. */
  readonly applied: FolderFiles
  /** The paths of the files that kept fixes have changed. */
  readonly fixed: readonly string[]
  readonly report: ApplicationReport
  readonly machines: ApplicationMachines
  /** Identifies the cluster that was opened for it. */
  readonly scenario: ScenarioView | null
}

/** Files that no cluster has yet: pasted text, or files of which nothing could be applied. */
export interface Unopened {
  readonly files: FolderFiles
  /** Null: the host hasn't seen them. */
  readonly report: ApplicationReport | null
}

interface OwnFiles {
  readonly application: OwnApplication | null
  /** They stay when their editor is closed. */
  readonly unopened: Unopened | null
  readonly isUnopenedShown: boolean
  /** The machines that the reader has set for the next application. */
  readonly wanted: WantedMachines
  readonly work: 'opening' | 'applying' | null
  /** The place that the editor should show. */
  readonly place: Pick<Mistake, 'file' | 'line'> | null
}

export const useOwnFiles = create<OwnFiles>(() => ({
  application: null,
  unopened: null,
  isUnopenedShown: false,
  wanted: {},
  work: null,
  place: null,
}))

/** Null if the cluster on the page is not that of an application. */
export function useOwnApplication(): OwnApplication | null {
  const shown = useView(({ scenario }) => scenario)
  return useOwnFiles(({ application }) => (application?.scenario === shown ? application : null))
}

/** The same, for code outside of components. */
export function shownApplication(): OwnApplication | null {
  const { application } = useOwnFiles.getState()
  return application?.scenario === useView.getState().scenario ? application : null
}

async function working<T>(work: OwnFiles['work'], action: () => Promise<T>): Promise<T> {
  useView.setState({ opening: 0 })
  useOwnFiles.setState({ work })
  try {
    return await action()
  } finally {
    useOwnFiles.setState({ work: null })
  }
}

/** Opens a new cluster with the files. If they have nothing to apply, the cluster and its application stay. */
export const openOwnFiles = (files: FolderFiles, wanted: WantedMachines): Promise<ApplicationReport> =>
  working('opening', async () => {
    const report = await call('openApplication', { files, machines: wanted })
    if (report.machines === null) return report
    const { scenario } = useView.getState()
    const before = useOwnFiles.getState().application
    const fixed = before?.files === files ? before.fixed : []
    const application = { files, applied: files, fixed, report, machines: report.machines, scenario }
    useOwnFiles.setState({ application, unopened: null, isUnopenedShown: false, place: null, wanted: {} })
    return report
  })

const change = (part: Partial<OwnApplication>): void =>
  useOwnFiles.setState(({ application }) => ({ application: application && { ...application, ...part } }))

export const editOwnFile = (name: string, text: string): void =>
  change({ files: { ...useOwnFiles.getState().application?.files, [name]: text } })

/** Applies the edited files to the running cluster. */
export const applyOwnFiles = ({ files }: OwnApplication): Promise<void> =>
  working('applying', async () => change({ applied: files, report: await call('applyApplication', files) }))

/** Says that the cluster on the page is the application's, after it has been replayed. */
export const adoptShownCluster = (): void => change({ scenario: useView.getState().scenario })

/** Takes the files with a fix in place of the reader's, and applies them. */
export async function keepFixedFiles(files: FolderFiles, edited: readonly string[]): Promise<void> {
  const application = shownApplication()
  if (application === null) return
  change({ files, fixed: [...new Set([...application.fixed, ...edited])] })
  await applyOwnFiles({ ...application, files })
}

/** All but packed charts, in order. */
export const editableNames = (files: FolderFiles): readonly string[] =>
  Object.keys(files)
    .filter((path) => typeof files[path] === 'string')
    .sort()

export const markedLines = (mistakes: readonly Mistake[], name: string): ReadonlySet<number> =>
  new Set(mistakes.flatMap(({ file, line }) => (file === name && line !== null ? [line] : [])))
