// Selects and reads the files that may be part of an application. The user may drop an entire repository, so
// only the selected files count against the limits.

import { MAX_APPLICATION_FILES, MAX_APPLICATION_MIB } from '../protocol/application-report.ts'
import type { FolderFiles } from '../protocol/calls.ts'
import { decodeAsset, decodeText, EncodingError, previewText, readBytes } from './decode-file.ts'
import { MAX_FOLDER_BYTES } from './folder-files.ts'

/** The subset of the browser's `File` interface that the CLI also implements. */
export interface ReadableFile {
  readonly name: string
  readonly size: number
  arrayBuffer(): Promise<ArrayBuffer>
}

export interface CandidateFile {
  readonly path: string
  readonly file: ReadableFile
}

const MAX_BYTES = MAX_APPLICATION_MIB * 1024 * 1024

const KUSTOMIZATION = /(?:^|\/)(?:kustomization\.ya?ml|Kustomization)$/
/**
 * Helm chart files to skip. All other chart files are included, because templates can read any file in their
 * chart.
 */
const NOT_RENDERED = /\.(?:md|png|jpe?g|gif|svg|pdf)$|^(?:tests?|ci|docs)\//i

function checkLimits(files: readonly CandidateFile[]): void {
  const bytes = files.reduce((sum, { file }) => sum + file.size, 0)
  if (files.length > MAX_APPLICATION_FILES || bytes > MAX_BYTES)
    throw new RangeError('the application is too large')
}

async function selectApplicationFiles(
  candidates: readonly CandidateFile[],
): Promise<readonly CandidateFile[]> {
  if (candidates.length === 1) return candidates
  const chartDirs = candidates.flatMap(({ path }) => /^(.*\/|)Chart\.yaml$/.exec(path)?.slice(1) ?? [])
  const kustomizations = candidates.filter(({ path }) => KUSTOMIZATION.test(path))
  checkLimits(kustomizations)
  const kustomizationText = (await Promise.all(kustomizations.map(({ file }) => readBytes(file))))
    .map(previewText)
    .join('\n')
  const isApplicationFile = async ({ path, file }: CandidateFile): Promise<boolean> => {
    const enclosingCharts = chartDirs.filter((chartDir) => path.startsWith(chartDir))
    if (enclosingCharts.length > 0)
      return !enclosingCharts.some((chartDir) => NOT_RENDERED.test(path.slice(chartDir.length)))
    if (/\.ya?ml$/i.test(path) || KUSTOMIZATION.test(path) || kustomizationText.includes(file.name))
      return true
    if (!/\.json$/i.test(path) || file.size > MAX_FOLDER_BYTES) return false
    return previewText(await readBytes(file)).includes('"apiVersion"')
  }
  // Sequential, so that only one file is in memory at a time.
  const isSelected: boolean[] = []
  for (const candidate of candidates) isSelected.push(await isApplicationFile(candidate))
  return candidates.filter((_candidate, index) => isSelected[index])
}

/**
 * Throws `RangeError` if the application has too many files or is too large.
 * @param onUndecodable called for each file that is left out. Without it, such a file throws `EncodingError`.
 */
export async function readApplicationFiles(
  candidates: readonly CandidateFile[],
  onUndecodable?: (error: EncodingError) => void,
): Promise<FolderFiles> {
  const selectedFiles = await selectApplicationFiles(candidates)
  checkLimits(selectedFiles)
  // A single file is a manifest, whatever its name.
  const decode = selectedFiles.length === 1 ? decodeText : decodeAsset
  const read = async ({ path, file }: CandidateFile) => {
    const bytes = await readBytes(file)
    try {
      return [[path, path.endsWith('.tgz') ? bytes : decode(path, bytes)] as const]
    } catch (error) {
      if (!(error instanceof EncodingError) || onUndecodable === undefined) throw error
      onUndecodable(error)
      return []
    }
  }
  return Object.fromEntries((await Promise.all(selectedFiles.map(read))).flat())
}
