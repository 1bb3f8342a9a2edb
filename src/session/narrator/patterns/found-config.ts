// A Pod whose ConfigMap or Secret was missing starts at the kubelet's next try. Nothing in the trace links that to the command that
// created the object, because the kubelet only goes by its clock.
import { shortName } from '../../../protocol/names.ts'
import type { Pod } from '../../../sim/api/objects.ts'
import type { Scene, Telling } from '../story.ts'
import { podsOf, text } from '../texts.ts'
import type { Change } from './change.ts'

const lacksConfig = (pod: Pod | null): boolean =>
  pod?.status.containerStatuses?.some(
    ({ state }) => state?.waiting?.reason === 'CreateContainerConfigError',
  ) === true

export function tellFoundConfig(
  { object: pod, previous, key }: Change<Pod>,
  { story }: Scene,
): readonly Telling[] {
  if (
    pod === null ||
    pod.metadata.deletionTimestamp !== undefined ||
    lacksConfig(pod) ||
    !lacksConfig(previous)
  )
    return []
  const spec = JSON.stringify(pod.spec)
  const isNamed = (object: string): boolean =>
    object.startsWith(`${pod.metadata.namespace}/`) && spec.includes(`"name":"${shortName(object)}"`)
  const author = story.acts.findLast(
    ({ what, refused }) =>
      what.kind === 'command' &&
      !refused &&
      what.written.some(
        ({ resource, object }) => (resource === 'configmaps' || resource === 'secrets') && isNamed(object),
      ),
  )
  if (author === undefined) return []
  return [
    {
      key: 'found-config',
      card: author.seq,
      takesOver: true,
      about: [key],
      items: { [shortName(key)]: '' },
      tone: 'good',
      short: text('Pod starts', 'Pod 启动'),
      say: (pods) =>
        text(
          `The kubelet tries again, finds what was missing, and starts ${podsOf(pods).en}.`,
          `kubelet 再试一次，找到了原来缺的配置，启动了 ${podsOf(pods)['zh-CN']}。`,
        ),
      why: text(
        'The kubelet tries to start such a Pod again every 10 to 15 s, so it takes a moment.',
        '这样的 Pod，kubelet 每隔 10 到 15 秒才再试一次，所以要等一会儿。',
      ),
    },
  ]
}
