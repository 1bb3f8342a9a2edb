// The user's application: its source files and the backend's report on them. The files contain real Secret
// values, which are replaced in the copies that the terminal and the autosave get.

import { create } from 'zustand'
import type {
  ApplicationMachines,
  ApplicationReport,
  MachineOverrides,
  ManifestError,
} from '../../session/protocol/application-report.ts'
import type { FolderFiles } from '../../session/protocol/calls.ts'
import type { ScenarioView } from '../../session/protocol/scenario.ts'
import { call } from './backend.ts'
import { useView } from './view.ts'

export interface UserApplication {
  /** The files, including the user's edits. */
  readonly files: FolderFiles
  /** The version of the files that `report` describes. */
  readonly appliedFiles: FolderFiles
  /** The paths of the files that changed when the user accepted suggested fixes. */
  readonly fixedPaths: readonly string[]
  readonly report: ApplicationReport
  readonly machines: ApplicationMachines
  /** Identifies the cluster that was opened for this application. */
  readonly scenario: ScenarioView | null
}

/** Files that aren't in a cluster yet, either pasted text or files in which nothing could be applied. */
export interface PendingFiles {
  readonly files: FolderFiles
  /** Null if the files haven't been sent to the backend. */
  readonly report: ApplicationReport | null
}

interface UserFilesState {
  readonly application: UserApplication | null
  /** Kept even when their editor is closed. */
  readonly pendingFiles: PendingFiles | null
  readonly showsPendingFiles: boolean
  /** The machines that the user has configured for the next application. */
  readonly desiredMachines: MachineOverrides
  readonly operation: 'opening' | 'applying' | null
  /** The file and line that the editor should show. */
  readonly editorLocation: Pick<ManifestError, 'file' | 'line'> | null
}

export const useUserFiles = create<UserFilesState>(() => ({
  application: null,
  pendingFiles: null,
  showsPendingFiles: false,
  desiredMachines: {},
  operation: null,
  editorLocation: null,
}))

/** Returns null unless the current cluster was opened for the user's application. */
export function useUserApplication(): UserApplication | null {
  const currentScenario = useView(({ scenario }) => scenario)
  return useUserFiles(({ application }) => (application?.scenario === currentScenario ? application : null))
}

/** Like `useUserApplication`, for use outside components. */
export function getUserApplication(): UserApplication | null {
  const { application } = useUserFiles.getState()
  return application?.scenario === useView.getState().scenario ? application : null
}

async function trackOperation<T>(
  operation: UserFilesState['operation'],
  action: () => Promise<T>,
): Promise<T> {
  useView.setState({ openingProgress: 0 })
  useUserFiles.setState({ operation })
  try {
    return await action()
  } finally {
    useUserFiles.setState({ operation: null })
  }
}

/**
 * Opens a new cluster with the files. If there is nothing to apply, the current cluster and application are
 * kept.
 */
export const openUserFiles = (
  files: FolderFiles,
  desiredMachines: MachineOverrides,
  isBuiltIn = false,
): Promise<ApplicationReport> =>
  trackOperation('opening', async () => {
    const report = await call('openApplication', { files, machines: desiredMachines, isBuiltIn })
    if (report.machines === null) return report
    const { scenario } = useView.getState()
    const previous = useUserFiles.getState().application
    const fixedPaths = previous?.files === files ? previous.fixedPaths : []
    const application = {
      files,
      appliedFiles: files,
      fixedPaths,
      report,
      machines: report.machines,
      scenario,
    }
    useUserFiles.setState({
      application,
      pendingFiles: null,
      showsPendingFiles: false,
      editorLocation: null,
      desiredMachines: {},
    })
    return report
  })

// cache: redaction renders the charts, and the files seldom change between two uses.
const redactedFiles = new WeakMap<FolderFiles, FolderFiles>()

export async function redactFiles(files: FolderFiles): Promise<FolderFiles> {
  const redacted = redactedFiles.get(files) ?? (await call('redactFiles', files))
  redactedFiles.set(files, redacted)
  return redacted
}

export const updateApplication = (patch: Partial<UserApplication>): void =>
  useUserFiles.setState(({ application }) => ({ application: application && { ...application, ...patch } }))

export const editUserFile = (name: string, text: string): void =>
  updateApplication({ files: { ...useUserFiles.getState().application?.files, [name]: text } })

/** Applies the edited files to the running cluster. */
export const applyUserFiles = ({ files }: UserApplication): Promise<void> =>
  trackOperation('applying', async () =>
    updateApplication({ appliedFiles: files, report: await call('applyApplication', files) }),
  )

/** Associates the application with the current cluster after a replay. */
export const adoptCurrentCluster = (): void => updateApplication({ scenario: useView.getState().scenario })

/** Replaces the user's files with fixed versions and applies them. */
export async function acceptFixedFiles(files: FolderFiles, editedPaths: readonly string[]): Promise<void> {
  const application = getUserApplication()
  if (application === null) return
  updateApplication({ files, fixedPaths: [...new Set([...application.fixedPaths, ...editedPaths])] })
  await applyUserFiles({ ...application, files })
}

/** Returns the sorted paths of all text files, which excludes packaged charts. */
export const listEditableFiles = (files: FolderFiles): readonly string[] =>
  Object.keys(files)
    .filter((path) => typeof files[path] === 'string')
    .sort()

export const getErrorLines = (errors: readonly ManifestError[], name: string): ReadonlySet<number> =>
  new Set(errors.flatMap(({ file, line }) => (file === name && line !== null ? [line] : [])))
