// Sentences about trouble of Pods: images, crashes, probes, networks.

import type { PodView } from '../../../projections/stage-view.ts'
import { shortName } from '../../../protocol/names.ts'
import type { Text } from '../../../protocol/text.ts'
import { parseTime } from '../../../sim/api/formats/time.ts'
import type { Container, Event, Pod } from '../../../sim/api/objects.ts'
import { askRegistry, parseImage } from '../../../sim/workloads/index.ts'
import { objectAt, ownerOf } from '../scene.ts'
import type { Scene, Story, Telling } from '../story.ts'
import { plain, podsOf, text } from '../texts.ts'
import type { Change } from './change.ts'
import { crashTrouble, isOnTrial } from './crash-trouble.ts'
import { crashOf } from './faults.ts'
import { foundDead, UNKNOWN_END } from './found-dead.ts'
import { imageTrouble, templateWish } from './image-trouble.ts'
import { concerns, happenedTo, isReady, ownersOf } from './pod-starts.ts'
import { authorOfTemplate, earlierImageOf } from './versions.ts'

type ContainerStatus = NonNullable<Pod['status']['containerStatuses']>[number]

export function tellPodTrouble(change: Change<Pod>, scene: Scene): readonly Telling[] {
  const { object: pod, previous } = change
  if (pod === null || previous === null || pod.metadata.deletionTimestamp !== undefined) return []
  const before = new Map(previous.status.containerStatuses?.map((status) => [status.name, status]))
  const each = (pod.status.containerStatuses ?? []).flatMap((status) => [
    ...waits(change, pod, status, before.get(status.name), scene.story),
    ...ended(change, pod, status, before.get(status.name), scene.story),
  ])
  return each.length > 0 ? each : notReady(change, pod, previous, scene)
}

type Waiting = (pods: Text, image: string) => Text

const WAITING: Readonly<Record<string, Waiting>> = {
  InvalidImageName: (_pods, image) =>
    text(`“${image}” isn’t the name of an image.`, `“${image}”不是镜像的名称。`),
  CreateContainerConfigError: (pods) =>
    text(
      `${pods.en} can’t start: it refers to a ConfigMap or Secret that doesn’t exist.`,
      `${pods['zh-CN']} 无法启动：它引用的 ConfigMap 或 Secret 不存在。`,
    ),
}

function troubleOf(reason: string, pod: Pod, container: Container, story: Story) {
  if (reason === 'CrashLoopBackOff') return crashTrouble(pod, container)
  // The two reasons alternate.
  const isPulled = reason !== 'ErrImagePull' && reason !== 'ImagePullBackOff'
  return isPulled
    ? null
    : imageTrouble(pod, container.name, container.image ?? '', earlierImageOf(pod, container.name, story))
}

function waits(
  change: Change<Pod>,
  pod: Pod,
  now: ContainerStatus,
  before: ContainerStatus | undefined,
  story: Story,
): readonly Telling[] {
  const reason = now.state?.waiting?.reason ?? ''
  const container = pod.spec.containers.find(({ name }) => name === now.name)
  const image = container?.image ?? ''
  const trouble = container === undefined ? null : troubleOf(reason, pod, container, story)
  const say = trouble?.say ?? (Object.hasOwn(WAITING, reason) ? WAITING[reason] : undefined)
  if (say === undefined || before?.state?.waiting?.reason === reason) return []
  const isImage = reason.includes('Image')
  // After a Pod has got another image, its kubelet repeats the failure of the earlier one for a moment.
  const [, failed] = /image "([^"]+)"/.exec(now.state?.waiting?.message ?? '') ?? []
  if (trouble !== null && isImage && isOtherImage(image, failed)) return []
  const whose = ownerOf(pod)?.name ?? change.key
  const key = `${WAITS}${isImage ? 'image' : reason}/${whose}`
  // An image that doesn't exist is not the fault of the act that asked for one more Pod, nor of the act that took it back.
  const author =
    isImage && askRegistry(image) !== 'found'
      ? (authorOfTemplate(pod, story)?.seq ?? story.told.findLast((one) => one.key === key)?.act)
      : undefined
  return [
    {
      key,
      items: { [shortName(change.key)]: '' },
      about: concerns(change, pod),
      ofPod: true,
      ...(author === undefined ? {} : { card: author }),
      explainedBy: isImage ? ['image-pull-failing'] : ['container-crash', 'container-oom', 'probe-failing'],
      tone: 'trouble',
      happened: happenedTo(change, pod, (name) =>
        reason === 'CrashLoopBackOff'
          ? text(`${name} keeps crashing`, `${name} 反复崩溃`)
          : text(`${name} can’t start`, `${name} 无法启动`),
      ),
      short: text(reason, reason),
      wasShort: text(`was ${reason}`, `曾为 ${reason}`),
      say: (items) => say(podsOf(items), image),
      ailment: {
        has: (one, now) =>
          !one.deleting &&
          (STUCK.test(one.status) || (reason === 'CrashLoopBackOff' && isOnTrial(one, now))) &&
          (one.owner?.split('/')[1] ?? keyOf(one)) === whose,
        was: (items) => couldNotRun(podsOf(items), reason, image),
      },
      ...(trouble?.remedy == null ? {} : { remedy: trouble.remedy, mends: templateWish(pod) }),
    },
  ]
}

