// Drags files from the disk through the DevTools protocol, so that the page gets trusted events.

import type { Page } from '@playwright/test'

/** Drops files or folders from the disk on the page, as the operating system would. */
export async function dropFromDisk(page: Page, ...paths: string[]): Promise<void> {
  const devTools = await page.context().newCDPSession(page)
  const data = { items: [], files: paths, dragOperationsMask: 1 }
  for (const type of ['dragEnter', 'dragOver', 'drop'] as const)
    await devTools.send('Input.dispatchDragEvent', { type, x: 300, y: 300, data })
  await devTools.detach()
}
