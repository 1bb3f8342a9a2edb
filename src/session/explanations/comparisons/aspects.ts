// The aspects in which runs can differ. Each reads one value from a run. Generated names, IP addresses, node placement
// and ages are in no value's `key`, so they never count as a difference.

import type { KubeObject, Node, Pod, Service } from '../../../cluster/api/objects.ts'
import { parseTime } from '../../../linux/encodings/time.ts'
import { getNested } from '../../../simulator/json.ts'
import type { LocalizedText } from '../../../simulator/localized-text.ts'
import { text } from '../../../simulator/localized-text.ts'
import { seconds } from '../../../simulator/micros.ts'
import { untranslated } from '../../projections/phrases/phrase.ts'
import { claimNamesOf, listContainerStatuses } from '../../projections/pod-references.ts'
import type { ComparisonCell, ComparisonRow, PodCondition } from '../../protocol/comparison.ts'
import { groupBy } from '../../shared/group-by.ts'
import { quoteMessage, quoteName } from '../../shared/quote-value.ts'
import { findReadyEndpoints } from '../diagnosis/causes/endpoints.ts'
import { conditionOf, isReady, isTerminating } from '../diagnosis/cluster.ts'
import type { Snapshot } from '../walkthroughs/answer/comparison.ts'
import { isSystem } from '../walkthroughs/answer/comparison.ts'
import { nameOf } from '../walkthroughs/answer/texts/wording.ts'
import type { WorkloadChange } from '../walkthroughs/answer/workload-changes.ts'
import { countRestarts } from '../walkthroughs/answer/workload-changes.ts'
import { formatDuration } from '../walkthroughs/commands/texts/format.ts'
import { countOf, joinClauses } from '../walkthroughs/texts/phrases.ts'
import type { Outcome } from './outcome.ts'
import { readCondition } from './outcome.ts'
import { readReason } from './reason.ts'

export interface Value extends ComparisonCell {
  /** Values differ if their keys do. Defaults to the English text. */
  readonly key?: string
  /** Values of one key also differ if the aspect's `isFar` says so of their amounts. */
  readonly amount?: number
}

export interface Aspect extends Pick<ComparisonRow, 'kind' | 'label'> {
  /** Returns null if the aspect doesn't apply to the run. */
  readonly read: (outcome: Outcome) => Value | null
  readonly isFar?: (smaller: number, larger: number) => boolean
  /** Set if the bands draw it. `decides` if a difference in it calls for bands. */
  readonly bands?: 'decides' | 'draws'
  /** Words a value that all runs share, if it is worth saying. */
  readonly same?: (value: LocalizedText) => LocalizedText
}

const countPods = (count: number, en: string, chinese: string): readonly LocalizedText[] =>
  count === 0 ? [] : [text(`${countOf(count, 'Pod')} ${en}`, `${count} 个 Pod ${chinese}`)]

const sum = ({ changes }: Outcome, count: (change: WorkloadChange) => number): number =>
  changes.reduce((total, change) => total + count(change), 0)

const listPods = ({ changes }: Outcome, field: 'pods' | 'removed' | 'added' | 'restarted'): readonly Pod[] =>
  changes.flatMap((change) => change[field])

const asSentence = (value: LocalizedText): LocalizedText => value

/** Counts vary by chance. For example, the same rollout loses a few requests in one run, and none in the next. */
const areCountsFar = (fewer: number, more: number): boolean => more >= 3 * fewer && more >= fewer + 5

function readFate(outcome: Outcome): Value | null {
  const replaced = sum(outcome, ({ removed, added }) => Math.min(removed.length, added.length))
  const parts = [
    ...countPods(replaced, 'replaced', '被替换'),
    ...countPods(listPods(outcome, 'removed').length - replaced, 'removed', '被删除，没有替换'),
    ...countPods(listPods(outcome, 'added').length - replaced, 'added', '新建'),
  ]
  if (outcome.changes.length === 0) return null
  return {
    text: parts.length === 0 ? text('No Pod added or deleted', '没有新建或删除 Pod') : joinClauses(parts),
  }
}

