// Detects an edit to a Service's own labels that was probably meant for its selector. Both usually read
// `app: NAME`, and the labels come first in the editor.

import type { Facts } from '../../../../session/projections/facts.ts'
import { extractFacts } from '../../../../session/projections/facts.ts'
import type { Session } from '../../../../session/session.ts'
import type { LocalizedText } from '../../../../simulator/localized-text.ts'
import { text } from '../../../../simulator/localized-text.ts'

/** Returns a clause if a Service's labels have changed since the trace index `startIndex`, but its selector hasn't. */
export function describeUnchangedSelector(session: Session, startIndex: number): LocalizedText | undefined {
  const after = findLastServiceWrite(session, startIndex, session.length)
  if (!after?.selector) return undefined
  const before = findLastServiceWrite(session, 0, startIndex, after.object)
  if (before?.selector !== after.selector || before.labels === after.labels) return undefined
  return text(
    `you changed the Service’s own labels, but \`spec.selector\`, which selects the Pods, is still \`${after.selector}\``,
    `你修改的是 Service 自身的标签，用来选择 Pod 的 \`spec.selector\` 仍是 \`${after.selector}\``,
  )
}

function findLastServiceWrite(
  { branch: { recording } }: Session,
  startIndex: number,
  endIndex: number,
  service?: string,
): Facts | undefined {
  for (let index = endIndex - 1; index >= startIndex; index--) {
    const event = recording.event(index)
    if (event?.type !== 'storage' || !('key' in event) || !event.key.includes('/services/specs/')) continue
    const facts = extractFacts(event, recording.findRequest)
    if (service === undefined || facts.object === service) return facts
  }
  return undefined
}
