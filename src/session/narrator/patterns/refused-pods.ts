// Sentences about workloads whose controllers may not create Pods. The reason is in the Events of the controller's object,
// because the Pods don't exist.
import type { Event } from '../../../sim/api/objects.ts'
import { refusalText } from '../../catalogue/log/refusals.ts'
import type { Telling } from '../story.ts'
import { text } from '../texts.ts'
import type { Change } from './change.ts'

export function tellRefusedPods({ object, previous }: Change<Event>): readonly Telling[] {
  if (object === null || previous !== null || object.reason !== 'FailedCreate') return []
  const { kind = '', namespace, name = '' } = object.involvedObject
  const { message = '' } = object
  if (!message.includes('is forbidden')) return []
  return [
    {
      key: `refused-pods/${namespace}/${name}`,
      about: [`${namespace}/${name}`],
      waits: {
        object: `${kind.toLowerCase()}s/${namespace}/${name}`,
        obstacle: obstacleIn(message, namespace ?? ''),
      },
      tone: 'trouble',
      short: text('Pods refused', 'Pod 被拒绝'),
      say: () => {
        const cause = refusalText(message)
        return text(
          `kube-apiserver refuses the Pods of ${name}. ${cause.en}`,
          `kube-apiserver 拒绝创建 ${name} 的 Pod。${cause['zh-CN']}`,
        )
      },
      why: text(
        `There’s no Pod to look at. The ${kind} asked for it, so the reason is in the events of the ${kind}: try kubectl describe.`,
        `Pod 没有建成，查不到它的事件。原因写在 ${kind} 的事件里，用 kubectl describe 查看。`,
      ),
    },
  ]
}

/** The object that must change before a retry can succeed. */
function obstacleIn(message: string, namespace: string): string {
  const [, quota] = /(?:exceeded|failed) quota: ([^:,\s]+)/.exec(message) ?? []
  if (quota !== undefined) return `resourcequotas/${namespace}/${quota}`
  const [, account] = /serviceaccount "([^"]+)" not found/.exec(message) ?? []
  return account === undefined ? `limitranges/${namespace}/` : `serviceaccounts/${namespace}/${account}`
}
