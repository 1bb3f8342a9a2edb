// The texts of the manifest fixes that the "Will it survive?" report suggests: what each change does, its
// trade-off, and the reasons why a problem may have no fix.

import type { LocalizedText } from '../../../../simulator/localized-text.ts'
import { text } from '../../../../simulator/localized-text.ts'
import type { NoFixReason, RemedyKind } from '../jobs.ts'
import type { SubjectPhrase } from './findings.ts'

interface RemedyTexts {
  readonly field: string
  readonly title: LocalizedText
  readonly cost: LocalizedText
}

export const REMEDY_TEXTS: Readonly<Record<RemedyKind, RemedyTexts>> = {
  'two-replicas': {
    field: 'replicas',
    title: text('Run two replicas on different nodes', '在不同节点上运行 2 个副本'),
    cost: text(
      'Twice the CPU and memory. The application must support multiple replicas, which a rehearsal can’t check.',
      'CPU 和内存都会翻倍。应用还必须支持多副本运行，演练无法验证这一点。',
    ),
  },
  'spread-nodes': {
    field: 'topologySpreadConstraints',
    title: text('Spread the replicas across nodes', '把副本分散到不同节点'),
    cost: text(
      'Nodes are packed less tightly. The constraint is only a preference and doesn’t move running Pods.',
      '节点的利用率可能降低。这只是软性约束，也不会迁移已在运行的 Pod。',
    ),
  },
  'spread-zones': {
    field: 'topologySpreadConstraints',
    title: text('Spread the replicas across zones', '把副本分散到不同可用区'),
    cost: text(
      'More cross-zone traffic, which your provider may charge for. The constraint is only a preference and doesn’t move running Pods.',
      '跨可用区的流量增加，云厂商可能收费。这只是软性约束，也不会迁移已在运行的 Pod。',
    ),
  },
  'add-budget': {
    field: 'PodDisruptionBudget',
    title: text('Add a PDB that allows one disruption', '添加 PDB，每次只允许驱逐 1 个 Pod'),
    cost: text(
      'Drains take longer, and are blocked while a replacement Pod is unschedulable.',
      '排空节点会变慢；如果新 Pod 无法调度，排空会一直等待。',
    ),
  },
  'loosen-budget': {
    field: 'maxUnavailable',
    title: text('Relax the PDB to allow one disruption', '放宽 PDB，允许驱逐 1 个 Pod'),
    cost: text(
      'One replica is unavailable during a drain, which causes a short outage if it’s the only one.',
      '排空节点时有 1 个副本不可用。如果总共只有 1 个副本，服务会短暂中断。',
    ),
  },
  'stop-first': {
    field: 'maxUnavailable',
    title: text('Terminate one old Pod first', '先终止 1 个旧 Pod'),
    cost: text(
      'One replica is unavailable during a rollout, which causes a short outage if it’s the only one.',
      '更新时有 1 个副本不可用。如果总共只有 1 个副本，服务会短暂中断。',
    ),
  },
  recreate: {
    field: 'strategy',
    title: text('Use the Recreate strategy', '改用 Recreate 策略'),
    cost: text('Each rollout causes a short outage.', '每次更新时服务都会短暂中断。'),
  },
  roll: {
    field: 'strategy',
    title: text('Use a rolling update that starts a new Pod first', '滚动更新，先启动新 Pod'),
    cost: text(
      'It needs capacity for one more Pod. Two versions also run at once, which the original strategy may have been chosen to prevent.',
      '需要多预留 1 个 Pod 的资源。新旧版本还会同时运行，而原来的策略也许正是为了避免这一点。',
    ),
  },
  probe: {
    field: 'readinessProbe',
    title: text('Add a readiness probe', '添加就绪探针'),
    cost: text(
      'Rollouts take longer. Make sure that the probe passes only when your application can serve requests.',
      '更新会变慢。请确认只有应用能处理请求时，探针才会成功。',
    ),
  },
  'pre-stop': {
    field: 'preStop',
    title: text('Delay shutdown with a preStop hook', '用 preStop 钩子延迟退出'),
    cost: text(
      'Each Pod takes a few seconds longer to terminate. The `sleep` action needs Kubernetes 1.30 or later.',
      '每个 Pod 的终止会慢几秒。`sleep` 动作需要 Kubernetes 1.30 或更高版本。',
    ),
  },
  'longer-grace': {
    field: 'terminationGracePeriodSeconds',
    title: text('Extend the termination grace period', '延长终止宽限期'),
    cost: text('Drains and rollouts take longer.', '排空节点和更新都会变慢。'),
  },
  'stable-selector': {
    field: 'selector',
    title: text('Remove the version from the Service’s selector', '从 Service 选择器中移除版本号'),
    cost: text('During a rollout, both versions receive traffic.', '更新期间，新旧版本都会收到请求。'),
  },
  'ready-only': {
    field: 'publishNotReadyAddresses',
    title: text('Route traffic only to ready Pods', '只把流量转发给就绪的 Pod'),
    cost: text(
      'Pods that must discover each other before they’re ready need a separate headless Service.',
      '如果 Pod 在就绪前就要互相发现，需要另建一个 Headless Service。',
    ),
  },
  'spare-namespace': {
    field: 'namespaceSelector',
    title: text('Exclude the webhook’s own namespace', '让 Webhook 跳过自己的命名空间'),
    cost: text(
      'The webhook no longer checks objects in that namespace.',
      '这个命名空间里的对象不再接受检查。',
    ),
  },
}

