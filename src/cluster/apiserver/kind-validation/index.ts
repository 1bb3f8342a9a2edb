// The validators that `lazy-validation.ts` loads on demand, with one entry for each kind that sets
// `hasLazyValidation`.

import type { ValidationByKind } from '../lazy.ts'
import { certificateSigningRequestValidation } from './certificate-signing-request.ts'
import { cronJobValidation } from './cron-job.ts'
import { daemonSetValidation } from './daemon-set.ts'
import { horizontalPodAutoscalerValidation } from './horizontal-pod-autoscaler.ts'
import { ingressValidation } from './ingress.ts'
import { jobValidation } from './job.ts'
import { limitRangeValidation } from './limit-range.ts'
import { networkPolicyValidation } from './network-policy.ts'
import { persistentVolumeValidation } from './persistent-volume.ts'
import { persistentVolumeClaimValidation } from './persistent-volume-claim.ts'
import { podDisruptionBudgetValidation } from './pod-disruption-budget.ts'
import { resourceQuotaValidation } from './resource-quota.ts'
import { statefulSetValidation } from './stateful-set.ts'

export const VALIDATION_BY_KIND: ValidationByKind = {
  CertificateSigningRequest: certificateSigningRequestValidation,
  CronJob: cronJobValidation,
  DaemonSet: daemonSetValidation,
  HorizontalPodAutoscaler: horizontalPodAutoscalerValidation,
  Ingress: ingressValidation,
  Job: jobValidation,
  LimitRange: limitRangeValidation,
  NetworkPolicy: networkPolicyValidation,
  PersistentVolume: persistentVolumeValidation,
  PersistentVolumeClaim: persistentVolumeClaimValidation,
  PodDisruptionBudget: podDisruptionBudgetValidation,
  ResourceQuota: resourceQuotaValidation,
  StatefulSet: statefulSetValidation,
}
