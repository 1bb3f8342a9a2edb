// The UI texts of the "Will it survive?" report, which are lazily loaded with it. The texts of findings are
// part of the report data.

import { shortName } from '../../../session/shared/names.ts'
import { formatRoundedDuration } from '../../../ui/design/format-time.ts'
import type { Texts, Translations } from '../../../ui/i18n/texts.ts'
import { useTexts } from '../../../ui/i18n/use-texts.ts'
import type { Rehearsal } from '../shared/report.ts'

const pluralize = (number: number, noun: string): string => `${number} ${noun}${number === 1 ? '' : 's'}`

const conjugateFail = (number: number): string => (number === 1 ? 'fails' : 'fail')

const en = {
  title: 'Will it survive?',
  backToCluster: 'Back to the cluster',
  backToReport: 'Back to the report',
  findings: 'Findings',
  findingCount: (number: number) => pluralize(number, 'finding'),
  answers: {
    no: 'No: ',
    almost: 'Almost: ',
    unknown: 'Unknown: ',
    partly: 'Yes, where tested: ',
    yes: 'Yes: ',
  },
  verdicts: {
    preparing: 'Starting the application…',
    running: (finished: number, total: number) => `Rehearsing: ${finished} of ${pluralize(total, 'run')}`,
    cancelled: (finished: number) => `Stopped after ${pluralize(finished, 'run')}`,
    failed: 'The rehearsals couldn’t run',
    empty: 'Nothing to rehearse',
    goesDown: (name: string, failed: number, total: number) =>
      `${name} goes down in ${failed} of ${pluralize(total, 'kind')} of disruption.`,
    severalGoDown: (failed: number, total: number) =>
      `Services go down in ${failed} of ${pluralize(total, 'kind')} of disruption.`,
    fails: (failed: number, total: number) =>
      `the application fails in ${failed} of ${pluralize(total, 'kind')} of disruption.`,
    unready: 'some workloads aren’t ready.',
    degraded: 'service is degraded, but there’s no outage.',
    noOutage: 'there’s no outage.',
    survives: (total: number) => `the application survives ${pluralize(total, 'kind')} of disruption.`,
  },
  unknownCount: (number: number) => `The result is unknown for ${pluralize(number, 'object')}.`,
  about:
    'A rehearsal is a simulated disruption. Each one starts from a copy of the healthy cluster and measures which Services stay available.',
  worstRun: (runs: number) =>
    `Each disruption runs ${runs} times, because Pod placement varies. The table shows the worst run.`,
  otherRun: 'The table shows a different run.',
  howToRead:
    'The charts show requests over time, with failed ones below the line. Select a result to replay it.',
  noFindings: 'The rehearsals found nothing to fix in your manifests.',
  fileErrors: (number: number) =>
    `Your files have ${pluralize(number, 'error')}. Rejected objects aren’t rehearsed.`,
  cancel: 'Cancel',
  rehearseAgain: 'Rehearse again',
  opening: 'Opening the replay…',
  busy: 'Restoring your cluster…',
  tryUserFiles: 'Now try your own YAML',
  table: 'Results by disruption',
  affectedDisruptions: 'Disruptions with this finding',
  disruption: 'Disruption',
  impact: 'Impact',
  replicas: (number: number) => pluralize(number, 'replica'),
  run: (seed: number) => `Run ${seed}`,
  failsInRuns: (failed: number, total: number) => `Fails in ${failed} of ${total} runs`,
  rehearsals: {
    'node-loss': (node: string) => `${node} loses power`,
    'zone-loss': (zone: string) => `${zone} loses power`,
    drain: (node: string) => `${node} is drained`,
    upgrade: (_target: string) => 'All nodes are upgraded',
    rollout: (name: string) => `${name} is rolled out`,
    release: (_target: string) => 'The release is rolled out',
  },
  anyOf: (names: readonly string[]) => new Intl.ListFormat('en', { type: 'disjunction' }).format(names),
  statuses: {
    failed: 'Failed',
    degraded: 'Degraded',
    unknown: 'Unknown',
    passed: 'Passed',
    open: 'Not run yet',
  },
  effects: {
    staysDown: 'Stays down',
    down: (time: string) => `Down for ${time}`,
    indirect: 'Dependency fails',
    dataLost: 'Loses data',
    pending: 'Replica unavailable',
    errors: (time: string) => `Some errors for ${time}`,
    briefErrors: 'Some errors',
  },
  neverCompletes: { drain: 'Blocks the drain', rollout: 'Rollout never completes' },
  upTo: (time: string) => `up to ${time}`,
  availability: {
    available: 'Available',
    unmeasured: 'Not measured',
    unknown: 'Unknown',
    unreached: 'Not reached',
  },
  dependenciesDown: (names: readonly string[]) =>
    `At risk: ${names.join(', ')} ${names.length === 1 ? 'is' : 'are'} down`,
  allAvailable: 'All Services available',
  availabilityCount: (number: number, availability: string) => `${number} ${availability.toLowerCase()}`,
  cell: (name: string, disruption: string, effect: string) =>
    `${disruption}: ${name}, ${effect.replace(/^./, (initial) => initial.toLowerCase())}`,
  replay: (result: string) => `${result}. Select to replay.`,
  watch: 'Watch the failure',
  lesson: 'Lesson',
  lessonHint: 'Opens the related lesson in a new tab',
  tryFix: 'Try the fix',
  seeFix: 'See the fix',
  tryFirst: 'Try the first fix',
  unready: (number: number) => `${pluralize(number, 'workload')} never became ready`,
  unreadyHint:
    'Workloads must be ready before a rehearsal can run. Go back to the cluster to see the diagnosis.',
  unknownOne: (name: string) => `Result unknown for ${name}`,
  unknownSome: 'Result unknown for these objects',
  andMore: (number: number) => `${number} more`,
  finding: (number: number, total: number) => `Finding ${number} of ${total}`,
  allFindings: 'Back to all results',
  suggestedFix: 'Suggested fix:',
  fix: 'Fix',
  fixHint: 'Vitrine patches the YAML and reruns the rehearsals. It offers the fix only if it helps.',
  fixUnavailableHint: 'You can try a fix once all rehearsals have finished.',
  fixRunning: 'Rehearsing the fix…',
  fixIneffective: 'The change didn’t help',
  cost: 'Trade-off:',
  remainingRisk: 'Remaining risk:',
  patch: 'Patch',
  copy: 'Copy the patch',
  copied: 'Copied',
  copyFailed: 'The browser blocked clipboard access. Select the patch and copy it manually.',
  patchedFiles: (files: readonly string[]) =>
    `The patch changes ${files.map((name) => `\`${name}\``).join(', ')}.`,
  patchPartlyApplicable: 'The rest can’t be applied to your files. Copy it into the source of those objects.',
  patchNotApplicable:
    'The patch can’t be applied to your files. Copy it into the objects’ source, such as a chart or kustomization.',
  noFiles: 'This cluster has no files to edit. Copy the patch into your own YAML.',
  overallResult: (after: number, total: number, before: number) =>
    after === before
      ? `Overall, ${after} of ${total} kinds of disruption ${conjugateFail(after)}, as before.`
      : `Overall, ${after} of ${total} kinds of disruption now ${conjugateFail(after)}, instead of ${before}.`,
  keepFix: 'Keep the fix',
  fixApplied:
    'The fix was applied to your files and your cluster. Save the files before you leave this page.',
  before: 'Before',
  after: 'After',
  placement: (name: string) => `Pod placement for ${name}`,
  colocated: (runs: number, total: number) => `Co-located in ${runs} of ${pluralize(total, 'run')}`,
  onNodes: (min: number, max: number) =>
    min === max ? `On ${pluralize(max, 'node')}` : `On ${min} to ${max} nodes`,
  worstCase: (disruption: string) => `Worst case: ${disruption}`,
  worstAfter: (disruption: string) => `Worst case after the fix: ${disruption}.`,
  requestsTo: (service: string) => `Requests to ${service}: successful above the line, failed below it`,
  neverDown: 'Never fully down',
  noErrors: 'No failed requests',
  nonePending: 'All replicas available',
  completesIn: (time: string) => `Completes in ${time}`,
  assumed: 'assumed',
  assumptionsTitle: 'Assumptions',
  startsIn: (seconds: number) => `Each app is assumed to start in ${seconds} s.`,
  restartsIn: (seconds: number) => `An upgrade takes a node down for ${seconds} s.`,
  anyReplica: 'Any replica can serve requests. Leaders and quorum aren’t simulated.',
  details: 'Review the assumptions',
  startSeconds: 'Application startup time (seconds)',
  restartSeconds: 'Node downtime per upgrade (seconds)',
  seeds: 'Runs per rehearsal',
}

const zhCN: Texts<typeof en> = {
  title: '扛得住吗？',
  backToCluster: '返回集群',
  backToReport: '返回报告',
  findings: '风险项',
  findingCount: (number) => `${number} 个风险项`,
  answers: {
    no: '未通过：',
    almost: '基本通过：',
    unknown: '无法判断：',
    partly: '已测部分通过：',
    yes: '通过：',
  },
  verdicts: {
    preparing: '正在启动应用……',
    running: (finished, total) => `正在演练：${finished} / ${total}`,
    cancelled: (finished) => `已停止，共完成 ${finished} 次演练`,
    failed: '无法演练',
    empty: '暂无可演练的对象',
    goesDown: (name, failed, total) => `${total} 类演练中，${failed} 类导致 ${name} 中断`,
    severalGoDown: (failed, total) => `${total} 类演练中，${failed} 类导致服务中断`,
    fails: (failed, total) => `${total} 类演练中，${failed} 类失败`,
    unready: '部分工作负载未就绪',
    degraded: '服务受损，但未中断',
    noOutage: '服务未中断',
    survives: (total) => `${total} 类演练全部通过`,
  },
  unknownCount: (number) => `有 ${number} 个对象的结果未知。`,
  about: '每次演练都会复制健康的集群并注入故障，以检测各 Service 的可用性。',
  worstRun: (runs) => `因为 Pod 的调度结果不固定，所以每项演练运行 ${runs} 轮，表中显示最差的一轮。`,
  otherRun: '表中显示的是其他轮次的结果。',
  howToRead: '图表显示各时段的请求，横线以下是失败的请求。点击结果可观看回放。',
  noFindings: '演练未在资源清单中发现需要修复的问题。',
  fileErrors: (number) => `文件中有 ${number} 处错误，被拒绝的对象未纳入演练。`,
  cancel: '取消',
  rehearseAgain: '重新演练',
  opening: '正在打开回放……',
  busy: '正在恢复集群……',
  tryUserFiles: '使用你的 YAML 演练',
  table: '各项演练的结果',
  affectedDisruptions: '出现此风险项的演练',
  disruption: '演练',
  impact: '影响',
  replicas: (number) => `${number} 个副本`,
  run: (seed) => `第 ${seed} 轮`,
  failsInRuns: (failed, total) => `${total} 轮中有 ${failed} 轮失败`,
  rehearsals: {
    'node-loss': (node) => `${node} 断电`,
    'zone-loss': (zone) => `${zone} 断电`,
    drain: (node) => `排空 ${node}`,
    upgrade: () => '逐个升级所有节点',
    rollout: (name) => `滚动更新 ${name}`,
    release: () => '发布新版本',
  },
  anyOf: (names) => names.join('、').replace(/、([^、]+)$/, ' 或 $1'),
  statuses: { failed: '失败', degraded: '服务受损', unknown: '未知', passed: '通过', open: '尚未演练' },
  effects: {
    staysDown: '无法恢复',
    down: (time) => `中断 ${time}`,
    indirect: '依赖的服务故障',
    dataLost: '数据丢失',
    pending: '副本不可用',
    errors: (time) => `部分请求失败 ${time}`,
    briefErrors: '部分请求失败',
  },
  neverCompletes: { drain: '阻塞排空', rollout: '更新无法完成' },
  upTo: (time) => `${time}（最长）`,
  availability: { available: '可用', unmeasured: '未测量', unknown: '未知', unreached: '未执行' },
  dependenciesDown: (names) => `有风险：${names.join('、')} 不可用`,
  allAvailable: '所有 Service 均可用',
  availabilityCount: (number, availability) => `${number} 个${availability}`,
  cell: (name, disruption, effect) => `${disruption}：${name}，${effect}`,
  replay: (result) => `${result}。点击观看回放。`,
  watch: '观看回放',
  lesson: '相关课程',
  lessonHint: '在新标签页打开相关课程',
  tryFix: '尝试修复',
  seeFix: '查看修复',
  tryFirst: '尝试修复第一项',
  unready: (number) => `${number} 个工作负载始终未就绪`,
  unreadyHint: '工作负载就绪后才能演练。请返回集群查看诊断。',
  unknownOne: (name) => `${name} 的结果未知`,
  unknownSome: '以下对象的结果未知',
  andMore: (number) => `另有 ${number} 个`,
  finding: (number, total) => `第 ${number} 个风险项，共 ${total} 个`,
  allFindings: '返回全部结果',
  suggestedFix: '修复建议：',
  fix: '修复',
  fixHint: 'Vitrine 会修改 YAML 并重新运行所有演练，仅推荐有效的修复。',
  fixUnavailableHint: '全部演练完成后，才能尝试修复。',
  fixRunning: '正在演练修改后的版本……',
  fixIneffective: '此修改未改善结果',
  cost: '代价：',
  remainingRisk: '遗留风险：',
  patch: '补丁',
  copy: '复制补丁',
  copied: '已复制',
  copyFailed: '浏览器已禁止访问剪贴板，请选中补丁后手动复制。',
  patchedFiles: (files) => `修改将写入 ${files.map((name) => `\`${name}\``).join('、')}。`,
  patchPartlyApplicable: '其余部分无法写入文件，请复制到这些对象的源文件中。',
  patchNotApplicable: '补丁无法写入文件，请复制到对象的源文件中，例如 Chart 或 kustomization。',
  noFiles: '当前集群无可编辑的文件，请将补丁复制到你的 YAML 文件中。',
  overallResult: (after, total, before) =>
    after === before
      ? `全部 ${total} 类演练中，仍有 ${after} 类失败。`
      : `全部 ${total} 类演练中，失败类型由 ${before} 类变为 ${after} 类。`,
  keepFix: '保留修复',
  fixApplied: '修复已应用到文件和集群。离开页面前，请保存文件。',
  before: '修复前',
  after: '修复后',
  placement: (name) => `${name} 的 Pod 分布`,
  colocated: (runs, total) => `${total} 轮中 ${runs} 轮未分散`,
  onNodes: (min, max) => (min === max ? `在 ${max} 个节点上` : `在 ${min} 到 ${max} 个节点上`),
  worstCase: (disruption) => `最坏情况：${disruption}`,
  worstAfter: (disruption) => `修复后的最坏情况：${disruption}。`,
  requestsTo: (service) => `发往 ${service} 的请求：横线以上为成功，以下为失败`,
  neverDown: '未完全中断',
  noErrors: '无失败请求',
  nonePending: '副本均可用',
  completesIn: (time) => `${time}后完成`,
  assumed: '假设值',
  assumptionsTitle: '假设条件',
  startsIn: (seconds) => `假设应用启动需要 ${seconds} 秒。`,
  restartsIn: (seconds) => `升级时，每个节点停机 ${seconds} 秒。`,
  anyReplica: '所有副本均可处理请求，不模拟应用自身的 Leader 选举。',
  details: '查看和修改假设',
  startSeconds: '应用启动耗时（秒）',
  restartSeconds: '升级时节点停机时长（秒）',
  seeds: '每项演练的轮数',
}

export type ReportTexts = Texts<typeof en>

export const reportTexts: Translations<typeof en> = { en, 'zh-CN': zhCN }

/** Returns a label such as "node-2 loses power". */
export const describeDisruption = (
  {
    kind,
    target,
    mergedTargets = [target],
  }: Pick<Rehearsal, 'kind' | 'target'> & { readonly mergedTargets?: readonly string[] },
  texts: ReportTexts,
): string => texts.rehearsals[kind](texts.anyOf(mergedTargets.map((name) => shortName(name))))

/** Returns a function that formats seconds: "6 min 7 s". */
export function useFormatSeconds(): (seconds: number) => string {
  const { units } = useTexts().design
  return (seconds) => formatRoundedDuration(seconds * 1_000_000, units)
}
