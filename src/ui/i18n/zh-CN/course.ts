// Messages for the start page (its introduction, live cluster and learning path), and for the embed snippet.

import type { course as english } from '../en/course.ts'
import type { Texts } from '../texts.ts'

export const course: Texts<typeof english> = {
  headline: '一整个 Kubernetes 集群，\n就在这个网页里',
  about: '边经营一家小店边学：输入真实的命令，制造故障，再把它修好。无需安装。',
  firstLesson: (minutes) => `第 1 课 · ${minutes} 分钟`,
  startHere: '第一次接触？从这里开始',
  partOf: (part, parts) => `第 ${part} 部分，共 ${parts} 部分`,
  stoppedAtStep: (step, steps) => `上次学到第 ${step} 步，共 ${steps} 步。`,
  stoppedAt: {
    task: '课已经看完，挑战还没通过。',
    turn: '课已经看完，自己输入最后一步才算通过。',
    experiment: '上次学到实验环节。',
    exercise: '上次的练习还没通过。',
    incident: '上次的故障排查还没完成。',
  },
  allSolved: '已全部通过',
  whatNow: '“自我测试”中还有更多练习、故障排查和考试。',
  actions: {
    create: { title: '创建一个 Pod', about: '跟踪 13 个步骤' },
    node: { title: '关掉一个节点', about: '看集群如何恢复' },
    etcd: { title: '关掉一个 etcd 成员', about: '看 Leader 如何选出' },
  },
  reset: '重置集群',
  continueLearning: '继续学习课程',
  starting: { heading: '正在启动……', detail: '模拟加载完成后，就从第一步开始。' },
  disconnected: { heading: '模拟已停止', detail: '请重新加载页面。' },
  learningPath: '学习路线',
  groups: {
    week: { title: '开发者的一周', about: '七个部分，每个约一小时，可从任意部分开始。' },
    deeper: { title: '进阶', about: '适合集群运维人员。' },
  },
  learningGoal: (skill) => `学完就能${skill}。`,
  achievedGoal: (skill) => `现在你能${skill}。`,
  courseStructure: '每课最后有一个挑战，每个部分最后有一次故障排查。',
  morePractice: '更多练习',
  uses: {
    lab: { title: '在实验室探索', about: '一个空集群，工具齐全。' },
    ownFiles: { title: '运行你自己的 YAML', about: '拖入即可，文件仅保留在浏览器中。' },
    teach: { title: '用于教学', about: '投影演示、编写课程、查看成绩。' },
    test: { title: '自我测试', about: '全部练习和故障排查，还有限时考试。' },
  },
  minutes: (minutes) => `${minutes} 分钟`,
  embed: '嵌入课件',
  embedHint: '把这一行放进你的网页，就能嵌入这一课：',
  embedNeedsServer: '网站不能嵌入你磁盘上的文件。请把这个文件放到 Web 服务器上，再从那里打开。',
  embedAllow: (origin: string) =>
    `如果框架里是空白，请检查两处：你的网站要允许嵌入 ${origin}（frame-src），该服务器不能发送 X-Frame-Options。`,
}
