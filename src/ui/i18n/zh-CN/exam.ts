// Messages for the exam.
import type { exam as english } from '../en/exam.ts'
import type { Texts } from '../texts.ts'

export const exam: Texts<typeof english> = {
  title: '考试',
  tracks: { developer: '开发者（CKAD）', administrator: '管理员（CKA）' },
  about: '每道题使用独立的集群。考试中没有提示，交卷后显示结果，部分完成也可得分。可以跳过题目，稍后再作答。',
  version: (release) =>
    `Vitrine 模拟的是 Kubernetes ${release}。官方考试会跟随 Kubernetes 升级，所用的版本通常更高。`,
  canClose: '关闭页面后答案仍会保留，但计时不会暂停。',
  inOtherTab: '本场考试已在其他标签页中打开，已有答案均已保留。',
  continueHere: '在此标签页继续',
  documentation: { title: '官方文档', url: 'https://kubernetes.io/zh-cn/docs/' },
  start: (tasks) => `开始：${tasks} 道题`,
  duration: (minutes) => `${minutes} 分钟`,
  otherLength: (tasks, minutes) => `改为 ${minutes} 分钟 ${tasks} 道题`,
  resume: '继续未完成的考试',
  shareHint: '打开同一链接，即可获得相同的题目。',
  taskPoints: (points) => `本题 ${points} 分`,
  task: (number) => `第 ${number} 题`,
  timeLeft: '剩余时间',
  finish: '交卷',
  confirmFinish: '现在交卷？',
  grading: (done, total) => `正在检查第 ${done} / ${total} 题……`,
  passed: '通过',
  failed: '未通过',
  points: (points) => `满分 100，得 ${points} 分，66 分通过。`,
  weakest: (area) => `最薄弱的部分：${area}`,
  score: (points, total) => `${points} / ${total}`,
  notOpened: '未作答',
  right: '已完成',
  wrong: '未完成',
  review: '回顾',
  results: '成绩',
  again: '重新考试',
}
