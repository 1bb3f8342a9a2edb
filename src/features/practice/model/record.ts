// Encodes a learner's actions in an exercise as text for a share link. A record contains no outcomes. The
// browser that opens the link replays the actions, so a claimed result never has to be trusted.

import { deflateSync, strFromU8, strToU8 } from 'fflate'
import * as z from 'zod/mini'
import { decompress, SizeBudget } from '../../../linux/encodings/decompress.ts'
import type { SessionCommand } from '../../../session/commands/commands.ts'
import { hasProtoMember, intInRange } from '../../../session/input/basic-schemas.ts'
import { CommandError } from '../../../session/input/command-error.ts'
import { LIMITS } from '../../../session/input/limits.ts'
import { originFields, userCommand } from '../../../session/share-links/read-link.ts'
import { fromBase64Url, toBase64Url } from '../../../session/share-links/write-link.ts'

/** `at` is in microseconds of virtual time. `open` and `check` are page numbers. */
export type PracticeAction = { readonly at: number } & (
  | { readonly command: SessionCommand }
  | { readonly open: number }
  | { readonly check: number }
)

export interface PracticeRecord {
  /** The digest of the history before `cursor`. Old records have none. */
  readonly digest?: string | undefined
  readonly seed: number
  /** The time at which the learner stopped. */
  readonly cursor: number
  /** The page that was open at `cursor`. Absent in older records. */
  readonly page?: number | undefined
  /** The learner's actions. The abbreviated key is part of the link format. */
  readonly acts: readonly PracticeAction[]
}

const MAX_UINT32 = 2 ** 32 - 1

const timeSchema = intInRange(0, LIMITS.linkMicros)
const pageSchema = intInRange(0, LIMITS.exerciseSteps + 1)

export const practiceAction = z.union([
  z.strictObject({ at: timeSchema, command: userCommand }),
  z.strictObject({ at: timeSchema, open: pageSchema }),
  z.strictObject({ at: timeSchema, check: pageSchema }),
])

const schema = z.strictObject({
  ...originFields,
  /**
   * A hash of the exercise's scripts in old records. It is ignored, because the digest covers the scripts
   * that ran.
   */
  scripts: z.optional(z.int()),
  seed: intInRange(0, MAX_UINT32),
  cursor: timeSchema,
  page: z.optional(pageSchema),
  acts: z.array(practiceAction).check(z.maxLength(LIMITS.linkCommands)),
})

export const encodeRecord = (record: PracticeRecord): string =>
  toBase64Url(deflateSync(strToU8(JSON.stringify(record)), { level: 9 }))

/** Like `encodeRecord`, but returns null if the record is too long or too large to be opened again. */
export function encodeRecordWithinLimits(record: PracticeRecord): string | null {
  if (record.cursor > LIMITS.linkMicros || record.acts.length > LIMITS.linkCommands) return null
  // Repeated saves of a file compress well, so a short text can still exceed the limit of `parse`.
  if (strToU8(JSON.stringify(record)).length > LIMITS.file) return null
  const text = encodeRecord(record)
  return text.length > LIMITS.link ? null : text
}

/** @throws CommandError if the text is corrupt */
export const decodeRecord = (text: string): PracticeRecord => parse(text) as PracticeRecord

/** Returns the typed command lines, which are available even if the record can't be replayed. */
export const extractTypedLines = (text: string): readonly { readonly at: number; readonly line: string }[] =>
  parse(text).acts.flatMap((action) =>
    'command' in action && action.command.do === 'kubectl'
      ? [{ at: action.at, line: action.command.line }]
      : [],
  )

function parse(text: string): z.infer<typeof schema> {
  const badLinkError = (reason: string): CommandError =>
    new CommandError('BadLink', {
      en: `this result is damaged (${reason}); ask the sender to resend it`,
      'zh-CN': `这份成绩不完整或已损坏（${reason}），请对方重新发送`,
    })
  let value: unknown
  try {
    value = JSON.parse(strFromU8(decompress('deflate', fromBase64Url(text), new SizeBudget(LIMITS.file))))
  } catch (error) {
    throw badLinkError(error instanceof RangeError ? error.message : 'it cannot be decoded')
  }
  if (hasProtoMember(value)) throw badLinkError('it contains a "__proto__" key')
  const result = schema.safeParse(value)
  if (result.success) return result.data
  throw badLinkError(result.error.issues[0]?.path.join('.') ?? 'invalid format')
}
