// The conflicts of root causes in machines, processes and etcd.

import type { Node } from '../../../../cluster/api/objects.ts'
import type { LocalizedText } from '../../../../simulator/localized-text.ts'
import { text } from '../../../../simulator/localized-text.ts'
import type { FactText } from '../../../protocol/conflict-view.ts'
import { diagnoseProcessDown } from '../causes/control-plane.ts'
import type { ClusterIndex } from '../cluster.ts'
import { conditionOf, isReady, SECOND } from '../cluster.ts'
import type { Comparison, Comparisons } from './facts.ts'
import {
  compare,
  expectValue,
  externalObservation,
  FAILED,
  machineObservation,
  NOT_FOUND,
  objectField,
  podObservation,
  RUNNING,
  STATE,
  templateField,
  whileDiagnosed,
} from './facts.ts'
import type { CauseSite } from './site.ts'
import { findObject } from './site.ts'

const STOPPED = text('stopped', '已停止')
const NORMAL = text('normal', '正常')
const SLOW = text('slow', '缓慢')
const FULL = text('full', '已满')
const NETWORK = text('network', '网络')
const DISK = text('disk', '磁盘')
const RAFT_MESSAGES = text('Raft messages', 'Raft 消息')
const IMAGE_PULLS = text('image pulls', '镜像拉取')
const NETWORK_PLUGIN = text('network plugin', '网络插件')
const FAILING = text('failing', '失败')
const UNREACHABLE = text('unreachable', '无法连接')
const POWERED_ON = text('on', '已通电')

/** What each fault changes, and into what. Without a field, it changes the process that it targets. */
const FAULT_EFFECTS: Readonly<Record<string, readonly [value: LocalizedText, field?: FactText]>> = {
  'process-down': [STOPPED],
  'process-frozen': [text('frozen', '卡住')],
  'process-slow': [SLOW],
  partition: [text('partitioned', '网络分区'), NETWORK],
  latency: [text('high latency', '高延迟'), NETWORK],
  'packet-loss': [text('packet loss', '丢包'), NETWORK],
  'message-duplication': [text('duplicated', '重复'), RAFT_MESSAGES],
  'message-reordering': [text('out of order', '乱序'), RAFT_MESSAGES],
  'watch-event-lost': [text('event lost', '事件丢失'), 'watch'],
  'disk-slow': [SLOW, DISK],
  'disk-full': [FULL, DISK],
  'disk-lost': [text('lost', '已丢失'), DISK],
  'clock-skew': [text('skewed', '有偏差'), text('clock', '时钟')],
  'image-pull-failing': [FAILING, IMAGE_PULLS],
  'image-pull-slow': [SLOW, IMAGE_PULLS],
  'cni-failing': [FAILING, NETWORK_PLUGIN],
  'vxlan-blocked': [text('blocked', '不通'), 'UDP 8472'],
  'flanneld-down': [STOPPED, 'flanneld'],
  'br-netfilter-off': [text('off', '已关闭'), 'br_netfilter'],
  'probe-failing': [FAILING, text('probes', '探针')],
  'node-memory-pressure': [text('low', '不足'), text('memory', '内存')],
  'node-disk-pressure': [FULL, DISK],
  'apiserver-overload': [text('overloaded', '过载')],
  'certificate-expired': [text('expired', '已过期'), text('certificate', '证书')],
}

const programOf = ({ cluster, subject }: CauseSite): FactText =>
  cluster.view.diagram.processes.get(subject)?.kind ?? STATE

function compareFault(site: CauseSite, { fault }: { readonly fault: string }): Comparison {
  const [value, field = programOf(site)] = FAULT_EFFECTS[fault] ?? [FAILING]
  // The diagnosis reports a fault for as long as it is active.
  const read = (isActive: boolean) => (isActive ? value : NORMAL)
  return expectValue(
    text('fault', '故障'),
    NORMAL,
    site.subject.startsWith('Pod/')
      ? podObservation(site, field, (_pod, _cluster, isActive) => read(isActive))
      : machineObservation(site.subject, field, (_, isActive) => read(isActive)),
  )
}

/** Compares a process with a running one. */
const expectProcess = (
  site: CauseSite,
  tag: LocalizedText,
  running: FactText,
  stopped: FactText,
): Comparison =>
  expectValue(
    tag,
    running,
    machineObservation(site.subject, programOf(site), ({ view }) =>
      view.diagram.processes.get(site.subject)?.up === true ? running : stopped,
    ),
  )

