// Messages about a node's disk usage, for lessons and the inspector.

import type { disk as english } from '../en/disk.ts'
import type { Texts } from '../texts.ts'

export const disk: Texts<typeof english> = {
  title: (node) => `${node} 的磁盘`,
  usage: (used, total) => `共 ${total}，已用 ${used}`,
  image: '镜像',
  unused: '未使用的镜像',
  files: 'Pod 文件',
  system: '系统和其他',
  limit: '超过此阈值时，kubelet 开始回收磁盘空间。',
}
