// Exercises fetch files from the repository that they are in. Their machine has these files, so they need no network.
import type { Files } from './files.ts'

const FOLDER = '/var/run/kc-internal/published'
const SCHEME = /^https?:\/\//

/** The machine's file for an address, which may lack its scheme. */
export const publishedPath = (address: string): string => `${FOLDER}/${address.replace(SCHEME, '')}`

/** Null: the machine doesn't have the file at this address. */
export function publishedPage(files: Files, address: string): string | null {
  const file = address.includes('githubusercontent.com/') ? files.find(publishedPath(address)) : undefined
  return file?.kind === 'file' ? file.text : null
}
