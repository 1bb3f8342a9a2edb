// Compresses share links that would otherwise be too long. A session that still doesn't fit in a link is
// saved as a history file, which holds the same JSON. This is a separate module because few sessions need it.

import { deflateSync } from 'fflate'
import { decompress, SizeBudget } from '../../linux/encodings/decompress.ts'
import { CommandError } from '../input/command-error.ts'
import { LIMITS } from '../input/limits.ts'
import { HISTORY_FILE_PREFIX } from '../protocol/calls.ts'
import type { Scenario } from '../scenarios/scenario.ts'
import type { Session } from '../session.ts'
import { fromBase64Url, toBase64Url } from '../shared/records/base64url.ts'
import { readLink } from './read-link.ts'
import type { SharedSession } from './write-link.ts'
import { COMPRESSED_LINK_PREFIX, stringifyLink } from './write-link.ts'

const compress = (bytes: Uint8Array): string =>
  COMPRESSED_LINK_PREFIX + toBase64Url(deflateSync(bytes, { level: 9 }))

const toHours = (micros: number): number => Math.round(micros / 3_600_000_000)

const linkTooLongError = (description: string, chinese: string, limit: number): CommandError =>
  new CommandError('LongLink', {
    en: `the link would ${description}, but the limit is ${limit}: share a file instead`,
    'zh-CN': `链接将包含 ${chinese}，而上限是 ${limit}：请改用文件`,
  })

function checkLinkLength(link: string): string {
  if (link.length > LIMITS.link)
    throw linkTooLongError(`have ${link.length} characters`, `${link.length} 个字符`, LIMITS.link)
  return link
}

/** Throws `CommandError` if the session has too many commands for a link, or has run for too long. */
export function checkSessionSize({ actions, cursor, bootedAt }: Session): void {
  const [count, durationHours] = [actions.length, toHours(cursor - bootedAt)]
  if (count > LIMITS.linkCommands)
    throw linkTooLongError(`repeat ${count} commands`, `${count} 个操作`, LIMITS.linkCommands)
  if (cursor - bootedAt > LIMITS.linkMicros)
    throw linkTooLongError(
      `repeat ${durationHours} hours`,
      `${durationHours} 小时`,
      toHours(LIMITS.linkMicros),
    )
}

/** Throws `CommandError` if the link exceeds the limits that are enforced when it is opened. */
export function compressLink(session: Session, link: string): string {
  checkSessionSize(session)
  const bytes = fromBase64Url(link)
  if (bytes.length > LIMITS.file)
    throw linkTooLongError(`hold ${bytes.length} bytes`, `${bytes.length} 个字节`, LIMITS.file)
  return checkLinkLength(compress(bytes))
}

/**
 * Creates a link to the first step of a lesson. It has no digest, because there is nothing to replay. Throws
 * like `compressLink`.
 */
export function createLessonLink({ name, seed }: Scenario, file: string): string {
  // The first step (`beat`) of a lesson that the learner has neither finished (`over`) nor left (`away`,
  // `left`).
  const lesson = { beat: 1, over: false, away: false, left: null, challenge: null }
  const link: SharedSession = { scenario: name, seed, cursor: 0, commands: [], lesson, file }
  return checkLinkLength(compress(new TextEncoder().encode(stringifyLink(link))))
}

/** @param sessionJson a `SharedSession` serialized as JSON */
export const formatHistoryFile = (sessionJson: string): string => `${HISTORY_FILE_PREFIX}${sessionJson}}
`

/**
 * Converts the contents of a history file to a link. Returns null if the link would be too large or invalid.
 */
export function historyToLink(history: string): string | null {
  const bytes = new TextEncoder().encode(history.slice(HISTORY_FILE_PREFIX.length, history.lastIndexOf('}')))
  if (bytes.length > LIMITS.file) return null
  const link = compress(bytes)
  try {
    readCompressedLink(link)
    return link
  } catch (error) {
    if (error instanceof CommandError) return null
    throw error
  }
}

/** Throws `CommandError` if the link is malformed. */
export const readCompressedLink = (link: string): SharedSession =>
  readLink(link, () =>
    decompress(
      'deflate',
      fromBase64Url(link.slice(COMPRESSED_LINK_PREFIX.length)),
      new SizeBudget(LIMITS.file),
    ),
  )
