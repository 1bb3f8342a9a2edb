// Restores the timelines that `save-timelines.ts` has serialized. They stay dormant: the actions of one are
// validated and replayed only when the user opens it.

import * as z from 'zod/mini'
import type { Practice } from '../../features/practice/model/practice.ts'
import type { PracticeAction } from '../../features/practice/model/record.ts'
import { practiceAction } from '../../features/practice/model/record.ts'
import type { SessionCommand, StampedCommand } from '../../session/commands/commands.ts'
import { branchNumberOf } from '../../session/history/branch.ts'
import { hasProtoMember } from '../../session/input/basic-schemas.ts'
import { CommandError } from '../../session/input/command-error.ts'
import { LIMITS } from '../../session/input/limits.ts'
import type { ReplayReport } from '../../session/protocol/replay-report.ts'
import type { DormantBranch, SavedBranches, Session } from '../../session/session.ts'
import { stampedCommand } from '../../session/share-links/read-link.ts'
import { replay } from '../../session/share-links/replay.ts'
import { parseJson } from '../../simulator/json.ts'

const branchId = z.string().check(z.regex(/^(?:main|branch-\d{1,9})$/))

const identity = z
  .strictObject({
    id: branchId,
    parent: z.nullable(branchId),
    forkedAt: z.number(),
    label: z.string(),
    omittedCommand: z.nullable(stampedCommand.shape.command as z.ZodMiniType<SessionCommand>),
  })
  // A parent is older than its child, which rules out cycles.
  .check(z.refine(({ id, parent }) => parent === null || branchNumberOf(parent) < branchNumberOf(id)))

const savedTimelines = z.strictObject({
  current: identity,
  others: z.array(
    z.strictObject({
      identity,
      title: z.strictObject({ en: z.string(), 'zh-CN': z.string() }),
      viewedUntil: z.number(),
      leftScriptAt: z.nullable(z.number()),
      digest: z.string(),
      actions: z.array(z.int()),
    }),
  ),
  actions: z.array(z.string()),
})

/** Unlike those of a link, these times aren't relative to the cluster's boot. */
const sessionAction = z.extend(stampedCommand, { at: z.number() })

const createDamageError = (): CommandError =>
  new CommandError('BadHistory', {
    en: 'a saved timeline is damaged or too long',
    'zh-CN': '保存的时间线已损坏或过长',
  })

function parse<T>(schema: z.ZodMiniType<T>, json: string): T {
  const value = parseJson(json)
  const result = schema.safeParse(value)
  if (hasProtoMember(value) || !result.success) throw createDamageError()
  return result.data
}

/** @throws CommandError if the text is damaged */
export function readTimelines(text: string): SavedBranches {
  const { current, others, actions } = parse(savedTimelines, text)
  return {
    current,
    others: others.map((branch) => ({
      ...branch,
      actions: branch.actions.map((index) => actions[index] ?? ''),
    })),
  }
}

/**
 * Simulates a dormant branch, and makes it the current one.
 * @throws CommandError if its actions are damaged, in which case the session is unchanged
 */
export function openTimeline(
  session: Session,
  practice: Practice | null,
  dormant: DormantBranch,
): ReplayReport {
  const { viewedUntil: cursor, digest } = dormant
  const schema = practice === null ? sessionAction : practiceAction
  const actions = dormant.actions.map((json) => parse<{ readonly at: number }>(schema, json))
  if (cursor - session.bootedAt > LIMITS.historyMicros || actions.some(({ at }) => at > cursor))
    throw createDamageError()
  session.beginDormantBranch(dormant)
  if (practice !== null)
    return practice.replay({
      acts: actions as PracticeAction[],
      cursor,
      digest,
      seed: session.seed,
      page: practice.page,
    })
  // A challenge in progress must not grade the history of an earlier attempt.
  const { onChange } = session.lesson
  session.lesson.onChange = null
  const log = replay(session, actions as StampedCommand[], cursor)
  session.lesson.onChange = onChange
  return log.report(digest, cursor)
}
