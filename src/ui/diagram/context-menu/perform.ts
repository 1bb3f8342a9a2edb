// Does one of a thing's natural acts, and lets time go on.

import { notify } from '../../store/notices.ts'
import { reasonOf } from '../../store/reason-of.ts'
import { runCommand } from '../../store/run-command.ts'
import { select } from '../../store/selection.ts'
import { sendRequests, stopRequests, strike } from '../../store/strike.ts'
import type { NaturalAct } from './natural-acts.ts'

export function perform({ does }: NaturalAct): void {
  if ('fault' in does) return void strike(does.fault)
  if ('visits' in does) {
    const { visits: service, stop } = does
    return void (stop ? stopRequests(service) : sendRequests({ service }))
  }
  select(null)
  runCommand(does.line, {}).catch((error: unknown) => notify(reasonOf(error)))
}
