// Programs such as `ip` and `tcpdump` query the Linux kernel, which a container shares with its machine. They
// therefore send the same calls as they do in a login shell on that machine.

import { micros, seconds } from '../../../../simulator/micros.ts'
import type { Context } from '../../../../simulator/process.ts'
import type { Effect, Token } from '../../../../simulator/task.ts'
import { systemdOf } from '../../../network/addresses.ts'
import type { MachineCall, MachineRequestMessage } from '../../machine/machine-calls.ts'
import type { Programs, WaitState } from './program-state.ts'

export interface MachineCallEffect extends Effect {
  readonly effect: 'call-machine'
  readonly call: MachineCall
}

/** Calls need a timeout because the response is lost if containerd restarts in the meantime. */
const RESPONSE_TIMEOUT = seconds(3)

/** Sends the call to systemd and returns the calling program's `WaitState`. */
export function sendMachineCall(
  programs: Programs,
  call: MachineCall,
  token: Token,
  context: Context,
): Omit<WaitState, 'pid' | 'prompt'> {
  const systemd = systemdOf(context.host)
  const message: MachineRequestMessage = { type: 'machine', id: programs.nextId++, call }
  context.activate(systemd, 'systemd', context.host)
  context.send(systemd, message)
  const timeout = RESPONSE_TIMEOUT + ('timeoutMicros' in call ? call.timeoutMicros : 0)
  return { kind: 'machine', call: message.id, token, until: micros(context.now + timeout) }
}
