// Messages that explain an error in a manifest.

import type { Texts, Translations } from '../../../i18n/texts.ts'

const spaces = (count: number): string => (count === 1 ? '1 space' : `${count} spaces`)

const en = {
  indent: (extra: number) =>
    `This line is indented ${spaces(Math.abs(extra))} too ${extra > 0 ? 'far' : 'little'}`,
  tab: 'YAML doesn’t allow tabs for indentation',
  colon: 'A field name must be followed by a colon and a space',
  syntax: 'The YAML syntax is invalid at or near this line',
  field: 'This field failed validation',
  align: (indent: number) =>
    `Fields at the same level must line up, so this line should start with ${spaces(indent)}.`,
  separate: 'Use the form `name: value`.',
  original: 'Original error: ',
  fix: 'Fix this line',
}

const zhCN: Texts<typeof en> = {
  indent: (extra) => `这一行的缩进${extra > 0 ? '多' : '少'}了 ${Math.abs(extra)} 个空格`,
  tab: 'YAML 不能用 Tab 缩进',
  colon: '字段名后面要跟英文冒号和一个空格',
  syntax: '这一行或附近有 YAML 语法错误',
  field: '这个字段没有通过校验',
  align: (indent) => `同级字段必须左对齐，这一行应缩进 ${indent} 个空格。`,
  separate: '请写成 `name: value` 的形式。',
  original: '原始报错：',
  fix: '修正这一行',
}

export const manifestErrorTexts: Translations<typeof en> = { en, 'zh-CN': zhCN }
