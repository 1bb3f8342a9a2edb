// Log messages for Pods and containers. `t(past, present)` selects the past tense for the log, or the present
// tense for predicted entries.

import type { LocalizedText } from '../../../../simulator/localized-text.ts'
import { text } from '../../../../simulator/localized-text.ts'
import { untranslated } from '../../../projections/phrases/phrase.ts'
import { quoteValue } from '../../../shared/quote-value.ts'
import type { MessageTemplate } from './message-template.ts'
import { describeNodes, withOriginalMessage } from './object-names.ts'

const START_FAILURE_EXPLANATIONS: Readonly<Record<string, LocalizedText>> = {
  CreateContainerConfigError: text(
    'Usually the Pod references a ConfigMap, Secret or key that doesn’t exist. The kubelet retries every 10 to 15 s.',
    '通常是 Pod 引用的 ConfigMap、Secret 或键不存在。kubelet 每隔 10 到 15 秒再试一次。',
  ),
  FailedMount: text('A Pod can’t start until all its volumes are mounted.', '存储卷全部挂载，Pod 才能启动。'),
  FailedCreatePodSandBox: text('No container starts without a network.', '没有网络，容器就不能启动。'),
}

const RESTART_EXPLANATION = text(
  'The kubelet restarts the container in the same Pod. After repeated exits it backs off for 10 s, doubling up to 5 minutes.',
  'kubelet 在原来的 Pod 里重启容器。反复退出时会退避：先等 10 秒，之后每次加倍，最长 5 分钟。',
)
const READINESS_EXPLANATION = text(
  'The kubelet runs the readiness probe every few seconds. A Service sends requests only to Pods that pass it.',
  'kubelet 每隔几秒执行一次就绪探针。Service 只把请求转给通过探测的 Pod。',
)
const EVICTION = text('eviction', '驱逐')

const formatStubPull: MessageTemplate['format'] = ({ name, t }) =>
  text(
    `${t('pulled', 'pulls')} a stub for ${quoteValue(name)}`,
    `拉取${t('了')} ${quoteValue(name)} 的模拟程序`,
  )

