// The disruption controller counts the healthy Pods of each PodDisruptionBudget, and records in its status
// how many may be evicted. Models pkg/controller/disruption, but doesn't clear stale DisruptionTarget
// conditions from Pods.

import { DISRUPTION_BUDGETS } from '../../api/groups/policy.ts'
import { objectKey } from '../../api/objects.ts'
import { PODS } from '../../api/resources.ts'
import { selectorFromObject, selectorMatches } from '../../api/selectors/label-selector.ts'
import type { Controller } from '../shared/controller.ts'
import { podInformer } from '../shared/informers.ts'
import { lazySync } from '../shared/lazy.ts'

export const disruptionController: Controller = {
  name: 'disruption-controller',
  serviceAccount: 'disruption-controller',
  component: 'controllermanager',
  workers: 1,
  informers: [{ ref: DISRUPTION_BUDGETS }, podInformer],
  subscribesTo: [DISRUPTION_BUDGETS, PODS],
  onChange({ ref, type, object }, tools) {
    if (ref !== PODS) {
      if (type !== 'delete') tools.enqueue(objectKey(object))
      return
    }
    // As upstream, a relabeled Pod doesn't requeue the budget that it has left.
    for (const budget of tools.list(DISRUPTION_BUDGETS)) {
      if (budget.metadata.namespace !== object.metadata.namespace) continue
      if (selectorMatches(selectorFromObject(budget.spec.selector), object.metadata.labels))
        tools.enqueue(objectKey(budget))
    }
  },
  sync: lazySync('syncBudget'),
}
