// Texts of the start page: the introduction, the list of lessons, and the line for teachers.

import type { course as english } from '../en/course.ts'
import type { Texts } from '../texts.ts'

export const course: Texts<typeof english> = {
  headline: '一整个 Kubernetes 集群，\n就在这个网页里',
  about:
    '创建一个 Pod（运行容器的单位），跟着看完 13 步。再关掉一个节点或 etcd 成员，看看卡在哪里。无需安装。',
  button: { create: '创建一个 Pod', creating: '正在创建……', pause: '暂停', goOn: '继续' },
  experiments: '做实验',
  newToThis: '第一次接触？',
  stepBack: '← 上一步',
  nextStep: '下一步 →',
  trySwitch: '现在试试关掉这个节点，或者 etcd 的两个成员。',
  startOver: '从头再来',
  idle: {
    well: { heading: '这个集群正在运行', line: '每个开关控制一台机器的电源。点击组件或消息，可以查看详情。' },
    electing: { heading: 'etcd 失去了 Leader', line: '其余成员正在选举。' },
    noMember: { heading: 'etcd 少了一个成员', line: '3 个剩 2 个，仍然过半数，照常写入。' },
    noMajority: { heading: 'etcd 成员不过半数', line: '已有的 Pod 照常运行。再创建一个，看看停在哪里。' },
    noMaster: { heading: 'Master 断电了', line: '已有的 Pod 照常运行。再创建一个，看看停在哪里。' },
    noNode: { heading: '有节点断电了', line: '上面的 Pod 已经停止，控制平面要 50 秒后才发现。' },
    lost: { heading: '模拟已停止', line: '请重新加载页面。' },
  },
  invite: {
    begin: (title: string) => `开始：${title}`,
    continue: (title: string) => `继续：${title}`,
    next: (title: string) => `下一课：${title}`,
    again: (title: string) => `再来一遍：${title}`,
  },
  left: (minutes: number) => `还剩 ${minutes} 分钟`,
  minutes: (minutes: number) => `${minutes} 分钟`,
  done: '✓ 已学完',
  asText: '阅读文字版课程',
  practice: {
    title: '自己动手',
    incident: '出事了',
    incidentAbout: '趁客人还没走光，找出原因',
    year: '陪小店过一年',
    yearNote: '40 道练习',
    exam: '考试',
    examNote: '30 分钟',
    lab: '实验室：一个空集群',
    labNote: '随便试',
    ownFiles: '运行你自己的 YAML',
    ownFilesNote: '拖进来就行',
    backToCluster: '回到你的集群',
    startOver: '换一个新集群',
  },
  makeLesson: '自己做一课',
  readResults: '查看学生的成绩',
  teachers: '给老师',
  lessonToShow: '要展示的课程',
  present: '投影讲解',
  presentWithNotes: '投影讲解，讲稿另开窗口',
  embed: '嵌入课件',
  embedHint: '把这一行放进你的网页，就能嵌入这一课：',
  embedNeedsServer: '网站不能嵌入你磁盘上的文件。请把这个文件放到 Web 服务器上，再从那里打开。',
  embedAllow: (origin: string) =>
    `如果框架里是空白，请检查两处：你的网站要允许嵌入 ${origin}（frame-src），那边的服务器不能发送 X-Frame-Options。`,
}
