// Button labels for the actions that the log suggests trying next.

import type { LocalizedText } from '../../../../simulator/localized-text.ts'
import { text } from '../../../../simulator/localized-text.ts'
export const SUGGESTIONS = {
  run: () => text('Run 3 replicas of nginx', '运行 3 个 nginx 副本'),
  // Lists the cluster's system Pods.
  own: () => text('List the system Pods', '列出系统 Pod'),
  expose: (name) => text(`Give ${name} a Service`, `给 ${name} 创建 Service`),
  serviceRequests: (name) => text(`Send requests to ${name}`, `向 ${name} 发送请求`),
  power: (name) => text(`Power off ${name}`, `给 ${name} 断电`),
  delete: () => text('Delete a Pod', '删除一个 Pod'),
  scale: (number) => text(`Scale to ${number} replicas`, `扩容到 ${number} 个副本`),
  image: () => text('Roll out a broken image', '发布有问题的镜像'),
  node: () => text('Add a node', '添加节点'),
  scheduler: () => text('Stop the scheduler', '停止调度器'),
  member: (name) => text(`Power off ${name}`, `给 ${name} 断电`),
} satisfies Record<string, (name: string | number) => LocalizedText>