/** The keys of sentences about Pods that can't start begin with this. */
export const WAITS = 'waits/'

/** The statuses of such Pods. A crashing one shows its end between two waits. */
const STUCK = /Image|CrashLoop|Error|OOMKilled|Completed/

const keyOf = ({ namespace, name }: PodView): string => `${namespace}/${name}`

function couldNotRun({ en, 'zh-CN': zh }: Text, reason: string, image: string): Text {
  if (reason === 'CrashLoopBackOff')
    return text(`A container kept ending in ${en}.`, `${zh} 的容器当时反复退出。`)
  return reason.includes('Image')
    ? text(
        `The kubelet couldn’t pull the image ${image}, so it couldn’t start ${en}. That’s over now.`,
        `kubelet 当时拉取不到镜像 ${image}，无法启动 ${zh}。这个问题现在已经过去了。`,
      )
    : text(
        `${en} couldn’t start: a ConfigMap or Secret was missing.`,
        `${zh} 当时无法启动，因为缺少 ConfigMap 或 Secret。`,
      )
}

const SECOND = 1_000_000
const LATE_MICROS = 5_000_000

const foundEnded = (pod: string): Text =>
  text(
    `Only now can the kubelet report that the container in ${pod} has ended.`,
    `kubelet 到现在才能上报：${pod} 的容器已经退出。`,
  )

function ended(
  change: Change<Pod>,
  pod: Pod,
  now: ContainerStatus,
  before: ContainerStatus | undefined,
  story: Story,
): readonly Telling[] {
  const end = now.state?.terminated ?? now.lastState?.terminated
  const known = before?.state?.terminated ?? before?.lastState?.terminated
  if (
    end === undefined ||
    end.finishedAt === known?.finishedAt ||
    (end.reason === 'Completed' && now.restartCount === 0)
  )
    return []
  if (end.exitCode === UNKNOWN_END && end.reason === 'Unknown') return [foundDead(change, pod, story)]
  const wanted = pod.spec.containers.find(({ name }) => name === now.name)?.image
  if (wanted !== undefined && isOtherImage(wanted, before?.image)) return [exchanged(change, pod, wanted)]
  const crash = crashOf(story, change.key)
  // A kubelet that was stopped reports the end later.
  const isLate =
    crash !== undefined &&
    Math.abs((parseTime(end.finishedAt ?? '') ?? 0) - crash.at) < SECOND &&
    change.event.at - crash.at > LATE_MICROS
  const isOom = end.reason === 'OOMKilled'
  const restarts = pod.spec.restartPolicy !== 'Never'
  const word = restarts ? text('restarted', '已重启') : text('failed', '失败')
  return [
    {
      // A container that restarts stays in the same Pod. Otherwise new Pods take its place.
      key: `ended/${restarts ? change.key : (ownerOf(pod)?.name ?? change.key)}`,
      about: restarts ? concerns(change, pod) : ownersOf(change, pod),
      bySubject: !restarts,
      repeats: !restarts,
      tone: 'trouble',
      happened: happenedTo(change, pod, (name) =>
        isOom
          ? text(`${name} ran out of memory`, `${name} 内存不足`)
          : text(`The container in ${name} exited`, `${name} 的容器退出了`),
      ),
      short: isOom ? plain('OOMKilled') : word,
      ...(isLate ? { card: crash.seq } : {}),
      say: () =>
        isLate
          ? foundEnded(shortName(change.key))
          : howEnded(shortName(change.key), isOom ? null : end.exitCode, restarts),
    },
  ]
}

/** A status names the image in full, and a spec may leave out the registry and the tag. */
function isOtherImage(wanted: string, running: string | undefined): boolean {
  const [one, other] = [parseImage(wanted), parseImage(running ?? wanted)]
  return one.digest === '' && (one.repository !== other.repository || one.tag !== other.tag)
}

/** The end of a container is no trouble if a user has given the Pod another image. */
const exchanged = (change: Change<Pod>, pod: Pod, image: string): Telling => ({
  key: `ended/${change.key}`,
  about: concerns(change, pod),
  short: text('new container', '换了容器'),
  say: () =>
    text(
      `The old container in ${shortName(change.key)} ends. The kubelet replaces it with one that runs ${image}, in the same Pod.`,
      `${shortName(change.key)} 里原来的容器结束了。kubelet 在同一个 Pod 里换上运行 ${image} 的容器。`,
    ),
})

/** @param exitCode null: the container was killed because it used too much memory */
function howEnded(pod: string, exitCode: number | null, restarts: boolean): Text {
  const end =
    exitCode === null
      ? text(
          `The container in ${pod} uses more memory than it may and is killed.`,
          `${pod} 的容器用的内存超过了限制，被终止。`,
        )
      : text(
          `The container in ${pod} exits with code ${exitCode}.`,
          `${pod} 的容器退出了，退出码是 ${exitCode}。`,
        )
  return restarts
    ? text(`${end.en} The kubelet restarts it.`, `${end['zh-CN']}kubelet 会重启它。`)
    : text(`${end.en} It isn’t restarted.`, `${end['zh-CN']}按设置不再重启。`)
}

