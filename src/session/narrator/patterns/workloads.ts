// Sentences about workloads: the number of ready Pods, and the progress of a rollout.

import { shortName } from '../../../protocol/names.ts'
import type { Text } from '../../../protocol/text.ts'
import type { Deployment, KubeObject, Pod, ReplicaSet } from '../../../sim/api/objects.ts'
import { KINDS } from '../../../sim/apiserver/kinds/index.ts'
import { maxUnavailable } from '../../../sim/controllers/deployment/arithmetic.ts'
import { isCutOff, wishFor } from '../credit.ts'
import { repairBehindCount } from '../readiness.ts'
import { objectAt, objectsOf, ownerOf, scopeOf } from '../scene.ts'
import { formerSize } from '../sizes.ts'
import type { Remedy, Scene, Story, Telling } from '../story.ts'
import { count, text } from '../texts.ts'
import type { Change } from './change.ts'
import { conditionOf } from './change.ts'
import { keepsCrashing } from './crash-trouble.ts'
import { nobodyCollects, nobodyReacts } from './no-controller.ts'
import { isStarting } from './services.ts'
import type { Versions } from './versions.ts'
import { newSetOf, PRESENT, readyNow, versionsOf } from './versions.ts'

interface Counts {
  readonly wanted: number
  readonly total: number
  readonly updated: number
  readonly ready: number
}

const countsOf = ({ spec, status }: Deployment): Counts => ({
  wanted: spec.replicas ?? 1,
  total: status.replicas ?? 0,
  updated: status.updatedReplicas ?? 0,
  ready: status.readyReplicas ?? 0,
})

export function tellDeployment(change: Change<Deployment>, scene: Scene): readonly Telling[] {
  const { object, previous, key, resource } = change
  if (object === null) return nobodyCollects(key, scene)
  if (previous === null || previous.metadata.generation !== object.metadata.generation)
    return nobodyReacts(change, scene)
  if (isLate(object) && !isLate(previous)) return [late(key, countsOf(object), scene.story)]
  const [now, before] = [countsOf(object), countsOf(previous)]
  const { uid } = object.metadata
  const last = scene.story.told.findLast((one) => one.key === rolloutOf(uid))
  if (now.wanted > 0 && (now.total > now.updated || last?.tone === 'plain')) {
    const rollout = {
      key,
      uid,
      ...now,
      versions: versionsOf(object, scene.story),
      spared: maxUnavailable(object),
    }
    if (isComplete(now))
      return [rolledOut(rollout, unreachable(object, scene.story)), ...scaledAtLast(change, now, scene)]
    return now.ready === before.ready && now.updated === before.updated && now.total === before.total
      ? []
      : [rolling(rollout, object, scene.story)]
  }
  return ready({ key, resource, kind: 'Deployment' }, now, before.ready, scene)
}

/** The end of a rollout also fulfils a command that had asked for this number of Pods, and was still waiting for them. */
function scaledAtLast({ key, resource }: Change<Deployment>, now: Counts, scene: Scene): readonly Telling[] {
  const { story } = scene
  const workload = `${resource}/${key}`
  const wish = wishFor(story, { workload, field: 'replicas' })
  const isMet = story.told.some(
    (one) => one.act === wish?.seq && one.key === `ready/${key}` && one.tone === 'good',
  )
  if (wish === undefined || isMet || wish === wishFor(story, { workload, field: 'template' })) return []
  const whole = ready({ key, resource, kind: 'Deployment' }, now, now.ready - 1, scene)
  return whole.map((telling) => ({ ...telling, card: wish.seq }))
}

/** The same test as `kubectl rollout status`: no old Pod is left, and all new ones are ready. */
const isComplete = ({ wanted, total, updated, ready }: Counts): boolean =>
  total === updated && updated === wanted && ready >= wanted

/** The key contains the uid, because a new Deployment can have the name of a deleted one. */
const rolloutOf = (uid: string): string => `rollout/${uid}`

interface Workload extends Pick<Change, 'key' | 'resource'> {
  readonly kind: string
}

