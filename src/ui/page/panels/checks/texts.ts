// Messages for the checks panel. They are loaded with the checks instead of with the page.
import type { Texts, Translations } from '../../../i18n/texts.ts'

const en = {
  about:
    'These invariants must always hold. They are checked against the trace, independently of the simulator, up to the moment shown.',
  list: 'Checks',
  holds: 'holds',
  violated: (times: number) => (times === 1 ? 'violated' : `violated ${times} times`),
  settles: 'checked in tests, once everything has settled',
  at: (time: string) => `at ${time}`,
  goTo: 'Go to the event',
  goToNamed: (title: string) => `Go to the event that violated “${title}”`,
  loading: 'Loading the checks…',
  tooLarge:
    'Checks are disabled because a cluster of this size needs too much memory for a browser. The CLI and tests can check any size.',
  tooLong: 'This timeline can’t be checked, because its early events have been discarded.',
  failed: (reason: string) => `The checks couldn’t be loaded: ${reason}`,
}

const zhCN: Texts<typeof en> = {
  about: '以下规则必须始终成立。检查独立于模拟器，依据截至当前时刻的事件进行。',
  list: '检查',
  holds: '成立',
  violated: (times) => (times === 1 ? '已违反' : `违反 ${times} 次`),
  settles: '由测试在集群稳定后检查',
  at: (time) => `于 ${time}`,
  goTo: '转到该事件',
  goToNamed: (title) => `转到违反“${title}”的事件`,
  loading: '正在加载检查项……',
  tooLarge: '集群规模过大，所需内存超出浏览器的限制，因此已停用检查。命令行和测试可以检查任意规模的集群。',
  tooLong: '这条时间线的早期事件已被丢弃，因此无法检查。',
  failed: (reason: string) => `无法加载检查项：${reason}`,
}

export const checkTexts: Translations<typeof en> = { en, 'zh-CN': zhCN }
