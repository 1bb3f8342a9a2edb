// The reason why an image can't be pulled, and the repair.

import type { Text } from '../../../protocol/text.ts'
import type { Pod } from '../../../sim/api/objects.ts'
import { askRegistry, nearestImage } from '../../../sim/workloads/index.ts'
import { ownerOf, scopeOf } from '../scene.ts'
import type { Remedy, Wish } from '../story.ts'
import { text } from '../texts.ts'

interface ImageTrouble {
  readonly say: (pods: Text) => Text
  readonly remedy: Remedy | null
}

const ONLY_A_TAG = /^v?\d+(?:\.\d+)*(?:-[a-z]+)?$|^latest$/

/**
 * @param container the container with this image
 * @param before the image that the container had in an earlier version of its workload
 */
export function imageTrouble(pod: Pod, container: string, image: string, before = container): ImageTrouble {
  const answer = askRegistry(image)
  if (answer === 'denied' && ONLY_A_TAG.test(image)) return onlyTag(pod, container, image, before)
  const meant = answer === 'found' ? null : nearestImage(image)
  if (answer === 'no-tag')
    return {
      say: ({ en, 'zh-CN': zh }) =>
        text(
          `There’s no image ${image}: Docker Hub has no such tag. The kubelet can’t start ${en}. It keeps trying, and waits longer each time.`,
          `没有镜像 ${image}：Docker Hub 上没有这个标签。kubelet 无法启动 ${zh}，会一直重试，间隔越来越长。`,
        ),
      remedy: meant === null ? null : change(pod, container, meant),
    }
  if (answer === 'denied')
    return {
      say: ({ en, 'zh-CN': zh }) =>
        text(
          `Docker Hub has no image ${image}, or it’s private. Is the name right? The kubelet can’t start ${en}. It keeps trying, and waits longer each time.`,
          `Docker Hub 上没有镜像 ${image}，或者不公开。名字写对了吗？kubelet 无法启动 ${zh}，会一直重试，间隔越来越长。`,
        ),
      remedy: meant === null ? load(pod, container, image) : change(pod, container, meant),
    }
  return {
    say: ({ en, 'zh-CN': zh }) =>
      text(
        `The kubelet can’t pull the image ${image} for ${en}. It keeps trying, and waits longer each time.`,
        `kubelet 无法为 ${zh} 拉取镜像 ${image}，会一直重试，间隔越来越长。`,
      ),
    remedy: null,
  }
}

/** `set image deployment/web nginx=1.28`: the word before the sign names the container, and looks like the image's name. */
function onlyTag(pod: Pod, container: string, tag: string, before: string): ImageTrouble {
  const whole = `${before.replace(/:[^:/]+$/, '')}:${tag}`
  const meant = askRegistry(whole) === 'found' ? whole : nearestImage(whole)
  return {
    say: ({ en, 'zh-CN': zh }) =>
      text(
        `${tag} is only a version. The image’s name has to stand before it, as \`name:${tag}\`. The kubelet looks for an image called “${tag}”, and can’t start ${en}.`,
        `${tag} 只是版本，前面还要写镜像的名字，格式是“名字:${tag}”。kubelet 找不到名叫“${tag}”的镜像，无法启动 ${zh}。`,
      ),
    remedy: meant === null ? null : change(pod, container, meant),
  }
}

const change = (pod: Pod, container: string, image: string): Remedy | null => {
  const target = templateOf(pod)
  if (target === null) return null
  return {
    line: `kubectl set image ${target}${scopeOf(pod.metadata.namespace)} ${container}=${image}`,
    text: text(`Use ${image}`, `改用 ${image}`),
  }
}

/** The object with the description of the container; null: the container can't be changed there. */
export function templateOf(pod: Pod): string | null {
  const owner = ownerOf(pod)
  if (owner === undefined) return `pod/${pod.metadata.name}`
  const hash = pod.metadata.labels?.['pod-template-hash']
  if (owner.kind === 'ReplicaSet' && hash !== undefined)
    return `deployment/${owner.name.slice(0, -hash.length - 1)}`
  return owner.kind === 'Job' ? null : `${owner.kind.toLowerCase()}/${owner.name}`
}

/** The template that the Pod comes from, as commands ask for it. */
export const templateWish = (pod: Pod): Wish => ({
  workload: (templateOf(pod) ?? '').replace('/', `s/${pod.metadata.namespace}/`),
  field: 'template',
})

/** Loads an image that the user has built. It needs a tag other than `latest`, or the node would ask the registry anyway. */
function load(pod: Pod, container: string, image: string): Remedy | null {
  if (!/:(?!latest$)[^/]+$/.test(image)) return change(pod, container, `${image.replace(/:latest$/, '')}:1.0`)
  return {
    line: `kind load docker-image ${image}`,
    text: text('It’s mine: copy it to the nodes', '是我自己的镜像：复制到各节点'),
  }
}