/** Each text completes a sentence that starts with "No automatic fix for web:". */
const NO_FIX_TEXTS: Readonly<Record<NoFixReason, LocalizedText>> = {
  'own-data': text(
    'the Pod appears to be stateful, so adding a replica isn’t enough. The application itself must replicate its data.',
    'Pod 看起来是有状态的，不能直接增加副本，需要应用自身支持数据复制。',
  ),
  pinned: text(
    'too few nodes satisfy the scheduling constraints. Relax them, or add matching nodes.',
    '满足调度约束的节点太少。请放宽约束，或添加符合条件的节点。',
  ),
  machines: text(
    'add a spare node, relax the scheduling constraints or lower the resource requests.',
    '请添加备用节点、放宽调度约束或降低资源请求。',
  ),
  'disk-zone': text(
    'use multi-zone storage, keep a spare node in the volume’s zone or replicate data in the application.',
    '请使用跨可用区的存储，或在存储卷所在的可用区保留备用节点，或由应用自身复制数据。',
  ),
  'disk-wait': text(
    'after a node failure, an admin must release the volume by adding the `node.kubernetes.io/out-of-service` taint or deleting the Node.',
    '节点宕机后，需要管理员添加 `node.kubernetes.io/out-of-service` 污点或删除 Node，才能释放存储卷。',
  ),
  'disk-shared': text(
    'Pods that share a `ReadWriteOnce` volume must run on the same node. Give each a PVC, or use `ReadWriteMany` storage.',
    '共用 `ReadWriteOnce` 卷的 Pod 只能在同一个节点上运行。请为每个 Pod 分配 PVC，或改用 `ReadWriteMany` 存储。',
  ),
  'one-disk': text(
    'both versions use the same volume, so the old Pod must terminate first.',
    '新旧版本使用同一个存储卷，所以必须先终止旧 Pod。',
  ),
  identity: text(
    'an admin must delete the Node or add the `node.kubernetes.io/out-of-service` taint. The new Pod then needs a node that can access its volume.',
    '需要管理员删除 Node，或添加 `node.kubernetes.io/out-of-service` 污点。此外还要有节点能访问存储卷，新 Pod 才能启动。',
  ),
  'no-owner': text('manage the Pod with a Deployment.', '请改用 Deployment 管理这个 Pod。'),
  budgets: text(
    'the Eviction API rejects a Pod that several PDBs select. Keep only one PDB.',
    '多个 PDB 选中同一个 Pod 时，驱逐请求会被拒绝。请只保留一个 PDB。',
  ),
  'unsaved-data': text(
    'a change would replace a Pod that appears to hold the only copy of its data. Back up the data, then add a PVC.',
    '修改会触发 Pod 替换，而数据似乎只存在这个 Pod 里。请先备份数据，再添加 PVC。',
  ),
  'needs-disk': text(
    'back up the data, then store it in a PVC whose name doesn’t change.',
    '请先备份数据，再存入名称固定的 PVC。',
  ),
  quota: text(
    'raise the quota to fit one more Pod, or lower the resource requests.',
    '请提高配额以多容纳 1 个 Pod，或降低资源请求。',
  ),
  labels: text(
    'select only labels that are stable and unique to the workload.',
    '选择器中请只使用该工作负载独有且固定不变的标签。',
  ),
  peers: text(
    'the Pods may need this field for peer discovery. Give clients a separate Service without it.',
    'Pod 之间可能依靠这个字段互相发现。请为客户端另建一个不带该字段的 Service。',
  ),
  webhook: text(
    'exclude the webhook’s own Pods with a selector, or keep one of them running at all times.',
    '用选择器把 Webhook 自己的 Pod 排除在外，或者保证始终有一个在运行。',
  ),
  tolerations: text(
    'tolerate only the necessary taints, and specify each key.',
    '只容忍确实需要的污点，逐个写明 key。',
  ),
  'in-doubt': text(
    'part of its behavior isn’t simulated, so a fix can’t be verified.',
    '部分行为无法模拟，所以不能验证修复效果。',
  ),
  unknown: text('none of the standard fixes applies.', '常用的修复方法都不适用。'),
}

export const formatNoFixReason = ({ en, zh }: SubjectPhrase, reason: NoFixReason): LocalizedText =>
  text(
    `No automatic fix for ${en}: ${NO_FIX_TEXTS[reason].en}`,
    `无法自动修复 ${zh}的这个问题：${NO_FIX_TEXTS[reason]['zh-CN']}`,
  )

export const formatImprovement = (before: number, after: number, total: number): LocalizedText =>
  text(
    `This problem occurred in ${before} of ${total} runs before the fix, and in ${after === 0 ? 'none' : after} after it.`,
    `${total} 轮演练中，这个问题在修复前出现 ${before} 次，修复后${after === 0 ? '不再出现' : `出现 ${after} 次`}。`,
  )

export const formatRerunKinds = (kinds: readonly string[]): LocalizedText =>
  text(
    `Only these rehearsals were rerun: ${kinds.join(', ')}.`,
    `只重新运行了这几类演练：${kinds.join('、')}。`,
  )

export const INEFFECTIVE_FIX_TEXTS = {
  neverReady: ({ en, zh }: SubjectPhrase) =>
    text(
      `With the change, ${en} never became ready on these nodes.`,
      `修改后，${zh}在这些节点上始终未就绪。`,
    ),
  worse: text('With the change, more rehearsals got stuck.', '修改后，无法完成的演练反而增多。'),
  staysDown: ({ en, zh }: SubjectPhrase) =>
    text(`With the standard fix, ${en} stayed down.`, `采用常用的修复方法后，${zh}始终无法恢复。`),
  noImprovement: text(
    'The standard fix was rehearsed, but didn’t help.',
    '已演练常用的修复方法，但没有效果。',
  ),
  notRehearsed: text('The change couldn’t be rehearsed.', '无法演练这项修改。'),
}
