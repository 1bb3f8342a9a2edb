// Texts of a lesson: its steps, its questions and its end.

import type { lesson as english } from '../en/lesson.ts'
import type { Texts } from '../texts.ts'

export const lesson: Texts<typeof english> = {
  progress: '课程进度',
  experiment: '实验',
  experimentInvitation: '改一个字段，看看结果怎么变',
  yourGuess: '你猜的',
  youGuessed: (option) => `你猜的是“${option}”。`,
  stepOf: (step, steps) => `${step} / ${steps}`,
  goTo: (step, title) => `${step}：${title}`,
  trouble: (step, title) => `第 ${step} 步${title && `“${title}”`}没有按计划进行。`,
  simulating: (step) => `第 ${step} 步在集群里耗时较长，正在模拟……`,
  begin: '开始',
  goOn: '继续',
  finish: '完成',
  showEnd: '跳过',
  space: '空格',
  back: '上一步',
  playByItself: '自动播放',
  stopPlaying: '停止播放',
  clients: '客户端',
  more: '更多',
  guess: '先猜一猜',
  skipQuestion: '跳过这道题',
  findOut: '动手验证一下',
  makeGuess: '先猜一个答案',
  changeGuess: '修改答案',
  reveal: '看答案',
  right: '猜对了',
  wrong: '你的猜测',
  answerIs: '答案：',
  theAnswer: '正确答案',
  done: '已完成',
  compares: '给节点打分',
  tryYourself: '动手试试',
  commandToType: '请输入命令：',
  output: '输出：',
  outputExcerpt: (lines) => `输出共 ${lines} 行，以下是节选：`,
  tryIt: '试一试',
  tryAgain: '再试一次',
  beginsAt: (step) => `集群回到了这一课第 ${step} 步的样子。`,
  hint: '看提示',
  letPass: (time) => `跳过剩下的 ${time}`,
  startAgain: '重新开始',
  oneMoreTask: '再来一个挑战',
  worksToo: (line) => `这一步的目标已达成。后续讲解以 \`${line}\` 的结果为准。`,
  undone: '你做的其他改动已经撤销。',
  takeCommand: '填入终端',
  rehearse: '演练这个集群',
  willItSurvive: '扛得住吗？',
  ownYaml: '换成你自己的 YAML',
  isSo: '：做到了',
  notYet: '：还没有',
  open: '挑战',
  openSince: (spent, within) => `还没完成：集群里已过 ${spent}，限时 ${within}`,
  reached: '已通过',
  reachedIn: (spent) => `已通过，用时 ${spent}`,
  late: (within) => `超时了：用了不止 ${within}`,
  broken: '需要全程满足的条件被破坏了',
  hasIt: '已持久化',
  node: '节点',
  filter: '过滤',
  score: '打分',
  fits: '通过',
  refusal: (reason) =>
    /Insufficient cpu/.test(reason)
      ? 'CPU 不足'
      : /Insufficient memory/.test(reason)
        ? '内存不足'
        : /untolerated taint/.test(reason)
          ? '未容忍污点'
          : /Volume's node affinity/.test(reason)
            ? 'PV 亲和性冲突'
            : /affinity\/selector/.test(reason)
              ? '标签不匹配'
              : reason,
  allScores: '全部过滤与打分结果',
  recordOf: (key) => `对象：${key}`,
  empty: '未设置',
}