/** Compares a healthy value with one that only its effects reveal. */
const expectBehavior = (
  site: CauseSite,
  tag: LocalizedText,
  field: FactText,
  healthy: FactText,
  found: FactText,
): Comparison =>
  expectValue(
    tag,
    healthy,
    machineObservation(site.subject, field, (_, isDiagnosed) => whileDiagnosed(isDiagnosed, found)),
  )

const countRunningMembers = (cluster: ClusterIndex): number =>
  cluster.processes('etcd').filter((member) => diagnoseProcessDown(cluster, member).length === 0).length

export const MACHINE_COMPARISONS = {
  'no-power': ({ cluster, subject }) => {
    const power = machineObservation(subject, text('power', '电源'), ({ view }) =>
      view.diagram.hosts.get(subject)?.up === false ? text('off', '已断电') : POWERED_ON,
    )
    const node = findObject<Node>(cluster, subject)
    if (node === undefined || !isReady(node)) return expectValue(text('down', '宕机'), POWERED_ON, power)
    const status = objectField(subject, 'status', (current) => (isReady(current) ? 'Ready' : 'NotReady'))
    return compare(text('stale', '已过时'), status, power)
  },
  fault: compareFault,
  'no-quorum': (_site, { quorum }) =>
    expectValue(
      text('no quorum', '未过半数'),
      `≥ ${quorum}`,
      machineObservation('etcd', text('running members', '运行中的成员'), countRunningMembers),
    ),
  'etcd-full': ({ cluster }) => {
    const accepted = text('accepted', '正常')
    return expectValue(
      FULL,
      accepted,
      machineObservation(
        cluster.processes('etcd')[0]?.id ?? 'etcd',
        text('writes to etcd', 'etcd 写入'),
        ({ view }) => (view.errors.isEtcdFull ? 'database space exceeded' : accepted),
      ),
    )
  },
  'unit-stopped': (site) => expectProcess(site, STOPPED, 'active', 'inactive'),
  'process-exits': (site) => expectProcess(site, FAILED, RUNNING, text('exited', '已退出')),
  'manifest-missing': (site) =>
    expectProcess(site, NOT_FOUND, RUNNING, text('no static Pod', '没有静态 Pod')),
  unauthorized: (site) =>
    expectBehavior(
      site,
      text('rejected', '被拒绝'),
      text('API responses', 'API 响应'),
      '200 OK',
      '401 Unauthorized',
    ),
  'no-network-plugin': (site) =>
    expectBehavior(
      site,
      NOT_FOUND,
      NETWORK_PLUGIN,
      text('ready', '就绪'),
      text('not initialized', '未初始化'),
    ),
  'kernel-setting-off': (site, { name }) => expectBehavior(site, text('off', '已关闭'), name, '1', '0'),
  lagging: (site) =>
    expectBehavior(
      site,
      text('overdue', '超时'),
      programOf(site),
      text('up to date', '已同步'),
      text('behind', '滞后'),
    ),
  'stale-cache': (site) =>
    expectBehavior(
      site,
      text('stale cache', '缓存过时'),
      programOf(site),
      text('restarted', '已重启'),
      text('not restarted', '未重启'),
    ),
  'node-pressure': ({ subject }, { condition }) =>
    expectValue(
      text('pressure', '资源紧张'),
      'False',
      objectField(subject, condition, (node) => conditionOf(node, condition)?.status),
    ),
  'node-silent': ({ subject }) =>
    expectValue(
      text('overdue', '超时'),
      text('every 10 s', '每 10 秒一次'),
      machineObservation(subject, text('heartbeat', '心跳'), ({ view }) => {
        const renewedAt = view.diagram.nodes.get(subject.replace(/\/.*/, ''))?.renewedAt ?? 0
        const seconds = Math.floor((view.now - renewedAt) / SECOND)
        return text(`${seconds} s ago`, `${seconds} 秒前`)
      }),
    ),
  'registry-unreachable': (site) =>
    compare(
      text('pull fails', '拉取失败'),
      templateField(site, 'imagePullPolicy', ({ imagePullPolicy }) => imagePullPolicy),
      externalObservation(
        text('Registry', '镜像仓库'),
        text(`pulls from ${site.subject}`, `从 ${site.subject} 拉取`),
        (_, isDiagnosed) => (isDiagnosed ? UNREACHABLE : text('none failing', '没有失败的拉取')),
      ),
    ),
} satisfies Partial<Comparisons>
