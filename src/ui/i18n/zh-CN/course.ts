// Texts of the start page: the introduction, the list of lessons, and the line for teachers.

import type { course as english } from '../en/course.ts'
import type { Texts } from '../texts.ts'

export const course: Texts<typeof english> = {
  headline: '一整个 Kubernetes 集群，\n就在这个网页里',
  about: '集群就是许多台机器一起运行你的容器。看它怎么工作，停掉它，弄坏它，弄清每件事为什么发生。无需安装。',
  invite: {
    begin: (title: string) => `开始：${title}`,
    continue: (title: string) => `继续：${title}`,
    next: (title: string) => `下一课：${title}`,
    again: (title: string) => `再来一遍：${title}`,
  },
  left: (minutes: number) => `还剩 ${minutes} 分钟`,
  length: (minutes: number, beats: number) => `${minutes} 分钟，${beats} 小步`,
  minutes: (minutes: number) => `${minutes} 分钟`,
  done: '✓ 已学完',
  works: '怎样运作',
  breaks: '出问题时',
  practice: {
    title: '自己动手',
    night: '出事了',
    nightAbout: '趁客人还没走光，找出原因',
    year: '陪小店过一年',
    yearNote: '40 道练习',
    exam: '考试',
    examNote: '30 分钟',
    lab: '实验室：一个空集群',
    labNote: '随便试',
    backToCluster: '回到你的集群',
    startAnew: '换一个新集群',
  },
  openPicture: (title: string) => `课程预览，点击打开：${title}`,
  readResults: '查看学生的成绩',
  teachers: '给老师',
  lessonToShow: '要展示的课程',
  present: '投影讲解',
  presentWithNotes: '投影讲解，讲稿另开窗口',
  embed: '嵌入课件',
  embedHint: '把这一行放进你的网页，就能嵌入这一课：',
  embedAllow: (origin: string) =>
    `如果框架里是空白，请检查两处：你的网站要允许嵌入 ${origin}（frame-src），那边的服务器不能发送 X-Frame-Options。`,
  playYourself: '动手试试',
  findOut: '看看答案',
}
