// The lazy module `validation`, with one entry for each kind that sets `hasLazyValidation`.

import { apiServiceValidation } from '../apiserver/kinds/api-service/validation.ts'
import { certificateSigningRequestValidation } from '../apiserver/kinds/certificate-signing-request/validation.ts'
import { cronJobValidation } from '../apiserver/kinds/cron-job/validation.ts'
import { csiDriverValidation } from '../apiserver/kinds/csi-driver/validation.ts'
import { csiNodeValidation } from '../apiserver/kinds/csi-node/validation.ts'
import { csiStorageCapacityValidation } from '../apiserver/kinds/csi-storage-capacity/validation.ts'
import { daemonSetValidation } from '../apiserver/kinds/daemon-set/validation.ts'
import { flowSchemaValidation } from '../apiserver/kinds/flow-schema/validation.ts'
import { horizontalPodAutoscalerValidation } from '../apiserver/kinds/horizontal-pod-autoscaler/validation.ts'
import { ingressValidation } from '../apiserver/kinds/ingress/validation.ts'
import { ipAddressValidation } from '../apiserver/kinds/ip-address/validation.ts'
import { jobValidation } from '../apiserver/kinds/job/validation.ts'
import { limitRangeValidation } from '../apiserver/kinds/limit-range/validation.ts'
import { networkPolicyValidation } from '../apiserver/kinds/network-policy/validation.ts'
import { persistentVolumeValidation } from '../apiserver/kinds/persistent-volume/validation.ts'
import { persistentVolumeClaimValidation } from '../apiserver/kinds/persistent-volume-claim/validation.ts'
import { podDisruptionBudgetValidation } from '../apiserver/kinds/pod-disruption-budget/validation.ts'
import { priorityLevelConfigurationValidation } from '../apiserver/kinds/priority-level-configuration/validation.ts'
import { resourceQuotaValidation } from '../apiserver/kinds/resource-quota/validation.ts'
import { runtimeClassValidation } from '../apiserver/kinds/runtime-class/validation.ts'
import { serviceCidrValidation } from '../apiserver/kinds/service-cidr/validation.ts'
import { statefulSetValidation } from '../apiserver/kinds/stateful-set/validation.ts'
import { volumeAttachmentValidation } from '../apiserver/kinds/volume-attachment/validation.ts'
import { volumeAttributesClassValidation } from '../apiserver/kinds/volume-attributes-class/validation.ts'
import type { ValidationByKind } from '../apiserver/lazy.ts'

export const VALIDATION_BY_KIND: ValidationByKind = {
  APIService: apiServiceValidation,
  CertificateSigningRequest: certificateSigningRequestValidation,
  CronJob: cronJobValidation,
  CSIDriver: csiDriverValidation,
  CSINode: csiNodeValidation,
  CSIStorageCapacity: csiStorageCapacityValidation,
  DaemonSet: daemonSetValidation,
  FlowSchema: flowSchemaValidation,
  HorizontalPodAutoscaler: horizontalPodAutoscalerValidation,
  Ingress: ingressValidation,
  IPAddress: ipAddressValidation,
  Job: jobValidation,
  LimitRange: limitRangeValidation,
  NetworkPolicy: networkPolicyValidation,
  PersistentVolume: persistentVolumeValidation,
  PersistentVolumeClaim: persistentVolumeClaimValidation,
  PodDisruptionBudget: podDisruptionBudgetValidation,
  PriorityLevelConfiguration: priorityLevelConfigurationValidation,
  ResourceQuota: resourceQuotaValidation,
  RuntimeClass: runtimeClassValidation,
  ServiceCIDR: serviceCidrValidation,
  StatefulSet: statefulSetValidation,
  VolumeAttachment: volumeAttachmentValidation,
  VolumeAttributesClass: volumeAttributesClassValidation,
}
