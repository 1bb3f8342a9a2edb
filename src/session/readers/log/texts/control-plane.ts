// Log messages for cluster components, their Leases and etcd. `t(past, present)` selects the past tense for
// the log, or the present tense for predicted entries.

import type { LocalizedText } from '../../../../simulator/localized-text.ts'
import { text } from '../../../../simulator/localized-text.ts'
import { explainRejection } from '../../../commands/rejections.ts'
import type { FactArgs, MessageContext, MessageTemplate } from './message-template.ts'
import { describeNodes } from './object-names.ts'

const QUORUM_EXPLANATION = text(
  'etcd commits a write once a quorum (more than half of its members) has stored it. By default reads need a quorum too, because a single member may be stale.',
  '多数派（超过半数的成员）保存后，etcd 才提交写入。读取默认也需要多数派，因为单个成员的数据可能滞后。',
)

/** For each kind of process, its name in the log and the effect of its outage. */
export const COMPONENTS: Readonly<
  Record<string, { readonly actor: string; readonly outageEffect: LocalizedText }>
> = {
  etcd: { actor: 'etcd', outageEffect: QUORUM_EXPLANATION },
  'kube-apiserver': {
    actor: 'apiserver',
    outageEffect: text(
      'Without a kube-apiserver, you can’t read or change anything in the cluster. Containers keep running.',
      '没有 kube-apiserver，就无法查看或修改集群。容器照常运行。',
    ),
  },
  'kube-controller-manager': {
    actor: 'controllers',
    outageEffect: text(
      'Without controllers, lost Pods aren’t replaced, and changes to a Deployment do nothing. Running Pods keep running.',
      '没有控制器，少了的 Pod 不会补上，修改 Deployment 也不起作用。已有的 Pod 照常运行。',
    ),
  },
  'kube-scheduler': {
    actor: 'scheduler',
    outageEffect: text(
      'Without a scheduler, new Pods stay Pending. A scheduler lists all unscheduled Pods when it starts, so it misses none.',
      '没有调度器，新 Pod 会一直 Pending。调度器启动时会 list 所有未调度的 Pod，所以不会遗漏。',
    ),
  },
  kubelet: {
    actor: 'kubelet',
    outageEffect: text(
      'Without its kubelet, a node starts no containers and reports nothing. Running containers keep running.',
      '没有 kubelet，节点不会启动容器，也不再上报。已有的容器照常运行。',
    ),
  },
  containerd: {
    actor: 'containerd',
    outageEffect: text(
      'Without containerd, containers can’t be started or stopped. Running ones keep running.',
      '没有 containerd，容器无法启动，也无法停止。已有的容器照常运行。',
    ),
  },
  'kube-proxy': {
    actor: 'kube-proxy',
    outageEffect: text(
      'The rules are in the kernel. Without kube-proxy they keep working, but don’t follow changes to Services.',
      '转发规则在内核里。没有 kube-proxy，规则照样生效，只是不再跟着 Service 更新。',
    ),
  },
}

const actor = ({ name = '' }: FactArgs): string => COMPONENTS[name]?.actor ?? name
const explainOutage = ({ name }: MessageContext): LocalizedText =>
  COMPONENTS[name]?.outageEffect ?? QUORUM_EXPLANATION

/** Builds a formatter for messages such as "stopped on node-1". */
const formatOnNodes =
  (past: string, future: string, chinese: string) =>
  ({ entries, t }: MessageContext): LocalizedText =>
    text(
      `${t(past, `will ${future}`)} on ${describeNodes(entries).en}`,
      `在 ${describeNodes(entries)['zh-CN']} 上${chinese}`,
    )