function readRestarts(outcome: Outcome): Value {
  const { before, after } = outcome
  const count = listPods(outcome, 'restarted').reduce(
    (total, pod) => total + countRestarts(after, pod) - countRestarts(before, pod),
    0,
  )
  if (count === 0) return { text: text('No restart', '没有重启') }
  return {
    key: String(Math.min(2, count)),
    amount: count,
    text: text(countOf(count, 'restart'), `重启 ${count} 次`),
  }
}

/** The status that kubectl shows alternates within a back-off, so this names the back-off. */
function readPodStatus(cluster: Snapshot, pod: Pod): string | null {
  const status = cluster.view.diagram.pods.get(pod.metadata.uid)?.status ?? ''
  if (isTerminating(pod)) return 'Terminating'
  if (isReady(pod)) return null
  if (/ImagePull/.test(status)) return 'ImagePullBackOff'
  const isBackingOff = listContainerStatuses(pod).some(
    ({ restartCount, ready, state }) =>
      restartCount > 1 &&
      !ready &&
      (state?.terminated !== undefined || state?.waiting?.reason === 'CrashLoopBackOff'),
  )
  return isBackingOff ? 'CrashLoopBackOff' : status
}

function readStatus(outcome: Outcome): Value | null {
  const { after, changes } = outcome
  const pods = [
    ...listPods(outcome, 'pods'),
    ...listPods(outcome, 'removed')
      .flatMap((pod) => after.find(pod) ?? [])
      .filter(isTerminating),
  ]
  const [ready, desired] = [sum(outcome, (change) => change.ready), sum(outcome, (change) => change.desired)]
  const problems = [...groupBy(pods, (pod) => readPodStatus(after, pod))].flatMap(([status, { length }]) => {
    if (status === null) return []
    return status === 'Running'
      ? countPods(length, 'running, but not ready', '在运行，但未就绪')
      : countPods(
          length,
          `${status.endsWith('BackOff') ? 'in ' : ''}${quoteName(status)}`,
          `处于 ${quoteName(status)}`,
        )
  })
  // A finished Job has a row of its own, and isn't meant to have ready Pods.
  if (pods.length === 0 && changes.some(({ object }) => object.kind === 'Job')) return null
  if (pods.length === 0)
    return {
      text:
        changes.length > 0 && desired > 0
          ? text(`0/${desired} Pods ready`, `0/${desired} 个 Pod 就绪`)
          : text('No Pod', '没有 Pod'),
    }
  const readiness =
    ready === 0 ? [] : [text(`${ready}/${desired} Pods ready`, `${ready}/${desired} 个 Pod 就绪`)]
  return { text: joinClauses([...readiness, ...problems.toSorted((a, b) => (a.en < b.en ? -1 : 1))]) }
}

/** No workload counts these Pods any longer, so its changes omit them. */
function readTerminating({ before, after }: Outcome): Value | null {
  const pods = before.all<Pod>('Pod').filter(isTerminating)
  const { length } = pods.filter((pod) => after.find(pod) !== undefined)
  if (pods.length === 0) return null
  return {
    text:
      length === 0
        ? text('Gone', '已消失')
        : joinClauses(countPods(length, 'still Terminating', '仍处于 Terminating')),
  }
}

function readName({ changes }: Outcome): Value | null {
  const replaced = changes.filter(({ removed, added }) => removed.length > 0 && added.length > 0)
  const isKept = replaced.every(({ removed, added }) =>
    added.some((pod) => removed.some(({ metadata }) => metadata.name === pod.metadata.name)),
  )
  if (replaced.length === 0) return null
  return { text: isKept ? text('The same name', '名称不变') : text('A new name', '换了新名称') }
}

function readClaims(outcome: Outcome): Value | null {
  const claims = listPods(outcome, 'pods').map(claimNamesOf)
  const { size } = new Set(claims.flat())
  if (claims.length === 0) return null
  if (size === 0) return { text: text('None', '没有') }
  if (claims.length === 1) return { text: untranslated(claims.flat().map(quoteName).join(', ')), key: 'one' }
  return {
    text:
      size < claims.flat().length
        ? text('Shared by the Pods', '多个 Pod 共用')
        : text('One for each Pod', '每个 Pod 各有一个'),
  }
}

