// Warnings for a share link or a student's result whose replay may not match the original run.

import type { replay as english } from '../en/replay.ts'
import type { Texts } from '../texts.ts'

export const replay: Texts<typeof english> = {
  different: '重放过程与原始记录不一致，可能是因为 Vitrine 已更新。',
  unknown: '此链接来自旧版 Vitrine，重放细节可能与原始记录不同。',
  skipped: (count, first) =>
    `已跳过 ${count} 个无法执行的操作：${first.join(' · ')}${count > first.length ? '……' : '。'}`,
}
