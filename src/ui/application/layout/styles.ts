// The styles of large marks, and how each shares the width out among gates, labels, heads and columns.

import { clamp } from '../../marks/paths.ts'
import type { BandFrame } from './bands.ts'
import { bandsOf } from './bands.ts'
import type { ColumnPlan } from './columns.ts'
import { pitchFor, widthOfColumns } from './columns.ts'
import type { Size } from './grid.ts'
import { sum } from './grid.ts'
import type { Line, Outline } from './lines.ts'
import { boldWidth } from './names.ts'
import type { Scene } from './scene.ts'

/** Pairs are the least and the most. */
export const SIZES = {
  large: {
    card: { height: 66, titleSize: 17, textSize: 14, vitalHeight: 42, drop: 15 },
    gate: { titleSize: 25, textSize: 14 },
    label: { height: 72, fontSizes: [17, 26], widths: [112, 190], padding: 34 },
    gateWidths: [176, 270],
    headWidths: [130, 220],
    pitches: [120, 188],
    gaps: [12, 70],
    track: 18,
    edge: 16,
  },
  medium: {
    card: { height: 44, titleSize: 13, textSize: 12, vitalHeight: 22, drop: 10 },
    gate: { titleSize: 15, textSize: 12 },
    label: { height: 48, fontSizes: [12, 18], widths: [62, 150], padding: 16 },
    gateWidths: [128, 210],
    headWidths: [84, 190],
    pitches: [54, 160],
    gaps: [6, 40],
    track: 9,
    edge: 6,
  },
  /** For a phone. Its words are those of `medium`. */
  tight: {
    card: { height: 40, titleSize: 13, textSize: 12, vitalHeight: 22, drop: 8 },
    gate: { titleSize: 13, textSize: 12 },
    label: { height: 44, fontSizes: [12, 15], widths: [58, 90], padding: 12 },
    gateWidths: [112, 150],
    headWidths: [80, 130],
    pitches: [50, 130],
    gaps: [4, 20],
    track: 7,
    edge: 3,
  },
} as const

export interface Style extends Pick<BandFrame, 'cards' | 'sets' | 'hasClients'> {
  readonly size: keyof typeof SIZES
  /** False: entrances are only named in the head, and policies only when a row is unfolded. */
  readonly isGated: boolean
}

export const sizeOf = ({ size }: Style): Size => (size === 'tight' ? 'medium' : size)

/** True if the line's label has to name its namespace. */
export const isAbroad = ({ namespace, members }: Line, { lines }: Outline): boolean =>
  namespace !== 'default' &&
  members[0]?.workload.kind !== 'Container' &&
  lines.some((other) => other.namespace !== namespace)

/** Each part gets its least width, and then they take turns with what is left. Null: the least widths don't fit. */
export function widthsOf(scene: Scene, outline: Outline, plan: ColumnPlan, style: Style, room: number) {
  const { card, label, gateWidths, headWidths, pitches, edge } = SIZES[style.size]
  const members = outline.lines.flatMap((line) => line.members)
  const needsHead = members.some(
    (one) => bandsOf(one, style.sets)[0]?.set != null || one.workload.quota !== null,
  )
  const { isGated } = style
  const names = outline.lines.flatMap((line) => [
    boldWidth(line.name, label.fontSizes[1]),
    boldWidth(line.service === null ? (line.members[0]?.workload.kind ?? '') : '', card.textSize),
    isAbroad(line, outline) ? boldWidth(scene.texts.namespace(line.namespace), card.textSize) : 0,
  ])
  const wanted = clamp(Math.max(0, ...names) + label.padding, label.widths[0], label.widths[1])
  const widths = {
    label: label.widths[0],
    gate: isGated ? gateWidths[0] : 0,
    head: needsHead ? headWidths[0] : 0,
  } as Record<'label' | 'gate' | 'head', number>
  const gaps = (isGated ? 2 * edge + 4 : 0) + edge + 8
  const left = (pitch: number): number =>
    room - gaps - sum(Object.values(widths)) - widthOfColumns(plan, pitch, false)
  if (left(pitches[0]) < 0) return null
  const grow = (part: keyof typeof widths, to: number, pitch: number): void => {
    widths[part] += clamp(to - widths[part], 0, Math.max(0, left(pitch)))
  }
  const fair = (pitches[0] + pitches[1]) / 2 + (scene.hasVitals ? 70 : 0)
  // A bare Pod has nothing to say on its line.
  const wantsHead = members.some(({ workload }) => workload.kind !== 'Pod')
  grow('label', Math.min(wanted, label.widths[0] + 24), pitches[0] + (scene.hasVitals ? 26 : edge))
  if (isGated) grow('gate', gateWidths[0] + 30, pitches[0] + 16)
  grow('label', wanted, fair - 14)
  if (needsHead || (wantsHead && left(fair) >= headWidths[0])) grow('head', headWidths[1] - 50, fair)
  if (isGated) grow('gate', gateWidths[1], fair + 14)
  const pitch = pitchFor(
    plan,
    left(0) + widthOfColumns(plan, 0, false),
    [pitches[0], pitches[1] + (scene.hasVitals ? 60 : 0)],
    false,
  )
  if (widths.head > 0) grow('head', headWidths[1] + 80, pitch)
  return { ...widths, pitch, columnsWidth: widthOfColumns(plan, pitch, false) }
}