export const CONDITION_LABELS: Readonly<Record<PodCondition, LocalizedText>> = {
  serving: text('Serving', '正常服务'),
  idle: text('Running, but receives no requests', '在运行，但收不到请求'),
  waiting: text('Not started', '尚未启动'),
  down: text('Not running', '未运行'),
}

function readOldPod(outcome: Outcome): Value | null {
  const conditions = listPods(outcome, 'removed').map((pod) => readCondition(outcome.after.view, pod))
  const condition = (['serving', 'idle', 'down', 'waiting'] as const).find((own) => conditions.includes(own))
  if (conditions.length === 0) return null
  if (condition === 'serving') return { text: text('Still serving', '仍在处理请求') }
  return { text: condition === undefined ? text('Gone', '已消失') : CONDITION_LABELS[condition] }
}

function readDuration(outcome: Outcome): Value | null {
  const added = listPods(outcome, 'added')
  if (added.length === 0 || !added.every(isReady) || listPods(outcome, 'restarted').length > 0) return null
  const readyAt = Math.max(
    ...added.map((pod) => parseTime(conditionOf(pod, 'Ready')?.lastTransitionTime ?? '') ?? 0),
  )
  // A status has its times in whole seconds.
  const amount = Math.max(1, Math.round((readyAt - outcome.since) / seconds(1)))
  const duration = formatDuration(seconds(amount))
  return { key: '', amount, text: text(`After ${duration.en}`, `${duration['zh-CN']}后`) }
}

function readRequests({ traffic }: Outcome): Value | null {
  if (traffic === null) return null
  const { failed, isTotal, error } = traffic
  if (error !== null)
    return {
      tone: 'bad',
      text: text(
        `${isTotal ? 'All' : 'Some'} requests fail: ${quoteMessage(error)}`,
        `${isTotal ? '全部' : '部分'}请求失败：${quoteMessage(error)}`,
      ),
    }
  const count =
    failed === 0
      ? text('No request to the app failed', '访问应用的请求均未失败')
      : text(`${countOf(failed, 'request')} failed`, `${failed} 个请求失败`)
  return { key: '', amount: failed, text: count }
}

function readCommand({ command }: Outcome): Value | null {
  if (command === undefined) return null
  if (!command.hasFailed) return { text: text('Succeeded', '执行成功') }
  const lines = command.output.split('\n').filter(Boolean)
  const message = quoteMessage(lines.find((line) => /^(?:error|unable)/i.test(line)) ?? lines.at(-1) ?? '')
  return { key: 'failed', tone: 'bad', text: text(`Failed: ${message}`, `执行失败：${message}`) }
}

const readApi = ({ after }: Outcome): Value =>
  after.problems.some(({ kind }) => kind === 'kubectl-fails')
    ? { tone: 'bad', text: text('Doesn’t respond', '没有响应') }
    : { text: text('Responds', '正常响应') }

/** In the order that breaks a tie between rows. */
const ASPECTS: readonly Aspect[] = [
  { kind: 'pods', label: text('Pods', 'Pod'), read: readFate, bands: 'draws' },
  {
    kind: 'pods',
    label: text('Restarts', '重启'),
    read: readRestarts,
    isFar: areCountsFar,
    bands: 'decides',
  },
  { kind: 'pods', label: text('At the end', '最终状态'), read: readStatus, same: asSentence },
  {
    kind: 'objects',
    label: text('Pods that were Terminating', '原本 Terminating 的 Pod'),
    read: readTerminating,
  },
  { kind: 'pods', label: text('Pod name', 'Pod 名称'), read: readName },
  { kind: 'pods', label: text('Volume claim', 'PVC'), read: readClaims },
  { kind: 'pods', label: text('The old Pod', '旧 Pod'), read: readOldPod, bands: 'decides' },
  {
    kind: 'pods',
    label: text('New Pods ready', '新 Pod 就绪'),
    read: readDuration,
    isFar: (shorter, longer) => longer > 2 * shorter && longer > shorter + 10,
    bands: 'decides',
  },
  {
    kind: 'requests',
    label: text('Requests', '请求'),
    read: readRequests,
    isFar: areCountsFar,
    bands: 'decides',
    same: asSentence,
  },
  { kind: 'reason', label: text('Reason', '原因'), read: readReason },
]
const COMMAND_ASPECTS: readonly Aspect[] = [
  { kind: 'command', label: text('The last command', '最后一条命令'), read: readCommand },
  { kind: 'command', label: text('The API', 'API'), read: readApi },
]

