// Log messages for controller activity. `t(past, present)` selects the past tense for the log, or the present
// tense for predicted entries.

import type { LocalizedText } from '../../../../simulator/localized-text.ts'
import { text } from '../../../../simulator/localized-text.ts'
import { explainRejection } from '../../../commands/rejections.ts'
import { untranslated } from '../../../projections/phrases/phrase.ts'
import type { MessageTemplate } from './message-template.ts'
import { describeObjects, withOriginalMessage } from './object-names.ts'

const EXPLANATION_BY_OWNER_KIND: Readonly<Record<string, LocalizedText>> = {
  Deployment: text(
    'A Deployment doesn’t create Pods itself. Each version of its template gets a ReplicaSet, which maintains the replica count.',
    'Deployment 自己不创建 Pod。Pod 模板的每个版本都有一个 ReplicaSet，由它维持 Pod 的数量。',
  ),
  StatefulSet: text(
    'By default, a StatefulSet starts its Pods in order. Each has a stable name, which identifies it to clients and links it to its PVCs.',
    'StatefulSet 按顺序启动 Pod，每个 Pod 的名字固定。客户端通过名字识别 Pod，PVC 也按名字关联。',
  ),
  DaemonSet: text(
    'A DaemonSet runs one Pod on each eligible node.',
    'DaemonSet 要求每个合适的节点上都有一个 Pod。',
  ),
  Job: text(
    'The Job controller creates Pods until the number set in `completions` have succeeded.',
    'Job 要求一定数量的 Pod 成功结束。控制器不断创建 Pod，直到达到这个数量。',
  ),
}
const REPLICA_COUNT_EXPLANATION = text(
  'The controller counts its Pods, and creates those that are missing. A Pod that failed or is being deleted no longer counts.',
  '控制器清点自己的 Pod，缺几个就创建几个。正在删除或已失败的 Pod 不算在内。',
)
const AUTOSCALER_EXPLANATION = text(
  'The HPA multiplies the replica count by the ratio of current to target utilization. By default it scales up immediately, and down after a 5-minute stabilization window.',
  'HPA 用当前利用率除以目标利用率，再乘以当前副本数。默认立即扩容，缩容则有 5 分钟的稳定窗口。',
)

const actor = 'controllers'

