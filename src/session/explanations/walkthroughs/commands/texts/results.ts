// The caption of a walkthrough's last frame.

import type { KubeObject, Pod, Service } from '../../../../../cluster/api/objects.ts'
import type { LocalizedText } from '../../../../../simulator/localized-text.ts'
import { mapLanguages, text } from '../../../../../simulator/localized-text.ts'
import { untranslated } from '../../../../projections/phrases/phrase.ts'
import { claimNamesOf } from '../../../../projections/pod-references.ts'
import { quoteMessage, quoteName, quoteValue } from '../../../../shared/quote-value.ts'
import type { ApiCall, Origin } from '../../../causality/rounds.ts'
import { isAccepted, isFromClient } from '../../../causality/rounds.ts'
import { findReadyEndpoints, findSelectedPods } from '../../../diagnosis/causes/endpoints.ts'
import type { Workload } from '../../../diagnosis/causes/workloads.ts'
import { getDesiredReplicas } from '../../../diagnosis/causes/workloads.ts'
import type { ClusterIndex } from '../../../diagnosis/cluster.ts'
import { formatLabelSelector, isTerminating } from '../../../diagnosis/cluster.ts'
import { parseSubject } from '../../../diagnosis/subject.ts'
import { countOf, joinSentences } from '../../texts/phrases.ts'
import type { ChangeType } from '../change-types.ts'
import type { EffectTree } from '../effects.ts'
import { isFollowUp } from '../effects.ts'

import { hasCondition } from '../objects.ts'
import type { Blocker, Verdict } from '../outcome.ts'
import type { PendingWork } from '../pending-work.ts'
import { isReplicated } from '../pending-work.ts'
import type { Explanation } from './format.ts'
import { compose, countKind, formatDuration } from './format.ts'
import { explainChange } from './meanings.ts'
import { explainResponse } from './messages.ts'

const nameOf = ({ kind, metadata }: KubeObject): string => `${kind} ${quoteName(metadata.name)}`