/** What `kubectl get` prints of an object's state, without addresses and ages. */
const SUMMARIES: Readonly<
  Record<string, (object: KubeObject, cluster: Snapshot) => readonly LocalizedText[]>
> = {
  Node: (object) => {
    const { spec } = object as Node
    const taints = (spec.taints ?? [])
      .filter(({ key }) => !key.startsWith('node.kubernetes.io/'))
      .map(({ effect }) => effect)
    const status = `${isReady(object as Node) ? 'Ready' : 'NotReady'}${spec.unschedulable ? ',SchedulingDisabled' : ''}`
    return [untranslated(status), ...taints.map((effect) => text(`${effect} taint`, `有 ${effect} 污点`))]
  },
  Service: (object, cluster) => {
    const { type = '', clusterIP } = (object as Service).spec
    const { length } = findReadyEndpoints(cluster, object as Service)
    const hasAddress = getNested(object, 'status', 'loadBalancer', 'ingress') !== undefined
    return [
      clusterIP === 'None' ? text('No cluster IP', '没有 ClusterIP') : untranslated(type),
      ...(hasAddress ? [text('external IP', '有外部 IP')] : []),
      text(countOf(length, 'endpoint'), `${length} 个端点`),
    ]
  },
  Job: (object) => {
    const { succeeded = 0, failed = 0 } = getNested(object, 'status') as {
      succeeded?: number
      failed?: number
    }
    return [text(`${succeeded} succeeded, ${failed} failed`, `${succeeded} 个成功，${failed} 个失败`)]
  },
}

/** Each object whose summary a run has changed is an aspect. */
function listObjectAspects(outcomes: readonly Outcome[]): readonly Aspect[] {
  const summarize = (cluster: Snapshot, { kind, metadata }: KubeObject): readonly LocalizedText[] => {
    const object = cluster.get(kind, metadata.namespace, metadata.name)
    return (object && SUMMARIES[kind]?.(object, cluster)) ?? [text('Doesn’t exist', '不存在')]
  }
  const changed = outcomes.flatMap(({ before, after }) =>
    Object.keys(SUMMARIES)
      .flatMap((kind) => [...before.all(kind), ...after.all(kind)])
      .filter(
        (object) =>
          !isSystem(object) &&
          joinClauses(summarize(before, object)).en !== joinClauses(summarize(after, object)).en,
      ),
  )
  return [...new Map(changed.map((object) => [nameOf(object), object]))].map(([name, object]) => {
    const summaries = outcomes.map(({ after }) => summarize(after, object))
    const isDistinct = ({ en }: LocalizedText): boolean =>
      !summaries.every((parts) => parts.some((part) => part.en === en))
    // What all runs share is left out, unless a cell would be empty.
    const isKept = summaries.every((parts) => parts.some(isDistinct)) ? isDistinct : () => true
    return {
      kind: 'objects',
      label: untranslated(name),
      read: ({ after }) => ({ text: joinClauses(summarize(after, object).filter(isKept)) }),
      same: (value) => text(`${name}: ${value.en}`, `${name}：${value['zh-CN']}`),
    }
  })
}

export const listAspects = (outcomes: readonly Outcome[]): readonly Aspect[] => [
  ...ASPECTS,
  ...listObjectAspects(outcomes),
  ...COMMAND_ASPECTS,
]