function ready(
  { key, resource, kind }: Workload,
  { wanted, ready }: Pick<Counts, 'wanted' | 'ready'>,
  before: number,
  scene: Scene,
): readonly Telling[] {
  const { story } = scene
  // A workload that is scaled to zero has no progress to report.
  if (ready === before || (wanted === 0 && ready > 0)) return []
  const name = shortName(key)
  const isWhole = ready >= wanted
  if (isWhole && keepsEnding(story, name)) return []
  const deployment =
    isWhole && kind === 'Deployment' ? objectAt<Deployment>(story, `${resource}/${key}`) : undefined
  const lost = deployment === undefined ? 0 : unreachable(deployment, story)
  const repair = ready > before ? repairBehindCount(key, scene) : undefined
  const short = text(
    `${Math.min(ready, wanted)} of ${wanted} ready`,
    `${Math.min(ready, wanted)}/${wanted} 就绪`,
  )
  return [
    {
      key: `ready/${key}`,
      about: [key],
      ...(repair === undefined ? {} : { card: repair.seq }),
      repeats: !isWhole && wanted > 0,
      ...(ready > before ? { fulfils: { workload: `${resource}/${key}`, field: 'replicas' } } : {}),
      ...(wanted === 0 && SCALABLE.has(kind)
        ? { remedy: backFromZero(kind, key, formerSize(story, `${resource}/${key}`)) }
        : {}),
      tone: wanted === 0 ? 'plain' : isWhole ? 'good' : ready < before ? 'trouble' : 'plain',
      short,
      awaits: ready > before && !isWhole && running(story, key) >= wanted,
      ...(isWhole ? { wasShort: short } : {}),
      // The sentence about the deletion already covers the loss.
      ...(ready < before && !isWhole ? { spare: true } : {}),
      say: () => (lost > 0 ? onlyByRecords(name, wanted, lost) : sentence(kind, name, ready, wanted)),
      was: lost > 0 ? onlyByRecordsThen(name, wanted, lost) : sentenceThen(kind, name, ready, wanted),
    },
  ]
}

/** The number of a workload's Pods that run or start, on machines that can be reached. */
const running = (story: Story, workload: string): number =>
  objectsOf<Pod>(story, 'pods').filter(
    (pod) =>
      `${pod.metadata.namespace}/${pod.metadata.name}`.startsWith(`${workload}-`) &&
      pod.spec.nodeName !== undefined &&
      !isCutOff(story, pod.spec.nodeName) &&
      (isStarting(pod) || (pod.status.phase === 'Running' && pod.metadata.deletionTimestamp === undefined)),
  ).length

const SCALABLE: ReadonlySet<string> = new Set(['Deployment', 'ReplicaSet', 'StatefulSet'])

const backFromZero = (kind: string, key: string, size: number): Remedy => ({
  line: `kubectl scale ${kind.toLowerCase()} ${shortName(key)}${scopeOf(key.split('/')[0])} --replicas=${size}`,
  text: text(`Run ${count(size, 'Pod').en} again`, `恢复到 ${size} 个 Pod`),
})

/** True if a Pod of the workload crashes again and again, and is ready only in between. */
const keepsEnding = (story: Story, workload: string): boolean =>
  objectsOf<Pod>(story, 'pods').some(
    ({ metadata, status }) =>
      metadata.name.startsWith(`${workload}-`) &&
      metadata.deletionTimestamp === undefined &&
      keepsCrashing(status),
  )

function sentence(kind: string, name: string, ready: number, wanted: number): Text {
  if (wanted === 0) return text(`${name} has no ready Pods left.`, `${name} 已经没有就绪的 Pod。`)
  if (ready < wanted)
    return text(
      `The ${kind} ${name} has ${ready} of ${wanted} Pods ready.`,
      `${kind} ${name} 的 ${wanted} 个 Pod 中有 ${ready} 个就绪。`,
    )
  return wanted === 1
    ? text(`The Pod of ${name} is ready.`, `${name} 的 Pod 已就绪。`)
    : text(`All ${wanted} Pods of ${name} are ready.`, `${name} 的 ${wanted} 个 Pod 全部就绪。`)
}

const onlyByRecords = (name: string, wanted: number, lost: number): Text =>
  text(
    `All ${wanted} Pods of ${name} count as ready, but ${lost} can’t be reached: the cluster doesn’t know yet that ${lost === 1 ? 'its machine is' : 'their machines are'} gone.`,
    `${name} 的 ${wanted} 个 Pod 都算作就绪，但有 ${lost} 个连不上：集群还不知道所在的机器已经失联。`,
  )

const onlyByRecordsThen = (name: string, wanted: number, lost: number): Text =>
  text(
    `All ${wanted} Pods of ${name} counted as ready, but ${lost} couldn’t be reached.`,
    `${name} 的 ${wanted} 个 Pod 当时都算作就绪，但有 ${lost} 个连不上。`,
  )

/** The same sentence after the number has changed. */
function sentenceThen(kind: string, name: string, ready: number, wanted: number): Text {
  if (wanted === 0) return text(`${name} had no ready Pods left.`, `${name} 当时没有就绪的 Pod。`)
  if (ready < wanted)
    return text(
      `The ${kind} ${name} had ${ready} of ${wanted} Pods ready.`,
      `${kind} ${name} 的 ${wanted} 个 Pod 中，当时有 ${ready} 个就绪。`,
    )
  return wanted === 1
    ? text(`The Pod of ${name} was ready.`, `${name} 的 Pod 当时已就绪。`)
    : text(`All ${wanted} Pods of ${name} were ready.`, `${name} 的 ${wanted} 个 Pod 当时全部就绪。`)
}

