// Sentences about the balancer in front of the cluster, which drops a machine or uses it again.

import type { Text } from '../../../protocol/text.ts'
import type { Service } from '../../../sim/api/objects.ts'
import type { RecordedEvent } from '../../../sim/kernel/trace.ts'
import { isCutOff } from '../credit.ts'
import { objectsOf, readyBehind } from '../scene.ts'
import type { Scene, Story, Telling } from '../story.ts'
import { text } from '../texts.ts'

const WHY = text(
  'Every 2 s the balancer asks kube-proxy on each machine. It leaves a machine out after three checks without an answer, and takes it in again after two good ones.',
  '负载均衡器每 2 秒询问一次各台机器上的 kube-proxy。连续三次没有响应，就不再用这台机器；连续两次正常，再重新用它。',
)

export function tellBalancer(
  { step, machine }: RecordedEvent & { readonly type: 'network' },
  { story }: Scene,
): readonly Telling[] {
  if (machine === undefined) return []
  const said =
    step === 'machine-left-out'
      ? leftOut(machine, story)
      : text(
          `${machine} answers the balancer again, and takes visitors.`,
          `${machine} 又响应负载均衡器了，重新接待访客。`,
        )
  return [{ key: `balancer/${machine}`, about: [machine], bySubject: true, why: WHY, say: () => said }]
}

function leftOut(machine: string, story: Story): Text {
  const said = text(
    `The balancer, which spreads visitors over the machines, gets no answer from ${machine} and now uses the others.`,
    `负载均衡器负责把访客分给各台机器。它收不到 ${machine} 的响应，就只用别的机器。`,
  )
  const share = isCutOff(story, machine) ? shareOf(machine, story) : null
  if (share === null) return said
  const [lost, all] = share
  if (lost === all)
    return text(
      `${said.en} But those still pass every visitor on to ${machine}, because only its Pods are recorded as ready.`,
      `${said['zh-CN']}但别的机器仍把访客全都转给 ${machine}，因为记录里只有它上面的 Pod 就绪。`,
    )
  return text(
    `${said.en} But those still pass ${lost} in ${all} visitors on to ${machine}, because ${lost === 1 ? 'a Pod there is' : `${lost} Pods there are`} still recorded as ready.`,
    `${said['zh-CN']}但别的机器仍把每 ${all} 个访客中的 ${lost} 个转给 ${machine}，因为记录里它上面还有 ${lost} 个 Pod 就绪。`,
  )
}

/** The number of Pods on this machine that visitors from outside can reach, and their total; null: the machine has none. */
function shareOf(machine: string, story: Story): readonly [number, number] | null {
  const open = objectsOf<Service>(story, 'services').filter(({ spec }) => spec.type !== 'ClusterIP')
  for (const { metadata } of open) {
    const ready = readyBehind(story, metadata)
    const there = ready.filter(({ nodeName }) => nodeName === machine).length
    if (there > 0) return [there, ready.length]
  }
  return null
}
