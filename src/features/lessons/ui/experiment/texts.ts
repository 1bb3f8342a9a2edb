// The texts around an experiment. They load with it, and not with the page.

import type { Language } from '../../../../kernel/localized-text.ts'
import type { Texts } from '../../../../ui/i18n/texts.ts'
import { useLanguage } from '../../../../ui/i18n/use-texts.ts'

const en = {
  experiment: 'Experiment',
  invitation: 'Change one field, and see all that follows',
  list: 'Experiments: change one field, and see all that follows',
  ofLesson: (number: number) => `lesson ${number}`,
  knobs: 'The fields that you can change',
  outcome: 'The outcome',
  playing: 'The cluster is playing this try…',
  reached: 'Goal reached.',
  goal: 'goal: ',
  atMost: (limit: number) => `at most ${limit}`,
  atLeast: (limit: number) => `at least ${limit}`,
  between: (least: number, most: number) => `${least} to ${most}`,
  met: 'met',
  missed: 'missed',
  perDot: (count: number) => `1 dot = ${count}`,
  states: {
    recorded: 'waiting',
    starting: 'starting',
    ready: 'ready',
    unready: 'not ready',
    leaving: 'leaving',
    failed: 'failed',
    dark: 'no power',
  },
  chart: (length: string) => `A chart of this try, from 0:00 to ${length}. The list after it says the same.`,
  requestsInWords: (title: string, ok: number, lost: number) =>
    `${title}: ${ok} succeeded, ${lost} failed or were too slow.`,
  spanInWords: (state: string, from: string, to: string) => `${state} from ${from} to ${to}`,
  laneInWords: (name: string, spans: readonly string[]) => `${name}: ${spans.join(', ')}.`,
  failures: (count: number, from: string, to: string) => `Failures here: ${count}, from ${from} to ${to}.`,
  openMoment: 'Open this moment',
  moveCursor: 'The left and right arrow keys choose another moment.',
  opening: 'Opening…',
  backToChart: 'Back to the experiment',
  before: 'Before',
  swap: 'Show this try again',
  noGhost: 'Change a value. This try moves down here, to compare.',
  nextTry: 'Show the next try',
  everyTry: 'See every try',
  pickOne: (units: readonly string[]) => `Pick a try to see it large. Its numbers: ${units.join(' · ')}.`,
  toChallenges: 'On to the challenges',
  toLesson: 'Open the lesson',
  skip: 'Skip',
  home: 'Simulated in Vitrine',
  link: 'Link to this try',
  failed: 'The experiment couldn’t be opened',
}

const zhCN: Texts<typeof en> = {
  experiment: '实验',
  invitation: '改一个字段，看看结果怎么变',
  list: '实验：改一个字段，看看结果怎么变',
  ofLesson: (number) => `第 ${number} 课`,
  knobs: '可以修改的字段',
  outcome: '结果',
  playing: '集群正在运行这组设置……',
  reached: '达到目标。',
  goal: '目标：',
  atMost: (limit) => `最多 ${limit}`,
  atLeast: (limit) => `至少 ${limit}`,
  between: (least, most) => `${least} 到 ${most}`,
  met: '已达到',
  missed: '未达到',
  perDot: (count) => `每点 ${count} 个`,
  states: {
    recorded: '等待',
    starting: '启动中',
    ready: '就绪',
    unready: '未就绪',
    leaving: '终止中',
    failed: '失败',
    dark: '断电',
  },
  chart: (length) => `这组设置的结果图，从 0:00 到 ${length}。后面的列表是同样的内容。`,
  requestsInWords: (title, ok, lost) => `${title}：成功 ${ok}，失败或太慢 ${lost}。`,
  spanInWords: (state, from, to) => `${from} 到 ${to} ${state}`,
  laneInWords: (name, spans) => `${name}：${spans.join('，')}。`,
  failures: (count, from, to) => `${from} 到 ${to}，这里失败了 ${count} 次。`,
  openMoment: '打开这一刻',
  moveCursor: '用左右方向键选择别的时刻。',
  opening: '正在打开……',
  backToChart: '回到实验',
  before: '上一次',
  swap: '换回这组设置',
  noGhost: '改一个值，这次的结果会留在这里，方便比较。',
  nextTry: '演示下一组设置',
  everyTry: '查看全部结果',
  pickOne: (units) =>
    `点一个，放大看。数字依次是：${units.map((unit) => `多少${/^\w/.test(unit) ? ' ' : ''}${unit}`).join('、')}。`,
  toChallenges: '去做练习',
  toLesson: '打开这一课',
  skip: '跳过',
  home: '由 Vitrine 模拟',
  link: '这组设置的链接',
  failed: '实验无法打开',
}

export type ExperimentTexts = Texts<typeof en>

export const experimentTexts: Readonly<Record<Language, ExperimentTexts>> = { en, 'zh-CN': zhCN }

export const useExperimentTexts = (): ExperimentTexts => experimentTexts[useLanguage()]
