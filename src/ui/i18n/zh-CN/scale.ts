// Messages about the size of the cluster, the number of retained events, and a page that is attached to a
// cluster in `vitrine serve`.

import type { scale as english } from '../en/scale.ts'
import type { Texts } from '../texts.ts'

export const scale: Texts<typeof english> = {
  attached: '实时',
  behind: '落后于集群',
  attachedHint: '此集群运行在 `vitrine serve` 中，所有客户端的变更都会在此显示。',
  addNode: '添加节点',
  addNodeHint: '向运行中的集群添加节点',
  newCluster: '新集群……',
  newClusterTitle: '新建集群',
  newClusterHint: '将创建空集群，并删除当前集群。',
  size: '节点',
  controlPlaneNodes: '控制平面节点',
  members: 'etcd 成员数',
  faultTolerance: (members, losses) =>
    losses === 0
      ? '只有一个成员：一旦故障，将无法查询或修改集群。'
      : `${members} 个成员：etcd 可容忍 ${losses} 个成员故障。`,
  open: '创建',
  sizeOf: (nodes) => `${nodes} 个节点`,
  dropped: (count) => ` · 更早的 ${count} 个已丢弃；查看历史状态时会重新生成`,
}
