// Messages for root causes in a volume's location: the volume is restricted to a node or zone, or attached to
// another node. `subject` names what is affected, and `reveal` is a command that shows the problem.

import { text } from '../../../../simulator/localized-text.ts'
import { untranslated } from '../../../projections/phrases/phrase.ts'
import { quoteValue } from '../../../shared/quote-value.ts'
import { shortPodName } from '../subject-phrase.ts'
import type { ProblemEntries } from './entry.ts'

export const VOLUME_ROOTS = {
  'volume-out-of-reach': (
    subject,
    { affinity, matchesNoNode }: { affinity: string; matchesNoNode: boolean },
  ) => ({
    text: matchesNoNode
      ? text(
          `no node matches the PV node affinity for ${subject.en}`,
          `没有节点符合 PVC ${subject.zh} 所用 PV 的节点亲和性`,
        )
      : text(
          `the PV node affinity for ${subject.en} excludes the Pod’s nodes`,
          `PVC ${subject.zh} 所用 PV 的节点亲和性排除了 Pod 的候选节点`,
        ),
    detail: untranslated(quoteValue(affinity)),
    why: text(
      'This PV is tied to a node or zone, and its PVC stays bound. Add a node there, or recreate the PVC without its data.',
      '这个 PV 限定了节点或可用区，PVC 也不会改绑。可以在那里添加节点，或者放弃数据、重建 PVC。',
    ),
    reveal: 'kubectl describe pv | grep -A3 Affinity',
  }),
  'rollout-needs-disk': (subject) => ({
    text: text(
      `the rolling update of ${subject.en} needs one disk on two nodes`,
      `${subject.zh} 的滚动更新要在两个节点上用同一块磁盘`,
    ),
    detail: untranslated('RollingUpdate, ReadWriteOnce'),
    why: text(
      'The old Pod stays until the new one is ready, and the new one needs its disk. The Recreate strategy stops the old Pod first.',
      '旧 Pod 要等新 Pod 就绪才退出，新 Pod 却在等它的磁盘。Recreate 策略会先停掉旧 Pod。',
    ),
    reveal: `kubectl get events${subject.namespaceFlag} --field-selector reason=FailedAttachVolume`,
  }),
  'disk-in-use': (subject, { pod }: { pod: string }) => ({
    text: text(
      `Pod ${quoteValue(shortPodName(pod))} uses the disk of ${subject.en} there`,
      `那里的 Pod ${quoteValue(shortPodName(pod))} 正在使用 ${subject.zh} 的磁盘`,
    ),
    detail: untranslated('ReadWriteOnce'),
    why: text(
      'Only Pods on one node can share this disk. Pods on several nodes need a PVC each, as in a StatefulSet, or ReadWriteMany.',
      '只有同一个节点上的 Pod 才能共用这块磁盘。要分布在多个节点，就得像 StatefulSet 那样各用一个 PVC，或者用 ReadWriteMany。',
    ),
    reveal: `kubectl describe ${subject.kubectlRef}`,
  }),
  'disk-on-silent-node': (subject, { node, hasPod }: { node: string; hasPod: boolean }) => ({
    text: text(`${node} can’t release the disk of ${subject.en}`, `${node} 无法释放 ${subject.zh} 的磁盘`),
    detail: hasPod
      ? text('The disk stays attached while the old Pod object exists.', '旧 Pod 对象还在，磁盘就保持挂接。')
      : text(
          'It’s force-detached 6 minutes after its Pod is deleted.',
          'Pod 删除 6 分钟后，磁盘才会强制解除挂接。',
        ),
    why: text(
      'An unreachable node may still write to its disk. If you know that it’s off, the out-of-service taint frees the disk at once.',
      '不可达的节点可能还在写磁盘。确认它已关机，就加上 out-of-service 污点，磁盘马上释放。',
    ),
    reveal: 'kubectl get volumeattachments',
  }),
} satisfies ProblemEntries
