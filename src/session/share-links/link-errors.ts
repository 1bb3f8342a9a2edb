// The messages for a walkthrough link that can't be opened as it is written. Actions are numbered from 1.

import type { LocalizedText } from '../../simulator/localized-text.ts'
import { text } from '../../simulator/localized-text.ts'
import { LIMITS } from '../input/limits.ts'
import { quoteMessage, quoteValue } from '../shared/quote-value.ts'

const MAX_STEP_LENGTH = 20

const notRun = (en: string, chinese: string): LocalizedText =>
  text(`This link wasn’t run: ${en}.`, `未执行此链接：${chinese}。`)

export const linkErrors = {
  tooManyActions: (count: number) =>
    notRun(
      `it has ${count} run and off parameters, and the limit is ${LIMITS.linkActions}`,
      `run 和 off 参数共有 ${count} 个，最多允许 ${LIMITS.linkActions} 个`,
    ),
  tooLong: (number: number, length: number) =>
    notRun(
      `action ${number} has ${length} characters, and the limit is ${LIMITS.linkLine}`,
      `第 ${number} 个操作有 ${length} 个字符，最多允许 ${LIMITS.linkLine} 个`,
    ),
  empty: (number: number, parameter: string) =>
    notRun(`action ${number} (${parameter}=) is empty`, `第 ${number} 个操作（${parameter}=）为空`),
  controlCharacter: (number: number, codePoint: string) =>
    notRun(
      `action ${number} contains the control character ${codePoint}. Use one run parameter for each line`,
      `第 ${number} 个操作包含控制字符 ${codePoint}。每行命令请单独使用一个 run 参数`,
    ),
  unknownMachine: (name: string, machines: readonly string[]) =>
    notRun(
      `there is no machine “${quoteValue(name)}”. Valid names: ${machines.join(', ')}`,
      `没有名为“${quoteValue(name)}”的机器。可用名称：${machines.join('、')}`,
    ),
  alreadyOff: (name: string) => notRun(`it powers off ${name} twice`, `${name} 被重复断电`),
  rejected: (reason: string) => notRun(quoteMessage(reason), quoteMessage(reason)),
  noWalkthrough: text(
    'The last command of this link didn’t reach the API server, so it has no walkthrough.',
    '此链接的最后一条命令没有访问 kube-apiserver，因此没有分步演示。',
  ),
  invalidStep: (step: string) =>
    text(
      `This walkthrough has no step “${quoteValue(step, MAX_STEP_LENGTH)}”, so it plays from the start. Steps are counted from 1.`,
      `此分步演示没有“${quoteValue(step, MAX_STEP_LENGTH)}”这一步，已从头播放。步骤从 1 开始计数。`,
    ),
  stepOutOfRange: (step: string, count: number) =>
    text(
      `This walkthrough has no step ${step}. Showing its last step, ${count}.`,
      `此分步演示没有第 ${step} 步，当前显示的是最后一步（第 ${count} 步）。`,
    ),
}
