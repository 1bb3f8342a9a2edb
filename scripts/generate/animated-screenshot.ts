// Makes the READMEs' GIF of a Pod's creation, with one frame for each of the 13 steps.
import { writeFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import gifenc from 'gifenc'
import { PNG } from 'pngjs'

const { applyPalette, GIFEncoder, quantize } = gifenc

const STEP_COUNT = 13
/** Time to read a step's heading and to find its arrow. */
const FRAME_MILLIS = 3_000
/** Time for a step's lazily loaded close-up to appear. */
const SETTLE_MILLIS = 2_000
/** A GIF palette has 256 entries. One is reserved for the transparency that marks unchanged pixels. */
const PALETTE_SIZE = 255
/** The GIF disposal method that leaves a frame visible under the next one. */
const DO_NOT_DISPOSE = 1

/** @param page shows the start page */
export async function saveStepsGif(page: Page, file: string): Promise<void> {
  await page.locator('[data-start-action="create"]').click()
  await page.mouse.move(0, 0)
  await page.locator('.caption-bar[data-status="running"]').waitFor()
  const frames: PNG[] = []
  for (let step = 1; step <= STEP_COUNT; step++) {
    await page.evaluate(`window.vitrine.seek('${step}')`)
    await page.waitForTimeout(SETTLE_MILLIS)
    frames.push(PNG.sync.read(await page.screenshot({ animations: 'disabled' })))
  }
  writeFileSync(file, encodeGif(frames))
}

/** Stores only the pixels of each frame that differ from the previous frame. */
function encodeGif(frames: readonly PNG[]): Uint8Array {
  const gif = GIFEncoder()
  const palette = quantize(new Uint8Array(Buffer.concat(frames.map(({ data }) => data))), PALETTE_SIZE)
  const transparentIndex = palette.length
  const colors = [...palette, [0, 0, 0]]
  let lastFrame: Uint8Array | null = null
  for (const { width, height, data } of frames) {
    const indexedPixels = applyPalette(new Uint8Array(data), palette)
    const previous = lastFrame
    const delta =
      previous === null
        ? indexedPixels
        : indexedPixels.map((color, offset) => (color === previous[offset] ? transparentIndex : color))
    gif.writeFrame(delta, width, height, {
      ...(previous === null ? { palette: colors } : { transparent: true, transparentIndex }),
      delay: FRAME_MILLIS,
      dispose: DO_NOT_DISPOSE,
    })
    lastFrame = indexedPixels
  }
  gif.finish()
  return gif.bytes()
}
