// What the room of a close-up allows.

import { createContext, use } from 'react'
import type { Size } from '../../design/use-size.ts'
import type { MarkSize } from '../../marks/marks.tsx'
import { clamp } from '../../marks/paths.ts'

export interface Room {
  /** The size of the smallest text, in pixels. It is one em of the picture. */
  readonly letter: number
  /** In em. */
  readonly width: number
  /** As on a phone: marks lose their glosses. */
  readonly isNarrow: boolean
  /** As above a long output, or in a task: marks lose their spare height. */
  readonly isLow: boolean
  readonly clients: MarkSize
}

/** A laptop's stage has so many em. A picture with few marks has fewer and larger ones. */
const USUAL = { dense: { width: 64, height: 33 }, sparse: { width: 56, height: 29.5 } }
const LETTER = { least: 12, inClass: 16, most: 22 }
const NARROW = 44
/** Words wrap more often in a narrow room, so it is low sooner. */
const LOW = { usual: 27, narrow: 33 }

export function roomOf({ width, height }: Size, isPresent: boolean, isAboutClients: boolean): Room {
  const usual = USUAL[isAboutClients ? 'sparse' : 'dense']
  const fitting = Math.floor(Math.min(width / usual.width, height / usual.height))
  const letter = clamp(fitting, isPresent ? LETTER.inClass : LETTER.least, LETTER.most)
  const isNarrow = width / letter < NARROW
  const isLow = height / letter < (isNarrow ? LOW.narrow : LOW.usual)
  return {
    letter,
    width: width / letter,
    isNarrow,
    isLow,
    clients: isAboutClients && !isNarrow && !isLow ? 'large' : 'medium',
  }
}

export const RoomContext = createContext<Room>(roomOf({ width: 954, height: 600 }, false, false))

export const useRoom = (): Room => use(RoomContext)
