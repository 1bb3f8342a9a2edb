// The lazy module `validation`, with one entry for each kind that sets `hasLazyValidation`.

import { apiServiceValidation } from '../../../cluster/apiserver/kinds/api-service/validation.ts'
import { certificateSigningRequestValidation } from '../../../cluster/apiserver/kinds/certificate-signing-request/validation.ts'
import { cronJobValidation } from '../../../cluster/apiserver/kinds/cron-job/validation.ts'
import { csiDriverValidation } from '../../../cluster/apiserver/kinds/csi-driver/validation.ts'
import { csiNodeValidation } from '../../../cluster/apiserver/kinds/csi-node/validation.ts'
import { csiStorageCapacityValidation } from '../../../cluster/apiserver/kinds/csi-storage-capacity/validation.ts'
import { daemonSetValidation } from '../../../cluster/apiserver/kinds/daemon-set/validation.ts'
import { flowSchemaValidation } from '../../../cluster/apiserver/kinds/flow-schema/validation.ts'
import { horizontalPodAutoscalerValidation } from '../../../cluster/apiserver/kinds/horizontal-pod-autoscaler/validation.ts'
import { ingressValidation } from '../../../cluster/apiserver/kinds/ingress/validation.ts'
import { ipAddressValidation } from '../../../cluster/apiserver/kinds/ip-address/validation.ts'
import { jobValidation } from '../../../cluster/apiserver/kinds/job/validation.ts'
import { limitRangeValidation } from '../../../cluster/apiserver/kinds/limit-range/validation.ts'
import { networkPolicyValidation } from '../../../cluster/apiserver/kinds/network-policy/validation.ts'
import { persistentVolumeValidation } from '../../../cluster/apiserver/kinds/persistent-volume/validation.ts'
import { persistentVolumeClaimValidation } from '../../../cluster/apiserver/kinds/persistent-volume-claim/validation.ts'
import { podDisruptionBudgetValidation } from '../../../cluster/apiserver/kinds/pod-disruption-budget/validation.ts'
import { priorityLevelConfigurationValidation } from '../../../cluster/apiserver/kinds/priority-level-configuration/validation.ts'
import { resourceQuotaValidation } from '../../../cluster/apiserver/kinds/resource-quota/validation.ts'
import { runtimeClassValidation } from '../../../cluster/apiserver/kinds/runtime-class/validation.ts'
import { serviceCidrValidation } from '../../../cluster/apiserver/kinds/service-cidr/validation.ts'
import { statefulSetValidation } from '../../../cluster/apiserver/kinds/stateful-set/validation.ts'
import { volumeAttachmentValidation } from '../../../cluster/apiserver/kinds/volume-attachment/validation.ts'
import { volumeAttributesClassValidation } from '../../../cluster/apiserver/kinds/volume-attributes-class/validation.ts'
import type { ValidationByKind } from '../../../cluster/apiserver/lazy.ts'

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
