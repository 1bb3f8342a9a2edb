// A plain sentence for all other changes of objects: stored, changed or deleted, and the author.

import { listOf, shortName } from '../../../protocol/names.ts'
import type { Text } from '../../../protocol/text.ts'
import type { KubeObject } from '../../../sim/api/objects.ts'
import { KINDS } from '../../../sim/apiserver/kinds/index.ts'
import { authorOf, objectsOf } from '../scene.ts'
import type { Scene, Telling } from '../story.ts'
import { plain, text } from '../texts.ts'
import type { Change } from './change.ts'

export function tellStored(change: Change, scene: Scene): readonly Telling[] {
  const { object, previous, key, resource } = change
  const thing = `${KINDS.nameOf(resource)} ${shortName(key)}`
  const { client, controller } = authorOf(scene, change.event)
  const about = [key]
  if (client === 'kubectl') {
    const say = () =>
      object === null
        ? text(`kube-apiserver deletes the ${thing} from etcd.`, `kube-apiserver 从 etcd 中删除 ${thing}。`)
        : text(`kube-apiserver saves the ${thing} in etcd.`, `kube-apiserver 把 ${thing} 存进 etcd。`)
    const isNewQuota = resource === 'resourcequotas' && previous === null && object !== null
    const more = isNewQuota ? besideOtherQuotas(object, scene) : []
    return [{ key: `stored/${thing}`, about, ...(more.length === 0 ? { spare: true } : {}), say }, ...more]
  }
  if (previous !== null && object !== null) return []
  const who = controller === '' ? plain(client) : controllerName(controller)
  if (who.en === '') return []
  const say = () =>
    object === null
      ? text(`${who.en} deletes the ${thing}.`, `${who['zh-CN']}删除 ${thing}。`)
      : text(`${who.en} creates the ${thing}.`, `${who['zh-CN']}创建 ${thing}。`)
  return [{ key: `stored/${thing}`, about, say }]
}

/** Users add a larger quota to get more room. */
function besideOtherQuotas({ metadata }: KubeObject, { story }: Scene): readonly Telling[] {
  const others = objectsOf<KubeObject>(story, 'resourcequotas')
    .filter((one) => one.metadata.namespace === metadata.namespace && one.metadata.name !== metadata.name)
    .map((one) => one.metadata.name)
  if (others.length === 0) return []
  const names = listOf(others)
  const say = () =>
    text(
      `It doesn’t replace ${names.en}. A new object has to fit into every quota of its namespace.`,
      `它不会取代 ${names['zh-CN']}。新对象必须同时满足命名空间里的每一个配额。`,
    )
  return [{ key: `other-quotas/${metadata.name}`, about: [], say }]
}

function controllerName(controller: string): Text {
  if (controller === 'garbage-collector-controller') return text('The garbage collector', '垃圾回收器')
  const name = controller.replace(/-controller$/, '')
  return text(`The ${name} controller`, `${name} 控制器`)
}
