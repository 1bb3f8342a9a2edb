// The lab's column: Now, Log and Next. Its sentences about the cluster come from the host, in both languages.

import type { column as english } from '../en/column.ts'
import type { Texts } from '../texts.ts'

/** A space parts a Chinese character from a Latin letter or a digit. */
const after = (start: string, rest: string): string =>
  /^[\w`]/.test(rest) ? `${start} ${rest}` : start + rest

export const column: Texts<typeof english> = {
  panes: { now: '现在', log: '日志', terminal: '终端', tools: '工具' },
  hasTrouble: '有问题',
  ready: '集群已就绪',
  invitation: '随便折腾，随时可以回到过去。',
  nothingBroken: '没有发现故障',
  well: '一切正常',
  changing: { losing: '有请求丢失', starting: 'Pod 正在启动', stopping: 'Pod 正在停止' },
  because: (sentence) => after('因为', sentence),
  becauseOf: '原因也是',
  alsoBecauseOf: '原因还有',
  see: '见',
  rootCause: (number) => `根因 ${number}`,
  rootCauses: (sentences) => `现在的问题：${sentences.join('；')}`,
  or: '或',
  reveal: (line) => `运行 ${line}`,
  askNow: '提示：现在哪里有问题？',
  hideNow: '收起',
  why: '为什么？',
  whyOf: (sentence) => `为什么？${sentence}`,
  triggers: '查看起因事件',
  actors: { controllers: '控制器', scheduler: '调度器' },
  earlierActions: (count) => `之前还有 ${count} 次操作`,
  earlierLines: '更早的日志',
  fewer: '收起',
  moreLines: (count) => `+${count}：展开折叠的日志`,
  goTo: (time) => `转到 ${time}`,
  replayWithout: '去掉这步重演',
  comparison: '两条时间线',
  comparing: (action) => `对比：“${action}”`,
  withIt: '有这一步',
  withoutIt: '没有这一步',
  endComparison: '结束对比',
  next: '接下来',
  ifYouWait: '（如果你不动手）',
  inSeconds: (seconds) => `${seconds} 秒后`,
  inTime: (time) => `${time} 后`,
  lookingAhead: '正在计算接下来会怎样……',
  untilYourAction: (time) => `接下来是你在 ${time} 的操作。`,
  nothing: '你不动手，就没有变化。',
  tryThis: '试试看：',
  nothingTryThis: '你不动手，就没有变化。试试看：',
  startWith: '你不动手，就没有变化。选个起点：',
  wontHeal: '集群不会自己恢复。',
  starters: { busy: '有访客的应用', node: '节点断电', image: '镜像写错' },
  skip: (time, moment) => `跳过 ${time}，到${/^\w/.test(moment) ? ` ${moment}` : `“${moment}”`}`,
  skipOnly: (time) => `跳过 ${time}`,
  skipping: '正在跳过……',
  nextReturns: '再按翻页键，就回到课程。',
}