export const POD_MESSAGES = {
  scheduled: {
    actor: 'scheduler',
    format: ({ subjects, t, entries }) =>
      text(
        `${t('scheduled', 'schedules')} ${subjects.en} to ${describeNodes(entries).en}`,
        `把 ${subjects.zh} 调度到 ${describeNodes(entries)['zh-CN']}`,
      ),
    explanation: text(
      'For each Pod, the scheduler filters and scores the nodes, then binds the Pod to the best one by setting `spec.nodeName`.',
      '调度器为每个 Pod 过滤节点并打分，再把 Pod 绑定到得分最高的节点，也就是设置 `spec.nodeName`。',
    ),
  },
  unschedulable: {
    actor: 'scheduler',
    tone: 'trouble',
    format: ({ subjects, t }) =>
      text(`${t('found', 'finds')} no node for ${subjects.en}`, `没有为 ${subjects.zh} 找到节点`),
    shortLabel: untranslated('Pending'),
    explanation: ({ message }) =>
      withOriginalMessage(
        text(
          'The scheduler adds up what Pods request, not what they really use. It tries again when something changes that may help.',
          '调度器看的是 Pod 的资源请求，不是实际用量。集群一有相关变化，它就再试一次。',
        ),
        message,
      ),
  },
  started: {
    actor: 'kubelet',
    tone: 'good',
    format: ({ subjects, t }) =>
      text(`${t('started', 'starts')} ${subjects.en}`, `启动${t('了')} ${subjects.zh}`),
    shortLabel: untranslated('Running'),
    explanation: text(
      'Each kubelet watches for Pods bound to its node. It sets up their network, pulls the images, and starts the containers.',
      '每个 kubelet 都监听绑定到本节点的 Pod，为它们配好网络、拉取镜像、启动容器。',
    ),
  },
  ready: {
    actor: 'kubelet',
    tone: 'good',
    format: ({ subjects, t }) =>
      text(`${t('reported', 'reports')} ${subjects.en} ready`, `报告 ${subjects.zh} 已就绪`),
    shortLabel: text('ready', '就绪'),
    explanation: READINESS_EXPLANATION,
  },
  'not-ready': {
    actor: 'kubelet',
    tone: 'trouble',
    format: ({ subjects, t }) =>
      text(`${t('reported', 'reports')} ${subjects.en} not ready`, `报告 ${subjects.zh} 未就绪`),
    shortLabel: text('not ready', '未就绪'),
    explanation: READINESS_EXPLANATION,
  },
  'pull-failed': {
    actor: 'kubelet',
    tone: 'trouble',
    repeats: true,
    format: ({ name, t }) =>
      text(`${t('failed', 'fails')} to pull ${quoteValue(name)}`, `拉取 ${quoteValue(name)} 失败`),
    shortLabel: text('failed pull', '拉取失败'),
    explanation: ({ message }) =>
      withOriginalMessage(
        text(
          'Only the kubelet finds out whether an image exists. It keeps trying, and waits longer each time, up to 5 minutes.',
          '镜像是否存在，要到 kubelet 拉取时才知道。它会一直重试，每次等得更久，最长 5 分钟。',
        ),
        message,
      ),
  },
  'pulled-slowly': {
    actor: 'kubelet',
    format: ({ name, number, t }) =>
      text(
        `${t('pulled', 'pulls')} ${quoteValue(name)} after ${number} s`,
        `用 ${number} 秒拉取${t('了')} ${quoteValue(name)}`,
      ),
    explanation: text(
      'A container can’t start until its image is on the node. Later Pods on that node don’t have to wait.',
      '镜像到了节点上，容器才能启动。这个节点上之后的 Pod 就不用再等了。',
    ),
  },
  'stand-in-pulled': {
    actor: 'kubelet',
    format: formatStubPull,
    explanation: text(
      'In this cluster every image exists, and no container runs its real program. A stub listens on every port after a while, and passes its probes.',
      '在这个集群里，所有镜像都存在，容器里运行的不是真实程序，而是模拟程序：过一会儿就在所有端口上监听，探针都能通过。',
    ),
  },
  'image-assumed': {
    actor: 'kubelet',
    format: formatStubPull,
    explanation: text(
      'This page can’t look up images on the internet, and knows only Docker Hub’s official ones. It pretends that all others exist. If there’s no such image, a real cluster reports ErrImagePull.',
      '本页面无法上网查找镜像，只认得 Docker Hub 的官方镜像，其他镜像一律假定存在。如果其实没有这个镜像，真实的集群会报 ErrImagePull。',
    ),
  },
  'cannot-start': {
    actor: 'kubelet',
    tone: 'trouble',
    mergeSeconds: 400,
    format: ({ subjects, t }) =>
      text(`${t('failed', 'fails')} to start ${subjects.en}`, `无法启动 ${subjects.zh}`),
    shortLabel: ({ reason }) => untranslated(reason),
    explanation: ({ reason, message }) =>
      withOriginalMessage(START_FAILURE_EXPLANATIONS[reason] ?? text(`${reason}.`, `${reason}。`), message),
  },
  crashed: {
    actor: 'kubelet',
    tone: 'trouble',
    repeats: true,
    format: ({ subjects, t, reason, number }) =>
      reason === 'OOMKilled'
        ? text(`${t('saw', 'sees')} ${subjects.en} run out of memory`, `发现 ${subjects.zh} 内存超限`)
        : text(
            `${t('saw', 'sees')} ${subjects.en} exit with code ${number}`,
            `发现 ${subjects.zh} 退出，退出码 ${number}`,
          ),
    shortLabel: ({ reason }) => (reason === '' ? text('crash', '崩溃') : untranslated(reason)),
    explanation: ({ reason }) =>
      reason === 'OOMKilled'
        ? text(
            'The kernel kills a container that exceeds its memory limit.',
            '容器用的内存超过限制，内核就会终止它。',
          )
        : text(
            'The program in the container exited with an error. `kubectl logs --previous` shows its last output.',
            '容器里的程序出错退出了。`kubectl logs --previous` 可以查看它最后的输出。',
          ),
  },
  exited: {
    actor: 'kubelet',
    tone: 'trouble',
    repeats: true,
    format: ({ subjects, t }) =>
      text(`${t('saw', 'sees')} ${subjects.en} exit with code 0`, `发现 ${subjects.zh} 退出，退出码 0`),
    explanation: text(
      'The program exited without an error, but this Pod is meant to keep running. Use a Job for a task that runs to completion.',
      '程序正常结束了，但这个 Pod 本该一直运行。会结束的任务应该交给 Job。',
    ),
  },
  'probe-failed': {
    actor: 'kubelet',
    tone: 'trouble',
    repeats: true,
    format: ({ subjects, t }) =>
      text(
        `${t('killed', 'kills')} ${subjects.en} for a failed probe`,
        `因探测失败终止${t('了')} ${subjects.zh}`,
      ),
    shortLabel: text('failed probe', '探测失败'),
    explanation: text(
      'After three failed liveness probes in a row, by default, the kubelet kills the container and starts it again.',
      '默认情况下，存活探针连续失败三次，kubelet 就终止容器，再重新启动。',
    ),
  },
  restarted: {
    actor: 'kubelet',
    repeats: true,
    format: ({ subjects, t }) =>
      text(`${t('restarted', 'restarts')} ${subjects.en}`, `重启${t('了')} ${subjects.zh}`),
    shortLabel: text('restart', '重启'),
    explanation: RESTART_EXPLANATION,
  },
  'backing-off': {
    actor: 'kubelet',
    tone: 'trouble',
    mergeSeconds: 400,
    format: ({ subjects, t }) =>
      text(
        `${t('put', 'puts')} ${subjects.en} in CrashLoopBackOff`,
        `让 ${subjects.zh} 进入 CrashLoopBackOff`,
      ),
    explanation: RESTART_EXPLANATION,
  },
  finished: {
    actor: 'kubelet',
    format: ({ subjects, t }) =>
      text(`${t('reported', 'reports')} ${subjects.en} Completed`, `报告 ${subjects.zh} 运行结束`),
    shortLabel: untranslated('Completed'),
    explanation: text(
      'Finished Pods stay, so that you can read their logs.',
      '运行结束的 Pod 会留着，方便查看日志。',
    ),
  },
  stopped: {
    actor: 'kubelet',
    format: ({ subjects, t }) =>
      text(`${t('stopped', 'stops')} ${subjects.en}`, `停止${t('了')} ${subjects.zh}`),
    shortLabel: text('Pod stopped', 'Pod 停止'),
    explanation: text(
      'The Pod was deleted. Its containers receive SIGTERM so that they can shut down, and are killed when the grace period expires.',
      'Pod 删除后，容器先收到 SIGTERM，开始优雅终止；宽限期结束还没退出，就会被强制终止。',
    ),
  },
  removed: {
    actor: 'apiserver',
    format: ({ subjects, t }) =>
      text(`${t('deleted', 'deletes')} ${subjects.en}`, `删除${t('了')} ${subjects.zh}`),
    explanation: text(
      'A Pod object stays Terminating until its kubelet confirms that it has stopped. An unscheduled or force-deleted Pod is removed immediately.',
      'Pod 对象会保持 Terminating，直到 kubelet 确认容器已停止。未调度或强制删除的 Pod 会立即移除。',
    ),
  },
  evicted: {
    actor: 'controllers',
    tone: 'trouble',
    format: ({ subjects, t, entries }) =>
      text(
        `${t('evicted', 'evicts')} ${subjects.en} from ${describeNodes(entries).en}`,
        `从 ${describeNodes(entries)['zh-CN']} 驱逐${t('了')} ${subjects.zh}`,
      ),
    shortLabel: EVICTION,
    explanation: text(
      'A NoExecute taint evicts Pods that don’t tolerate it. By default, Pods tolerate an unreachable node for 5 minutes, in case it recovers.',
      'NoExecute 污点会驱逐不容忍它的 Pod。Pod 默认容忍节点不可达 5 分钟，因为节点可能恢复。',
    ),
  },
  drained: {
    actor: 'apiserver',
    format: ({ subjects, t }) =>
      text(`${t('granted', 'grants')} the eviction of ${subjects.en}`, `同意驱逐 ${subjects.zh}`),
    shortLabel: EVICTION,
    explanation: text(
      'A PDB can block a request to the Eviction API. It doesn’t protect against a node failure or kubectl delete.',
      'PDB 可以阻止通过 Eviction API 发起的驱逐，但挡不住节点故障和 kubectl delete。',
    ),
  },
  preempted: {
    actor: 'scheduler',
    tone: 'trouble',
    format: ({ subjects, t }) =>
      text(`${t('preempted', 'preempts')} ${subjects.en}`, `抢占${t('了')} ${subjects.zh}`),
    shortLabel: text('preemption', '抢占'),
    explanation: text(
      'A Pod’s priority comes from its PriorityClass, and defaults to 0. A higher-priority Pod can preempt others, which still get their grace period.',
      '每个 Pod 都有优先级，由 PriorityClass 决定，默认是 0。优先级高的可以抢占位置；被抢占的 Pod 仍有宽限期来收尾。',
    ),
  },
  'pressure-evicted': {
    actor: 'kubelet',
    tone: 'trouble',
    format: ({ subjects, t }) =>
      text(
        `${t('evicted', 'evicts')} ${subjects.en} to free resources`,
        `为释放资源驱逐${t('了')} ${subjects.zh}`,
      ),
    shortLabel: EVICTION,
    explanation: ({ message }) =>
      withOriginalMessage(
        text(
          'When a node is low on resources, its kubelet first evicts the Pods that use more than they requested.',
          '节点资源不足时，kubelet 先驱逐用量超过资源请求的 Pod。',
        ),
        message,
      ),
  },
  'docker-started': {
    actor: 'Docker',
    format: ({ name, t }) =>
      text(`${t('started', 'starts')} the container ${name}`, `启动${t('了')}容器 ${name}`),
  },
  'docker-exited': {
    actor: 'Docker',
    format: ({ name, number, t }) =>
      text(`${t('saw', 'sees')} ${name} exit with code ${number}`, `发现 ${name} 退出，退出码 ${number}`),
    explanation: text(
      'Without a restart policy, a container stays stopped. In a Deployment’s Pod, the kubelet would restart it.',
      '没有重启策略，容器退出后不会重启。如果是 Deployment 的 Pod，kubelet 会重启容器。',
    ),
  },
} satisfies Record<string, MessageTemplate>
