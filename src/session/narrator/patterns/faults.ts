// Sentences about faults without an immediate event in the trace. The words come from the catalogue.

import type { Text } from '../../../protocol/text.ts'
import { faults } from '../../../sim/faults/index.ts'
import type { RecordedEvent } from '../../../sim/kernel/trace.ts'
import type { Scene, Telling } from '../story.ts'
import { text } from '../texts.ts'

/** Faults that stop hosts or processes. These have sentences of their own. */
const SEEN_AT_ONCE: ReadonlySet<string> = new Set([
  'host-down',
  'process-down',
  'process-crash',
  'process-frozen',
])

/** Texts for faults whose entry in the catalogue refers to a parameter in the form. */
const EFFECTS: Readonly<Record<string, Text>> = {
  latency: text('Messages between the two sides take longer to arrive.', '两边之间的消息会晚到。'),
  'disk-slow': text(
    'Each write to its disk takes longer. An etcd member confirms nothing until it’s on disk.',
    '每次写盘都更慢。etcd 成员要等数据落盘才确认写入。',
  ),
  'process-slow': text(
    'It handles one thing at a time, slowly. Everything else waits in line.',
    '一次只处理一件事，而且很慢，期间到达的消息只能排队。',
  ),
  'image-pull-slow': text(
    'Containers whose image is already on the node still start at once.',
    '镜像已经在节点上的容器，仍能马上启动。',
  ),
}

export function tellFault(
  event: RecordedEvent & { readonly type: 'fault' },
  _scene: Scene,
): readonly Telling[] {
  const { fault, target, step } = event
  if (step === 'healed')
    return [
      {
        key: 'over',
        about: [target],
        spare: true,
        say: () => text('This one fault is over.', '这一处故障结束了。'),
      },
    ]
  const explains = EFFECTS[fault] ?? faults.get(fault)?.explains
  if (explains === undefined) return []
  return [
    {
      key: 'effect',
      about: [target],
      say: () => explains,
      ...(SEEN_AT_ONCE.has(fault) ? { spare: true as const } : {}),
    },
  ]
}