/** A running Pod reports that it is not ready. The sentence about a lost node covers its Pods. */
function notReady(change: Change<Pod>, pod: Pod, previous: Pod, { story }: Scene): readonly Telling[] {
  const runs = pod.status.containerStatuses?.every(({ state }) => state?.running !== undefined) === true
  if (isReady(pod)) return isReady(previous) ? [] : readyAgain(change, pod, story)
  if (!isReady(previous) || !runs) return []
  if (story.stage.nodes.get(pod.spec.nodeName ?? '')?.ready !== 'True') return []
  const name = shortName(change.key)
  return [
    {
      key: `not-ready/${change.key}`,
      about: concerns(change, pod),
      explainedBy: ['probe-failing'],
      tone: 'trouble',
      happened: happenedTo(change, pod, (name) => text(`${name} is no longer ready`, `${name} 变成了未就绪`)),
      short: text('not ready', '未就绪'),
      say: () =>
        text(
          `${name} is running but not ready any more. Until it’s ready, Services send it nothing.`,
          `${name} 还在运行，但变成了未就绪。重新就绪之前，Service 不会把请求转给它。`,
        ),
      was: text(`${name} wasn’t ready for a while.`, `${name} 有一段时间未就绪。`),
    },
  ]
}

/** Ends the sentence that the Pod is not ready. */
function readyAgain(change: Change<Pod>, pod: Pod, { told }: Story): readonly Telling[] {
  const key = `not-ready/${change.key}`
  if (told.findLast((one) => one.key === key)?.tone !== 'trouble') return []
  const name = shortName(change.key)
  return [
    {
      key,
      about: concerns(change, pod),
      tone: 'good',
      spare: true,
      short: text('ready again', '重新就绪'),
      say: () => text(`${name} is ready again.`, `${name} 重新就绪。`),
    },
  ]
}

type Reported = (pods: Text) => Text

/** Events of components about Pods, for trouble that the Pod's own status does not show. */
const REPORTED: Readonly<
  Record<string, { readonly say: Reported; readonly was: Reported; readonly explainedBy: readonly string[] }>
> = {
  FailedCreatePodSandBox: {
    explainedBy: ['cni-failing'],
    say: (pods) =>
      text(
        `${pods.en} can’t start: the node’s network plugin fails, and no container starts without a network.`,
        `${pods['zh-CN']} 没有网络：节点的网络插件出错，容器无法启动。`,
      ),
    was: (pods) =>
      text(
        `${pods.en} couldn’t start: the node’s network plugin failed.`,
        `${pods['zh-CN']} 当时无法启动，因为节点的网络插件出错。`,
      ),
  },
  Unhealthy: {
    explainedBy: ['probe-failing'],
    say: (pods) => text(`A probe fails: ${pods.en}.`, `${pods['zh-CN']} 没有通过探针检查。`),
    was: (pods) => text(`A probe failed: ${pods.en}.`, `${pods['zh-CN']} 当时没有通过探针检查。`),
  },
  FailedMount: {
    explainedBy: [],
    say: (pods) => text(`A volume can’t be mounted: ${pods.en}.`, `${pods['zh-CN']} 有一个卷无法挂载。`),
    was: (pods) =>
      text(`A volume couldn’t be mounted: ${pods.en}.`, `${pods['zh-CN']} 当时有一个卷无法挂载。`),
  },
}

/** The default number of failures in a row after which a probe has failed. */
const USUAL_FAILURES = 3

/** A starting program may fail a probe or two, and a stopping one may fail all. */
function isProbeNews({ involvedObject, count = 1 }: Event, story: Story): boolean {
  const pod = objectAt<Pod>(story, `pods/${involvedObject.namespace}/${involvedObject.name}`)
  if (pod === undefined || pod.metadata.deletionTimestamp !== undefined) return false
  return count === (isReady(pod) ? 1 : USUAL_FAILURES)
}

export function tellReported({ object, previous }: Change<Event>, { story }: Scene): readonly Telling[] {
  const reported = object === null ? undefined : REPORTED[object.reason ?? '']
  if (object === null || reported === undefined) return []
  if (!(object.reason === 'Unhealthy' ? isProbeNews(object, story) : previous === null)) return []
  const { namespace, name = '' } = object.involvedObject
  return [
    {
      key: `reported/${object.reason}`,
      items: { [name]: '' },
      about: [`${namespace}/${name}`, object.source?.host ?? object.reportingInstance ?? ''],
      explainedBy: reported.explainedBy,
      tone: 'trouble',
      say: (items) => reported.say(podsOf(items)),
      ailment: {
        has: (one) => keyOf(one) === `${namespace}/${name}` && !one.ready && !one.deleting,
        was: (items) => reported.was(podsOf(items)),
      },
    },
  ]
}
