// Once the cluster is quiet, the status of each PodDisruptionBudget has the right number of healthy Pods. Evictions depend on it.
import type { KubeObject, Labels, Pod } from '../cluster/api/objects.ts'
import type { Check, Complaints } from './check.ts'
import { hasCondition } from './conditions.ts'
import type { Recorded } from './recorded.ts'
import { hasLabels } from './selection.ts'

type Budget = KubeObject & {
  readonly spec: { readonly selector?: { readonly matchLabels?: Labels } }
  readonly status?: { readonly currentHealthy?: number }
}

const isWell = (pod: Pod): boolean =>
  pod.metadata.deletionTimestamp === undefined && hasCondition(pod, 'Ready')

function miscounted(recorded: Recorded): Complaints {
  return [...recorded.of('poddisruptionbudgets').values()].flatMap(({ key, object }) => {
    const { metadata, spec, status } = object as Budget
    const well = [...recorded.of('pods').values()].filter(
      ({ object: pod }) =>
        pod.metadata.namespace === metadata.namespace &&
        hasLabels(pod, spec.selector?.matchLabels) &&
        isWell(pod as Pod),
    ).length
    const reported = status?.currentHealthy ?? 0
    return reported === well ? [] : [`${key} says that ${reported} Pods are well, where ${well} are`]
  })
}

export const budgetsCounted: Check = {
  name: 'budgets-counted',
  title: { en: 'Disruption budgets know their Pods', 'zh-CN': '干扰预算的 Pod 计数正确' },
  explains: {
    en: 'Once things are quiet, a PodDisruptionBudget says how many of its Pods are really ready. Evictions depend on that number.',
    'zh-CN': '平静之后，PodDisruptionBudget 记录的健康 Pod 数等于实际就绪的 Pod 数。能否驱逐取决于这个数字。',
  },
  settles: true,
  start: (recorded) => ({ settled: () => miscounted(recorded) }),
}
