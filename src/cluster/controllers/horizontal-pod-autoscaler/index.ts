// The HorizontalPodAutoscaler controller reads Pod resource usage every 15 s and scales the target workload.
// Models pkg/controller/podautoscaler, without the metrics that the simulated cluster doesn't serve.

import { API_SERVICES } from '../../api/groups/apiregistration.ts'
import type { HorizontalPodAutoscaler } from '../../api/groups/autoscaling.ts'
import { AUTOSCALERS } from '../../api/groups/autoscaling.ts'
import { objectKey } from '../../api/objects.ts'
import type { Controller } from '../shared/controller.ts'
import { podInformer } from '../shared/informers.ts'
import { lazySync } from '../shared/lazy.ts'

export const SYNC_PERIOD_MICROS = 15_000_000

export const horizontalPodAutoscalerController: Controller = {
  name: 'horizontal-pod-autoscaler-controller',
  serviceAccount: 'horizontal-pod-autoscaler',
  component: 'horizontal-pod-autoscaler',
  workers: 5,
  informers: [{ ref: AUTOSCALERS }, podInformer, { ref: API_SERVICES }],
  subscribesTo: [AUTOSCALERS],
  onChange({ type, object, previous }, tools) {
    const oldAutoscaler = previous as HorizontalPodAutoscaler | undefined
    if (type === 'delete') tools.enqueue(objectKey(object))
    else if ((object as HorizontalPodAutoscaler).spec !== oldAutoscaler?.spec)
      tools.enqueueAfter(objectKey(object), SYNC_PERIOD_MICROS)
  },
  sync: lazySync('syncAutoscaler'),
}
