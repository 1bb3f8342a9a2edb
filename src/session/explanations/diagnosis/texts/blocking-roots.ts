// Messages for root causes that block an eviction, a deletion or scaling. `subject` is the affected object,
// and `reveal` is a command that shows the problem.

import { text } from '../../../../simulator/localized-text.ts'
import { untranslated } from '../../../projections/phrases/phrase.ts'
import { quoteName, quoteValue } from '../../../shared/quote-value.ts'
import type { ProblemEntries } from './entry.ts'

export const BLOCKING_ROOTS = {
  'budget-refuses': (
    subject,
    { pod, currentHealthy, desiredHealthy }: { pod: string; currentHealthy: number; desiredHealthy: number },
  ) => ({
    text: text(
      `PDB ${subject.en} blocks the eviction of ${quoteValue(pod)}`,
      `PDB ${subject.zh} 不允许驱逐 ${quoteValue(pod)}`,
    ),
    // A budget that can't count its Pods reports 0 desired Pods, but still allows no disruptions.
    ...(desiredHealthy === 0
      ? {}
      : {
          detail: text(
            `Ready Pods: ${desiredHealthy} required, ${currentHealthy} current`,
            `要求 ${desiredHealthy} 个 Pod 就绪，现在有 ${currentHealthy} 个`,
          ),
        }),
    why: text(
      'A drain evicts a ready Pod only if its PodDisruptionBudget allows it. Otherwise it retries every 5 seconds, by default without a timeout.',
      'PodDisruptionBudget 允许，drain 才能驱逐就绪的 Pod。否则每 5 秒重试一次，默认不会超时。',
    ),
    reveal: `kubectl get ${subject.kubectlRef}`,
  }),
  'budgets-overlap': (subject, { pod, otherBudget }: { pod: string; otherBudget: string }) => ({
    text: text(
      `PDBs ${subject.en} and ${quoteName(otherBudget)} both select ${quoteValue(pod)}`,
      `PDB ${subject.zh} 和 ${quoteName(otherBudget)} 都选中了 ${quoteValue(pod)}`,
    ),
    why: text(
      'kube-apiserver refuses to evict a running Pod with more than one PodDisruptionBudget, whatever they allow.',
      '运行中的 Pod 有多个 PodDisruptionBudget 时，即使预算允许，kube-apiserver 也拒绝驱逐。',
    ),
    reveal: `kubectl get pdb${subject.namespaceFlag}`,
  }),
  'api-unavailable': (subject, { service }: { service: string }) => ({
    text: text(`the API ${subject.en} is unavailable`, `API ${subject.zh} 不可用`),
    detail: untranslated(`Service ${quoteName(service)}`),
    why: text(
      'A namespace is deleted only once it’s confirmed empty. While discovery fails for any API, namespaces stay Terminating.',
      '确认命名空间已经清空，才能删除。只要有一个 API 的资源发现失败，命名空间就会停在 Terminating。',
    ),
    reveal: 'kubectl get apiservices',
  }),
  'autoscalers-overlap': (subject, { names }: { names: string }) => ({
    text: text('several HPAs select the same Pods', '多个 HPA 选中了同一批 Pod'),
    detail: untranslated(names.split(', ').map(quoteName).join(', ')),
    why: text(
      'The HPAs would conflict, so they all stop scaling. Use one HPA with several metrics instead.',
      '这些 HPA 会互相冲突，所以全部停止伸缩。可以改为在一个 HPA 里配置多个指标。',
    ),
    reveal: `kubectl get hpa${subject.namespaceFlag}`,
  }),
} satisfies ProblemEntries
