// Handles requests from the cluster to real programs on this computer, such as a webhook under development.
// Each request is recorded as a `program-call` event. A backend that can reach the program reads the event
// and submits the response as a command.

import type { TrafficRequest, TrafficResponse } from '../../../cluster/network/traffic.ts'
import type { NetworkResponse } from '../../../linux/sockets/requests.ts'
import type { Context, Delivery, Message } from '../../../simulator/process.ts'
import type { ProgramCall, TerminalState } from '../terminal-state.ts'

/** Signals that the backend can now call real programs on behalf of the cluster. */
export interface EnableProgramCallsMessage {
  readonly type: 'reach-programs'
}

export interface ProgramResponseMessage {
  readonly type: 'answer-call'
  /** The `seq` of the request. */
  readonly call: number
  readonly answer: NetworkResponse
}

export function callProgram(
  { programCalls }: TerminalState,
  { seq, from, message: { id, request } }: Delivery<Message & TrafficRequest>,
  context: Context,
): void {
  if (programCalls === null) {
    const isIpAddress = /^[\d[]/.test(request.host)
    const address = isIpAddress ? request.host : '127.0.0.1'
    return sendResponse({ client: from, id }, { kind: 'refused', address }, context)
  }
  programCalls[seq] = { client: from, id }
  context.trace({ type: 'program-call', call: seq, request })
}

export function completeProgramCall(
  { programCalls }: TerminalState,
  { call, answer: response }: ProgramResponseMessage,
  context: Context,
): void {
  const pendingCall = programCalls?.[call]
  if (programCalls === null || pendingCall === undefined) return
  delete programCalls[call]
  // Attribute the response to the original request rather than to the command, so that the causal chain
  // continues.
  context.cause = call
  sendResponse(pendingCall, response, context)
}

function sendResponse({ client, id }: ProgramCall, response: NetworkResponse, context: Context): void {
  const message: TrafficResponse = { type: 'traffic-answer', id, answer: response, target: null }
  context.send(client, message)
}
