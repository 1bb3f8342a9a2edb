// The end of a drain. It can take long, or never come: kubectl waits until each evicted Pod is gone.
import type { RecordedEvent } from '../../../sim/kernel/trace.ts'
import type { Story, Telling } from '../story.ts'
import { text } from '../texts.ts'
import { isDrain } from './nodes.ts'

export function tellDrained(
  { command, stdout }: RecordedEvent & { readonly type: 'output' },
  { acts }: Story,
): readonly Telling[] {
  const node = /^node\/(\S+) drained$/m.exec(stdout)?.[1]
  if (node === undefined || !isDrain(acts.find(({ seq }) => seq === command))) return []
  return [
    {
      key: `drained/${node}`,
      card: command,
      about: [node],
      short: text('drained', '已腾空'),
      say: () =>
        text(
          `${node} is drained. It takes no new Pods until you uncordon it.`,
          `${node} 已经腾空。解除隔离之前，它不接收新的 Pod。`,
        ),
    },
  ]
}
