// Sentences about containers that a power cut ended. Their node finds them when it's back, so nobody is to blame for it then.

import { shortName } from '../../../protocol/names.ts'
import type { Text } from '../../../protocol/text.ts'
import type { Pod } from '../../../sim/api/objects.ts'
import type { Items, Story, Telling } from '../story.ts'
import { podsOf, text } from '../texts.ts'
import type { Change } from './change.ts'
import { concerns } from './pod-starts.ts'

/** containerd gives this exit code to a container whose end it didn't see. */
export const UNKNOWN_END = 255

export function foundDead(change: Change<Pod>, pod: Pod, { cuts, stage }: Story): Telling {
  const node = pod.spec.nodeName ?? ''
  const restarts = pod.spec.restartPolicy !== 'Never'
  const cut = cuts.get(node)
  const containers = stage.pods.get(pod.metadata.uid)?.containers ?? []
  const then: Then = !restarts
    ? 'ended'
    : containers.some(({ state }) => state === 'running')
      ? 'runs again'
      : 'starts now'
  return {
    key: `found-dead/${node}${restarts ? '' : '/for-good'}`,
    items: { [shortName(change.key)]: '' },
    about: concerns(change, pod),
    ...(cut === undefined ? {} : { from: cut }),
    say: (pods) => tell(pods, node, then),
    why: text(
      'A machine without power can’t report anything. So etcd still had these containers as running, until the kubelet was back and looked.',
      '断电的机器无法上报，所以 etcd 里一直写着这些容器在运行，直到 kubelet 恢复后检查才更正。',
    ),
  }
}

/** While kube-apiserver can't store anything, a kubelet starts containers and reports them later. */
type Then = 'ended' | 'starts now' | 'runs again'

function tell(pods: Items, node: string, next: Then): Text {
  const [s, them] = Object.keys(pods).length === 1 ? ['', 'it'] : ['s', 'them']
  const { en, 'zh-CN': chinese } = podsOf(pods)
  if (next === 'runs again')
    return text(
      `The power cut of ${node} ended the container${s} in ${en}. The kubelet there has started ${them} again, and can report that only now.`,
      `${node} 断电时，${chinese} 的容器就停了。那里的 kubelet 早已重新启动容器，现在才得以上报。`,
    )
  const then =
    next === 'starts now'
      ? text(`now, and starts ${them} again.`, '并重新启动容器。')
      : text(`now. The Pod says not to restart ${them}.`, '按设置不再重启。')
  return text(
    `The power cut of ${node} ended the container${s} in ${en}. The kubelet there finds that out ${then.en}`,
    `${node} 断电时，${chinese} 的容器就停了。那里的 kubelet 现在才发现，${then['zh-CN']}`,
  )
}
