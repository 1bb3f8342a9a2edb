// The registry cannot be reached from a node.
import type { Fault } from './shared/fault.ts'
import { planHostImpairment } from './shared/impairments.ts'

export const imagePullFailing: Fault = {
  name: 'image-pull-failing',
  targets: ['node'],
  parameters: {},
  title: { en: 'Block image pulls', 'zh-CN': '镜像拉取失败' },
  explains: {
    en: 'The node can’t resolve the registry’s name: ErrImagePull, then ImagePullBackOff. Images that are already on the node still work.',
    'zh-CN': '无法解析镜像仓库的域名：先是 ErrImagePull，随后 ImagePullBackOff。节点上已有的镜像不受影响。',
  },
  labels: {
    done: { en: 'cut … off from the image registry', 'zh-CN': '让 … 连不上镜像仓库' },
    heal: {
      do: { en: 'Reconnect … to the registry', 'zh-CN': '恢复 … 到镜像仓库的连接' },
      done: { en: 'reconnected … to the registry', 'zh-CN': '恢复了 … 到镜像仓库的连接' },
    },
  },
  plan: (target, _parameters, inventory) =>
    planHostImpairment(inventory, target, ['containerd'], 'image-pull-failing'),
}
