// Messages for the command bar, which are loaded lazily with it.

import type { Texts } from '../../../../i18n/texts.ts'
import { useLanguage } from '../../../../i18n/use-texts.ts'

const en = {
  yourTurn: 'Your turn',
  typeOver: 'Type over the gray letters.',
  fillIn: 'Fill in the blank.',
  showCommand: 'Show the command',
  doItForMe: 'Do it for me',
  restartStep: 'Restart this step',
  tiles: 'Next word',
  erase: 'Remove the last word',
  fillBlankFirst: 'Replace the `_` with your answer first.',
  entered: (value: string) => `You entered \`${value}\`.`,
  anotherValue: 'Try another value in the blank.',
  expectedCommand: (line: string) => `This step uses \`${line}\`.`,
  commandIsCorrect: 'The command is correct, so check the file or object that it uses.',
  tryAgain: 'Try again, or select “Show the command”.',
  keepExploring: 'You can keep exploring before you complete this step.',
  retryOrRestart: 'Try again, or restart the step to undo your change.',
}

const zhCN: Texts<typeof en> = {
  yourTurn: '轮到你了',
  typeOver: '（按灰字输入）',
  fillIn: '（请填空）',
  showCommand: '看命令',
  doItForMe: '帮我完成',
  restartStep: '重做这一步',
  tiles: '下一个词',
  erase: '删除最后一个词',
  fillBlankFirst: '请先将 `_` 替换为你的答案。',
  entered: (value) => `你填的是 \`${value}\`。`,
  anotherValue: '请换一个值再试。',
  expectedCommand: (line) => `这一步使用的命令是 \`${line}\`。`,
  commandIsCorrect: '命令正确，请检查命令用到的文件或对象。',
  tryAgain: '请再试一次，或者点击“看命令”。',
  keepExploring: '你可以先查看集群，再完成这一步。',
  retryOrRestart: '可以直接重试，也可以重做这一步来撤销修改。',
}

export const useBarTexts = (): typeof en => (useLanguage() === 'zh-CN' ? zhCN : en)
