// Log messages for Services and their requests. `t(past, present)` selects the past tense for the log, or the
// present tense for predicted entries.

import type { LocalizedText } from '../../../../simulator/localized-text.ts'
import { text } from '../../../../simulator/localized-text.ts'
import type { MessageContext, MessageTemplate } from './message-template.ts'
import { formatCount } from './object-names.ts'

const formatEndpointCount = ({ entries }: MessageContext): LocalizedText =>
  formatCount(
    entries.reduce((sum, { args }) => sum + (args.number ?? 0), 0),
    'endpoint',
    '端点',
  )

const ENDPOINTS_EXPLANATION = text(
  'A Service’s endpoints are the ready Pods that match its selector. Without a readiness probe, a Pod is ready as soon as its container runs.',
  'Service 的端点，就是带有对应标签、并且已经就绪的 Pod。没有就绪探针时，容器一运行就算就绪。',
)
const BALANCER_EXPLANATION = text(
  'The load balancer checks kube-proxy’s health on each node every 2 s. It removes a node after three failed checks, and restores it after two successful ones.',
  '负载均衡器每 2 秒对各节点的 kube-proxy 做一次健康检查。连续失败三次就摘除节点，连续成功两次再恢复。',
)

export const SERVICE_MESSAGES = {
  'endpoints-added': {
    actor: 'controllers',
    format: (context) =>
      text(
        `${context.t('added', 'adds')} ${formatEndpointCount(context).en} to ${context.name}`,
        `为 ${context.name} 添加${context.t('了')} ${formatEndpointCount(context)['zh-CN']}`,
      ),
    explanation: ENDPOINTS_EXPLANATION,
  },
  'endpoints-removed': {
    actor: 'controllers',
    format: (context) =>
      text(
        `${context.t('removed', 'removes')} ${formatEndpointCount(context).en} from ${context.name}`,
        `移除${context.t('了')} ${context.name} 的 ${formatEndpointCount(context)['zh-CN']}`,
      ),
    explanation: ENDPOINTS_EXPLANATION,
  },
  'rules-written': {
    actor: 'kube-proxy',
    format: ({ t }) => text(`${t('wrote', 'writes')} Service rules`, `更新${t('了')}转发规则`),
    explanation: text(
      'A Service isn’t a process. Its ClusterIP works because kube-proxy writes Service rules on each node, at most once a second.',
      'Service 不是一个进程。ClusterIP 能用，靠的是 kube-proxy 在每个节点上写的转发规则；规则每秒最多更新一次。',
    ),
  },
  'target-removed': {
    actor: 'balancer',
    format: ({ subjects, t }) =>
      text(`${t('stopped', 'stops')} using ${subjects.en}`, `不再使用 ${subjects.zh}`),
    explanation: BALANCER_EXPLANATION,
  },
  'target-added': {
    actor: 'balancer',
    format: ({ subjects, t }) =>
      text(`${t('began', 'begins')} to use ${subjects.en}`, `开始使用 ${subjects.zh}`),
    explanation: BALANCER_EXPLANATION,
  },
  losing: {
    tone: 'trouble',
    mergeSeconds: 20,
    format: ({ reason, t }) =>
      reason === 'first'
        ? text(`${t('failed', 'fails')} its first request`, '首次出现请求失败')
        : text(`${t('began', 'begins')} to fail requests`, '开始有请求失败'),
    shortLabel: text('failures', '请求失败'),
    explanation: text(
      'A node routes each connection to one endpoint and doesn’t retry. If that Pod doesn’t respond, or there are no endpoints, the request fails.',
      '节点把每条连接转给一个端点，不会重试。如果这个 Pod 没有响应，或者没有端点，请求就会失败。',
    ),
  },
  recovered: {
    tone: 'good',
    mergeSeconds: 20,
    format: ({ t }) => text(`${t('stopped', 'stops')} failing requests`, '不再有请求失败'),
    shortLabel: text('recovery', '恢复'),
  },
} satisfies Record<string, MessageTemplate>
