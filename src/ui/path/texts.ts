// The texts of the black button and of the stops' states. They load with the button, and not with a lesson's first screen.

import type { Language } from '../../kernel/localized-text.ts'
import type { Texts } from '../i18n/texts.ts'
import { useLanguage } from '../i18n/use-texts.ts'

const en = {
  next: {
    lesson: 'Next lesson',
    exercise: 'Next: an exercise',
    incident: 'Next: a night on call',
    task: 'Your turn: a task',
    experiment: 'Your turn: an experiment',
    turn: 'Your turn',
  },
  resume: {
    lesson: 'Continue: your lesson',
    exercise: 'Continue: your exercise',
    incident: 'Continue: your night on call',
    task: 'Continue: your task',
    experiment: 'Continue: your experiment',
    turn: 'Continue: your turn',
  },
  withMinutes: (what: string, minutes: number) => `${what} · ${minutes} minutes`,
  incidentTitle: 'Something is broken',
  lastTurn: 'Type the last step yourself',
  endOfPath: 'The end of the path',
  board: 'My progress',
  bestTry: (value: number, unit: string) => `Your best try: ${value} ${unit}.`,
  atMost: (limit: number) => (limit === 0 ? 'The goal is 0.' : `The goal is at most ${limit}.`),
  atLeast: (limit: number) => `The goal is at least ${limit}.`,
}

const zhCN: Texts<typeof en> = {
  next: {
    lesson: '下一课',
    exercise: '接下来：练习',
    incident: '接下来：值一次夜班',
    task: '轮到你了：任务',
    experiment: '轮到你了：实验',
    turn: '轮到你了',
  },
  resume: {
    lesson: '继续上次的课',
    exercise: '继续你的练习',
    incident: '继续值夜班',
    task: '继续你的任务',
    experiment: '继续你的实验',
    turn: '继续：轮到你了',
  },
  withMinutes: (what, minutes) => `${what} · ${minutes} 分钟`,
  incidentTitle: '出事了',
  lastTurn: '自己输入最后一步',
  endOfPath: '全部走完了',
  board: '我的进度',
  bestTry: (value, unit) => `你最好的一次：${value} ${unit}。`,
  atMost: (limit) => (limit === 0 ? '目标是 0。' : `目标是最多 ${limit}。`),
  atLeast: (limit) => `目标是至少 ${limit}。`,
}

export const pathTexts: Readonly<Record<Language, Texts<typeof en>>> = { en, 'zh-CN': zhCN }

export const usePathTexts = (): Texts<typeof en> => pathTexts[useLanguage()]
