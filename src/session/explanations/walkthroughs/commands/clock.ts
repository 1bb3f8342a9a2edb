// Puts the parallel paths of a write to a Pod on one clock, and finds the race between its stop signal and its traffic.

import type { Pod } from '../../../../cluster/api/objects.ts'
import type { LocalizedText } from '../../../../simulator/localized-text.ts'
import { text } from '../../../../simulator/localized-text.ts'
import { milliseconds } from '../../../../simulator/micros.ts'
import { isMessage } from '../../../../simulator/trace.ts'
import type { ClockLane, PathClock } from '../../../protocol/command-walkthrough.ts'
import { quoteName } from '../../../shared/quote-value.ts'
import type { Round } from '../../causality/rounds.ts'
import type { Effect, EffectType, Group } from './effects.ts'
import { countObjects, isNodeAction, toSingleGroup } from './effects.ts'
import type { Path } from './fold.ts'
import { diffEndpoints } from './objects.ts'
import { describeActor } from './texts/actors.ts'
import type { Explanation } from './texts/format.ts'
import { formatDuration } from './texts/format.ts'
import { explainDecision, hasPreStop } from './texts/reactions.ts'
import { describeGroup, describePath } from './texts/titles.ts'

/** A mark, and the state that ends at it. */
type Stage = readonly [
  at: number | undefined,
  mark: LocalizedText,
  state: LocalizedText,
  tone: ClockLane['spans'][number]['tone'],
]

const timeOf = (effect: Effect | undefined): number | undefined =>
  effect && (isNodeAction(effect) ? effect.work.at(-1)?.at : effect.round.stored.at)

const findChild = (effect: Effect | undefined, type: EffectType) =>
  effect?.children.find((child) => child.type === type)

const findRuntimeStep = (round: Round | undefined, step: string, until: number): number | undefined =>
  round?.work.findLast(
    (event) => !isMessage(event) && event.type === 'runtime' && event.step === step && event.at <= until,
  )?.at

/** If `source` stands for several Pods, the clock follows the last one. */
export function buildClock(
  source: Group,
  paths: readonly Path[],
  until: number,
): { clock: PathClock; caption: Explanation; endsAt: number } {
  const pod = source.last
  const { name } = pod.round.object.metadata
  const signalAt = findChild(pod, 'stop-signal')?.at
  const runningLabel =
    signalAt !== undefined && hasPreStop(pod.round.object as Pod)
      ? text('Pod running, preStop hook', 'Pod 运行中，执行 preStop 钩子')
      : text('Pod running', 'Pod 运行中')
  const listEffects = ({ groups }: Path) => groups.flatMap(({ members }) => members)
  const findRuleUpdate = (path: Path) =>
    listEffects(path).findLast(
      ({ type, round }) => type === 'rules' && diffEndpoints(round).dropped.includes(name),
    )
  const listStages = (path: Path): readonly Stage[] => {
    const effects = listEffects(path)
    const created = effects.findLast(({ type, round }) => type === 'created' && round.object.kind === 'Pod')
    if (effects[0]?.actor === 'kubelet' && signalAt !== undefined)
      return [
        [signalAt, text('stop signal', '停止信号'), runningLabel, 'running'],
        [
          findRuntimeStep(pod.round, 'container-exited', until),
          findChild(pod, 'killed') ? text('SIGKILL', 'SIGKILL') : text('exited', '已退出'),
          text('shutting down', '正在停止'),
          'stopping',
        ],
        [
          timeOf(findChild(pod, 'removed')),
          text('removed', '已移除'),
          text('only in the API', '仅存在于 API'),
          'recorded',
        ],
      ]
    const rules = findRuleUpdate(path)
    if (rules !== undefined)
      return [
        [
          timeOf(rules),
          text('kube-proxy updates the rules', 'kube-proxy 更新规则'),
          text('the Service routes to the Pod', 'Service 仍转发到该 Pod'),
          'running',
        ],
      ]
    if (created !== undefined) return listReplacementStages(created, until)
    return path.groups
      .slice(0, MAX_MARKS)
      .map(({ last }) => [
        timeOf(last),
        describeGroup(toSingleGroup(last), NO_ROLLOUTS).title,
        describeActor(last.actor),
        'deciding',
      ])
  }
  const lanes = paths.map((path) => buildLane(path, listStages(path), pod.at))
  const rulesAt = paths[1] && timeOf(findRuleUpdate(paths[1]))
  const { race, heading, caption } = compareSignalAndRules(pod.at, signalAt, rulesAt)
  const podCount = countObjects(source)
  // A path may concern only some of the Pods, for example those behind a Service.
  const detail =
    podCount > 1
      ? text(
          `${paths.length} components react independently to the changes to ${podCount} Pods. The clock starts with the change to Pod ${quoteName(name)}.`,
          `${paths.length} 个组件各自独立地响应 ${podCount} 个 Pod 的变更。时间轴从 Pod ${quoteName(name)} 的变更开始。`,
        )
      : text(
          `The change to Pod ${quoteName(name)} is one write. ${paths.length} components react to it independently.`,
          `对 Pod ${quoteName(name)} 的变更只是一次写入，${paths.length} 个组件各自独立地响应。`,
        )
  const endsAt = paths
    .flatMap(listEffects)
    .reduce((latest, effect) => Math.max(latest, timeOf(effect) ?? 0), pod.at)
  return {
    clock: { write: pod.round.write.request.seq, from: pod.at, heading, detail, lanes, race },
    caption: {
      heading: text(
        `The ${paths.length} paths ran at the same time`,
        `这 ${paths.length} 条路径是同时进行的`,
      ),
      detail: caption,
    },
    endsAt,
  }
}