interface Rollout extends Counts {
  readonly key: string
  readonly uid: string
  readonly versions: Versions | null
  /** The number of Pods that the update may do without. */
  readonly spared: number
}

/** A rollout belongs to the command that asked for the new template. */
function cardOfRollout(key: string, story: Story): Pick<Telling, 'card'> {
  const asked = wishFor(story, { workload: `deployments/${key}`, field: 'template' })
  return asked === undefined ? {} : { card: asked.seq }
}

/** With none of the new Pods ready, the moment gets no name, because there may never be any. */
function rolling(rollout: Rollout, deployment: Deployment, story: Story): Telling {
  const { key, uid, wanted } = rollout
  const replaced = readyNow(deployment, story)
  return {
    key: rolloutOf(uid),
    about: [key],
    ...cardOfRollout(key, story),
    grows: true,
    was: text(`${shortName(key)} began to replace its Pods.`, `${shortName(key)} 开始更换 Pod。`),
    ...(replaced === 0
      ? {}
      : { short: text(`${replaced} of ${wanted} up to date`, `${replaced}/${wanted} 是所要的版本`) }),
    ...(deployment.spec.strategy?.type === 'Recreate'
      ? oldFirst(rollout, replaced)
      : newFirst(rollout, replaced)),
  }
}

type Strategy = (rollout: Rollout, replaced: number) => Pick<Telling, 'say' | 'why'>

const newFirst: Strategy = (rollout, replaced) => ({
  say: () => stepByStep(rollout, replaced),
  why: text(
    'A rolling update keeps your program available. By default, at most a quarter of the Pods may be missing, and at most a quarter extra.',
    '滚动更新保证程序始终可用：默认最多缺少四分之一的 Pod，也最多多出四分之一。',
  ),
})

/** This line begins with the first new Pod, and stays true while the number grows. */
function stepByStep(
  { key, wanted: all, total, updated, ready, versions, spared }: Rollout,
  replaced: number,
): Text {
  const name = shortName(key)
  const { wanted, before } = versions ?? PRESENT
  const isAlone = total === updated
  if (all === 1 && isAlone)
    return text(
      `The Pod of ${name} has ${wanted.en} now, and isn’t ready yet.`,
      `${name} 的 Pod 换成了 ${wanted['zh-CN']}，还没就绪。`,
    )
  if (all === 1 && spared === 0)
    return text(
      `${name} replaces its Pod. The one with ${before.en} stays until the one with ${wanted.en} is ready.`,
      `${name} 更换 Pod。${wanted['zh-CN']} 的就绪之前，${before['zh-CN']} 的先留着。`,
    )
  const [soFar, chinese] =
    replaced === 0
      ? [`none with ${wanted.en} is ready yet`, `${wanted['zh-CN']} 的还没有一个就绪`]
      : [
          `${replaced} of ${all} ${replaced === 1 ? 'is' : 'are'} ready with ${wanted.en} so far`,
          `${all} 个中有 ${replaced} 个是 ${wanted['zh-CN']} 且已就绪`,
        ]
  // The line stands before those about single Pods, so the final count would come too early.
  if (replaced === all) return text(`${name} replaces its Pods step by step.`, `${name} 逐步更换 Pod。`)
  // Without an old Pod that works, there is nothing to keep.
  if (isAlone || ready <= replaced)
    return text(`${name} replaces its Pods step by step: ${soFar}.`, `${name} 逐步更换 Pod：${chinese}。`)
  if (spared > 0)
    return text(
      `${name} replaces its Pods step by step: ${soFar}. It may do without ${spared} of ${all} meanwhile, and keeps enough old Pods for the rest.`,
      `${name} 逐步更换 Pod：${chinese}。期间 ${all} 个里允许缺 ${spared} 个，其余的由旧 Pod 顶着。`,
    )
  return text(
    `${name} replaces its Pods step by step: ${soFar}. Old Pods that work stay until others are ready.`,
    `${name} 逐步更换 Pod：${chinese}。能用的旧 Pod 先留着，等新的就绪。`,
  )
}

const oldFirst: Strategy = ({ key, versions }) => ({
  say: () => {
    const { wanted, before } = versions ?? PRESENT
    return text(
      `${shortName(key)} first stops all its Pods with ${before.en}. Those with ${wanted.en} start when they’re gone.`,
      `${shortName(key)} 先停掉所有 ${before['zh-CN']} 的 Pod，都停了才启动 ${wanted['zh-CN']} 的。`,
    )
  },
  why: text(
    'That’s the strategy `Recreate`: two versions never run side by side, so there’s a gap without any.',
    '这是 `Recreate` 策略：两个版本不会同时运行，所以中间有一段时间一个都没有。',
  ),
})

