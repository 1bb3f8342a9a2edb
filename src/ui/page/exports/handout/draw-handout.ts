// Draws the figures of a handout. The backend shows each row in a fork of the session, which leaves the user's
// position and history untouched.

import type { Handout } from '../../../../session/protocol/handout.ts'
import { LANGUAGES } from '../../../../simulator/localized-text.ts'
import { call } from '../../../store/backend.ts'
import { useView, waitForView } from '../../../store/view.ts'
import { drawArchitecture, stackDrawings } from '../draw-view.tsx'
import type { KeyEntry } from '../figure-key.tsx'
import { listKeyEntries, mergeKeyEntries } from '../figure-key.tsx'

export interface DrawnHandout extends Handout {
  /** One for each row. */
  readonly figures: readonly SVGElement[]
  readonly keyEntries: readonly KeyEntry[]
}

const isCaption = (key: string, value: unknown): value is string =>
  typeof value === 'string' && (LANGUAGES as readonly string[]).includes(key)

async function redactCaptions(handout: Handout): Promise<Handout> {
  const texts: string[] = []
  const json = JSON.stringify(handout, (key, value: unknown) => {
    if (isCaption(key, value)) texts.push(value)
    return value
  })
  const redacted = await call('redactTexts', texts)
  return JSON.parse(json, (key, value: unknown) =>
    isCaption(key, value) ? redacted[texts.indexOf(value)] : value,
  ) as Handout
}

async function showRow(index: number): Promise<void> {
  const { frameCount } = useView.getState()
  const at = await call('showHandoutRow', index)
  await waitForView((view) => view.frameCount > frameCount && view.clock.now === at)
}

/**
 * @param onProgress called before each figure, with its number from 1
 * @throws if the backend refuses, or with the signal's reason once it is aborted
 */
export async function drawHandout(
  signal: AbortSignal,
  onProgress: (number: number, count: number) => void,
): Promise<DrawnHandout> {
  const figures: SVGElement[] = []
  const keyEntries: KeyEntry[] = []
  try {
    const handout = await redactCaptions(await call('openHandout'))
    for (const index of handout.rows.keys()) {
      signal.throwIfAborted()
      onProgress(index + 1, handout.rows.length)
      await showRow(index)
      const drawing = await drawArchitecture('handout')
      figures.push(stackDrawings([drawing], 'none'))
      keyEntries.push(...listKeyEntries(drawing.sources))
    }
    return { ...handout, figures, keyEntries: mergeKeyEntries(keyEntries) }
  } finally {
    await call('closeHandout')
  }
}