export const WORKLOAD_MESSAGES = {
  created: {
    actor,
    format: ({ entries, t }) =>
      text(
        `${t('created', 'creates')} ${describeObjects(entries).en}`,
        `创建${t('了')} ${describeObjects(entries)['zh-CN']}`,
      ),
    explanation: ({ entries }) =>
      EXPLANATION_BY_OWNER_KIND[entries[0]?.args.message ?? ''] ?? REPLICA_COUNT_EXPLANATION,
  },
  collected: {
    actor,
    format: ({ entries, t }) =>
      text(
        `${t('deleted', 'deletes')} ${describeObjects(entries).en}`,
        `删除${t('了')} ${describeObjects(entries)['zh-CN']}`,
      ),
    explanation: text(
      '`ownerReferences` link a Pod to its ReplicaSet, and that to its Deployment. By default, deleting an owner garbage-collects its dependents.',
      '`ownerReferences` 指明对象的属主：Pod 的属主是 ReplicaSet，ReplicaSet 的属主是 Deployment。属主删除后，附属对象默认会级联删除。',
    ),
  },
  'pods-refused': {
    actor: 'apiserver',
    tone: 'trouble',
    mergeSeconds: 400,
    format: ({ name, t }) =>
      text(`${t('rejected', 'rejects')} new Pods for ${name}`, `拒绝为 ${name} 创建 Pod`),
    shortLabel: text('rejected', '被拒绝'),
    explanation: ({ message }) => explainRejection(message),
  },
  'rollout-began': {
    actor,
    format: ({ name, t }) => text(`${t('began', 'begins')} a rollout of ${name}`, `开始更新 ${name}`),
    explanation: ({ reason }) =>
      reason === 'Recreate'
        ? text(
            'The `Recreate` strategy terminates all old Pods before creating new ones, which causes downtime.',
            '`Recreate` 策略先终止所有旧 Pod，再创建新 Pod，所以会造成停机。',
          )
        : text(
            'A rolling update keeps your program available. By default, at most a quarter of the Pods may be unavailable, rounded down. So of 3 Pods, none stops until a new one is ready.',
            '滚动更新保证程序始终可用：默认最多四分之一的 Pod 不可用，向下取整。所以有 3 个副本时，新 Pod 就绪之前，旧 Pod 一个也不停。',
          ),
  },
  'rollout-done': {
    actor,
    tone: 'good',
    format: ({ name, t }) =>
      text(`${t('finished', 'finishes')} the rollout of ${name}`, `完成${t('了')} ${name} 的更新`),
    shortLabel: text('rolled out', '更新完成'),
    explanation: text(
      'The old ReplicaSet stays, without Pods, so that you can roll back to it.',
      '旧的 ReplicaSet 没有 Pod 了，但会留着，方便回滚。',
    ),
  },
  'rollout-failed': {
    actor,
    tone: 'trouble',
    format: ({ name, t }) =>
      text(`${t('marked', 'marks')} the rollout of ${name} as failed`, `把 ${name} 的更新标为失败`),
    shortLabel: text('rollout deadline', '更新超时'),
    explanation: text(
      'After 10 minutes without progress, by default, the Deployment reports ProgressDeadlineExceeded. Nothing is rolled back, and the controller keeps trying.',
      '默认 10 分钟没有进展，Deployment 就会报告 ProgressDeadlineExceeded。它不会自动回滚，控制器还会继续尝试。',
    ),
  },
  'job-due': {
    actor,
    format: ({ name, t }) =>
      text(`${t('started', 'starts')} a Job for CronJob ${name}`, `为 CronJob ${name} 创建${t('了')} Job`),
    shortLabel: ({ name }) => untranslated(name),
    explanation: text(
      'At each scheduled time, the CronJob controller creates a Job. The Job controller then creates its Pods.',
      '每到计划时间，CronJob 控制器就创建一个 Job，Job 控制器再创建 Pod。',
    ),
  },
  'job-complete': {
    actor,
    tone: 'good',
    format: ({ entries, t }) =>
      text(
        `${t('marked', 'marks')} ${describeObjects(entries).en} Complete`,
        `把 ${describeObjects(entries)['zh-CN']} 标为完成`,
      ),
    explanation: text(
      'A Deployment’s Pods keep running, whereas a Job’s Pods run to completion.',
      'Deployment 的 Pod 要一直运行，Job 的 Pod 要运行到结束。',
    ),
  },
  'job-failed': {
    actor,
    tone: 'trouble',
    format: ({ subjects, t }) =>
      text(`${t('marked', 'marks')} ${subjects.en} Failed`, `把 ${subjects.zh} 标为失败`),
    shortLabel: untranslated('Failed'),
    explanation: ({ reason }) =>
      reason === 'BackoffLimitExceeded'
        ? text(
            'A Job waits 10 s after a failure, then twice as long each time. By default it gives up after 6 retries (backoffLimit).',
            'Job 失败后先等 10 秒，之后每次加倍。默认重试 6 次就放弃（backoffLimit）。',
          )
        : withOriginalMessage(
            text('The Job has reached one of its limits.', 'Job 达到了它的某项限制。'),
            reason,
          ),
  },
  autoscaled: {
    actor,
    format: ({ name, number, t }) =>
      text(`${t('autoscaled', 'autoscales')} ${name} to ${number}`, `自动把 ${name} 调整到 ${number} 个副本`),
    shortLabel: text('autoscaling', '自动伸缩'),
    explanation: AUTOSCALER_EXPLANATION,
  },
  'cannot-autoscale': {
    actor,
    format: ({ name, t }) =>
      text(`${t('failed', 'fails')} to get metrics for ${name}`, `无法获取 ${name} 的指标`),
    explanation: ({ message }) =>
      withOriginalMessage(
        text(
          'The HPA calculates utilization from usage and resource requests, so it needs both.',
          'HPA 根据实际用量和资源请求计算利用率，两者缺一不可。',
        ),
        message,
      ),
  },
  'claim-waits': {
    actor,
    format: ({ subjects, t }) =>
      text(
        `${t('left', 'leaves')} ${subjects.en} Pending until a Pod uses it`,
        `让 ${subjects.zh} 等到有 Pod 使用`,
      ),
    explanation: text(
      'The volume will belong to one node or zone. If it’s created too early, it could end up where there’s no capacity for the Pod.',
      '这种卷只属于一个节点或可用区。建得太早，可能落在放不下 Pod 的地方。',
    ),
  },
  'claim-unbound': {
    actor,
    tone: 'trouble',
    format: ({ subjects, t }) =>
      text(`${t('found', 'finds')} no PV for ${subjects.en}`, `没有为 ${subjects.zh} 找到 PV`),
    explanation: ({ message }) =>
      withOriginalMessage(
        text(
          'A PVC needs a matching PV, or a StorageClass that provisions one.',
          'PVC 需要匹配的 PV，或者能动态供应 PV 的 StorageClass。',
        ),
        message,
      ),
  },
  'claim-bound': {
    actor,
    tone: 'good',
    format: ({ subjects, t }) =>
      text(`${t('bound', 'binds')} ${subjects.en} to a PV`, `为 ${subjects.zh} 绑定${t('了')} PV`),
    explanation: text(
      'A PV is bound to one PVC, and outlives the Pods that use it.',
      '一个 PV 只绑定一个 PVC。Pod 删除后，PV 仍然保留。',
    ),
  },
  'claim-lost': {
    actor,
    tone: 'trouble',
    format: ({ subjects, t }) =>
      text(`${t('marked', 'marks')} ${subjects.en} Lost`, `把 ${subjects.zh} 标为 Lost`),
    explanation: text('The PVC’s PV no longer exists.', 'PVC 绑定的卷已经不存在了。'),
  },
} satisfies Record<string, MessageTemplate>
