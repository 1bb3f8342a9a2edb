// Log messages for machines and their Nodes. `t(past, present)` selects the past tense for the log, or the
// present tense for predicted entries.

import { parseMachineName } from '../../../../cluster/api/machine-names.ts'
import { text } from '../../../../simulator/localized-text.ts'
import { faultHeading } from '../../../commands/fault-messages.ts'
import { shortPodName } from '../../../explanations/diagnosis/subject-phrase.ts'
import { untranslated } from '../../../projections/phrases/phrase.ts'
import { groupBy } from '../../../shared/group-by.ts'
import { formatLocalizedList } from '../../../shared/names.ts'
import { quoteValue } from '../../../shared/quote-value.ts'
import type { MessageTemplate } from './message-template.ts'
import { formatCount, withOriginalMessage } from './object-names.ts'

export const MACHINE_MESSAGES = {
  'went-down': {
    format: ({ name, number, t }) => {
      const pods =
        number === 1 ? untranslated(`Pod ${quoteValue(shortPodName(name))}`) : formatCount(number, 'Pod')
      return text(`${t('went', 'goes')} down with ${pods.en}`, `宕机，${pods['zh-CN']} 也停${t('了', '止')}`)
    },
    explanation: text(
      'A machine that loses power can’t report its status. The API keeps the last reported status, so its Pods still show Running.',
      '断电的机器来不及上报。API 保留的是最后一次上报的状态，所以 Pod 仍显示 Running。',
    ),
  },
  booted: {
    format: ({ t }) => text(t('booted', 'boots'), `开机${t('了')}`),
    shortLabel: text('boot', '开机'),
  },
  'node-joined': {
    actor: 'kubelet',
    tone: 'good',
    format: ({ entries, t }) => {
      // The diagram draws a control plane node apart from the workers, so one count would contradict it.
      const names = [...new Set(entries.map(({ subject }) => subject))]
      const groups = groupBy(names, (name) => parseMachineName(name)?.role).values()
      const nodes = formatLocalizedList(
        [...groups].map(([name = '', ...others]) =>
          others.length === 0 ? untranslated(name) : formatCount(others.length + 1, 'node', '节点'),
        ),
      )
      return text(`${t('reported', 'reports')} ${nodes.en} Ready`, `报告 ${nodes['zh-CN']} Ready`)
    },
    explanation: text(
      'By default, the kubelet registers its node by creating the Node object through kube-apiserver.',
      '默认情况下，kubelet 会向 kube-apiserver 注册节点，自己创建 Node 对象。',
    ),
  },
  'node-ready': {
    actor: 'kubelet',
    tone: 'good',
    format: ({ subjects, t }) =>
      text(`${t('reported', 'reports')} ${subjects.en} Ready again`, `报告 ${subjects.zh} 恢复 Ready`),
    shortLabel: untranslated('Ready'),
    explanation: text(
      'New Pods can be scheduled there. Those that were replaced on other nodes don’t move back: a Pod never changes its node.',
      '新的 Pod 可以调度过去。已经补在别的节点上的 Pod 不会搬回来，因为 Pod 从不换节点。',
    ),
  },
  'node-silent': {
    actor: 'controllers',
    tone: 'trouble',
    format: ({ subjects, t }) =>
      text(`${t('marked', 'marks')} ${subjects.en} NotReady`, `把 ${subjects.zh} 标为 NotReady`),
    shortLabel: untranslated('NotReady'),
    explanation: text(
      'Each kubelet renews its Lease every 10 s as a heartbeat. kube-controller-manager waits 50 s for one, because the node might just be slow. Then a taint keeps new Pods away.',
      'kubelet 每 10 秒续租一次，这就是心跳。kube-controller-manager 会等 50 秒，因为节点也可能只是慢。之后给节点打上污点，新的 Pod 不再调度过去。',
    ),
  },
  'node-not-ready': {
    actor: 'kubelet',
    tone: 'trouble',
    format: ({ subjects, t }) =>
      text(`${t('reported', 'reports')} ${subjects.en} NotReady`, `报告 ${subjects.zh} NotReady`),
    shortLabel: untranslated('NotReady'),
    explanation: ({ message }) =>
      withOriginalMessage(
        text('The kubelet runs, but it can’t start Pods.', 'kubelet 在运行，但无法启动 Pod。'),
        message,
      ),
  },
  'node-pressure': {
    actor: 'kubelet',
    tone: 'trouble',
    format: ({ subjects, reason, t }) =>
      text(`${t('reported', 'reports')} ${reason} on ${subjects.en}`, `报告 ${subjects.zh} 出现 ${reason}`),
    shortLabel: ({ reason }) => untranslated(reason),
    explanation: text(
      'The node is low on resources. A taint restricts scheduling, and the kubelet evicts Pods until enough is reclaimed.',
      '节点的资源快用完了。污点会限制新 Pod 调度过去，kubelet 会驱逐 Pod，直到腾出空间。',
    ),
  },
  'fault-ended': {
    actor: 'timer',
    tone: 'good',
    format: ({ name, reason, t }) => {
      const fault = faultHeading({ fault: name, target: reason })
      return text(`${t('ended', 'ends')} “${fault.en}”`, `结束${t('了')}“${fault['zh-CN']}”`)
    },
    shortLabel: text('fault ended', '故障结束'),
  },
} satisfies Record<string, MessageTemplate>
