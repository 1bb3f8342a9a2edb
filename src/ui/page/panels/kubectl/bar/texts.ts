// Messages for the command bar, which are loaded lazily with it.

import type { Texts, Translations } from '../../../../i18n/texts.ts'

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
  showCommand: '显示命令',
  doItForMe: '自动执行',
  restartStep: '重做此步骤',
  tiles: '下一个词',
  erase: '删除最后一个词',
  fillBlankFirst: '请先将 `_` 替换为你的答案。',
  entered: (value) => `输入的值为 \`${value}\`。`,
  anotherValue: '请尝试其他值。',
  expectedCommand: (line) => `此步骤使用的命令为 \`${line}\`。`,
  commandIsCorrect: '命令正确，请检查命令引用的文件或对象。',
  tryAgain: '请重试，或点击“显示命令”。',
  keepExploring: '你可以先查看集群，再完成此步骤。',
  retryOrRestart: '可以直接重试，也可以重做此步骤来撤销修改。',
}

export const barTexts: Translations<typeof en> = { en, 'zh-CN': zhCN }
