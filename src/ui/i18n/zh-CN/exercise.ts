// Messages for exercises. The task descriptions come from the folder that the user has opened.

import { quoteValue } from '../../../session/shared/quote-value.ts'
import type { exercise as english } from '../en/exercise.ts'
import type { Texts } from '../texts.ts'

export const exercise: Texts<typeof english> = {
  exercises: '练习',
  run: '在终端中运行',
  copyToTerminal: '填入终端',
  check: '检查',
  checkAgain: '重新检查',
  checkKey: 'Ctrl ⏎',
  checking: '正在检查……',
  done: '完成',
  notYet: '未通过',
  copy: '复制',
  copied: '已复制。请使用 nano 或 vi 打开文件后粘贴。',
  resultFromLine: (line: number) => `由检查脚本的第 ${line} 行判定`,
  yourSolution: '你的解法：',
  withValues: '代入当前集群的值：',
  failedWithoutMessage: (code: number) => `检查未通过，脚本未输出原因（退出码 ${code}）。`,
  begin: '开始',
  next: '下一步',
  previous: '上一步',
  skipStep: '跳过此步骤',
  others: '其他练习',
  firstExercise: (title) => `开始：${title}`,
  nextExercise: (title: string) => `下一个：${title}`,
  doneCount: (done: number, total: number) => `已完成 ${done} / ${total}。`,
  solution: '参考答案',
  settingUpOnly: '正在准备集群，期间可输入命令。',
  settingUp: (time: string) => `正在准备集群（${time}），期间可输入命令。`,
  backTo: (time: string) => `回退到此命令执行前（${time}）`,
  skipWait: '跳过等待',
  leavePacket: '关闭数据包视图',
  hideDiagram: '收起应用图',
  showDiagram: '显示应用图',
  open: '打开练习文件夹',
  openZip: '或 ZIP 文件',
  openAbout:
    '为 Killercoda 和 Katacoda 编写的练习可直接在此运行：打开文件夹，或将其拖入首页。文件仅保留在浏览器中。',
  reading: '正在加载练习……',
  noExercise: '此文件夹不包含练习：未找到 index.json 或 structure.json。',
  tooLarge: '文件夹过大，上限为 64 MB、20,000 个文件。请改为打开子文件夹。',
  unreadable: '浏览器无法读取或保存此文件夹。',
  notFound: (path: string) => `在 ${quoteValue(path)} 中未找到练习。`,
  remove: (name: string) => `移除 ${name}`,
}
