// A button that downloads the files that changed when the user accepted suggested fixes. A single file is
// saved directly, and several are saved as a ZIP file with their paths.

import './save-button.css'
import { Button } from '../../design/controls/button.tsx'
import { useLazyTexts } from '../../i18n/use-texts.ts'
import type { UserApplication } from '../../store/user-files.ts'
import { saveFile } from '../exports/export-files.ts'
import type { FixedFile } from './fixed-files.ts'
import { listFixedFiles } from './fixed-files.ts'
import { useRedactedPaths } from './redacted-paths.ts'

const baseName = (path: string): string => path.slice(path.lastIndexOf('/') + 1)

const readBytes = ({ content }: FixedFile): Uint8Array<ArrayBuffer> =>
  new Uint8Array(typeof content === 'string' ? new TextEncoder().encode(content) : content)

async function saveZip(files: readonly FixedFile[]): Promise<void> {
  const { zipSync } = await import('fflate')
  saveFile(
    'fixed.zip',
    new Uint8Array(zipSync(Object.fromEntries(files.map((file) => [file.path, readBytes(file)])))),
  )
}

export function SaveButton({ application }: { readonly application: UserApplication }) {
  const texts = useLazyTexts().userFiles
  const files = listFixedFiles(application, useRedactedPaths().paths)
  const [first, second] = files
  if (first === undefined) return null
  const name = baseName(first.path)
  const save = () => (second === undefined ? saveFile(name, readBytes(first)) : void saveZip(files))
  const button = (
    <Button variant="strong" shape="lines" onClick={save}>
      {second === undefined ? texts.saveFile(name) : texts.saveFiles(files.length)}
    </Button>
  )
  if (!files.some(({ isRedacted }) => isRedacted)) return button
  return (
    <div className="save-redacted">
      {button}
      <span>{texts.savesPlaceholders}</span>
    </div>
  )
}
