// A deleted Pod comes back under another name. Many users who delete one want one fewer for good, which needs another command.

import type { Deployment, Pod } from '../../../sim/api/objects.ts'
import type { HorizontalPodAutoscaler } from '../../../sim/apiserver/kinds/index.ts'
import { originOf } from '../credit.ts'
import { objectAt, objectsOf, scopeOf } from '../scene.ts'
import type { Scene, Telling } from '../story.ts'
import { text } from '../texts.ts'
import type { Change } from './change.ts'
import { templateOf } from './image-trouble.ts'

/** The line for one Pod fewer, beside the sentence about the new Pod. Empty if no user deleted a Pod. */
export function oneFewer(
  { event }: Change<Pod>,
  pod: Pod,
  { story, events }: Scene,
): Pick<Telling, 'remedy'> {
  const { namespace = '' } = pod.metadata
  const [kind, name = ''] = templateOf(pod)?.split('/') ?? []
  const what = originOf(story, event.seq, events).act?.what
  if (kind !== 'deployment' || what?.kind !== 'command') return {}
  const deleted = what.written.filter(
    ({ method, resource, subresource, object }) =>
      method === 'DELETE' &&
      resource === 'pods' &&
      subresource === '' &&
      object.startsWith(`${namespace}/${name}-`),
  ).length
  const wanted = objectAt<Deployment>(story, `deployments/${namespace}/${name}`)?.spec.replicas ?? 1
  const isScaled = objectsOf<HorizontalPodAutoscaler>(story, 'horizontalpodautoscalers').some(
    ({ metadata, spec }) => metadata.namespace === namespace && spec.scaleTargetRef.name === name,
  )
  // An autoscaler would undo the change.
  if (deleted === 0 || wanted < deleted || isScaled) return {}
  const left = wanted - deleted
  // Such a command may not have deleted all of its Pods yet.
  if (left > 0 && /\s(?:--all|-l|--selector)\b/.test(what.line)) return {}
  return {
    remedy: {
      line: `kubectl scale deployment ${name}${scopeOf(pod.metadata.namespace)} --replicas=${left}`,
      text:
        left === 0
          ? text('Or did you want none?', '其实一个也不想留？')
          : text(`Or did you want only ${left}?`, `其实只想留 ${left} 个？`),
    },
  }
}
