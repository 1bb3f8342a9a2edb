// Messages for "What if…?".

import type { Texts, Translations } from '../../../../../ui/i18n/texts.ts'

const en = {
  replace: (action: string) => `Replace “${action}” with:`,
  edit: 'Edit the last command, and compare the results.',
  command: 'The command to run instead',
  typeCommand: 'Or type any command',
  placeholder: 'A kubectl command',
  oneLine: 'Enter one line. Join several commands with a semicolon.',
  compare: 'Compare',
  unavailable:
    'A link can’t repeat these actions, for example because they overlap, or use a file or a secret. Reset the cluster, and ask again.',
}

const zhCN: Texts<typeof en> = {
  replace: (action) => `把“${action}”换成：`,
  edit: '修改最后一条命令，再对比结果。',
  command: '改为运行的命令',
  typeCommand: '也可以输入任意命令',
  placeholder: 'kubectl 命令',
  oneLine: '请只输入一行，多条命令可以用分号连接。',
  compare: '对比',
  unavailable: '这些操作无法用链接重现，例如它们相互重叠，或涉及文件、机密。请重置集群后再试。',
}

export const whatIfTexts: Translations<typeof en> = { en, 'zh-CN': zhCN }
