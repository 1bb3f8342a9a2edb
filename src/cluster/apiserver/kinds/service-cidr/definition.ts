// ServiceCIDR. Models kubernetes/pkg/registry/networking/servicecidr and its printer.

import type { ObjectMeta, StoredObject } from '../../../api/objects.ts'
import { resourceRef } from '../../../api/resources.ts'
import { defineKind } from '../../strategy/kind-definition.ts'
import { AGE_COLUMN, ageOf, NAME_COLUMN, textColumn } from '../shared/columns.ts'
import { STATUS_STRATEGY } from '../shared/status-strategy.ts'

export interface ServiceCIDR extends StoredObject<'networking.k8s.io/v1', 'ServiceCIDR', ObjectMeta> {
  readonly spec: { readonly cidrs?: readonly string[] }
  readonly status?: { readonly conditions?: readonly object[] }
}

const SERVICE_CIDRS = resourceRef<ServiceCIDR>('networking.k8s.io', 'servicecidrs', 'ServiceCIDR', false)

export const serviceCidrKind = defineKind(SERVICE_CIDRS, {
  subresources: ['status'],
  hasLazyValidation: true,
  ...STATUS_STRATEGY,
  columns: [NAME_COLUMN, textColumn('CIDRs'), AGE_COLUMN],
  row: (object, now) => [object.metadata.name, (object.spec.cidrs ?? []).join(','), ageOf(object, now)],
})
