// Silently drops one watch event. TCP and the apiserver would prevent this, so the fault exists only for
// teaching.
import type { Fault } from './shared/fault.ts'
import { resolveProcessTarget, stringParameter } from './shared/fault.ts'

export const watchEventLost: Fault = {
  name: 'watch-event-lost',
  targets: ['process'],
  kinds: ['kubelet', 'kube-proxy', 'kube-controller-manager', 'kube-scheduler', 'kubectl'],
  parameters: {
    kind: {
      type: 'string',
      default: '',
      description: {
        en: 'Object kind, such as Pod (empty for all kinds)',
        'zh-CN': '对象类型，例如 Pod；留空表示任意',
      },
    },
  },
  title: { en: 'Drop the next watch event', 'zh-CN': '丢弃下一个监听事件' },
  explains: {
    en: 'This client’s next watch event is lost. Its cache stays stale until that object changes again, or until the client relists.',
    'zh-CN': '发给这个客户端的下一个监听事件会丢失。对象再次变化或重新 list 之前，它的缓存一直滞后。',
  },
  labels: {
    done: { en: 'dropped the next watch event for …', 'zh-CN': '让 … 收不到下一个监听事件' },
    heal: {
      do: { en: 'Restore events for …', 'zh-CN': '恢复 … 的事件通知' },
      done: { en: 'restored events for …', 'zh-CN': '恢复了 … 的事件通知' },
    },
  },
  plan(target, parameters, inventory) {
    const lookup = resolveProcessTarget(watchEventLost, inventory, target)
    if (!lookup.ok) return lookup
    const kind = stringParameter(watchEventLost, parameters, 'kind')
    // `swallow` installs a network rule that drops the next watch event, and `unlink` removes that rule.
    return {
      ok: true,
      primitives: [{ op: 'swallow', id: 'next', to: lookup.process, kind }],
      heal: [{ op: 'unlink', id: 'next' }],
    }
  },
}
