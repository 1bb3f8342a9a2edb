// Packs links that would otherwise be too long. Few links need this code.
import { deflateSync, inflateSync } from 'fflate'
import { CommandError } from '../input/command-error.ts'
import { LIMITS } from '../input/limits.ts'
import type { Session } from '../session.ts'
import { readLink } from './read-link.ts'
import type { SharedSession } from './write-link.ts'
import { fromBase64, PACKED, toBase64 } from './write-link.ts'

/** Throws `CommandError` if no page would open the link. */
export function packed({ actions, cursor, began }: Session, link: string): string {
  const short = PACKED + toBase64(deflateSync(fromBase64(link), { level: 9 }))
  const hours = (micros: number): number => Math.round(micros / 3_600_000_000)
  const sizes = [
    [actions.length, LIMITS.linkCommands, `repeat ${actions.length} commands`],
    [cursor - began, LIMITS.linkMicros, `repeat ${hours(cursor - began)} hours`],
    [short.length, LIMITS.link, `have ${short.length} characters`],
  ] as const
  for (const [size, most, would] of sizes)
    if (size > most) {
      const limit = most === LIMITS.linkMicros ? hours(most) : most
      const message = `the link would ${would}, and ${limit} is the most: hand out a file instead`
      throw new CommandError('LongLink', message)
    }
  return short
}

/** Throws `CommandError` as `readShared` does. */
export const readPacked = (link: string): SharedSession =>
  // A small text can hold a huge one, and what goes beyond the limit is cut off.
  readLink(link, () =>
    inflateSync(fromBase64(link.slice(PACKED.length)), { out: new Uint8Array(LIMITS.file) }),
  )
