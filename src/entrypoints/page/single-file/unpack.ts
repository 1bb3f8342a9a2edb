// The bootstrap script of the single-file build, and its only uncompressed script. It exposes the packed
// files to `ui/store/page-files.ts` and starts the app. It is synchronous so that `window.vitrine` exists by
// the `load` event, as on a served page.

import { strFromU8, unzipSync } from 'fflate'
import { LESSON_ELEMENT_ID } from '../../../ui/page/exports/lesson-element.ts'
import type { PackedFiles } from '../../../ui/store/page-files.ts'
import { PACKED_LESSON, SINGLE_FILE } from '../../../ui/store/page-files.ts'
import {
  ARCHIVE_ID,
  HTML_END,
  HTML_START,
  OPENING_ID,
  PAGE_SCRIPT,
  PAGE_STYLES,
  READ_PACKED_TEXT,
  UNREADABLE_ID,
} from './parts.ts'

const textOf = (id: string): string => document.getElementById(id)?.textContent ?? ''

/** Older browsers get a loop, because `Uint8Array.from` is ten times slower on megabytes of data. */
function fromBase64(text: string): Uint8Array<ArrayBuffer> {
  if ('fromBase64' in Uint8Array && typeof Uint8Array.fromBase64 === 'function')
    return Uint8Array.fromBase64(text)
  const characters = atob(text)
  const bytes = new Uint8Array(characters.length)
  for (let index = 0; index < bytes.length; index++) bytes[index] = characters.charCodeAt(index)
  return bytes
}

function unpack(): void {
  const [archive, lesson] = [textOf(ARCHIVE_ID), textOf(LESSON_ELEMENT_ID)]
  const zip = fromBase64(archive)
  const extractBytes = (path: string) =>
    Object.values(unzipSync(zip, { filter: ({ name }) => name === path }))[0]
  function extractText(path: string): string {
    const bytes = extractBytes(path)
    if (bytes === undefined) throw new Error(`The archive has no ${path}.`)
    return strFromU8(bytes)
  }

  const packedFiles: PackedFiles = (path) => {
    // Build the copy from the archive, because the live document contains the user's session.
    if (path === SINGLE_FILE) return new Blob([extractText(HTML_START), archive, extractText(HTML_END)])
    const bytes = path === PACKED_LESSON && lesson !== '' ? fromBase64(lesson) : extractBytes(path)
    return bytes && new Blob([bytes], { type: path.endsWith('.js') ? 'text/javascript' : '' })
  }
  Reflect.set(globalThis, 'vitrinePackedFiles', packedFiles)
  Reflect.set(globalThis, READ_PACKED_TEXT, extractText)

  document.head.append(
    Object.assign(document.createElement('style'), { textContent: extractText(PAGE_STYLES) }),
    // The file's Content Security Policy allows this script by its hash.
    Object.assign(document.createElement('script'), {
      type: 'module',
      textContent: extractText(PAGE_SCRIPT),
    }),
  )
}

// This script precedes the archive, so it can report an error even if the file is truncated.
document.addEventListener('DOMContentLoaded', () => {
  try {
    unpack()
  } catch (error) {
    document.getElementById(OPENING_ID)?.remove()
    document.getElementById(UNREADABLE_ID)?.removeAttribute('hidden')
    throw error
  }
})
