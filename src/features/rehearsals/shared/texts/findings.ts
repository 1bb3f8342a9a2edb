// The texts of the findings in the "Will it survive?" report: a title, an explanation and a lesson for each
// reason, and a consequence for each impact. A subject is an affected object, written as
// `Kind/namespace/name`.

import { formatList, shortName } from '../../../../session/shared/names.ts'
import { formatLocalizedDuration } from '../../../../simulator/localized-duration.ts'
import type { LocalizedText } from '../../../../simulator/localized-text.ts'
import { text } from '../../../../simulator/localized-text.ts'
import type { Impact, Reason } from '../jobs.ts'
import type { Rehearsal } from '../report.ts'

export interface SubjectPhrase {
  readonly en: string
  /**
   * Ends with a space if the list ends with a Latin letter or digit, so that Chinese text can follow
   * directly.
   */
  readonly zh: string
  readonly isSingular: boolean
}

/**
 * Formats the subjects' names as a list in both languages.
 * @param maxNames A longer list is shortened to two names and a count.
 */
export function formatSubjects(subjects: readonly string[], maxNames = 3): SubjectPhrase {
  const names = subjects.map(shortName)
  // Include the namespace if a name is ambiguous.
  const displayNames = names.map((name, index) =>
    names.filter((otherName) => otherName === name).length > 1
      ? (subjects[index] ?? '').replace(/^\w+\//, '')
      : name,
  )
  const [first, second] = displayNames
  const list =
    displayNames.length <= maxNames
      ? formatList(displayNames)
      : text(
          `${first}, ${second} and ${displayNames.length - 2} more`,
          `${first}、${second} 等 ${displayNames.length} 个工作负载`,
        )
  return {
    en: list.en,
    zh: /\w$/.test(list['zh-CN']) ? `${list['zh-CN']} ` : list['zh-CN'],
    isSingular: displayNames.length === 1,
  }
}

interface FindingTexts {
  title(subjectPhrase: SubjectPhrase, worstImpact: Impact): LocalizedText
  readonly why: LocalizedText
  readonly lesson: string
}

export const FINDING_TEXTS: Readonly<Record<Reason, FindingTexts>> = {
  'single-replica': {
    title: ({ en, zh, isSingular }) =>
      text(
        isSingular ? `${en} has one replica` : `${en} have one replica each`,
        `${zh}${isSingular ? '' : '都'}只有 1 个副本`,
      ),
    why: text(
      'The Service is down while its only Pod is being replaced. If the node fails, Kubernetes waits about six minutes by default before evicting the Pod.',
      '替换唯一的 Pod 期间，Service 不可用。如果节点宕机，Kubernetes 默认要等大约 6 分钟才驱逐这个 Pod。',
    ),
    lesson: 'node-down',
  },
  'same-node': {
    title: ({ en, zh, isSingular }) =>
      text(
        `All replicas of ${en} ${isSingular ? 'run' : 'each run'} on one node`,
        `${zh}的副本都在同一个节点上`,
      ),
    why: text(
      'Replicas on the same node fail together. By default, the scheduler prefers to spread them, but doesn’t guarantee it.',
      '节点宕机时，上面的副本会同时不可用。调度器默认会尽量分散副本，但并不保证。',
    ),
    lesson: 'drain',
  },
  'same-zone': {
    title: ({ en, zh, isSingular }) =>
      text(
        `All replicas of ${en} ${isSingular ? 'run' : 'each run'} in one zone`,
        `${zh}的副本都在同一个可用区`,
      ),
    why: text(
      'An entire zone can fail, so spreading replicas across the nodes of one zone isn’t enough.',
      '整个可用区都可能发生故障，所以只把副本分散到同一可用区的不同节点还不够。',
    ),
    lesson: 'drain',
  },
  'disruption-budget': {
    title: ({ en, zh, isSingular }, { detail }) =>
      isSingular && detail !== undefined && detail.en !== en
        ? text(`PDB ${detail.en} blocks the eviction of ${en}`, `PDB ${detail.en} 不允许驱逐 ${zh}的 Pod`)
        : text(
            `The ${isSingular ? 'PDB' : 'PDBs'} for ${en} ${isSingular ? 'blocks' : 'block'} eviction`,
            `${zh}的 PDB 不允许驱逐 Pod`,
          ),
    why: text(
      'A drain respects each PodDisruptionBudget (PDB). A PDB allows no disruptions if it requires every replica, or can’t calculate the total because it also selects a Job’s Pod.',
      '排空节点必须遵守 Pod 中断预算（PDB）。如果 PDB 要求所有副本都可用，或者因为选中了 Job 的 Pod 而算不出副本总数，就会一直阻止驱逐。',
    ),
    lesson: 'drain',
  },
  'no-budget': {
    title: ({ en, zh }) => text(`No PDB protects ${en} during an upgrade`, `${zh}在升级期间没有 PDB 保护`),
    why: text(
      'Without a PodDisruptionBudget (PDB), a drain evicts Pods even if the replacements from the previous drain aren’t ready yet.',
      '如果没有 Pod 中断预算（PDB），即使上一批替换的 Pod 还未就绪，排空下一个节点时也会继续驱逐。',
    ),
    lesson: 'drain',
  },
  'placement-rule': {
    title: ({ en, zh }) =>
      text(`Scheduling constraints block new Pods for ${en}`, `${zh}的调度约束导致新 Pod 无法调度`),
    why: text(
      'Required affinity, topology spread constraints, node selectors and host ports can all exclude nodes. If no node is left, a new Pod stays Pending, even during a rollout.',
      '硬性亲和性、拓扑分布约束、节点选择器和主机端口都可能排除节点。如果没有候选节点，新 Pod 就一直处于 Pending，滚动更新时也一样。',
    ),
    lesson: 'why-this-node',
  },
  'no-room': {
    title: ({ en, zh }) =>
      text(`No node has the capacity to run new Pods for ${en}`, `节点资源不足，${zh}的新 Pod 无法调度`),
    why: text(
      'Scheduling is based on resource requests, not usage. A replacement Pod, or a rollout’s surge Pod, needs a node with enough unrequested CPU and memory.',
      '调度的依据是资源请求，而不是实际用量。无论是替换 Pod 还是滚动更新，都需要有节点的剩余资源能满足新 Pod 的资源请求。',
    ),
    lesson: 'why-this-node',
  },
  'volume-zone': {
    title: ({ en, zh, isSingular }) =>
      text(
        `The ${isSingular ? 'volume' : 'volumes'} of ${en} ${isSingular ? 'is' : 'are'} tied to a zone or node`,
        `${zh}的存储卷限定了可用区或节点`,
      ),
    why: text(
      'A cloud disk usually belongs to one zone, and a local volume to one node. A Pod that uses the volume can’t be scheduled elsewhere.',
      '云盘通常属于一个可用区，本地卷属于一个节点，所以使用这个卷的 Pod 无法调度到别处。',
    ),
    lesson: 'volumes',
  },
  'volume-attached': {
    title: ({ en, zh, isSingular }) =>
      text(
        `The ${isSingular ? 'volume' : 'volumes'} of ${en} ${isSingular ? 'is' : 'are'} still in use by another Pod`,
        `${zh}的存储卷仍被其他 Pod 占用`,
      ),
    why: text(
      'A `ReadWriteOnce` volume attaches to one node at a time. A Pod on another node must wait for the old Pod to terminate, which a failed node can’t confirm.',
      '`ReadWriteOnce` 卷同一时间只能挂接到一个节点。其他节点上的 Pod 必须等旧 Pod 终止，而宕机的节点无法确认这一点。',
    ),
    lesson: 'volumes',
  },
  'stateful-pod': {
    title: ({ en, zh }) =>
      text(`${en} can’t replace Pods on a failed node`, `节点宕机后，${zh}的 Pod 不会自动替换`),
    why: text(
      'A StatefulSet runs at most one Pod per identity. It creates no replacement, because the failed node can’t confirm that the old Pod has terminated.',
      'StatefulSet 保证同一身份的 Pod 最多只有一个。因为宕机的节点无法确认旧 Pod 已终止，所以不会创建新 Pod。',
    ),
    lesson: 'node-down',
  },
  'bare-pod': {
    title: ({ en, zh, isSingular }) =>
      text(isSingular ? `${en} is a bare Pod` : `${en} are bare Pods`, `${zh}是裸 Pod`),
    why: text(
      'A bare Pod has no controller, so it isn’t replaced after it’s evicted or deleted.',
      '裸 Pod 没有控制器管理，所以驱逐或删除后不会重建。',
    ),
    lesson: 'who-keeps-it',
  },
  recreate: {
    title: ({ en, zh, isSingular }) =>
      text(
        `${en} ${isSingular ? 'stops' : 'stop'} all old Pods before a new one is ready`,
        `${zh}在新 Pod 就绪前就终止所有旧 Pod`,
      ),
    why: text(
      'The `Recreate` strategy does this by design. A rolling update does the same if `maxUnavailable` covers every replica.',
      '`Recreate` 策略就是这样设计的。如果 `maxUnavailable` 不小于副本数，滚动更新也会如此。',
    ),
    lesson: 'rolling-update',
  },
  'no-readiness-probe': {
    title: ({ en, zh, isSingular }) =>
      text(`${en} ${isSingular ? 'has' : 'have'} no readiness probe`, `${zh}没有就绪探针`),
    why: text(
      'Without a readiness probe, a Pod is ready as soon as its containers start, so it receives traffic before the application is listening.',
      '如果没有就绪探针，容器一启动 Pod 就算就绪，所以应用还没监听端口就会收到流量。',
    ),
    lesson: 'probes',
  },
  'no-graceful-stop': {
    title: ({ en, zh, isSingular }) =>
      text(
        `${en} ${isSingular ? 'exits' : 'exit'} while still receiving traffic`,
        `${zh}在流量摘除前就退出了`,
      ),
    why: text(
      'Endpoint removal takes time to reach every node, so requests still arrive after SIGTERM. The rehearsal assumes that your application stops listening immediately.',
      '端点的变更同步到各节点需要时间，所以容器收到 SIGTERM 后仍会有请求到达。演练假定应用会立即停止监听。',
    ),
    lesson: 'rolling-update',
  },
  quota: {
    title: ({ en, zh }, { detail }) =>
      text(
        `ResourceQuota ${detail?.en} blocks new Pods for ${en}`,
        `资源配额 ${detail?.en} 不足，${zh}无法创建新 Pod`,
      ),
    why: text(
      'Terminating Pods still count toward a ResourceQuota. So do a rollout’s surge Pods and the Pods of Helm hooks.',
      '正在终止的 Pod 仍然占用资源配额，滚动更新多创建的 Pod 和 Helm 钩子的 Pod 也一样。',
    ),
    lesson: 'rolling-update',
  },
  selector: {
    title: ({ en, zh }, { effect }) => {
      if (effect === 'refused')
        return text(`The update changes the immutable selector of ${en}`, `更新修改了 ${zh}不可变的选择器`)
      return effect === 'lost'
        ? text(`The Service for ${en} also selects the Pods of a Job`, `${zh}的 Service 还选中了 Job 的 Pod`)
        : text(`The Service for ${en} selects a label that changes`, `${zh}的 Service 选择器含有会变化的标签`)
    },
    why: text(
      'A Service selects every Pod in its namespace with matching labels. Changing a version in its selector removes the old endpoints immediately. A Deployment’s selector is immutable.',
      'Service 会选中同一命名空间内所有标签匹配的 Pod。选择器里的版本号一变，旧 Pod 就立即从端点中摘除。Deployment 的选择器则不可修改。',
    ),
    lesson: 'rolling-update',
  },
  'unready-endpoints': {
    title: ({ en, zh }) =>
      text(`Pods of ${en} receive traffic while not ready`, `${zh}的 Pod 未就绪也会收到流量`),
    why: text(
      'With `publishNotReadyAddresses`, a Pod with an IP address counts as a ready endpoint even if it’s starting, terminating or on a failed node.',
      '设置 `publishNotReadyAddresses` 后，有 IP 地址的 Pod 都算就绪的端点，即使 Pod 正在启动、正在终止或所在节点已宕机。',
    ),
    lesson: 'probes',
  },
  webhook: {
    title: ({ en, zh }, { detail }) =>
      text(
        `The unavailable webhook ${detail?.en} blocks ${en}`,
        `Webhook ${detail?.en} 不可用，阻塞了 ${zh}`.trim(),
      ),
    why: text(
      'With `failurePolicy: Fail`, matching API requests are rejected while the admission webhook is down. If it also matches its own Pods, they can’t be recreated.',
      '设置了 `failurePolicy: Fail` 的准入 Webhook 不可用时，匹配的 API 请求都会被拒绝。如果规则也匹配 Webhook 自身的 Pod，这些 Pod 就无法重建。',
    ),
    lesson: 'broken',
  },
  toleration: {
    title: ({ en, zh }) =>
      text(
        `The \`tolerations\` of ${en} keep a Pod on an unavailable node`,
        `${zh}的 \`tolerations\` 让 Pod 留在不可用的节点上`,
      ),
    why: text(
      'Taints evict Pods from a failed node and keep new Pods off a cordoned one. A Pod that tolerates these taints can stay there, or be scheduled there.',
      'Kubernetes 通过污点驱逐宕机节点上的 Pod，并阻止新 Pod 进入禁止调度的节点。容忍这些污点的 Pod 会留在原节点，或者仍可能调度上去。',
    ),
    lesson: 'drain',
  },
  'grace-period': {
    title: ({ en, zh, isSingular }) =>
      text(
        `${en} ${isSingular ? 'is' : 'are'} killed while still receiving traffic`,
        `${zh}在流量摘除前就被强制终止`,
      ),
    why: text(
      '`terminationGracePeriodSeconds` covers the entire shutdown, including the `preStop` hook. If it’s 0, the hook is skipped.',
      '`terminationGracePeriodSeconds` 限制整个终止过程的时长，包括 `preStop` 钩子。如果设为 0，钩子不会运行。',
    ),
    lesson: 'rolling-update',
  },
  'lost-data': {
    title: ({ en, zh }) =>
      text(`${en} may lose data when a Pod is replaced`, `替换 Pod 时，${zh}可能丢失数据`),
    why: text(
      'A container’s writable layer and an `emptyDir` are deleted with the Pod, and a PVC with a new name starts empty. Names in the manifest suggest stored data; ignore this if it’s a cache.',
      '容器的可写层和 `emptyDir` 会随 Pod 删除，改名后的 PVC 也是空的。从清单中的名称推测，这里存有数据；如果只是缓存，可以忽略。',
    ),
    lesson: 'volumes',
  },
  other: {
    title: ({ en, zh, isSingular }) =>
      text(`${en} ${isSingular ? 'fails' : 'fail'} for another reason`, `${zh}因其他原因发生故障`),
    why: text(
      'None of the common causes applies. Watch the replay to see the diagnosis at each moment.',
      '这不属于常见原因。请观看回放，查看各个时刻的诊断。',
    ),
    lesson: 'broken',
  },
}

function describeDisruption({ kind, target }: Rehearsal): LocalizedText {
  if (kind === 'rollout') return text(`If you roll out ${shortName(target)}`, `更新 ${shortName(target)} 时`)
  if (kind === 'release') return text('In this release', '发布这个版本时')
  if (kind === 'upgrade') return text('During an upgrade of all nodes', '升级所有节点时')
  return kind === 'drain'
    ? text(`If ${target} is drained`, `排空 ${target} 时`)
    : text(`If ${target} loses power`, `${target} 断电后`)
}

/** Returns the noun phrase and verb phrase of the sentence that describes an impact. */
function describeEffect(
  { effect, service, subject, amount, location }: Impact,
  { kind, target }: Rehearsal,
): readonly [LocalizedText, LocalizedText] {
  const name = shortName(service ?? subject)
  const namePhrase =
    kind === 'rollout' && name === shortName(target) ? text('it ', '它') : text(`${name} `, `${name} `)
  const pods = text(
    `${amount === 1 ? 'a Pod' : `${amount} Pods`} of ${name} `,
    `${name} 有 ${amount} 个 Pod `,
  )
  const { en, 'zh-CN': zh } = formatLocalizedDuration(amount * 1_000_000)
  switch (effect) {
    case 'down':
      return [namePhrase, text(`is down for ${en}`, `中断 ${zh}`)]
    case 'stays-down':
      return [namePhrase, text('stays down', '始终无法恢复')]
    case 'still-down':
      return [namePhrase, text(`is still down after ${en}`, `在 ${zh}后仍未恢复`)]
    case 'lost':
      return [namePhrase, text('drops some requests', '有部分请求失败')]
    case 'pending':
      return [pods, text(amount === 1 ? 'stays Pending' : 'stay Pending', '一直处于 Pending')]
    case 'gone':
      return [pods, text(amount === 1 ? 'isn’t replaced' : 'aren’t replaced', '没有重建')]
    case 'wiped':
      return [namePhrase, text('loses its data', '会丢失数据')]
    case 'refused':
      return [
        text('', ''),
        text(
          `the update to ${subject.replace(/\/(?:.*\/)?/, ' ')} is rejected`,
          `对 ${shortName(subject)} 的修改被拒绝`,
        ),
      ]
    case 'blocked':
      if (kind === 'rollout') return [text('', ''), text('the rollout never completes', '更新始终无法完成')]
      if (kind === 'release') return [namePhrase, text('never finishes updating', '始终无法完成更新')]
      return [
        text('', ''),
        kind === 'drain'
          ? text('the drain never completes', '操作始终无法完成')
          : text(`the drain of ${location} never completes`, `会一直卡在 ${location}`),
      ]
  }
}

export function describeConsequence(
  impact: Impact,
  rehearsal: Rehearsal,
): { readonly text: LocalizedText; readonly emphasis: LocalizedText } {
  const condition = describeDisruption(rehearsal)
  const [nounPhrase, emphasis] = describeEffect(impact, rehearsal)
  return {
    text: text(
      `${condition.en}, ${nounPhrase.en}${emphasis.en}.`,
      `${condition['zh-CN']}，${nounPhrase['zh-CN']}${emphasis['zh-CN']}。`,
    ),
    emphasis,
  }
}

export function describeFrequency(subject: string | null, count: number, total: number): LocalizedText {
  const [en, zh] = subject === null ? ['', ''] : [` to ${shortName(subject)}`, `${shortName(subject)} `]
  return text(
    `Depending on Pod placement, this happens${en} in ${count} of ${total} runs.`,
    `这取决于调度结果，${total} 轮中，${zh}有 ${count} 轮出现这种情况。`,
  )
}

export const joinSentences = (sentences: readonly LocalizedText[]): LocalizedText =>
  text(sentences.map(({ en }) => en).join(' '), sentences.map((sentence) => sentence['zh-CN']).join(''))