export const CONTROL_PLANE_MESSAGES = {
  'process-stopped': {
    actor,
    tone: 'trouble',
    repeats: true,
    format: formatOnNodes('stopped', 'stop', '停止运行'),
    explanation: explainOutage,
  },
  'process-started': {
    actor,
    repeats: true,
    format: formatOnNodes('started again', 'start again', '重新启动'),
    shortLabel: text('restart', '重启'),
  },
  'process-frozen': {
    actor,
    tone: 'trouble',
    format: formatOnNodes('froze', 'freeze', '卡住'),
    explanation: explainOutage,
  },
  'process-thawed': {
    actor,
    format: formatOnNodes('resumed', 'resume', '恢复运行'),
    shortLabel: text('resumed', '恢复运行'),
  },
  'lease-lost': {
    actor,
    tone: 'trouble',
    format: formatOnNodes('lost the Lease', 'lose the Lease', '失去租约'),
    shortLabel: text('leadership lost', '失去租约'),
    explanation: text(
      'Only the leader may be active. It renews its Lease through kube-apiserver every 2 seconds, and exits if that keeps failing, because another instance may have taken over.',
      '同一时间只能有一个 Leader。它每 2 秒通过 kube-apiserver 续租，持续失败就自行退出，因为其他实例可能已经接手。',
    ),
  },
  'lease-taken': {
    actor,
    tone: 'good',
    format: formatOnNodes('acquired the Lease', 'acquire the Lease', '取得租约'),
    shortLabel: text('takeover', '接手'),
    explanation: text(
      'Only the leader may be active, so a standby waits until the Lease expires, by default after 15 seconds.',
      '同一时间只能有一个 Leader，所以备用实例要等租约过期（默认 15 秒）才接手。',
    ),
  },
  'etcd-elected': {
    format: ({ name, t }) => text(`${t('elected', 'elects')} ${name} as leader`, `选出 ${name} 担任 Leader`),
    shortLabel: text('election', '选举'),
    explanation: text(
      'Every write goes through the leader. A follower that receives no heartbeat for a second or two starts an election.',
      '所有写入都要经过 Leader。Follower 一两秒没有收到心跳，就发起选举。',
    ),
  },
  'etcd-stepped-down': {
    format: ({ name, t }) => text(`${t('lost', 'loses')} ${name} as leader`, `成员 ${name} 不再是 Leader`),
    explanation: text(
      'A leader steps down when it loses contact with a quorum, or sees a higher term.',
      'Leader 联系不上多数派，或者发现更高的任期，就退为 Follower。',
    ),
  },
  'quorum-lost': {
    tone: 'trouble',
    format: ({ t }) => text(`${t('lost', 'loses')} its quorum`, '失去多数派'),
    shortLabel: text('no quorum', '失去多数派'),
    explanation: QUORUM_EXPLANATION,
  },
  'quorum-back': {
    tone: 'good',
    format: ({ t }) => text(`${t('regained', 'regains')} its quorum`, '恢复多数派'),
    shortLabel: text('quorum restored', '恢复多数派'),
    explanation: QUORUM_EXPLANATION,
  },
  'etcd-restored': {
    format: ({ t }) => text(`${t('started', 'starts')} with different data`, '换用另一份数据启动'),
    explanation: text(
      'etcd was restored from a snapshot, or started empty. Later changes are lost. If the revision was rolled back, components can keep stale caches until they restart.',
      'etcd 已从快照恢复，或以空数据启动，较新的变更已丢失。如果修订版本号变小了，各组件在重启前可能一直使用过时的缓存。',
    ),
  },
  panicked: {
    actor,
    tone: 'trouble',
    repeats: true,
    format: ({ reason, t, quote }) =>
      text(
        `${t('hit', 'will hit')} a bug in Vitrine at ${quote(reason)}`,
        `处理 ${quote(reason)} 时触发${t('了')} Vitrine 的程序错误`,
      ),
    explanation: ({ message }) =>
      text(
        `This is a problem in Vitrine, not in your input or Kubernetes. The cluster keeps running. Please report it with the link from Share. The error: ${message}`,
        `这是 Vitrine 的问题，与你的操作和 Kubernetes 无关。集群照常运行。请附上“分享”里的链接告诉我们。错误信息：${message}`,
      ),
  },
  'command-failed': {
    tone: 'trouble',
    format: ({ name, t, quote }) =>
      text(`${t('gave', 'gives')} up on ${quote(name)}`, `放弃${t('了')} ${quote(name)}`),
    shortLabel: text('timeout', '超时'),
    explanation: ({ message }) => explainRejection(message),
  },
} satisfies Record<string, MessageTemplate>
