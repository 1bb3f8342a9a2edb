// Builds the message for a step whose milestone was never reached. The lesson can still continue after such a
// step.

import type { Milestone } from '../../../session/scenarios/scenario.ts'
import type { ChapterResult } from '../../../session/scenarios/script.ts'
import type { LocalizedText } from '../../../simulator/localized-text.ts'

/** @param result the result of the chapter that should have reached the milestone */
export function describeUnreachedMilestone(
  { id, on, from, after }: Milestone,
  result: ChapterResult | undefined,
): LocalizedText {
  const pattern = JSON.stringify({ on, from, after }).replaceAll('`', '')
  // If the chapter ended early, report its first failure as the reason.
  const [firstFailure] = result?.failures ?? []
  const reason =
    firstFailure === undefined || firstFailure.expected.startsWith('{"milestone"')
      ? undefined
      : firstFailure.text
  return {
    en: `This step waits for the milestone \`${id}\`, but no event matches \`${pattern}\`. ${reason?.en ?? ''}`.trimEnd(),
    'zh-CN': `此步骤等待 milestone \`${id}\`，但没有事件匹配 \`${pattern}\`。${reason?.['zh-CN'] ?? ''}`,
  }
}