/** The number of Pods that count as ready because the cluster doesn't know yet that their machine can't be reached. */
const unreachable = (deployment: Deployment, story: Story): number => {
  const set = newSetOf(deployment, story)
  return objectsOf<Pod>(story, 'pods').filter(
    (pod) =>
      ownerOf(pod)?.uid === set?.metadata.uid &&
      pod.metadata.deletionTimestamp === undefined &&
      conditionOf(pod, 'Ready')?.status === 'True' &&
      isCutOff(story, pod.spec.nodeName ?? ''),
  ).length
}

/** @param lost the number of Pods on machines that can't be reached */
const rolledOut = ({ key, uid, wanted, versions }: Rollout, lost: number): Telling => ({
  key: rolloutOf(uid),
  about: [key],
  fulfils: { workload: `deployments/${key}`, field: 'template' },
  ends: new RegExp(`^(ready|late)/${key}$`),
  grows: true,
  tone: 'good',
  short: text('rolled out', '上线完成'),
  say: () => {
    const [pods, s, chinese] =
      wanted === 1 ? ['the Pod', 's', 'Pod '] : [`all ${wanted} Pods`, '', `${wanted} 个 Pod 都`]
    const what = versions?.wanted
    if (lost > 0)
      return text(
        `The rollout of ${shortName(key)} counts as complete, but ${lost} of ${wanted} Pods can’t be reached: the cluster doesn’t know yet that ${lost === 1 ? 'its machine is' : 'their machines are'} gone.`,
        `${shortName(key)} 的上线算作完成，但 ${wanted} 个 Pod 中有 ${lost} 个连不上：集群还不知道所在的机器已经失联。`,
      )
    return what === undefined
      ? text(
          `The rollout is complete: ${pods} of ${shortName(key)} follow${s} its present template.`,
          `上线完成：${shortName(key)} 的 ${chinese}符合现在的模板。`,
        )
      : text(
          `The rollout is complete: ${pods} of ${shortName(key)} run${s} ${what.en}.`,
          `上线完成：${shortName(key)} 的 ${chinese}运行 ${what['zh-CN']}。`,
        )
  },
})

const isLate = (deployment: Deployment): boolean =>
  conditionOf(deployment, 'Progressing')?.reason === 'ProgressDeadlineExceeded'

const late = (key: string, { total, updated }: Counts, story: Story): Telling => ({
  key: `late/${key}`,
  about: [key],
  ...cardOfRollout(key, story),
  tone: 'trouble',
  short: text('rollout stuck', '上线停滞'),
  wasShort: text('rollout was stuck', '上线曾停滞'),
  was: text(
    `The rollout of ${shortName(key)} was stuck for too long, and counted as failed.`,
    `${shortName(key)} 的上线当时太久没有进展，算作失败。`,
  ),
  say: () =>
    text(
      `The rollout of ${shortName(key)} has been stuck for too long and counts as failed.${total > updated ? ' The Pods from before keep running.' : ''}`,
      `${shortName(key)} 的上线太久没有进展，算作失败。${total > updated ? '原来的 Pod 继续运行。' : ''}`,
    ),
})

export function tellReplicaSet(change: Change<ReplicaSet>, scene: Scene): readonly Telling[] {
  const { object, previous, key } = change
  if (object === null) return []
  const owner = ownerOf(object)
  if (owner !== undefined) {
    if (previous !== null) return []
    return [
      {
        key: `replica-set/${owner.name}`,
        about: [key, `${object.metadata.namespace}/${owner.name}`],
        say: () =>
          text(
            `The Deployment controller creates the ReplicaSet ${shortName(key)}.`,
            `Deployment 控制器创建 ReplicaSet ${shortName(key)}。`,
          ),
        why: text(
          'A Deployment doesn’t create Pods itself. Each version of its template gets a ReplicaSet, so that you can roll back to it.',
          'Deployment 自己不创建 Pod。Pod 模板每改一次，就有一个新的 ReplicaSet，旧的留着，方便回滚。',
        ),
      },
    ]
  }
  return tellProgress(change, scene)
}

/** The number of ready Pods of any other workload. */
export function tellProgress(
  { object, previous, key, resource }: Change<KubeObject>,
  scene: Scene,
): readonly Telling[] {
  const kind = KINDS.find(resource)
  const now = object === null ? undefined : kind?.progress?.(object)
  if (kind === undefined || now === undefined) return []
  const before = previous === null ? 0 : (kind.progress?.(previous).ready ?? 0)
  return ready({ key, resource, kind: kind.kind }, now, before, scene)
}
