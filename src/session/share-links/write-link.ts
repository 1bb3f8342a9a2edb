// Encodes a session's commands and cursor position as a share link. A link contains no state snapshot,
// because any code change would invalidate the snapshot. Opening a link replays the commands, and the digest
// shows whether they produced the same history.

import type { MachineOptions } from '../../cluster/api/machine-options.ts'
import type { StampedCommand } from '../commands/commands.ts'
import type { CONTROL_PLANE_SIZES, EtcdSize } from '../input/limits.ts'
import { LIMITS } from '../input/limits.ts'
import type { LessonPosition } from '../protocol/lesson-view.ts'
import type { Session } from '../session.ts'
import { toBase64Url } from '../shared/records/base64url.ts'
import { toRecord } from '../shared/records/record-format.ts'

/** The prefix of compressed links; see `compressed-link.ts`. */
export const COMPRESSED_LINK_PREFIX = '~'

/** The version of `linkFormat`. It stands here, because writing a link doesn't load the schema. */
export const LINK_VERSION = 1

export const stringifyLink = (link: object): string =>
  JSON.stringify(toRecord({ version: LINK_VERSION }, link))

/** The step of a walkthrough at which a link opens. */
export interface WalkthroughPosition {
  /** The cursor, in microseconds since the cluster's boot. The link's own cursor is the end of its history. */
  readonly at: number
  readonly showsCreation: boolean
  readonly showsEveryMessage?: boolean | undefined
  /** The step's ID in the story of a node's switch, where two steps can have the same time. */
  readonly nodeStep?: string | undefined
  /** Absent in a planned walkthrough, which depends only on the time. */
  readonly command?: {
    readonly seq: number
    /** The step's ID, or null for the last frame. */
    readonly step: string | null
    /** The UID of the Pod whose creation is open. */
    readonly pod: string | null
  }
}

export interface SharedSession {
  /** See `digestBefore`. Without it, the replay can't be compared with the original. */
  readonly digest?: string
  readonly scenario: string
  readonly seed: number
  /** The cluster's size, if it differs from the scenario's. */
  readonly nodes?: number
  readonly etcd?: EtcdSize
  /** The number of control plane nodes. */
  readonly masters?: (typeof CONTROL_PLANE_SIZES)[number]
  readonly machines?: MachineOptions
  /** Replaces the scenario's. If it is absent, the nodes are identical. */
  readonly nodeCpus?: number[] | undefined
  readonly cursor: number
  readonly commands: readonly StampedCommand[]
  /** The learner's position in the lesson. Absent if the scenario has no lesson. */
  readonly lesson?: LessonPosition
  /** The YAML of a custom scenario file, included because the recipient doesn't have it. */
  readonly file?: string
  /** The time on the cluster's clock when the scenario starts. */
  readonly startTime?: string
  /** The user's custom image definitions, in YAML. */
  readonly images?: string
  readonly walkthrough?: WalkthroughPosition
}

/**
 * The `open` options that a link stores verbatim. An option is undefined if the cluster was opened without
 * it.
 */
export type LinkOpenOptions = {
  readonly [Name in 'file' | 'startTime' | 'images' | 'machines' | 'walkthrough']?:
    | SharedSession[Name]
    | undefined
}

/** Returns true if the `open` options, which have not been validated yet, contain a compressed link. */
export function hasCompressedLink(options: unknown): boolean {
  const { shared } = (options ?? {}) as { readonly shared?: unknown }
  return typeof shared === 'string' && shared.startsWith(COMPRESSED_LINK_PREFIX)
}

/** Returns true if the link can be opened without compression. */
export const isWithinLinkLimits = ({ actions, cursor, bootedAt }: Session, link: string): boolean =>
  link.length <= LIMITS.link &&
  actions.length <= LIMITS.linkCommands &&
  cursor - bootedAt <= LIMITS.linkMicros

/**
 * Adds `micros` to all times in a link. This converts between session time and link time, which is relative
 * to the cluster's boot.
 */
export function shiftLinkTimes<L extends Pick<SharedSession, 'cursor' | 'commands' | 'lesson'>>(
  link: L,
  micros: number,
): L {
  const { cursor, commands, lesson } = link
  if (micros === 0) return link
  const leftLessonAt = lesson === undefined || lesson.left === null ? null : lesson.left + micros
  return {
    ...link,
    cursor: cursor + micros,
    commands: commands.map((command) => ({ ...command, at: command.at + micros })),
    ...(lesson === undefined ? {} : { lesson: { ...lesson, left: leftLessonAt } }),
  }
}

/**
 * Returns the digest of all events before `at`. Events at exactly that time are excluded, because a session
 * can be positioned between two events in the same microsecond.
 */
export const digestBefore = ({ branch }: Pick<Session, 'branch'>, at: number): string =>
  branch.recording.digestAt(branch.lengthAt(at - 1))

export const createShareLink = (
  session: Session,
  lesson: LessonPosition | null = null,
  options: LinkOpenOptions = {},
): string => toBase64Url(new TextEncoder().encode(serializeSession(session, lesson, options)))

/** Returns the payload of a link as JSON. */
export function serializeSession(
  session: Session,
  lesson: LessonPosition | null,
  options: LinkOpenOptions,
  cursor = session.cursor,
): string {
  const { scenario, seed, actions, declaredSize, bootedAt } = session
  const { nodes, etcd, controlPlanes, nodeCpus } = scenario.topology
  const size = {
    ...(nodes === declaredSize.nodes ? {} : { nodes }),
    ...(etcd === declaredSize.etcd ? {} : { etcd }),
    ...(controlPlanes === declaredSize.controlPlanes ? {} : { masters: controlPlanes }),
  }
  const commands = actions.filter((command) => command.at <= cursor)
  const link = {
    digest: digestBefore(session, cursor),
    scenario: scenario.name,
    seed,
    ...size,
    nodeCpus,
    cursor,
    commands,
    ...(lesson === null ? {} : { lesson }),
    ...options,
  }
  return stringifyLink(shiftLinkTimes(link, -bootedAt))
}
