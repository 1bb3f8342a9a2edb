// One line for an event of the trace, in Kubernetes' own terms. The event list, "why?" and the packets show it. The page adds the
// words of a language.

/**
 * The importance of an event for the story. `story`: a consequence of an action or a fault, or a change that a component made by
 * itself. `detail`: a part of it inside a component. `noise`: heartbeats, lease renewals, periodic status, and their
 * consequences.
 */
export type Level = 'story' | 'detail' | 'noise'

export interface Row {
  readonly seq: number
  /** Microseconds of virtual time. */
  readonly at: number
  /** The arrival of a message; null for other events. */
  readonly deliveredAt: number | null
  readonly type: string
  readonly process: string
  readonly from: string | null
  readonly to: string | null
  /** A short label in the protocol's terms: "POST pods", "201 Created", "ADDED pod", "MsgApp 72", "COMMIT 72", "RunPodSandbox". */
  readonly label: string
  /** The object or subject: "default/web-7k2xq", "/registry/pods/default/web-7k2xq". */
  readonly detail: string
  readonly cause: number
  readonly level: Level
  /** False: the answer reports a failure, or the message was lost. */
  readonly ok: boolean
  /** The milestone that this event reached. */
  readonly milestone: string | null
  /** The key of the object that a click selects, such as `pods/default/web`. */
  readonly object: string | null
}
