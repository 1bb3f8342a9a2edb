// Checks that a Pod is bound only once: its node never changes.
import type { Pod } from '../cluster/api/objects.ts'
import type { Check, ViolationMessages } from './check.ts'
import { NO_VIOLATIONS } from './check.ts'
import type { StoreChange } from './recorded-store.ts'

function checkNodeUnchanged({ resource, object, previous, key }: StoreChange): ViolationMessages {
  if (resource !== 'pods' || object === null || previous === undefined) return NO_VIOLATIONS
  const oldPod = previous.object as Pod
  const oldNode = oldPod.spec.nodeName ?? ''
  if (oldNode === '' || oldPod.metadata.uid !== object.metadata.uid) return NO_VIOLATIONS
  const newNode = (object as Pod).spec.nodeName ?? ''
  return newNode === oldNode
    ? NO_VIOLATIONS
    : [`${key} was bound to ${oldNode} and is now bound to ${newNode === '' ? 'no node' : newNode}`]
}

export const podBoundOnce: Check = {
  name: 'pod-bound-once',
  title: { en: 'A Pod is bound once', 'zh-CN': 'Pod 只绑定一次' },
  description: {
    en: 'Once a Pod is bound, its node never changes. Otherwise, it could run on both nodes at once.',
    'zh-CN': 'Pod 一旦绑定到节点就不再改变。否则同一个 Pod 可能同时在两个节点上运行。',
  },
  start: () => ({ onChange: checkNodeUnchanged }),
}
