// Handles files dropped anywhere on the start page or the Lab, and share links pasted outside an input field.
// The listeners are installed at startup, because the browser navigates to a dropped file if nothing handles
// it. The code that reads the files is loaded lazily.

import { create } from 'zustand'
import type { DroppedItem } from '../../ui/page/frame/input-files.ts'
import { useMode } from '../../ui/store/mode.ts'
import { getRoute } from '../../ui/store/route.ts'
import { useView } from '../../ui/store/view.ts'

/** `isOver` is true while files are being dragged over the page. */
export const useDrag = create(() => ({ isOver: false }))

/**
 * A drop never replaces a lesson, a lesson draft, an exercise or a remote (`attached`) cluster. Embedded
 * pages ignore drops.
 */
function shouldAcceptDrop({ dataTransfer }: DragEvent): boolean {
  const { embed, draft } = useMode.getState()
  const { lesson, practice } = useView.getState()
  const canReplaceSession =
    getRoute().page !== 'attached' && !embed && draft === null && lesson === null && practice === null
  return canReplaceSession && dataTransfer?.types.includes('Files') === true
}

async function handlePaste({ target, clipboardData }: ClipboardEvent): Promise<void> {
  const isInField = target instanceof Element && target.closest('input, textarea, [contenteditable]') !== null
  const text = clipboardData?.getData('text/plain').trim() ?? ''
  // A pasted manifest may contain a link, so only accept text that consists of the link alone.
  if (isInField || text === '' || /\s/.test(text) || useMode.getState().embed) return
  const { parsePastedLink, openLink } = await import('../../ui/page/frame/pasted-link.ts')
  const address = parsePastedLink(text)
  if (address !== null) openLink(address)
}

declare global {
  interface DataTransferItem {
    /** Only Chromium has this. */
    getAsFileSystemHandle?(): Promise<FileSystemHandle | null>
  }
}

/** On a `file:` page, Chromium can't read a `FileSystemEntry`. It can read a `File`, and a folder's handle. */
async function takeItem(item: DataTransferItem): Promise<DroppedItem | null> {
  const entry = item.webkitGetAsEntry()
  if (entry?.isDirectory !== true) return item.getAsFile()
  return (window.location.protocol === 'file:' ? await item.getAsFileSystemHandle?.() : null) ?? entry
}

export function installDropHandlers(): void {
  document.addEventListener('paste', handlePaste)
  document.addEventListener('dragover', (event) => {
    if (!shouldAcceptDrop(event)) return
    event.preventDefault()
    useDrag.setState({ isOver: true })
  })
  document.addEventListener('dragleave', ({ relatedTarget }) => {
    const hasLeftWindow = relatedTarget === null
    if (hasLeftWindow) useDrag.setState({ isOver: false })
  })
  document.addEventListener('drop', (event) => {
    useDrag.setState({ isOver: false })
    if (!shouldAcceptDrop(event)) return
    event.preventDefault()
    // The browser clears `dataTransfer.items` when this handler returns.
    const items = [...(event.dataTransfer?.items ?? [])]
    const dropped = Promise.all(items.map(takeItem))
    import('./import-files.ts').then(({ importDroppedFiles }) => importDroppedFiles(dropped))
  })
}
