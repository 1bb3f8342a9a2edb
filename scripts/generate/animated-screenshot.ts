// Records a GIF of the start page for the READMEs: a node is powered off, and the cluster recovers.
import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import type { Page } from '@playwright/test'
import gifenc from 'gifenc'
import { PNG } from 'pngjs'

const { applyPalette, GIFEncoder, quantize } = gifenc

/** The playback speed multiplier. */
const SPEED = 1.5
const FRAMES_PER_SECOND = 8
/** The last frame summarizes the recovery, so it stays long enough to be read. */
const LAST_FRAME_SECONDS = 5
/** A GIF palette has 256 entries. One is reserved for the transparency that marks unchanged pixels. */
const PALETTE_SIZE = 255
const MAX_PALETTE_SAMPLES = 12
/** The GIF disposal method that leaves a frame visible under the next one. */
const DO_NOT_DISPOSE = 1
const BYTES_PER_PIXEL = 4

interface Frame {
  /** In seconds. */
  readonly at: number
  readonly png: Buffer
}

interface Bitmap {
  readonly width: number
  readonly height: number
  /** RGBA, row by row. */
  readonly pixels: Uint8Array
}

/**
 * Clicks through the demo as a user would. The selectors use no translated text, so they work in both
 * languages.
 */
async function runDemo(page: Page): Promise<void> {
  await page.waitForTimeout(2_000)
  await page.locator('[data-start-action="node"]').click()
  await page.mouse.move(0, 0)
  await page.locator('.caption-bar[data-status="running"]').waitFor()
  await page.evaluate(`window.vitrine.play(${SPEED})`)
  await page.locator('.caption-bar[data-status="over"]').waitFor({ timeout: 180_000 })
  // Let the figure's transitions end.
  await page.waitForTimeout(1_000)
}

/** @param page shows the start page */
export async function recordStartPageGif(page: Page, file: string): Promise<void> {
  await page.evaluate('window.vitrine.ready')
  const box = await page.locator('.live-figure').boundingBox()
  if (box === null) throw new Error('The start page has no figure.')
  const client = await page.context().newCDPSession(page)
  const frames: Frame[] = []
  client.on('Page.screencastFrame', ({ data, metadata, sessionId }) => {
    frames.push({ at: metadata.timestamp ?? 0, png: Buffer.from(data, 'base64') })
    // The page may be closed by now.
    client.send('Page.screencastFrameAck', { sessionId }).catch(() => undefined)
  })
  await client.send('Page.startScreencast', { format: 'png' })
  await runDemo(page)
  await client.send('Page.stopScreencast')
  const start = frames[0]?.at ?? 0
  const end = (frames.at(-1)?.at ?? 0) + LAST_FRAME_SECONDS
  const sampleTimes = Array.from(
    { length: Math.ceil((end - start) * FRAMES_PER_SECOND) },
    (_, index) => start + index / FRAMES_PER_SECOND,
  )
  const bitmaps = sampleTimes.flatMap((at) => {
    const frame = frames.findLast((candidate) => candidate.at <= at) ?? frames[0]
    return frame === undefined ? [] : [crop(frame.png, box)]
  })
  mkdirSync(dirname(file), { recursive: true })
  writeFileSync(file, encodeGif(bitmaps))
}

function crop(
  png: Buffer,
  { x, y, width, height }: { x: number; y: number; width: number; height: number },
): Bitmap {
  const image = PNG.sync.read(png)
  const left = Math.round(x)
  const top = Math.round(y)
  const cropWidth = Math.round(width)
  const cropHeight = Math.round(height)
  const rowBytes = cropWidth * BYTES_PER_PIXEL
  const pixels = new Uint8Array(rowBytes * cropHeight)
  for (let row = 0; row < cropHeight; row++) {
    const offset = ((top + row) * image.width + left) * BYTES_PER_PIXEL
    pixels.set(image.data.subarray(offset, offset + rowBytes), row * rowBytes)
  }
  return { width: cropWidth, height: cropHeight, pixels }
}

/** Stores only the pixels of each frame that differ from the previous frame. */
function encodeGif(bitmaps: readonly Bitmap[]): Uint8Array {
  const gif = GIFEncoder()
  if (bitmaps.length === 0) throw new Error('Nothing was recorded.')
  // Different colors appear at different times, so the palette is built from frames across the whole
  // recording.
  const sampleInterval = Math.ceil(bitmaps.length / MAX_PALETTE_SAMPLES)
  const samples = bitmaps.filter((_bitmap, index) => index % sampleInterval === 0)
  const palette = quantize(new Uint8Array(Buffer.concat(samples.map(({ pixels }) => pixels))), PALETTE_SIZE)
  const transparentIndex = palette.length
  const colors = [...palette, [0, 0, 0]]
  let lastFrame: Uint8Array | null = null
  for (const { width, height, pixels } of bitmaps) {
    const indexedPixels = applyPalette(pixels, palette)
    const previous = lastFrame
    const delta =
      previous === null
        ? indexedPixels
        : indexedPixels.map((color, offset) => (color === previous[offset] ? transparentIndex : color))
    gif.writeFrame(delta, width, height, {
      ...(previous === null ? { palette: colors } : { transparent: true, transparentIndex }),
      delay: 1000 / FRAMES_PER_SECOND,
      dispose: DO_NOT_DISPOSE,
    })
    lastFrame = indexedPixels
  }
  gif.finish()
  return gif.bytes()
}