/** The diagnosis sets every value as code and some words in bold. A caption keeps only the code that it must. */
const simplifyMarkup = (markup: LocalizedText): LocalizedText =>
  mapLanguages((language) =>
    markup[language].replace(/`([^`]+)`|\*\*/g, (span, value?: string) => {
      if (value === undefined) return ''
      return quoteName(value) === value ? value : span
    }),
  )

function toSentence(markup: LocalizedText): LocalizedText {
  const { en, 'zh-CN': chinese } = simplifyMarkup(markup)
  return text(/[.?!]$/.test(en) ? en : `${en}.`, /[。？！]$/.test(chinese) ? chinese : `${chinese}。`)
}

export function describeRootCause({ root }: Blocker): LocalizedText {
  if (root.kind !== 'admission-refuses') return simplifyMarkup(root.text)
  // The diagnosis's sentence refers to the line above it.
  const { kind, name } = parseSubject(root.subject)
  const policy =
    kind === 'Namespace'
      ? text('Pod Security admission', 'Pod 安全准入')
      : untranslated(`${kind} ${quoteName(name)}`)
  return compose(`${policy.en} rejects new Pods`, `${policy['zh-CN']}拒绝了新的 Pod`)
}

const RETRIES = text(
  'Kubernetes keeps retrying, so the work continues once you create the missing object.',
  'Kubernetes 会不断重试，创建缺少的对象后，流程就会继续。',
)

function describeBlocker(blocker: Blocker, workload: KubeObject | null): LocalizedText {
  const { symptom, root, object } = blocker
  // The cause alone wouldn't say what a deletion is waiting for.
  const isStuck = symptom === root && object !== null && isTerminating(object)
  const effect = isStuck ? describeWait({ object, awaits: 'removal' }) : simplifyMarkup(symptom.text)
  const cause = describeRootCause(blocker)
  if (root.kind !== 'admission-refuses' || workload === null)
    return symptom === root && !isStuck
      ? cause
      : compose(`${effect.en}: ${cause.en}`, `${effect['zh-CN']}：${cause['zh-CN']}`)
  return compose(`${cause.en} of ${nameOf(workload)}`, `${nameOf(workload)}：${cause['zh-CN']}`)
}

/** The diagnosis describes an outage by its effect on kubectl, which is beside the point once kubectl has its responses. */
function describeStalledWork(blocker: Blocker, { failure, pending, cluster }: Verdict): LocalizedText | null {
  const work = findMainWork(pending)
  if (blocker.symptom.kind !== 'kubectl-fails' || failure !== null || work === undefined) return null
  const name = nameOf(cluster.workloadOf(work.object))
  const cause = describeRootCause(blocker)
  return compose(`${name} can’t make progress: ${cause.en}`, `${name} 的变更无法继续：${cause['zh-CN']}`)
}

export function explainBlocker(blocker: Blocker, verdict: Verdict): Explanation {
  const { root, object } = blocker
  const { cluster } = verdict
  const workload = object && cluster.workloadOf(object)
  const state =
    workload !== null && isReplicated(workload) ? toSentence(describeWorkload(workload, cluster)) : null
  const rule = root.kind === 'object-missing' ? RETRIES : toSentence(root.why)
  // A caption has room for two of these.
  const sentences = root.detail ? [toSentence(root.detail), state ?? rule] : [rule, state]
  return {
    heading: describeStalledWork(blocker, verdict) ?? describeBlocker(blocker, workload),
    detail: joinSentences(...sentences),
  }
}

function describeWorkload(workload: KubeObject, cluster: ClusterIndex): LocalizedText {
  const ready = cluster
    .podsOf(workload)
    .filter((pod) => !isTerminating(pod) && hasCondition(pod, 'Ready')).length
  const count = `${ready}/${getDesiredReplicas(workload as Workload)}`
  const { replicas = 0, updatedReplicas = 0 } = (workload as Workload).status ?? {}
  const name = nameOf(workload)
  return workload.kind === 'Deployment' && updatedReplicas < replicas
    ? text(
        `${name} has ${count} Pods ready, but its rollout is unfinished`,
        `${name} 有 ${count} 个 Pod 就绪，但发布尚未完成`,
      )
    : text(`${name} has ${count} Pods ready`, `${name} 有 ${count} 个 Pod 就绪`)
}

export const withFailedRequests = ({ heading, detail }: Explanation): Explanation => ({
  heading,
  detail: joinSentences(
    detail,
    text(
      'Requests can fail while the routing rules still point to a Pod that is stopping.',
      '转发规则仍指向正在停止的 Pod 时，请求可能失败。',
    ),
  ),
})

export const explainRejected = ({ heading, detail }: Explanation, { roots }: EffectTree): Explanation => ({
  heading,
  detail:
    roots.length === 0
      ? detail
      : joinSentences(
          toSentence(detail),
          text('The command’s other writes aren’t undone.', '命令的其他写入不会因此撤销。'),
        ),
})

const WAITS: Readonly<Record<PendingWork['awaits'], LocalizedText>> = {
  controller: text('is waiting for its controller', '正在等待控制器处理'),
  scheduling: text('has no node yet', '还没有分配到节点'),
  readiness: text('isn’t ready yet', '尚未就绪'),
  completion: text('hasn’t finished yet', '尚未完成'),
  removal: text('is still terminating', '仍在终止中'),
  binding: text('has no volume yet', '还没有绑定存储卷'),
  eviction: text('will be evicted when its toleration expires', '将在容忍时间结束后被驱逐'),
  retry: text('hasn’t picked up the change yet', '尚未应用这次变更'),
  repair: text('has failed', '运行失败'),
}

const describeWait = ({ object, awaits }: PendingWork): LocalizedText =>
  text(`${nameOf(object)} ${WAITS[awaits].en}`, `${nameOf(object)} ${WAITS[awaits]['zh-CN']}`)

const findMainWork = (pending: readonly PendingWork[]): PendingWork | undefined => {
  const active = pending.filter(({ awaits }) => awaits !== 'repair')
  return active.find(({ object }) => object.kind === 'Pod') ?? active[0]
}

export function explainRunning({ pending, cluster }: Verdict): Explanation {
  const work = findMainWork(pending)
  const more = text('More rows appear as the cluster continues.', '集群继续运行时，这里会出现更多步骤。')
  if (work === undefined)
    return { heading: text('The command’s work isn’t finished', '集群仍在处理这条命令的变更'), detail: more }
  return { heading: describeWait(work), detail: explainWait(work, cluster) ?? more }
}

function explainWait({ object, awaits }: PendingWork, cluster: ClusterIndex): LocalizedText | undefined {
  const { namespace, name, finalizers = [] } = object.metadata
  if (awaits === 'removal' && finalizers.length > 0) {
    const user =
      object.kind === 'PersistentVolumeClaim'
        ? cluster.inNamespace<Pod>('Pod', namespace).find((pod) => claimNamesOf(pod).includes(name))
        : undefined
    return user === undefined
      ? text(
          `It stays until its finalizers are removed: ${finalizers.map(quoteName).join(', ')}.`,
          `对象会一直保留，直到移除这些 Finalizer：${finalizers.map(quoteName).join('、')}。`,
        )
      : text(
          `A finalizer protects the PVC as long as ${nameOf(user)} uses it. The deletion completes once no Pod does.`,
          `只要 ${nameOf(user)} 还在使用这个 PVC，Finalizer 就会阻止删除。不再有 Pod 使用后，删除才会完成。`,
        )
  }
  const init =
    object.kind === 'Pod' && !hasCondition(object, 'Initialized')
      ? (object as Pod).status.initContainerStatuses?.findLast(({ state }) => state?.running !== undefined)
      : undefined
  if (init !== undefined)
    return text(
      `The app containers wait for init container ${quoteName(init.name)}, which is still running.`,
      `Init 容器 ${quoteName(init.name)} 仍在运行，应用容器还在等待。`,
    )
  const warning = awaits === 'retry' ? undefined : cluster.findLatestWarning(object, () => true)?.message
  return warning === undefined ? undefined : untranslated(quoteMessage(warning))
}

/** Returns the error with which the command exited, if it did. */
function quoteError({ end, errors }: Origin): LocalizedText | null {
  if (!end?.exitCode || errors.length === 0) return null
  const lines = errors.flatMap(({ stderr }) => stderr.split('\n'))
  const message = quoteMessage(lines.find((line) => /^error/i.test(line)) ?? lines[0] ?? '')
  return text(`The command failed: ${message}`, `命令报错退出：${message}`)
}

const CONTAINER_EFFECTS = text(
  'A program in a container can still affect the Pod, for example by stopping the container’s main process. This walkthrough doesn’t follow such effects.',
  '容器里的程序仍可能影响 Pod，例如终止容器的主进程。分步演示不跟踪这类影响。',
)

export function explainUnchanged(origin: Origin, call: ApiCall | undefined): Explanation {
  const heading = text('The command wrote nothing through the API', '这条命令没有通过 API 写入数据')
  if (call === undefined)
    return {
      heading,
      detail:
        quoteError(origin) ??
        text('The command sent no request to kube-apiserver.', '这条命令没有向 kube-apiserver 发送请求。'),
    }
  if (call.subresource === 'exec' || call.subresource === 'attach')
    return { heading, detail: joinSentences(quoteError(origin), CONTAINER_EFFECTS) }
  const isPlainRead = call.request.message.request.method === 'GET' && call.subresource === ''
  const read = text(
    'The command only read from the API, so no controller, scheduler or kubelet was notified.',
    '这条命令只读取了 API，所以控制器、调度器和 kubelet 都没有收到通知。',
  )
  return { heading, detail: quoteError(origin) ?? (isPlainRead ? read : explainResponse(call)) }
}

/** Explains a command that watches an object with a problem, and hasn't succeeded by `until`. */
export function explainWatch(origin: Origin, problem: Blocker, until: number): Explanation {
  const hasEnded = origin.end !== null && origin.end.at <= until
  return {
    heading: describeBlocker(problem, null),
    detail:
      (hasEnded ? quoteError(origin) : null) ??
      text(
        'The command only watches the object’s status, so it can’t fix the cause.',
        '这条命令只监听对象的状态，并不能解决问题。',
      ),
  }
}

export const explainFailure = ({ blocker, failure }: Verdict, origin: Origin): Explanation => ({
  heading: text('The API couldn’t serve the request', 'API 未能处理请求'),
  detail: joinSentences(
    blocker === null ? quoteError(origin) : toSentence(blocker.root.text),
    failure?.isWrite === true && failure.phases.length > 0
      ? text('A write that times out may still take effect.', '写入即使超时，也仍有可能生效。')
      : null,
  ),
})

/** Explains work that was unfinished when something else took over. */
export function explainHandover(
  pending: readonly PendingWork[],
  line: string | undefined,
): Explanation | null {
  const work = findMainWork(pending.filter(({ awaits }) => awaits !== 'retry'))
  if (work === undefined) return null
  const wait = describeWait(work)
  if (line === undefined)
    return work.object.kind === 'Service'
      ? null
      : {
          heading: text('This command’s effects end here', '这条命令的影响到此为止'),
          detail: text(
            `At this point, ${wait.en}. What happened to it later had another cause.`,
            `此时 ${wait['zh-CN']}。它之后的变化另有起因。`,
          ),
        }
  return {
    heading: text('A later command took over', '后续命令接手了剩余的工作'),
    detail: text(
      `At this point, ${wait.en}. Later changes are shown under ${quoteMessage(line)}.`,
      `此时 ${wait['zh-CN']}。之后的变化见命令 ${quoteMessage(line)}。`,
    ),
  }
}

function explainService(service: Service, cluster: ClusterIndex, detail: LocalizedText): Explanation {
  const name = quoteName(service.metadata.name)
  const { length } = findReadyEndpoints(cluster, service)
  const selector = quoteValue(formatLabelSelector(service.spec.selector))
  return {
    heading: text(
      `Service ${name} has ${countOf(length, 'ready endpoint')}`,
      `Service ${name} 有 ${length} 个就绪的端点`,
    ),
    detail:
      length > 0 || findSelectedPods(cluster, service).length > 0
        ? detail
        : text(
            `No Pod matches its selector, ${selector}. The Service is valid, but connections to it fail.`,
            `没有 Pod 匹配它的选择器 ${selector}。API 不会因此报错，但连接会失败。`,
          ),
  }
}

/**
 * @param summary The text of the row that best states the result, for a command that concerns no single workload.
 * @param warning A problem that the command has left behind, although its work is done.
 */
export function explainDone(
  origin: Origin,
  { major }: EffectTree,
  { cluster, endsAt }: Verdict,
  summary: LocalizedText,
  warning: Blocker | null,
): Explanation {
  const duration = formatDuration(endsAt - origin.at)
  const workloads = new Set(
    major
      .flatMap(({ round: { object } }) => (object.kind === 'Pod' ? [cluster.workloadOf(object)] : []))
      .filter(isReplicated),
  )
  const [workload] = workloads
  const writes = origin.writes.filter((write) => isAccepted(write, endsAt))
  const own = writes.filter(isFromClient).length
  const others = writes.length - own
  const [first] = major
  // If nothing much followed from the only write, its meaning is the result.
  const isSelfContained = own === 1 && major.slice(1).every(({ type }) => isFollowUp(type))
  const getDetail = (): LocalizedText => {
    if (warning !== null)
      return joinSentences(
        toSentence(warning.symptom.text),
        warning.root === warning.symptom ? toSentence(warning.root.why) : toSentence(warning.root.text),
      )
    if (first !== undefined && isSelfContained) return explainChange(first.round, first.type as ChangeType)
    const orphans = major.filter(({ type }) => type === 'orphaned')
    if (orphans[0] !== undefined) {
      const { object } = orphans[0].round
      const subject =
        orphans.length === 1 ? untranslated(nameOf(object)) : countKind(orphans.length, object.kind)
      return text(
        `Nothing manages ${subject.en} any more. Removing an owner reference doesn’t stop any Pod.`,
        `${subject['zh-CN']} 已不受任何对象管理。解除属主关系不会使 Pod 停止。`,
      )
    }
    if (own === 0)
      return text(
        `The cluster’s components made ${countOf(others, 'write')} in ${duration.en}.`,
        `集群组件在 ${duration['zh-CN']}内写入了 ${others} 次。`,
      )
    if (others === 0)
      return text(
        `The command made ${countOf(own, 'write')}, and the cluster’s components made none in response.`,
        `命令写入了 ${own} 次，集群组件没有后续写入。`,
      )
    return text(
      `The command made ${countOf(own, 'write')}. The cluster’s components reacted with ${others} more, within ${duration.en}.`,
      `命令写入了 ${own} 次，集群组件随后在 ${duration['zh-CN']}内又写入了 ${others} 次。`,
    )
  }
  const detail = quoteError(origin) ?? getDetail()
  if (
    workloads.size === 0 &&
    own === 1 &&
    first?.round.object.kind === 'Service' &&
    first.type !== 'removed' &&
    first.type !== 'marked' &&
    major.some(({ round }) => round.object.kind === 'EndpointSlice')
  )
    return explainService(first.round.object as Service, cluster, detail)
  if (workload === undefined || workloads.size > 1) return { heading: summary, detail }
  return { heading: describeWorkload(workload, cluster), detail }
}
