// Lays out the Application view: a Service is a line, a node is a column, and a Pod sits where they cross. Pure. It tries the
// largest marks first, and takes the first style that fits the space.

import { clamp } from '../../marks/paths.ts'
import { planColumns } from './columns.ts'
import { hasGates } from './gates.ts'
import type { Grid, Size } from './grid.ts'
import { layOutLarge } from './large-marks.ts'
import type { Outline } from './lines.ts'
import { itemsOf, outlineOf } from './lines.ts'
import type { Scene } from './scene.ts'
import { layOutSmall } from './small-marks.ts'
import type { Style } from './styles.ts'
import { sizeOf } from './styles.ts'

/** Outside a lesson, more lines or nodes get small marks. */
const MAX_LARGE = 4
const SMALLEST_TEXT: Readonly<Record<Size, number>> = { large: 14, medium: 12, small: 12 }
const PRESENT_TEXT = 16
/** In a larger space everything is magnified. */
const USUAL = { width: 956, height: 440 }
const MAX_SCALE: Readonly<Record<Size, number>> = { large: 1.6, medium: 1.4, small: 1.2 }

function scaleOf({ width, height, isPresent, direction }: Scene, size: Size): number {
  const fitting = Math.min(width / USUAL.width, height / (USUAL.height * (direction === null ? 1 : 1.45)))
  const least = isPresent ? PRESENT_TEXT / SMALLEST_TEXT[size] : 1
  return clamp(fitting, least, Math.max(least, MAX_SCALE[size]))
}

const scaled = (scene: Scene, scale: number): Scene => ({
  ...scene,
  width: Math.floor(scene.width / scale),
  height: Math.floor(scene.height / scale),
})

function stylesOf({ direction }: Scene, needsGates: boolean): readonly Style[] {
  const sets =
    direction === null
      ? (['rolling', 'none'] as const)
      : direction.hasReplicaSets
        ? (['all'] as const)
        : (['none'] as const)
  const sizes: readonly Style['size'][] = [
    'large',
    'medium',
    ...(direction === null ? [] : (['tight'] as const)),
  ]
  const gates = needsGates && direction === null ? [true, false] : [needsGates]
  return gates.flatMap((isGated) =>
    sizes.flatMap((size) =>
      sets.flatMap((each) =>
        [2, 1].flatMap((cards) =>
          (size === 'tight' ? [false] : [true, false]).map((hasClients) => ({
            size,
            cards,
            sets: each,
            isGated,
            hasClients,
          })),
        ),
      ),
    ),
  )
}

/** Only large marks have gates, bands, vitals and Docker's side. A lesson about one of them scrolls before it takes small marks. */
const teachesLargeParts = ({ direction, hasVitals }: Scene, outline: Outline): boolean =>
  hasGates(outline) ||
  hasVitals ||
  direction?.hasReplicaSets === true ||
  Object.keys(direction?.parts ?? {}).length > 0

export function layOut(scene: Scene): Grid {
  const outline = outlineOf(scene)
  const plan = planColumns(scene, outline.lines)
  const lineOf = Object.fromEntries([
    ...scene.application.services.map(({ id, key }) => [id, outline.lineOf.get(key)?.key ?? '']),
    ...outline.lines.flatMap((line) => itemsOf(line).map(({ id }) => [id, line.key])),
  ])
  const isFew =
    Math.max(outline.lines.length, scene.application.workloads.length, plan.nodes.length) <= MAX_LARGE
  const styles = scene.direction !== null || isFew ? stylesOf(scene, hasGates(outline)) : []
  const staysLarge = scene.direction !== null && (isFew || teachesLargeParts(scene, outline))
  for (const [index, style] of styles.entries()) {
    const scale = scaleOf(scene, sizeOf(style))
    const inUnits = scaled(scene, scale)
    // An unfolded row may scroll, so that a click never changes the size of the marks.
    const closed = layOutLarge({ ...inUnits, opened: null }, outline, plan, style)
    const isLast = staysLarge && index === styles.length - 1
    if (closed === null || (!isLast && closed.headHeight + closed.bodyHeight > inUnits.height)) continue
    const opened = scene.opened === null ? null : layOutLarge(inUnits, outline, plan, style)
    return { ...(opened ?? closed), scale, lineOf }
  }
  const scale = scaleOf(scene, 'small')
  return { ...layOutSmall(scaled(scene, scale), outline, plan), scale, lineOf }
}
