// Sends the apiserver's responses.

import { deepFreeze } from '../../../kernel/plain-data.ts'
import type { Context, ProcessId } from '../../../kernel/process.ts'
import type { HttpResponse } from '../../api/http.ts'
import type { ResponseMessage } from '../../api/messages.ts'
import type { Call } from './request.ts'

export function respondTo(call: Call, response: HttpResponse, context: Context): void {
  const ok = response.status < 400
  if (context.reads('phase'))
    context.trace({
      type: 'phase',
      request: call.seq,
      phase: 'response',
      ok,
      notes: [String(response.status)],
    })
  else context.traceUnread(1)
  answer(call.client, call.id, response, context)
}

export function answer(client: ProcessId, id: number, response: HttpResponse, context: Context): void {
  const message: ResponseMessage = Object.freeze({ type: 'response', id, response: deepFreeze(response) })
  context.send(client, message)
}
