// The general texts of the "Will it survive?" report: notes about behavior that affects any application, and
// the assumptions of its rehearsals (simulated disruptions).

import type { LocalizedText } from '../../../../simulator/localized-text.ts'
import { text } from '../../../../simulator/localized-text.ts'
import type { AssumptionTopic, Note } from '../jobs.ts'
import type { Rehearsal, RehearsalReport } from '../report.ts'
import type { RehearsalKind } from '../terms.ts'
import { joinSentences } from './findings.ts'

export const NOTES: Readonly<Record<Note, LocalizedText>> = {
  'dead-node': text(
    'A failed node’s Pods keep receiving traffic for about 50 s, until the node is marked NotReady. This affects any application, so clients should retry.',
    '节点宕机约 50 秒后才会标记为 NotReady，在此之前请求仍会转发给上面的 Pod。任何应用都是如此，所以客户端应当重试。',
  ),
  'member-stays': text(
    'A StatefulSet’s Pod on a failed node isn’t replaced until an admin deletes the Node, marks it out of service or force-deletes the Pod.',
    '宕机节点上的 StatefulSet Pod 不会自动替换，需要管理员删除 Node、添加 out-of-service 污点或强制删除 Pod。',
  ),
  'rule-holds': text(
    'While a node is unavailable, a replacement Pod stays Pending if its constraints allow no other node. The other replicas keep serving. With `nodeTaintsPolicy: Honor`, a topology spread constraint ignores that node.',
    '节点不可用期间，如果调度约束排除了其他节点，新 Pod 会一直处于 Pending，其余副本照常服务。拓扑分布约束设置 `nodeTaintsPolicy: Honor` 后，就不再计入该节点。',
  ),
  'member-service': text(
    'A Service that selects a single StatefulSet Pod is down whenever that Pod is, so the report excludes it.',
    '只选中 StatefulSet 中某一个 Pod 的 Service 必然随该 Pod 中断，所以不计入报告。',
  ),
  'by-endpoints': text(
    'No requests were sent to headless, node-local or UDP Services. They count as down while they have no ready endpoints.',
    '演练不向 Headless、节点本地和 UDP 类型的 Service 发送请求。这些 Service 没有就绪的端点时即视为中断。',
  ),
}

type Assumption = RehearsalReport['assumptions'][number]

const TOPIC_ASSUMPTIONS: Readonly<Record<AssumptionTopic, Assumption>> = {
  disks: {
    title: text('PVs are network disks.', 'PV 都是云盘。'),
    text: text(
      'Each is zonal unless your files define its StorageClass. Applications write to its mount path.',
      '除非文件里定义了 StorageClass，否则每个 PV 只属于一个可用区。应用的数据都写在挂载路径下。',
    ),
  },
  luck: {
    title: text('All nodes start with free capacity.', '首次调度时，各节点资源充足。'),
    text: text(
      'In a busier cluster, replicas without scheduling constraints may share a node.',
      '如果集群资源紧张，没有调度约束的副本可能集中在一个节点上。',
    ),
  },
  autoscalers: {
    title: text('There’s no load.', '没有负载。'),
    text: text('HPAs stay at their minimum replica count.', 'HPA 保持最小副本数。'),
  },
  members: {
    title: text('Any replica can serve requests.', '每个副本都能处理请求。'),
    text: text('Leader election and quorum aren’t simulated.', '不模拟应用自身的选主和多数派机制。'),
  },
  jobs: {
    title: text('The cluster has been running for a while.', '集群已经运行过一段时间。'),
    text: text(
      'Each CronJob has run once, and Jobs that are normally cleaned up have been deleted.',
      '每个 CronJob 都运行过一次，通常会被清理的 Job 已经删除。',
    ),
  },
  entrances: {
    title: text('Clients are inside the cluster.', '请求从集群内部发出。'),
    text: text('Requests bypass Ingresses and load balancers.', '不经过 Ingress，也不经过负载均衡器。'),
  },
  calls: {
    title: text('Each Service is tested separately.', '每个 Service 单独测试。'),
    text: text(
      'Failures don’t cascade to the Services that depend on it.',
      '故障不会传递给依赖它的 Service。',
    ),
  },
}

/** Returns the assumptions that are relevant to this application and the planned rehearsals. */
export function listAssumptions(
  { start, restart }: RehearsalReport['assumedSeconds'],
  planned: readonly Rehearsal[],
  topics: readonly AssumptionTopic[],
): RehearsalReport['assumptions'] {
  const isPlanned = (...kinds: readonly RehearsalKind[]): boolean =>
    planned.some(({ kind }) => kinds.includes(kind))
  const stubAssumption = {
    title: text('Your images aren’t run.', '不运行真实的镜像。'),
    text: text(
      `Each container is a stub that listens after ${start} s (\`vitrine.sim/start-seconds\`) and exits on SIGTERM.`,
      `容器里运行的是模拟程序，启动 ${start} 秒后开始监听（\`vitrine.sim/start-seconds\`），收到 SIGTERM 立即退出。`,
    ),
  }
  const nodeAssumption = {
    title: text('The node count is fixed.', '节点数量固定。'),
    text: joinSentences([
      text('There’s no node autoscaler.', '节点不会自动伸缩。'),
      ...(isPlanned('upgrade')
        ? [text(`An upgrade takes each node down for ${restart} s.`, `升级时每个节点停机 ${restart} 秒。`)]
        : []),
    ]),
  }
  return [
    ...(start === null ? [] : [stubAssumption]),
    ...(isPlanned('node-loss', 'zone-loss', 'drain', 'upgrade') ? [nodeAssumption] : []),
    ...topics.map((topic) => TOPIC_ASSUMPTIONS[topic]),
  ]
}
