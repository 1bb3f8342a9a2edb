// The task runner that the kubelet's modules share. It also records Events and sends direct requests: API
// requests that are so frequent that a task for each would be slow.

import type { Context } from '../../../simulator/process.ts'
import type { Effect, TaskRuntime, Token } from '../../../simulator/task.ts'
import { TaskRunner } from '../../../simulator/task.ts'
import type { EventDraft } from '../../client/index.ts'
import type { KubeletState } from './kubelet-state.ts'

/**
 * A token normally identifies the task that awaits a response. The token of a direct request has this
 * reserved task ID, and its `part` identifies the response handler.
 */
export const NO_TASK = 0

export const LEASE_TOKEN: Token = Object.freeze({ task: NO_TASK, part: 1 })
export const EVENT_TOKEN: Token = Object.freeze({ task: NO_TASK, part: 2 })
/** The `part` of the tokens for Pod status reports (`ReportToken`). */
export const STATUS_REPORT_PART = 3

const isDirectRequest = ({ task }: Token): boolean => task === NO_TASK

type RecordEvent = (state: KubeletState, draft: EventDraft, context: Context) => void
type SendRequest = (state: KubeletState, request: Effect, token: Token, context: Context) => void

type DirectResponseHandler = (state: KubeletState, token: Token, value: unknown, context: Context) => void

export class KubeletRunner extends TaskRunner<KubeletState> {
  /** Sends a direct request. The token identifies the response handler. */
  readonly request: SendRequest
  readonly recordEvent: RecordEvent

  private readonly onDirectResponse: DirectResponseHandler

  constructor(
    taskRuntime: TaskRuntime<KubeletState>,
    request: SendRequest,
    recordEvent: RecordEvent,
    onDirectResponse: DirectResponseHandler,
  ) {
    super(taskRuntime)
    this.request = request
    this.recordEvent = recordEvent
    this.onDirectResponse = onDirectResponse
  }

  /** Passes the result to the waiting task, or to `onDirectResponse` for a direct request. */
  override resolve(state: KubeletState, token: Token, value: unknown, context: Context): void {
    if (isDirectRequest(token)) this.onDirectResponse(state, token, value, context)
    else super.resolve(state, token, value, context)
  }
}
