// Words the claims about a setting or a flag that changed the course of events.

import { text } from '../../../../../simulator/localized-text.ts'
import { formatList } from '../../../../shared/names.ts'
import { quoteName, quoteValue } from '../../../../shared/quote-value.ts'
import { formatDuration } from '../../commands/texts/format.ts'
import type { About, AboutAll, Named } from './wording.ts'
import { nameAll, nameOf, state } from './wording.ts'

const MAX_LISTED_FIELDS = 3

export const SETTING_WORDINGS = {
  'pre-stop': ({ micros }: About<{ micros: number }>) =>
    state(
      `The preStop hook delayed the stop signal by ${formatDuration(micros).en}`,
      `preStop 钩子使停止信号推迟了 ${formatDuration(micros)['zh-CN']}`,
    ),
  forced: ({ objects }: AboutAll) =>
    state(
      `With --force, ${nameAll(objects).en} left the API without waiting for the kubelet`,
      `--force 不等 kubelet 确认，就从 API 中删除了${nameAll(objects).zh}`,
    ),
  'startup-probe': ({ object, micros }: About<{ micros: number }>) =>
    state(
      `${nameOf(object)} waited ${formatDuration(micros).en} for its startup probe to pass`,
      `${nameOf(object)} 等了 ${formatDuration(micros)['zh-CN']}，启动探针才通过`,
    ),
  'init-delay': ({ container, micros }: About<{ container: string; micros: number }>) =>
    state(
      `The app containers waited ${formatDuration(micros).en} for init container ${quoteName(container)}`,
      `应用容器等了 ${formatDuration(micros)['zh-CN']}，Init 容器 ${quoteName(container)} 才结束`,
    ),
  'sidecar-stopped': ({ container }: About<{ container: string }>) =>
    state(
      `Sidecar ${quoteName(container)} didn’t keep the Pod from completing`,
      `Sidecar 容器 ${quoteName(container)} 没有妨碍 Pod 完成`,
      text(
        'The kubelet stops a native sidecar once the app containers have finished.',
        '应用容器结束后，kubelet 会停止原生 Sidecar 容器。',
      ),
    ),
  recreate: (_: About) =>
    state(
      'With Recreate, all old Pods stopped before a new one started',
      'Recreate 策略先停止所有旧 Pod，再启动新 Pod',
    ),
  adopted: ({ objects }: AboutAll) => {
    const { en, zh, verb } = nameAll(objects)
    return state(
      `With --cascade=orphan, ${en} outlived ${verb('its', 'their')} ReplicaSet`,
      `使用 --cascade=orphan 删除 ReplicaSet 后，${zh} 继续运行`,
      text(`Another ReplicaSet adopted ${verb('it', 'them')}.`, '随后由另一个 ReplicaSet 接管。'),
    )
  },
  'missed-run': ({ object }: About) =>
    state(
      `Resuming ${nameOf(object)} started its latest missed run`,
      `${nameOf(object)} 恢复后，补跑了最近错过的一次任务`,
    ),
  'session-affinity': ({ object }: About) =>
    state(
      `With sessionAffinity, ${nameOf(object)} keeps a client IP on one Pod`,
      `启用 sessionAffinity 后，${nameOf(object)} 把同一客户端 IP 固定到一个 Pod`,
      text('Each node’s rules remember that choice for themselves.', '这个选择由各节点的转发规则分别记录。'),
    ),
  'local-traffic': ({ object }: About) =>
    state(
      `With the Local policy, only nodes that have a Pod serve ${nameOf(object)} from outside`,
      `改用 Local 策略后，只有运行着 Pod 的节点才处理 ${nameOf(object)} 的外部流量`,
      text(
        'The others drop such connections, so a load balancer’s health check has to exclude them. Pods see the client’s IP address.',
        '其他节点会丢弃这些连接，所以要靠负载均衡器的健康检查把它们排除。Pod 能看到客户端的 IP 地址。',
      ),
    ),
  'dns-blocked': ({ object, pods }: About<{ pods: readonly Named[] }>) =>
    state(
      `${nameOf(object)} also blocks DNS for ${nameAll(pods).en}`,
      `${nameOf(object)} 也阻断了${nameAll(pods).zh} 的 DNS 查询`,
      text(
        'No name resolves until an egress rule allows port 53 of the cluster’s DNS.',
        '只有用出站规则放行集群 DNS 的 53 端口，才能解析域名。',
      ),
    ),
  'kubelet-rejected': ({ node, reason }: About<{ node: string; reason: string }>) =>
    state(
      `The kubelet on ${quoteName(node)} rejected the Pod: ${quoteName(reason)}`,
      `${quoteName(node)} 的 kubelet 拒绝了 Pod：${quoteName(reason)}`,
      text(
        'With nodeName, a Pod skips the scheduler, which would have checked the node first.',
        '指定了 nodeName 的 Pod 不经过调度器，所以事先没有检查节点。',
      ),
    ),
  'undeclared-port': ({ port }: About<{ pod: Named; port: number }>) =>
    state(
      `Requests still reach port ${port}, whatever containerPort says`,
      `无论 containerPort 怎么写，请求仍然发往 ${port} 端口`,
      text(
        'The program chooses the port that it listens on, and the Service uses its targetPort.',
        '监听哪个端口由程序决定，Service 则按 targetPort 转发。',
      ),
    ),
  preempted: ({ objects, victims }: AboutAll<{ victims: readonly Named[] }>) =>
    state(
      `With a higher priority, ${nameAll(objects).en} preempted ${nameAll(victims).en}`,
      `${nameAll(objects).zh} 的优先级更高，抢占了${nameAll(victims).zh}`,
    ),
  reset: ({ fields }: { readonly fields: readonly string[] }) => {
    const list = formatList(
      fields
        .slice(0, MAX_LISTED_FIELDS)
        .map((field) => (fields.length > 1 ? quoteValue(field) : quoteName(field))),
    )
    const [more, chineseMore] = fields.length > MAX_LISTED_FIELDS ? [', among others', '等字段'] : ['', '']
    return state(
      `Replacing the object also reset ${list.en}${more}`,
      `整体替换对象时，${list['zh-CN']} ${chineseMore}也被重置`,
      text('A replacement keeps no field that its manifest omits.', '整体替换不会保留清单中没有写的字段。'),
    )
  },
  'replicas-dropped': ({ replicas }: About<{ replicas: number }>) =>
    state(
      `Removing \`replicas\` reset it to the default of ${replicas}`,
      `去掉 \`replicas\` 后，副本数恢复为默认值 ${replicas}`,
    ),
}
