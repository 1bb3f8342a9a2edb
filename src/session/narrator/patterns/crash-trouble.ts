// The reason why a container keeps ending, as far as its image is known, and the repair.

import type { PodView } from '../../../projections/stage-view.ts'
import type { Text } from '../../../protocol/text.ts'
import { parseTime } from '../../../sim/api/formats/time.ts'
import type { Container, Pod } from '../../../sim/api/objects.ts'
import { imageProfile, missingVariable } from '../../../sim/workloads/index.ts'
import { scopeOf } from '../scene.ts'
import type { Remedy } from '../story.ts'
import { text } from '../texts.ts'
import { templateOf } from './image-trouble.ts'

/** A run that is over this soon was a failed start. */
const BRIEF_MICROS = 10_000_000

/** True if a Pod with this status is ready only between two crashes. */
export const keepsCrashing = ({ containerStatuses = [] }: Pod['status']): boolean =>
  containerStatuses.some(({ restartCount, lastState }) => {
    if (lastState?.terminated === undefined) return false
    const { exitCode, startedAt = '', finishedAt = '' } = lastState.terminated
    const ran = (parseTime(finishedAt) ?? Number.NaN) - (parseTime(startedAt) ?? Number.NaN)
    return ran < BRIEF_MICROS || (restartCount > 1 && exitCode !== 0)
  })

/** True if a container was restarted, and hasn't run long enough since to count as cured. */
export const isOnTrial = ({ containers }: PodView, now: number): boolean =>
  containers.some(({ restarts, lives }) => restarts > 0 && now - (lives.at(-1) ?? 0) < BRIEF_MICROS)

interface CrashTrouble {
  readonly say: (pods: Text) => Text
  readonly remedy: Remedy
}

const WAITS = text('The kubelet waits longer before each restart.', 'kubelet 每次重启前都等得更久。')

export function crashTrouble(pod: Pod, container: Container): CrashTrouble {
  const { image = '', name } = container
  const variable = missingVariable(container)
  const target = repairable(pod)
  if (hasOnlyFinished(pod, name)) return finishes(pod, container, target)
  if (variable === null || target === null) return { say: keepsEnding, remedy: readLog(pod, name) }
  return {
    say: (pods) =>
      text(
        `The container in ${pods.en} keeps crashing: ${image} doesn’t start without the variable ${variable}. ${WAITS.en}`,
        `${pods['zh-CN']} 的容器反复崩溃：没有变量 ${variable}，${image} 不会启动。${WAITS['zh-CN']}`,
      ),
    remedy: {
      line: target.startsWith('pod/')
        ? runAnew(pod, image, `--env=${variable}=secret`)
        : `kubectl set env ${target}${scopeOf(pod.metadata.namespace)} ${variable}=secret`,
      text: text('Set a password', '设置密码'),
    },
  }
}

function hasOnlyFinished({ status }: Pod, container: string): boolean {
  const own = status.containerStatuses?.find(({ name }) => name === container)
  return own?.lastState?.terminated?.exitCode === 0
}

/** The program ends without an error, and is restarted all the same. */
function finishes(pod: Pod, container: Container, target: string | null): CrashTrouble {
  const { image = '', name, command, args } = container
  if (command !== undefined || args !== undefined || imageProfile(image).role !== 'shell' || target === null)
    return {
      say: (pods) =>
        text(
          `The program in ${pods.en} finishes without an error. But it’s meant to keep running, so the kubelet restarts it again and again. Work that has an end belongs in a Job.`,
          `${pods['zh-CN']} 里的程序正常结束了。可它本该一直运行，所以 kubelet 一再重启它。做完就结束的事，要用 Job。`,
        ),
      remedy: readLog(pod, name),
    }
  return {
    say: (pods) =>
      text(
        `${image} has no server. Its program waits for typing, gets none, and ends at once. The kubelet restarts it in ${pods.en} again and again.`,
        `${image} 里没有服务程序：它启动后等人输入，等不到就马上结束。kubelet 只好在 ${pods['zh-CN']} 里一再重启它。`,
      ),
    remedy: {
      line: withSleep(pod, container, target),
      text: text('Keep it running with sleep', '用 sleep 让它一直运行'),
    },
  }
}

/** The object that a repair changes. A single Pod must be made anew, so it counts only if `kubectl run` can make it again. */
function repairable(pod: Pod): string | null {
  const target = templateOf(pod)
  return target?.startsWith('pod/') === true && pod.metadata.labels?.run !== pod.metadata.name ? null : target
}

function runAnew({ metadata: { name, namespace } }: Pod, image: string, more: string): string {
  const scope = scopeOf(namespace)
  return `kubectl delete pod ${name}${scope} --now; kubectl run ${name}${scope} --image=${image} ${more}`
}

function withSleep(pod: Pod, { name, image = '' }: Container, target: string): string {
  if (target.startsWith('pod/')) return runAnew(pod, image, '-- sleep infinity')
  const patch = { spec: { template: { spec: { containers: [{ name, command: ['sleep', 'infinity'] }] } } } }
  return `kubectl patch ${target}${scopeOf(pod.metadata.namespace)} -p '${JSON.stringify(patch)}'`
}

const keepsEnding = (pods: Text): Text =>
  text(
    `The container in ${pods.en} keeps ending. ${WAITS.en}`,
    `${pods['zh-CN']} 的容器反复退出。${WAITS['zh-CN']}`,
  )

const readLog = (pod: Pod, container: string): Remedy => ({
  line: `kubectl logs ${pod.metadata.name}${scopeOf(pod.metadata.namespace)}${pod.spec.containers.length > 1 ? ` -c ${container}` : ''} --previous`,
  text: text('Read its last log', '查看退出前的日志'),
})