const MAX_MARKS = 3
const NO_ROLLOUTS = { getAge: () => undefined, lanes: [] }

function listReplacementStages(created: Effect, until: number): readonly Stage[] {
  const scheduled = findChild(created, 'scheduled')
  const readyAt = timeOf(findChild(scheduled, 'pod-ready'))
  return [
    [
      timeOf(created),
      text('created', '已创建'),
      explainDecision(created)?.summary ?? describeActor(created.actor),
      'deciding',
    ],
    [
      findRuntimeStep(scheduled?.round, 'container-started', readyAt ?? until),
      text('started', '已启动'),
      text('new Pod starting', '新 Pod 启动中'),
      'recorded',
    ],
    [readyAt, text('ready', '已就绪'), text('running', '运行中'), 'running'],
  ]
}

function buildLane(path: Path, stages: readonly Stage[], start: number): ClockLane {
  const reached = stages
    .flatMap(([at, mark, label, tone]) => (at === undefined || at < start ? [] : [{ at, mark, label, tone }]))
    .sort((a, b) => a.at - b.at)
  const actors = [...new Set(path.groups.map(({ first }) => first.actor))].slice(0, MAX_MARKS)
  return {
    title: describePath(path),
    actors: actors.map(describeActor),
    spans: reached.map(({ at, label, tone }, index) => ({
      from: reached[index - 1]?.at ?? start,
      until: at,
      label,
      tone,
    })),
    marks: reached.map(({ at, mark }) => ({ at, label: mark })),
  }
}

function compareSignalAndRules(start: number, signalAt: number | undefined, rulesAt: number | undefined) {
  if (signalAt === undefined || rulesAt === undefined)
    return {
      race: null,
      heading: text('No path waits for another', '各条路径互不等待'),
      caption: text(
        'Each component watches the API and acts on its own. Nothing coordinates them.',
        '每个组件各自监听 API、各自行动，没有统一的指挥。',
      ),
    }
  // The gap must equal the difference of the rounded times that the marks show.
  const round = (at: number): number => milliseconds(Math.round((at - start) / milliseconds(1)))
  const gap = formatDuration(Math.abs(round(rulesAt) - round(signalAt)))
  if (rulesAt <= signalAt)
    return {
      race: null,
      heading: text('This time, the traffic stopped first', '这一次，流量先于停止信号摘除'),
      caption: text(
        `The rules changed ${gap.en} before the stop signal. Kubernetes doesn’t guarantee this order.`,
        `规则比停止信号早 ${gap['zh-CN']}更新，但 Kubernetes 并不保证这个顺序。`,
      ),
    }
  const warning = text(
    `For ${gap.en}, new connections can still go to a Pod that was told to stop.`,
    `在这 ${gap['zh-CN']}内，新连接仍可能发往已收到停止信号的 Pod。`,
  )
  return {
    race: { from: signalAt, until: rulesAt, text: warning },
    heading: text('The kubelet doesn’t wait for the traffic to stop', 'kubelet 不会等待流量摘除'),
    caption: text(
      'A few seconds of sleep in a preStop hook would delay the stop signal, so that the rules could change first.',
      '如果在 preStop 钩子中等待几秒，就能推迟停止信号，让转发规则先更新。',
    ),
  }
}
